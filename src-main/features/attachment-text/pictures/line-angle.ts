/**
 * Finds the direction of a picture's lines without reading them. A letter's nearest neighbors are the letters before and after it, so
 * four letters in a row vote for their direction. In grass and gravel the votes are few, and scattered.
 */
import type { GrayImage } from './gray-image.ts'

/** Ink that hangs together: its middle, and the longer side of its box. */
interface Blot {
  readonly x: number
  readonly y: number
  readonly size: number
}

/** In pixels. */
const letterSizeMin = 8
const letterSizeMax = 300
/** More blots are not looked at. A full page has half as many. */
const blotsMax = 12_000
/** A neighbor is at most this many times as large or as small, and this many sizes away. */
const neighborRatioMax = 2
/** The cosine of the angle between a letter's two neighbors is below this. */
const bendCosineMax = -0.9
/** Votes this close agree. */
const agreementDegrees = 12
/** The votes that must agree: twice the share that chance gives, and so many more. */
const agreeingShareMin = 0.28
const leadMin = 3
const stepDegrees = 0.5

export interface LineAngle {
  /** Clockwise from the right, between -90 and 90. */
  readonly degrees: number
  /** How many letters have voted for it. */
  readonly letters: number
}

/** Null: it has no lines. */
export function lineAngleOf(ink: GrayImage): LineAngle | null {
  const blots = blotsOf(ink).sort((one, other) => one.y - other.y)
  const chains = blots.map((_, at) => chainAt(blots, at))
  const votes = blots.flatMap((blot, at) => {
    const chain = chains[at]
    const goesOn = chain?.neighbors.some((next) => chains[next]?.neighbors.includes(at))
    return chain && goesOn ? { ...blot, degrees: chain.degrees } : []
  })
  let agreeing: typeof votes = []
  let rough = 0
  for (let degrees = -90; degrees < 90; degrees += 3) {
    const near = votes.filter(
      (vote) => Math.abs(asLine(vote.degrees - degrees)) <= agreementDegrees,
    )
    if (near.length <= agreeing.length) continue
    agreeing = near
    rough = degrees
  }
  if (agreeing.length < leadMin + agreeingShareMin * votes.length) return null
  return { degrees: asLine(sharpestAngle(agreeing, rough)), letters: agreeing.length }
}

/** A line has no front and no back. */
function asLine(degrees: number): number {
  return degrees - 180 * Math.round(degrees / 180)
}

/** Near `rough`, the direction in which the letters fall into the fewest rows. Of equally good ones, their middle. */
function sharpestAngle(letters: readonly Blot[], rough: number): number {
  const sizes = letters.map(({ size }) => size).sort((a, b) => a - b)
  const rowHeight = (sizes[sizes.length >> 1] as number) / 2
  let best = { sharpness: 0, from: rough, to: rough }
  for (
    let degrees = rough - agreementDegrees;
    degrees <= rough + agreementDegrees;
    degrees += stepDegrees
  ) {
    const cos = Math.cos((degrees * Math.PI) / 180)
    const sin = Math.sin((degrees * Math.PI) / 180)
    const levels = Float32Array.from(letters, ({ x, y }) => y * cos - x * sin).sort()
    // The pairs of letters that share a row.
    let sharpness = 0
    let first = 0
    for (const [at, level] of levels.entries()) {
      while (level - (levels[first] as number) > rowHeight) first++
      sharpness += at - first
    }
    if (sharpness > best.sharpness) best = { sharpness, from: degrees, to: degrees }
    else if (sharpness === best.sharpness) best.to = degrees
  }
  return (best.from + best.to) / 2
}

/** A letter between its two nearest neighbors. */
interface Chain {
  readonly degrees: number
  readonly neighbors: readonly number[]
}

/** `blots`: from the top down. Null: it does not lie between its two nearest neighbors. */
function chainAt(blots: readonly Blot[], at: number): Chain | null {
  const { x, y, size } = blots[at] as Blot
  const reach = neighborRatioMax * size
  const neighbors: { at: number; dx: number; dy: number; distance: number }[] = []
  for (const step of [-1, 1]) {
    for (let next = at + step; ; next += step) {
      const other = blots[next]
      if (other === undefined || Math.abs(other.y - y) > reach) break
      const dx = other.x - x
      const dy = other.y - y
      if (Math.abs(dx) > reach || other.size > reach || size > neighborRatioMax * other.size)
        continue
      neighbors.push({ at: next, dx, dy, distance: Math.hypot(dx, dy) })
    }
  }
  const [one, other] = neighbors.sort((a, b) => a.distance - b.distance)
  if (one === undefined || other === undefined) return null
  const cosine = (one.dx * other.dx + one.dy * other.dy) / (one.distance * other.distance)
  if (!(cosine < bendCosineMax)) return null
  const degrees = (Math.atan2(one.dy - other.dy, one.dx - other.dx) * 180) / Math.PI
  return { degrees, neighbors: [one.at, other.at] }
}

/** Those of a letter's size. */
function blotsOf(ink: GrayImage): Blot[] {
  const { width } = ink
  const pixels = ink.pixels.slice()
  const inkMax = thresholdOf(pixels)
  const steps = [-1, 1, -width, width]
  const blots: Blot[] = []
  for (let start = 0; start < pixels.length && blots.length < blotsMax; start++) {
    if ((pixels[start] as number) > inkMax) continue
    const top = Math.floor(start / width)
    let left = width
    let right = 0
    let last = start
    const open = [start]
    pixels[start] = 255
    for (let at = open.pop(); at !== undefined; at = open.pop()) {
      left = Math.min(left, at % width)
      right = Math.max(right, at % width)
      last = Math.max(last, at)
      for (const step of steps) {
        if ((pixels[at + step] ?? 255) > inkMax) continue
        pixels[at + step] = 255
        open.push(at + step)
      }
    }
    const bottom = Math.floor(last / width)
    const size = 1 + Math.max(right - left, bottom - top)
    if (size >= letterSizeMin && size <= letterSizeMax)
      blots.push({ x: (left + right) / 2, y: (top + bottom) / 2, size })
  }
  return blots
}

/** The lightest gray that counts as ink, by Otsu's method, as in Tesseract. -1: all is of one gray. */
function thresholdOf(pixels: Uint8Array): number {
  const counts = new Uint32Array(256)
  for (let at = 0; at < pixels.length; at += 3) {
    const gray = pixels[at] as number
    counts[gray] = (counts[gray] as number) + 1
  }
  const total = Math.ceil(pixels.length / 3)
  const sum = counts.reduce((all, count, gray) => all + count * gray, 0)
  let best = { gray: -1, spread: 0 }
  let dark = 0
  let darkSum = 0
  for (const [gray, count] of counts.entries()) {
    dark += count
    darkSum += count * gray
    const gap = darkSum / dark - (sum - darkSum) / (total - dark)
    const spread = dark * (total - dark) * gap ** 2
    if (spread > best.spread) best = { gray, spread }
  }
  return best.gray
}
