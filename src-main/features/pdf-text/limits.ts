/** What reading a PDF may cost. docs/search.md lists these too. */
export interface PdfLimits {
  /** A larger file is not opened: the parser needs all of it in memory. */
  readonly fileBytesMax: number
  readonly pagesMax: number
  /** The text of one page, and of all, in UTF-16 units. */
  readonly pageLengthMax: number
  readonly textLengthMax: number
  /** For opening the file, and again for each page. */
  readonly stepMsMax: number
  readonly totalMsMax: number
  /** The thread's heap. */
  readonly heapBytesMax: number
  /** Decompressed streams and fonts, which lie outside the heap. The file itself does not count. */
  readonly bufferBytesMax: number
  /** Texts that the disk does not take stay in memory, up to this many bytes for all PDFs. */
  readonly heldBytesMax: number
}

const mebibyte = 1024 * 1024

export const pdfLimits: PdfLimits = {
  fileBytesMax: 128 * mebibyte,
  pagesMax: 10_000,
  pageLengthMax: 200_000,
  textLengthMax: 10_000_000,
  stepMsMax: 30_000,
  totalMsMax: 180_000,
  heapBytesMax: 384 * mebibyte,
  bufferBytesMax: 256 * mebibyte,
  heldBytesMax: 64 * mebibyte,
}

/** For a PDF that is read beside another. One that exceeds them waits for its turn, and then has the full limits. */
export function overtakingLimits(limits: PdfLimits): PdfLimits {
  return {
    ...limits,
    fileBytesMax: limits.fileBytesMax / 4,
    // pdf.js itself would not always fit in a quarter.
    heapBytesMax: limits.heapBytesMax / 2,
    bufferBytesMax: limits.bufferBytesMax / 4,
  }
}
