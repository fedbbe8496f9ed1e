import type { OutputStream } from './output.ts'

export interface Progress {
  label: string
  /** From 0 to 1; null if the total is unknown. */
  fraction: number | null
  detail: string
}

const redrawMs = 120
const barColumns = 24
const sliderColumns = 4
const clearLine = '\r\x1b[K'

/** Shows a bar while `work` runs, if the stream is a terminal. `work` updates the object that it gets. */
export async function withProgress<T>(
  stream: OutputStream,
  label: string,
  work: (progress: Progress) => Promise<T>,
): Promise<T> {
  const progress: Progress = { label, fraction: null, detail: '' }
  if (stream.isTTY !== true) return work(progress)
  let frame = 0
  // A line that wraps could not be redrawn.
  const draw = (): unknown =>
    stream.write(clearLine + progressLine(progress, frame++).slice(0, (stream.columns || 80) - 1))
  draw()
  const timer = setInterval(draw, redrawMs)
  try {
    return await work(progress)
  } finally {
    clearInterval(timer)
    stream.write(clearLine)
  }
}

/** Call before a line is printed while a bar is shown. */
export function clearProgress(stream: OutputStream): void {
  if (stream.isTTY === true) stream.write(clearLine)
}

function progressLine({ label, fraction, detail }: Progress, frame: number): string {
  if (fraction === null) {
    const range = barColumns - sliderColumns
    const start = range - Math.abs((frame % (2 * range)) - range)
    const bar = ('-'.repeat(start) + '#'.repeat(sliderColumns)).padEnd(barColumns, '-')
    return `${label} [${bar}] ${detail}`
  }
  const done = Math.min(1, Math.max(0, fraction))
  const bar = '#'.repeat(Math.round(done * barColumns)).padEnd(barColumns, '-')
  return `${label} [${bar}] ${Math.floor(done * 100)}% ${detail}`
}
