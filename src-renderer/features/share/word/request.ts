/** What the window and the worker that writes a Word document say to each other. */

import type { PaperSize } from '../../../../src-shared/files/paper-size.ts'
import type { Size } from '../../../editor/media/picture-sizes.ts'

/** In twentieths of a point, as Word measures. */
export const paperTwips: Readonly<Record<PaperSize, Size>> = {
  a4: { width: 11_906, height: 16_838 },
  letter: { width: 12_240, height: 15_840 },
}
export const marginTwips = 1_440
const twipsPerPixel = 15

/** The room between the margins, in CSS pixels. */
export function textAreaOf(paper: PaperSize): Size {
  const pixels = (twips: number): number => Math.floor((twips - 2 * marginTwips) / twipsPerPixel)
  return { width: pixels(paperTwips[paper].width), height: pixels(paperTwips[paper].height) }
}

export interface WordRequest {
  readonly title: string
  /** It begins with the title's paragraph. */
  readonly html: string
  /** PNG, JPEG or GIF, by the `src` in the HTML. */
  readonly pictures: Readonly<Record<string, Uint8Array>>
  readonly paper: PaperSize
  /** The TeX of the equations that have a box or a stroke. */
  readonly enclosed: readonly string[]
  /** The heading of the table of contents; null: there is none. */
  readonly contents: string | null
}

export interface Written {
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Those of `enclosed` that are written without it. */
  readonly unenclosed: readonly string[]
}

export type WordResponse =
  | { readonly kind: 'converted' }
  | ({ readonly kind: 'written' } & Written)
  | { readonly kind: 'failed'; readonly message: string }
