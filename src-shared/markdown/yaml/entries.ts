/** Splits YAML at the lines that begin with a name. The split is a guess, which is verified when the entries are read. */
import type { Span } from '../span.ts'

export interface Line {
  readonly from: number
  /** Without its line end. */
  readonly text: string
}

/** From the start of a name's line to the next line that is no part of its value. */
export interface Entry extends Span {
  readonly nameSpan: Span
  readonly colon: number
  /** The rest of the name's line. */
  readonly head: string
  readonly below: readonly Line[]
}

export const quoted = String.raw`"(?:[^"\\\r\n]|\\[^\r\n])*"|'(?:[^'\r\n]|'')*'`
/** The repetitions are bounded to avoid quadratic time on a line full of spaces. */
const nameLine = new RegExp(
  String.raw`^(${quoted}|(?![-?:][ \t])[^\s"'#](?:[^:]|:(?![ \t]|$)){0,1000}?)[ \t]{0,80}:(?=[ \t]|$)`,
)

/** The name that a line begins with, as it is written. */
export function nameAt(line: string): string | null {
  return nameLine.exec(line)?.[1] ?? null
}

export function isBlankOrComment(line: string): boolean {
  return /^[ \t]*(?:#|$)/.test(line)
}

export function linesIn(source: string, from: number, to: number): readonly Line[] {
  const lines: Line[] = []
  for (let at = from; at < to;) {
    const found = source.indexOf('\n', at)
    const end = found < 0 || found > to ? to : found
    lines.push({ from: at, text: source.slice(at, source[end - 1] === '\r' ? end - 1 : end) })
    at = end + 1
  }
  return lines
}

/** `hasStrayLines`: some lines belong to no entry. */
export function entriesIn(
  lines: readonly Line[],
  end: number,
): { readonly entries: readonly Entry[]; readonly hasStrayLines: boolean } {
  const first = lines.find(({ text }) => !isBlankOrComment(text))
  const indent = first?.text.search(/[^ ]/) ?? 0
  const entries: Entry[] = []
  let open: (Entry & { to: number; readonly below: Line[] }) | null = null
  let hasStrayLines = false
  for (const line of lines) {
    const { from, text } = line
    const depth = text.search(/[^ ]|$/)
    const own = text.slice(depth)
    if (isBlankOrComment(own)) open?.below.push(line)
    else if (open !== null && (depth > indent || /^(?:-(?![^ \t])|[\t\]}])/.test(own)))
      open.below.push(line)
    else {
      if (open !== null) open.to = from
      open = null
      const found = nameLine.exec(own)
      hasStrayLines ||= found === null || depth !== indent
      if (found === null) continue
      const nameSpan = { from: from + depth, to: from + depth + (found[1] ?? '').length }
      const colon = nameSpan.from + found[0].length
      open = { from, to: end, nameSpan, colon, head: own.slice(found[0].length), below: [] }
      entries.push(open)
    }
  }
  return { entries, hasStrayLines }
}
