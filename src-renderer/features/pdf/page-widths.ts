/** The width that a fitted zoom fits. It is one for the whole PDF, so that the zoom stays when another page is shown. */
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'

/** Only so many pages are measured, since the PDF is shown after that. */
const measuredPagesMax = 100
/** A page may be this much wider than the usual one, as in landscape. A wider one, such as a map, would make the rest too small to read. */
export const widerPageRatioMax = 1.6

const widths = new WeakMap<PDFDocumentProxy, number>()

export function widthToFit(pageWidths: readonly number[]): number {
  const sorted = pageWidths.toSorted((a, b) => a - b)
  const usual = sorted[(sorted.length - 1) >> 1] ?? 0
  return sorted.findLast((width) => width <= usual * widerPageRatioMax) ?? usual
}

/** Rejects if the first page is broken. */
export async function measurePages(pdf: PDFDocumentProxy): Promise<void> {
  const widthOf = async (page: number): Promise<number> =>
    (await pdf.getPage(page)).getViewport({ scale: 1 }).width
  const first = await widthOf(1)
  const length = Math.min(pdf.numPages, measuredPagesMax)
  const all = Array.from({ length }, (_, at) => widthOf(at + 1).catch(() => first))
  widths.set(pdf, widthToFit(await Promise.all(all)))
}

/** In CSS pixels at 100%, after `measurePages`. */
export function fittedWidthOf(pdf: PDFDocumentProxy): number {
  return ((widths.get(pdf) ?? 1) * 96) / 72
}
