/** Finds `base` fences without a parse, also in quotes and lists. */
import type { Span } from './span.ts'

/** From the start of its first line to the end of its last. */
export interface BaseFence extends Span {
  readonly yaml: string
}

const fenceLine = /^([-+*>\d.) \t]*)(`{3,}(?![^`\n]*`)|~{3,})[ \t]*(\S*).*/gm

/** The closed ones, outside other fences. */
export function baseFencesIn(text: string): readonly BaseFence[] {
  if (!/[`~]{3}[ \t]*base\s/i.test(text)) return []
  const fences: BaseFence[] = []
  let opening: RegExpExecArray | null = null
  for (const line of text.matchAll(fenceLine)) {
    if (opening === null) {
      opening = line
      continue
    }
    const [first, lead = '', mark = '', language = ''] = opening
    if (!line[2]?.startsWith(mark) || line[3] !== '' || /[^>\s]/.test(line[1] ?? '')) continue
    if (language.toLowerCase() === 'base') {
      const yaml = text
        .slice(opening.index + first.length, line.index)
        .replace(/^\r?\n/, '')
        .replace(new RegExp(`^[> \\t]{0,${lead.length}}`, 'gm'), '')
      fences.push({ from: opening.index, to: line.index + line[0].length, yaml })
    }
    opening = null
  }
  return fences
}

/** Removes `base` fences, because a reader sees views there and not their YAML. */
export function withoutBaseFences(text: string): string {
  return baseFencesIn(text).reduceRight(
    (rest, { from, to }) => rest.slice(0, from) + rest.slice(to),
    text,
  )
}
