/** What reading a PDF or a picture may cost. docs/search.md lists these too. */
export interface PdfLimits {
  /** A larger file is not opened: the parser needs all of it in memory. */
  readonly fileBytesMax: number
  readonly pagesMax: number
  /** The text of one page, and of all, in UTF-16 units. */
  readonly pageLengthMax: number
  readonly textLengthMax: number
  /** Of a picture, also of one in a scanned PDF. */
  readonly pixelsMax: number
  /** The pages of a scanned PDF that are recognized. */
  readonly scannedPagesMax: number
  /** For opening the file, and again for each page. */
  readonly stepMsMax: number
  readonly totalMsMax: number
  /** Replaces both for a picture, or for each page of a scan. It is long, because a busy machine leaves little to a low priority. */
  readonly recognitionMsMax: number
  /** All that the reader's process takes after it has loaded pdf.js: the file, the heap, and decompressed streams and fonts. */
  readonly memoryBytesMax: number
  /** One stream of the file, such as a page's content, after inflating. */
  readonly streamBytesMax: number
  /** Texts that the disk does not take stay in memory, up to this many bytes for all PDFs. */
  readonly heldBytesMax: number
}

const mebibyte = 1024 * 1024

export const pdfLimits: PdfLimits = {
  fileBytesMax: 128 * mebibyte,
  pagesMax: 10_000,
  pageLengthMax: 200_000,
  textLengthMax: 10_000_000,
  pixelsMax: 65_000_000,
  scannedPagesMax: 200,
  stepMsMax: 30_000,
  totalMsMax: 180_000,
  recognitionMsMax: 600_000,
  memoryBytesMax: 768 * mebibyte,
  streamBytesMax: 128 * mebibyte,
  heldBytesMax: 64 * mebibyte,
}

/** For a PDF that is read beside another. One that exceeds them waits for its turn, and then has the full limits. */
export function overtakingLimits(limits: PdfLimits): PdfLimits {
  return {
    ...limits,
    fileBytesMax: limits.fileBytesMax / 4,
    memoryBytesMax: limits.memoryBytesMax / 3,
    streamBytesMax: limits.streamBytesMax / 4,
  }
}
