/** The preview of a note that has only properties. It parses no YAML, because a start derives the previews of all notes. */
import type { FrontMatter } from '../markdown/front-matter.ts'

/** The title is shown already, and the others say nothing about the note. */
const unshown = new Set(['title', 'cssclass', 'cssclasses'])
const blockSign = /^[|>][+-]?[1-9]?[+-]?$/
const wikiLink = /!?\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\]/g

/** "author: Ursula Le Guin · rating: 7". Empty properties are left out, and web addresses come last. Stops soon after `length`. */
export function propertyPreview({ fields }: FrontMatter, length: number): string {
  const [words, addresses]: [string[], string[]] = [[], []]
  let written = 0
  for (const { key, head, lines } of fields) {
    if (written > length) break
    if (unshown.has(key)) continue
    const value = shownValue(head, lines.slice(1), length)
    if (value === '') continue
    const isAddress = /^https?:\/\//.test(value)
    ;(isAddress ? addresses : words).push(`${key}: ${value}`)
    if (!isAddress) written += key.length + value.length
  }
  return [...words, ...addresses].join(' · ')
}

function shownValue(head: string, below: readonly string[], length: number): string {
  const isBlock = blockSign.test(head)
  let value = isBlock ? '' : plain(head, length)
  for (const line of below) {
    if (value.length > length) break
    const item = isBlock ? null : /^\s*-(?:\s|$)/.exec(line)
    const words = plain(line.slice(item?.[0].length), length)
    if (words !== '') value += (value === '' ? '' : item === null ? ' ' : ', ') + words
  }
  return value
}

/** Without the marks of links, lists and quotes. */
function plain(written: string, length: number): string {
  const text = written
    .slice(0, 2 * length)
    .trim()
    .replace(wikiLink, '$1')
  const items = /^\[(.*)\]$/.exec(text)?.[1]?.split(',') ?? [text]
  return items
    .map((item) => item.trim().replace(/^(["'])(.*)\1$/, '$2'))
    .filter((item) => item !== '')
    .join(', ')
}
