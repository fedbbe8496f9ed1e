/** Recognizes the text of a picture or of a scanned page, in the reader's process. */
import type { PDFPageProxy } from 'pdfjs-dist'
import { confidentLines, linesIn, linesNotAmong } from './confident-lines.ts'
import { decode } from './decoding.ts'
import type { GrayImage } from './gray-image.ts'
import { turnOf } from './orientation.ts'
import { scanOf } from './scanned-page.ts'
import { inkOf, scaleFor, sheetOf } from './sheet.ts'
import { loadTesseract, type Tesseract } from './tesseract.ts'

export interface Recognizer {
  readPicture(file: Uint8Array, pixelsMax: number): string[] | 'damaged' | 'too-large'
  /** Null: the page has no picture that can be decoded. */
  readScan(page: PDFPageProxy): Promise<string[] | null>
}

/** Tesseract finds the columns and blocks of a page by itself. */
const automaticLayout = '3'
/** A picture is read once more, this many times smaller, for the large letters of a sign or a heading. */
const largeLetterReduction = 5

export async function loadRecognizer(languages: string): Promise<Recognizer> {
  const tesseract = await loadTesseract(languages)
  tesseract.api.SetVariable('tessedit_pageseg_mode', automaticLayout)
  return {
    readPicture: (file, pixelsMax) => {
      const picture = decode(tesseract, file, pixelsMax)
      if (typeof picture === 'string') return picture
      if (picture.pixels.every((gray) => gray === picture.pixels[0])) return []
      const scale = scaleFor(picture.width, picture.height)
      const linesAt = (size: number) => recognize(tesseract, sheetOf(picture, turnOf(file), size))
      const lines = linesAt(scale)
      return [...linesNotAmong(lines, linesAt(scale / largeLetterReduction)), ...lines]
    },
    readScan: async (page) => {
      const sheet = await scanOf(page)
      page.cleanup()
      return sheet && recognize(tesseract, sheet)
    },
  }
}

function recognize({ api, withBytes }: Tesseract, sheet: GrayImage): string[] {
  const { width, height, pixels } = inkOf(sheet)
  withBytes(pixels, (address) => api.SetImage(address, width, height, 1, width))
  api.Recognize(null)
  const lines = linesIn(api.GetTSVText(0))
  api.Clear()
  return confidentLines(lines)
}
