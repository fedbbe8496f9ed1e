/** Which page counts as a scan. The page is 100 by 100 points, so an area of 100 is one percent. */
import { expect, test } from 'vitest'
import type { PagePicture } from '../../../src-main/features/attachment-text/page-pictures.ts'
import {
  densePageShare,
  isScanned,
  printOf,
  scannedShareMin,
  typedPictureShare,
} from '../../../src-main/features/attachment-text/scan-detection.ts'

const view = [0, 0, 100, 100]

function typed(area: number, y = 0) {
  return { str: 'Rent', hasEOL: true, transform: [1, 0, 0, 1, 0, y], width: area, height: 1 }
}

function strip(y: number, height: number, clip = view): PagePicture {
  return { matrix: [100, 0, 0, height, 0, y], clip } as unknown as PagePicture
}

function isScan(pieces: ReturnType<typeof typed>[], ...pictures: PagePicture[]): boolean {
  const print = printOf(pieces, view)
  return print !== null && isScanned(print, pictures)
}

test('a page without typed text is a scan if it has any picture', () => {
  expect([isScan([], strip(0, 1)), isScan([])]).toEqual([true, false])
})

test('beside typed text, pictures must cover enough of the page', () => {
  const height = 100 * scannedShareMin
  expect(isScan([typed(500)], strip(50, height))).toBe(true)
  expect(isScan([typed(500)], strip(50, height - 1))).toBe(false)
  expect(isScan([typed(500)], strip(50, height - 1), strip(80, 1))).toBe(true)
  expect(isScan([typed(500)], strip(50, 50, [0, 50, 100, 55]))).toBe(false)
})

test('a picture under a stamped line is a scan, and one under much text is not', () => {
  const area = 10_000 * typedPictureShare
  expect(isScan([typed(area - 1)], strip(0, 100))).toBe(true)
  expect(isScan([typed(area)], strip(0, 100))).toBe(false)
})

test('a dense page is no scan', () => {
  const area = 10_000 * densePageShare
  expect(isScan([typed(area - 1)], strip(50, 50))).toBe(true)
  expect(isScan([typed(area)], strip(50, 50))).toBe(false)
})
