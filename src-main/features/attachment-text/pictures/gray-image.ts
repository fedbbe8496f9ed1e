/** Pictures of one byte a pixel, and drawing one onto another. */

export interface GrayImage {
  readonly width: number
  readonly height: number
  /** By rows, from the top. 0 is black. */
  readonly pixels: Uint8Array
}

/** Takes (x, y) to (ax + cy + e, bx + dy + f), as in a PDF. */
export type Matrix = readonly [a: number, b: number, c: number, d: number, e: number, f: number]

/** What shows through a transparent pixel. Both black and white letters stand out from it. */
export const backdrop = 190

export function whiteImage(width: number, height: number): GrayImage {
  return { width, height, pixels: new Uint8Array(width * height).fill(255) }
}

export function grayOf(red: number, green: number, blue: number, alpha: number): number {
  const gray = (77 * red + 150 * green + 29 * blue) >> 8
  return alpha === 255 ? gray : backdrop + ((gray - backdrop) * alpha) / 255
}

/** First `inner`, then `outer`. */
export function combine(outer: Matrix, inner: Matrix): Matrix {
  const [a, b, c, d, e, f] = outer
  return [
    a * inner[0] + c * inner[1],
    b * inner[0] + d * inner[1],
    a * inner[2] + c * inner[3],
    b * inner[2] + d * inner[3],
    a * inner[4] + c * inner[5] + e,
    b * inner[4] + d * inner[5] + f,
  ]
}

/** The least and greatest x and y. */
export type Box = readonly [left: number, top: number, right: number, bottom: number]

/** The box around `box` after `matrix`. */
export function boxAround([left, top, right, bottom]: Box, [a, b, c, d, e, f]: Matrix): Box {
  const xs = [left, right].flatMap((x) => [a * x + c * top + e, a * x + c * bottom + e])
  const ys = [left, right].flatMap((x) => [b * x + d * top + f, b * x + d * bottom + f])
  return [Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)]
}

export function overlapOf(one: Box, other: Box): Box {
  return [
    Math.max(one[0], other[0]),
    Math.max(one[1], other[1]),
    Math.min(one[2], other[2]),
    Math.min(one[3], other[3]),
  ]
}

export const unitSquare: Box = [0, 0, 1, 1]

/** How a picture covers what lies below it. */
export interface Paint {
  /** For each of its pixels, from 0 for transparent to 255. */
  readonly alpha?: GrayImage | undefined
  /** From 0 to 1. */
  readonly opacity?: number
  /** Of two pixels, the darker stays. */
  readonly darkens?: boolean
  /** In the target. */
  readonly clip?: Box
}

/** `place` takes the square from (0, 0) at the picture's top left to (1, 1) into `target`. */
export function draw(
  target: GrayImage,
  picture: GrayImage,
  place: Matrix,
  paint: Paint = {},
): void {
  const [a, b, c, d, e, f] = place
  const area = a * d - b * c
  if (Math.abs(area) < 1) return
  const reduction = Math.min(picture.width / Math.hypot(a, b), picture.height / Math.hypot(c, d))
  const shrunk = shrink(picture, Math.floor(reduction))
  const alpha = paint.alpha && shrink(paint.alpha, Math.floor(reduction))
  const whole: Box = [0, 0, target.width, target.height]
  const { opacity = 1, darkens = false, clip = whole } = paint
  const [left, top, right, bottom] = overlapOf(boxAround(unitSquare, place), overlapOf(clip, whole))
  for (let y = Math.floor(top); y < bottom; y++) {
    for (let x = Math.floor(left); x < right; x++) {
      const u = (d * (x + 0.5 - e) - c * (y + 0.5 - f)) / area
      const v = (a * (y + 0.5 - f) - b * (x + 0.5 - e)) / area
      if (u < 0 || u > 1 || v < 0 || v > 1) continue
      const at = y * target.width + x
      const below = target.pixels[at] as number
      const cover = alpha ? (opacity * Math.floor(sample(alpha, u, v))) / 255 : opacity
      const gray = mix(below, sample(shrunk, u, v), cover)
      target.pixels[at] = darkens ? Math.min(below, gray) : gray
    }
  }
}

/** The gray between the four nearest pixels. `u` and `v` run from 0 to 1. */
export function sample({ width, height, pixels }: GrayImage, u: number, v: number): number {
  const x = Math.max(0, u * width - 0.5)
  const y = Math.max(0, v * height - 0.5)
  const column = Math.floor(x)
  const row = Math.floor(y)
  const upper = row * width + column
  const lower = row + 1 < height ? upper + width : upper
  const next = column + 1 < width ? 1 : 0
  const above = mix(pixels[upper] as number, pixels[upper + next] as number, x - column)
  const below = mix(pixels[lower] as number, pixels[lower + next] as number, x - column)
  return mix(above, below, y - row) + 0.5
}

function mix(from: number, to: number, share: number): number {
  return from + (to - from) * share
}

/** Averages squares of pixels, so that no thin stroke falls between two samples. */
function shrink(image: GrayImage, factor: number): GrayImage {
  if (factor < 2) return image
  const small = whiteImage(Math.floor(image.width / factor), Math.floor(image.height / factor))
  for (let at = 0; at < small.pixels.length; at++) {
    const corner = (Math.floor(at / small.width) * image.width + (at % small.width)) * factor
    let sum = 0
    for (let y = 0; y < factor; y++)
      for (let x = 0; x < factor; x++) sum += image.pixels[corner + y * image.width + x] as number
    small.pixels[at] = sum / factor ** 2
  }
  return small
}
