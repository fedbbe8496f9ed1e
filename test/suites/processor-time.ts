/**
 * What each test file costs. Wall times cannot be added up, because files run side by side and wait for a core. So the runner reads
 * the processor time of a program with all its children, and shares it among the files that were running.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** From and until, as `Date.now()`. */
export type Span = readonly [number, number]

export interface Reading {
  readonly at: number
  /** Since the program started. */
  readonly processorMs: number
}

const readingIntervalMs = 1_000
/** Linux reports times in hundredths of a second. */
const msPerTick = 10

/** Reads the time of a process until the result is called. Only Linux has readings. */
export function watchProcessorTime(pid: number): () => Reading[] {
  if (!existsSync('/proc/self/stat')) return () => []
  const readings = [{ at: Date.now(), processorMs: 0 }]
  const read = () => readings.push({ at: Date.now(), processorMs: processorMsOf(pid) })
  const timer = setInterval(read, readingIntervalMs)
  return () => {
    clearInterval(timer)
    return readings
  }
}

/** Of the process and its descendants, also those that have ended. */
export function processorMsOf(pid: number): number {
  const all = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap(readProcess)
  const ticksOf = (one: { pid: number; ticks: number }): number =>
    all
      .filter(({ parent }) => parent === one.pid)
      .reduce((sum, child) => sum + ticksOf(child), one.ticks)
  const found = all.find((each) => each.pid === pid)
  return found === undefined ? 0 : ticksOf(found) * msPerTick
}

/** The fields are those of proc_pid_stat(5). Empty if the process has ended meanwhile. */
function readProcess(name: string): { pid: number; parent: number; ticks: number }[] {
  try {
    const text = readFileSync(`/proc/${name}/stat`, 'utf8')
    const fields = text
      .slice(text.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number)
    const ticks = fields.slice(11, 15).reduce((sum, each) => sum + each)
    return [{ pid: Number(name), parent: fields[1], ticks }]
  } catch {
    return []
  }
}

/** The processor time of each file, in ms. What is used while no file runs, such as a worker's start, goes to the next ones. */
export function shareProcessorTime(
  readings: readonly Reading[],
  spansOfFiles: readonly (readonly Span[])[],
): number[] {
  const shares = spansOfFiles.map(() => 0)
  let unshared = 0
  for (const [index, reading] of readings.slice(1).entries()) {
    const before = readings[index]
    // The sum falls when a process leaves the tree, as the children of a killed one do.
    unshared += Math.max(0, reading.processorMs - before.processorMs)
    const overlaps = spansOfFiles.map((spans) => overlapMs(spans, [before.at, reading.at]))
    const total = overlaps.reduce((sum, each) => sum + each, 0)
    if (total === 0) continue
    for (const [file, overlap] of overlaps.entries()) shares[file] += (unshared * overlap) / total
    unshared = 0
  }
  return shares
}

function overlapMs(spans: readonly Span[], [from, until]: Span): number {
  return spans.reduce(
    (sum, [start, end]) => sum + Math.max(0, Math.min(end, until) - Math.max(start, from)),
    0,
  )
}
