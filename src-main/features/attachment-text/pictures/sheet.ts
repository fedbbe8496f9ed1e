/** Makes a picture into what Tesseract reads best: upright, dark on evenly white, and with letters of a middling size. */
import {
  boxAround,
  combine,
  draw,
  type GrayImage,
  type Matrix,
  sample,
  unitSquare,
  whiteImage,
} from './gray-image.ts'

/** A screenshot's letters are too small, so a picture is enlarged up to this many pixels, at most by `enlargementMax`. */
const enlargedPixels = 5_000_000
const enlargementMax = 2
/** A larger picture is reduced to this. It is a page of A4 at 300 dpi. */
export const sheetPixelsMax = 9_000_000
/** Tesseract counts in 16 bits. */
export const sheetSideMax = 32_000
/** Tesseract overlooks letters that touch the edge. */
const margin = 10
/** The side of the squares whose most usual gray counts as their background. */
const tileSide = 36
/** A horizontal stroke of this length is no part of a letter. */
const ruleLengthMin = 120
const ruleGrayMax = 220

/** By how much to scale a picture of this size. */
export function scaleFor(width: number, height: number): number {
  const scaleTo = (pixels: number): number => Math.sqrt(pixels / (width * height))
  const enlargement = Math.min(enlargementMax, Math.max(1, scaleTo(enlargedPixels)))
  return Math.min(enlargement, scaleTo(sheetPixelsMax), sheetSideMax / Math.max(width, height))
}

export function sheetOf(picture: GrayImage, turn: Matrix, scale: number): GrayImage {
  const isSideways = turn[0] === 0
  const width = Math.ceil(scale * (isSideways ? picture.height : picture.width))
  const height = Math.ceil(scale * (isSideways ? picture.width : picture.height))
  const sheet = whiteImage(width, height)
  draw(sheet, picture, combine([width, 0, 0, height, 0, 0], turn))
  return sheet
}

/** A turned sheet has empty corners, so it may have more pixels. */
const levelledPixelsMax = 2 * sheetPixelsMax

/** Turns the ink so that lines which ran at `degrees`, clockwise from the right, are level. */
export function levelled(ink: GrayImage, degrees: number, pixelsMax = Infinity): GrayImage {
  const cos = Math.cos((degrees * Math.PI) / 180)
  const sin = Math.sin((degrees * Math.PI) / 180)
  const turn = combine([cos, -sin, sin, cos, 0, 0], [ink.width, 0, 0, ink.height, 0, 0])
  const [left, top, right, bottom] = boxAround(unitSquare, turn)
  const width = right - left
  const height = bottom - top
  const room = Math.min(pixelsMax, levelledPixelsMax) / (width * height)
  const scale = Math.min(1, Math.sqrt(room), sheetSideMax / Math.max(width, height))
  const level = whiteImage(Math.round(scale * width), Math.round(scale * height))
  draw(level, ink, combine([scale, 0, 0, scale, -scale * left, -scale * top], turn))
  eraseRules(level)
  return level
}

/** Each pixel becomes as dark as it differs from its background. That removes shadows, and turns light letters on dark around. */
export function inkOf(sheet: GrayImage): GrayImage {
  const { width, height, pixels } = sheet
  const background = backgroundOf(sheet)
  const ink = whiteImage(width + 2 * margin, height + 2 * margin)
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      const around = Math.floor(sample(background, x / width, y / height))
      const contrast = Math.abs((pixels[y * width + x] as number) - around)
      const share = contrast / Math.max(around, 255 - around)
      ink.pixels[(y + margin) * ink.width + x + margin] = 255.5 - 255 * share
    }
  }
  eraseRules(ink)
  return ink
}

/** Tesseract takes a word in a frame, as on a button or in a table, for a picture. */
function eraseRules({ pixels }: GrayImage): void {
  let from = 0
  for (let at = 0; at < pixels.length; at++) {
    if ((pixels[at] as number) <= ruleGrayMax) continue
    if (at - from >= ruleLengthMin) pixels.fill(255, from, at)
    from = at + 1
  }
}

/** One pixel for each tile: the median of the tile and of the nearer half of its neighbors. */
function backgroundOf({ width, height, pixels }: GrayImage): GrayImage {
  const tiles = whiteImage(Math.ceil(width / tileSide), Math.ceil(height / tileSide))
  const counts = new Uint32Array(256)
  for (let at = 0; at < tiles.pixels.length; at++) {
    const [left, right] = reachOf(at % tiles.width, tiles.width, width)
    const [top, bottom] = reachOf(Math.floor(at / tiles.width), tiles.height, height)
    counts.fill(0)
    let rest = 0
    for (let y = top; y < bottom; y += 2) {
      for (let x = left; x < right; x += 2) {
        const gray = pixels[y * width + x] as number
        counts[gray] = (counts[gray] as number) + 1
        rest += 0.5
      }
    }
    let median = -1
    while (rest > 0) rest -= counts[++median] as number
    tiles.pixels[at] = median
  }
  return tiles
}

function reachOf(tile: number, tiles: number, size: number): [number, number] {
  const edge = (at: number): number => Math.min(size, Math.max(0, Math.round((at * size) / tiles)))
  return [edge(tile - 0.5), edge(tile + 1.5)]
}
