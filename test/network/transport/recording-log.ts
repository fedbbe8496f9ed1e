import type { Log } from '../../../src-main/consensus/replica/ports.ts'

/** Keeps its lines for the test to read. */
export function recordingLog(): Log & { readonly lines: string[] } {
  const lines: string[] = []
  const record = (level: string) => (line: string) => void lines.push(`${level} ${line}`)
  return {
    lines,
    debug: record('debug'),
    info: record('info'),
    warn: record('warn'),
    error: record('error'),
  }
}
