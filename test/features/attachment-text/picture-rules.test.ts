/** What is done to a picture before and after Tesseract reads it. */
import { expect, test } from 'vitest'
import {
  confidentLines,
  documentLettersMin,
  documentShareMin,
  keptLines,
  linesNotAmong,
  sureConfidenceMin,
  wordConfidenceMin,
} from '../../../src-main/features/attachment-text/pictures/confident-lines.ts'
import { whiteImage } from '../../../src-main/features/attachment-text/pictures/gray-image.ts'
import { lineAngleOf } from '../../../src-main/features/attachment-text/pictures/line-angle.ts'
import { turnOf } from '../../../src-main/features/attachment-text/pictures/orientation.ts'
import {
  inkOf,
  levelled,
  scaleFor,
  sheetOf,
  sheetPixelsMax,
  sheetSideMax,
} from '../../../src-main/features/attachment-text/pictures/sheet.ts'
import { pictureTextOf, readingsOf } from '../../../src-shared/files/page-text.ts'
import { samplePicture, withOrientation } from '../../support/sample-pictures.ts'

const jpeg = samplePicture('sideways.jpg')

test.each([
  [1, '123 456'],
  [2, '321 654'],
  [3, '654 321'],
  [4, '456 123'],
  [5, '14 25 36'],
  [6, '41 52 63'],
  [7, '63 52 41'],
  [8, '36 25 14'],
  [9, '123 456'],
])('a photo of orientation %i is turned, in both byte orders', (orientation, expected) => {
  const stored = { width: 3, height: 2, pixels: Uint8Array.of(1, 2, 3, 4, 5, 6) }
  for (const order of ['II', 'MM'] as const) {
    const { width, pixels } = sheetOf(stored, turnOf(withOrientation(jpeg, orientation, order)), 1)
    const rows = pixels.join('').match(new RegExp(`.{${width}}`, 'g'))
    expect(rows?.join(' ')).toBe(expected)
  }
})

test('Exif data that is cut off leaves a photo as it is', () => {
  const photo = withOrientation(jpeg, 6, 'II')
  for (let length = 0; length < 32; length++)
    expect(turnOf(photo.subarray(0, length))).toEqual(turnOf(jpeg))
})

test('a small picture is enlarged, and a large or long one reduced', () => {
  expect(scaleFor(800, 600)).toBe(2)
  expect(scaleFor(3_000, sheetPixelsMax / 3_000)).toBe(1)
  expect(scaleFor(6_000, sheetPixelsMax / 1_500)).toBe(0.5)
  expect(scaleFor(200, sheetSideMax)).toBe(1)
  expect(scaleFor(100, 2 * sheetSideMax)).toBe(0.5)
})

test.each([
  ['dark on light', 250, 20],
  ['light on dark', 20, 250],
  ['dark in a shadow', 90, 10],
])('a stroke that is %s becomes ink on white, and a rule goes', (_name, ground, stroke) => {
  const sheet = whiteImage(200, 60)
  sheet.pixels.fill(ground).fill(stroke, 2_050, 2_055).fill(stroke, 8_010, 8_190)
  const ink = inkOf(sheet).pixels.filter((gray) => gray < 255)
  expect(ink).toHaveLength(5)
  expect(Math.max(...ink)).toBeLessThan(140)
})

const sure = sureConfidenceMin
test.each([
  [{ Rye: sure, bread: wordConfidenceMin }, ['Rye bread']],
  [{ Harbor: sure, bread: wordConfidenceMin - 1 }, ['Harbor']],
  [{ Rye: sure - 1, bread: sure - 1 }, []],
  [{ ee: 95, '|': 95, a: 95 }, []],
  [{ hat: 95, RARE: 20 }, []],
  [{ 梯: sure, 子: sure }, ['梯 子']],
  [{ 一: 95, 一一: 95 }, []],
])('the words %o give %j', (confidences, expected) => {
  const words = Object.entries(confidences).map(([text, confidence]) => ({ text, confidence }))
  expect(confidentLines([words])).toEqual(expected)
})

test('doubtful words are kept only in a document', () => {
  const keptOf = (sureLetters: number, doubtfulLetters: number) =>
    keptLines([
      [{ text: 'a'.repeat(sureLetters), confidence: sure }],
      [{ text: 'b'.repeat(doubtfulLetters), confidence: 10 }],
    ]).length
  const doubtfulMax = documentLettersMin / documentShareMin - documentLettersMin
  expect(keptOf(documentLettersMin, doubtfulMax)).toBe(2)
  expect(keptOf(documentLettersMin, doubtfulMax + 1)).toBe(1)
  expect(keptOf(documentLettersMin - 1, 5)).toBe(1)
})

test.each([0, 7, -15, 40, 88])('lines that run at %i degrees are found', (degrees) => {
  const ink = whiteImage(400, 120)
  for (let y = 0; y < ink.height; y++)
    for (let x = 0; x < ink.width; x++)
      if (x % 16 < 11 && y % 40 >= 26) ink.pixels[y * ink.width + x] = 0
  const found = lineAngleOf(levelled(ink, -degrees))
  expect(Math.abs((found?.degrees ?? Number.NaN) - degrees)).toBeLessThanOrEqual(1)
})

test('a blank picture has no lines, and a long one stays within the limits when it is turned', () => {
  expect(lineAngleOf(whiteImage(50, 50))).toBeNull()
  const { pixels } = levelled({ width: 7_000, height: 1, pixels: new Uint8Array(7_000) }, 45)
  expect(pixels.length / sheetPixelsMax).toBeCloseTo(2, 2)
})

test('a second reading adds a heading, and no line again', () => {
  const second = ['Quarterly Review', 'Review the hudget today']
  expect(linesNotAmong(['Review the budget today'], second)).toEqual(['Quarterly Review'])
})

test('a picture keeps its lines, and is searched across them', () => {
  const text = pictureTextOf(['full respon-', 'sibility for', '归 还', '梯 子'])
  expect(text).toBe('full respon-\nsibility for\n归还\n梯子')
  expect(readingsOf(text)).toContain('full responsibility for 归还梯子')
})
