/** Finds the fences of views without a parse, also in quotes and lists. */
import { withoutLoneReturns } from '../basics/line-break.ts'
import type { Span } from './span.ts'

/** From the start of its first line to the end of its last. */
export interface ViewFence extends Span {
  readonly language: 'base' | 'dataview' | 'tasks'
  /** Or the query. Its lines end in LF or CR LF. */
  readonly yaml: string
}

const fenceLine = /^([-+*>\d.) \t]*)(`{3,}(?![^`\n]*`)|~{3,})[ \t]*(\S*).*/gm

export function viewSpecFencesIn(text: string): readonly ViewFence[] {
  return viewFencesIn(text).filter(({ language }) => language === 'base')
}

/** The closed ones, outside other fences. */
export function viewFencesIn(note: string): readonly ViewFence[] {
  if (!/[`~]{3}[ \t]*(?:base|dataview|tasks)\s/i.test(note)) return []
  const text = withoutLoneReturns(note)
  const fences: ViewFence[] = []
  let opening: RegExpExecArray | null = null
  for (const line of text.matchAll(fenceLine)) {
    if (opening === null) {
      opening = line
      continue
    }
    const [first, lead = '', mark = '', info = ''] = opening
    if (!line[2]?.startsWith(mark) || line[3] !== '' || /[^>\s]/.test(line[1] ?? '')) continue
    const language = info.toLowerCase()
    if (language === 'base' || language === 'dataview' || language === 'tasks') {
      const yaml = text
        .slice(opening.index + first.length, line.index)
        .replace(/^\r?\n/, '')
        .replace(new RegExp(`^[> \\t]{0,${lead.length}}`, 'gm'), '')
      fences.push({ from: opening.index, to: line.index + line[0].length, language, yaml })
    }
    opening = null
  }
  return fences
}

/** Returns a function that tells where the note has a part of one line of the fence's source. */
export function spansInFence(note: string, { from, to, yaml }: ViewFence): (part: Span) => Span {
  // A line of the source is the end of its line in the note, which may begin with the marks of quotes and lists.
  const ends = Array.from(
    note.slice(from, to).matchAll(/\n|\r(?!\n)/g),
    ({ index }) => from + index,
  )
  return (part) => {
    const end = ends[yaml.slice(0, part.from).split('\n').length] ?? 0
    const shift = end - yaml.indexOf('\n', part.from)
    return { from: part.from + shift, to: part.to + shift }
  }
}

/** Removes the fences of views, because a reader sees rows there and not their source. */
export function withoutViewFences(text: string): string {
  return viewFencesIn(text).reduceRight(
    (rest, { from, to }) => rest.slice(0, from) + rest.slice(to),
    text,
  )
}
