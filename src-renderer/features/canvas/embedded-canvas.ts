/** A canvas inside a note: on the screen, and on paper. */
import type { EditorView } from '@codemirror/view'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { originOfFile } from '../../../src-shared/ipc/link-origin.ts'
import type { PrintMarkdown } from '../../editor/media/file-embedder.ts'
import { element } from '../../markdown/element.ts'
import { absences } from './absences.ts'
import { type CardContent, cardContent, isInEmbed } from './card-content.ts'
import type { CardPorts } from './ports.ts'
import { canvasSheet } from './sheet.ts'

/** The room on a page, in CSS pixels. */
const paper = { width: 620, height: 860 } as const

interface Embedded {
  readonly path: string
  readonly file: FileText
}

/** Draws the canvas into `box`, and returns how to stop following its notes. */
export function drawCanvas(
  { path, file }: Embedded,
  box: HTMLElement,
  view: EditorView | null,
  ports: CardPorts,
): () => void {
  const canvas = file.kind === 'text' ? readCanvas(file.text) : null
  if (canvas === null || canvas.nodes.length === 0 || (view !== null && isInEmbed(view))) {
    const remark = canvas?.nodes.length === 0 ? t('This canvas is empty.') : ''
    box.replaceChildren(element('span', '', canvas === null ? absences[file.kind] : remark))
    return () => undefined
  }
  const contents: CardContent[] = []
  const sheet = canvasSheet(canvas, (into, markdown) => {
    const content = cardContent(markdown, path, 'embed', ports)
    contents.push(content)
    into.append(content.element)
  })
  sheet.element.inert = true
  box.replaceChildren(sheet.element)
  const sizes = new ResizeObserver(() => sheet.fit(box.clientWidth, box.clientHeight))
  sizes.observe(box)
  return () => {
    sizes.disconnect()
    for (const content of contents) content.destroy()
  }
}

/** Null: there is nothing to draw. */
export async function printCanvas(
  { path, file }: Embedded,
  print: PrintMarkdown,
): Promise<Node | null> {
  const canvas = file.kind === 'text' ? readCanvas(file.text) : null
  if (canvas === null || canvas.nodes.length === 0) return null
  const cards: Promise<void>[] = []
  const sheet = canvasSheet(canvas, (into, markdown) => {
    cards.push(print(markdown, originOfFile(path)).then((printed) => into.append(printed)))
  })
  await Promise.all(cards)
  sheet.fit(paper.width, paper.height)
  return sheet.element
}
