/** Recognizes the text of a picture or of a scanned page, in the reader's process. */
import type { PDFPageProxy } from 'pdfjs-dist'
import type { OpenPdf } from '../library.ts'
import type { PagePicture } from '../page-pictures.ts'
import {
  confidentLines,
  keptLines,
  linesIn,
  linesNotAmong,
  type Quality,
  qualityOf,
  type Word,
} from './confident-lines.ts'
import { decode } from './decoding.ts'
import { decodeFlawedJpeg } from './flawed-jpeg.ts'
import type { GrayImage } from './gray-image.ts'
import { lineAngleOf } from './line-angle.ts'
import { turnOf } from './orientation.ts'
import { scanOf } from './scanned-page.ts'
import { inkOf, levelled, scaleFor, sheetOf } from './sheet.ts'
import { loadTesseract, type Tesseract } from './tesseract.ts'

export interface Recognizer {
  readPicture(file: Uint8Array, pixelsMax: number): Promise<string[] | 'damaged' | 'too-large'>
  /** Null: the page has no picture that can be decoded. */
  readScan(page: PDFPageProxy, pictures: readonly PagePicture[]): Promise<string[] | null>
}

/** Tesseract finds the columns and blocks of a page by itself. */
const automaticLayout = '3'
/** A picture is read once more, this many times smaller, for the large letters of a sign or a heading. */
const largeLetterReduction = 5
/** Tesseract follows lines that are tilted less than this by itself. */
const tiltDegreesMin = 3
/** A reading with a smaller share of sure letters is poor. Text that is upside down gives one. */
const sureShareMin = 0.15
/** Each further reading of a photo is a further chance for an accident, so it counts only with this many sure letters. */
const turnedLettersMin = 6
/** Fewer letters in a row are mostly a pattern in a photo. Each further reading then gets only this share of the pixels. */
const fewLettersMax = 30
const fewLettersPixelShare = 0.75

interface Reading extends Quality {
  readonly lines: readonly (readonly Word[])[]
  /** By how much the sheet was turned. */
  readonly degrees: number
}

export async function loadRecognizer(languages: string, open: OpenPdf): Promise<Recognizer> {
  const tesseract = await loadTesseract(languages)
  tesseract.api.SetVariable('tessedit_pageseg_mode', automaticLayout)
  return {
    readPicture: async (file, pixelsMax) => {
      const decoded = decode(tesseract, file, pixelsMax)
      const picture =
        decoded === 'damaged' ? await decodeFlawedJpeg(open, file, pixelsMax) : decoded
      if (typeof picture === 'string') return picture
      if (picture.pixels.every((gray) => gray === picture.pixels[0])) return []
      const scale = scaleFor(picture.width, picture.height)
      const inkAt = (size: number): GrayImage => inkOf(sheetOf(picture, turnOf(file), size))
      const small = readAnyWay(tesseract, inkAt(scale))
      const reduced = inkAt(scale / largeLetterReduction)
      const lines = keptLines(small.lines)
      const large = isPoor(small)
        ? readAnyWay(tesseract, reduced)
        : recognize(tesseract, reduced, small.degrees)
      return [...linesNotAmong(lines, confidentLines(large.lines)), ...lines]
    },
    readScan: async (page, pictures) => {
      const sheet = await scanOf(page, pictures)
      return sheet && keptLines(readAnyWay(tesseract, inkOf(sheet)).lines)
    },
  }
}

/** Reads it as it lies, and again if its lines are not level or seem to be upside down. */
function readAnyWay(tesseract: Tesseract, ink: GrayImage): Reading {
  const first = recognize(tesseract, ink, 0)
  const angle = lineAngleOf(ink)
  if (angle === null || (!isPoor(first) && first.sureLetters >= angle.letters)) return first
  const isLevel = Math.abs(angle.degrees) < tiltDegreesMin
  const pixelsMax =
    angle.letters > fewLettersMax ? Infinity : fewLettersPixelShare * ink.pixels.length
  let turned = isLevel ? first : recognize(tesseract, ink, angle.degrees, pixelsMax)
  // Tesseract sees letters that are upside down, only the wrong ones.
  if (isPoor(turned) && turned.letters >= Math.max(turnedLettersMin, angle.letters / 2))
    turned = recognize(tesseract, ink, angle.degrees + 180, pixelsMax)
  if (turned === first || isPoor(turned) || turned.sureLetters < turnedLettersMin) return first
  const [better, worse] = turned.sureLetters > first.sureLetters ? [turned, first] : [first, turned]
  if (isPoor(worse)) return better
  // A picture may have text in two directions.
  const known = keptLines(better.lines)
  const more = worse.lines.filter(
    (words) => linesNotAmong(known, confidentLines([words])).length > 0,
  )
  return { ...better, lines: [...better.lines, ...more] }
}

function isPoor({ letters, sureLetters }: Quality): boolean {
  return sureLetters <= sureShareMin * letters
}

function recognize(
  { api, withBytes }: Tesseract,
  ink: GrayImage,
  degrees: number,
  pixelsMax?: number,
): Reading {
  const { width, height, pixels } = degrees === 0 ? ink : levelled(ink, degrees, pixelsMax)
  withBytes(pixels, (address) => api.SetImage(address, width, height, 1, width))
  api.Recognize(null)
  const lines = linesIn(api.GetTSVText(0))
  api.Clear()
  return { lines, degrees, ...qualityOf(lines) }
}
