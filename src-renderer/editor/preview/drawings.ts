/** Drawings as pictures in other content: embeds, previews, versions and paper. */

import { Facet } from '@codemirror/state'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { type Anchor, anchoredText } from '../../../src-shared/links/anchors.ts'

/** The picture of a note that `isDrawing`. `isDocument`: for paper or a file. It never rejects. */
export type PaintDrawing = (text: string, note: NoteId, isDocument: boolean) => Promise<HTMLElement>

export const drawingPainter = Facet.define<PaintDrawing, PaintDrawing | undefined>({
  combine: ([paint]) => paint,
})

/** Whether an embed of the note shows its drawing, and not a section of its Markdown. A part of a drawing shows the whole. */
export function meansDrawing(text: string, anchor: Anchor): boolean {
  return isDrawing(text) && (anchor.heading === null || anchoredText(text, anchor) === null)
}

interface Placement {
  /** As CSS; null: the drawing's own. */
  readonly width: string | null
  readonly align: 'left' | 'center' | 'right' | null
}

/** Reads what follows an embed's name, such as `400`, `400x300`, `80%`, `width:80%` and `center|600`. */
export function placementOf(label: string): Placement {
  const parts = label.split(/\\?\|/).map((part) => part.trim())
  const [, size, percent] =
    parts
      .map((part) => /^(?:width: ?)?([1-9]\d{0,4})(?:(%)|px)?(?:x\d{1,5}%?)?$/.exec(part))
      .find((found) => found !== null) ?? []
  const align = (['left', 'center', 'right'] as const).find(
    (side) => parts.includes(side) || parts.includes(`${side}-wrap`),
  )
  return { width: size === undefined ? null : size + (percent ?? 'px'), align: align ?? null }
}

export function placeDrawing(picture: HTMLElement, label: string): HTMLElement {
  const { width, align } = placementOf(label)
  if (width !== null) picture.style.setProperty('--drawing-width', width)
  if (align !== null) picture.style.textAlign = align
  picture.classList.toggle('is-sized', width !== null)
  return picture
}
