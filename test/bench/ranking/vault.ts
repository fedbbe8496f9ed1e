/** The notes of a folder, and the queries that their links give. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, posix, sep } from 'node:path'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'

export interface VaultNote {
  /** Its path in the folder. */
  readonly id: string
  readonly title: string
  readonly notebook: string | null
  readonly text: string
}

/** What a person calls a note. */
export interface Label {
  readonly query: string
  readonly target: string
  /** The label has just the words of the target's title. */
  readonly isTitle: boolean
  /** The first note that has such a link. It is left out of the hits. */
  readonly linking: string
}

export function notesIn(folder: string): readonly VaultNote[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => path.endsWith('.md') && !/(?:^|\/)(?:\.|node_modules\/)/.test(path))
    .filter((path) => statSync(join(folder, path)).isFile())
    .sort()
    .map((id) => {
      const text = readFileSync(join(folder, id), 'utf8')
      const notebook = id.includes('/') ? posix.dirname(id) : null
      return { id, title: derivedTitle(text, id), notebook, text }
    })
}

/** One for each label and target of a `[[Note|label]]` that names exactly one other note, as a whole. */
export function labelsIn(notes: readonly VaultNote[]): readonly Label[] {
  const byName = notesByName(notes)
  const labels = new Map<string, Label>()
  for (const { id, text } of notes) {
    for (const { kind, isEmbed, path, heading, block, label } of linksOf(text)) {
      if (kind !== 'wiki' || isEmbed || heading !== null || block !== null) continue
      const [target, ...others] = byName.get(path.toLowerCase().replace(/\.md$/, '')) ?? []
      const query = wordsOf(label ?? '')
      if (target === undefined || target.id === id || others.length > 0 || query === '') continue
      const key = `${query}\n${target.id}`
      const isTitle = query === wordsOf(target.title)
      if (!labels.has(key)) labels.set(key, { query, target: target.id, isTitle, linking: id })
    }
  }
  return [...labels.values()]
}

/** With its last word in the plural, or in the singular if it is one. The rules are a schoolbook's, and no stemmer's. Null: none applies. */
export function inOtherForm(query: string): string | null {
  if (!/(?:^| )[a-z]{4,}$/.test(query) || /(?:ing|ed|ly|is|us|ics)$/.test(query)) return null
  const rules = [
    [/ies$/, 'y'],
    [/(ss|x|ch|sh)es$/, '$1'],
    [/(ss|x|ch|sh)$/, '$1es'],
    [/s$/, ''],
    [/([^aeiou])y$/, '$1ies'],
  ] as const
  const rule = rules.find(([ending]) => ending.test(query))
  return rule === undefined ? `${query}s` : query.replace(rule[0], rule[1])
}

/** Without signs, which a search would read as operators. */
function wordsOf(text: string): string {
  return (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join(' ')
}

/** A link names a note by the end of its path. */
function notesByName(notes: readonly VaultNote[]): ReadonlyMap<string, readonly VaultNote[]> {
  const byName = new Map<string, VaultNote[]>()
  for (const note of notes) {
    const steps = note.id.toLowerCase().slice(0, -'.md'.length).split('/')
    for (const from of steps.keys()) {
      const name = steps.slice(from).join('/')
      byName.set(name, [...(byName.get(name) ?? []), note])
    }
  }
  return byName
}
