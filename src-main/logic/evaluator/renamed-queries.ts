/**
 * Carries a rename into Dataview and `tasks` queries.
 *
 * [Y6] Each name in a query finds what it found, or the query is reported. Only a merge adds to that, and only names change.
 */

import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { escapeInQuotes } from '../../../src-shared/markdown/quoting.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { foldName, isSameName } from '../../../src-shared/notes/scope.ts'
import { attempt, Fault } from '../../../src-shared/views/faults.ts'
import { isWithin, tagName } from './equality.ts'
import { compilePattern } from './patterns.ts'
import { namesInQuery, type Query, type QueryName, textFiltersIn } from './query-names.ts'
import { patternLiteral } from './tasks/lines.ts'
import { pathParts } from './tasks/path-parts.ts'

/** A tag with its `#`; or a note's path, and its path in the vault that it was imported from, if queries find it by that too. */
export type Spellings = readonly [own: string, inVault?: string]
type Renamed = readonly [before: Spellings, after: Spellings]

export interface QueriedNames {
  /** Absent: notes are renamed or moved. */
  readonly change: NameChange | undefined
  /** All of them, also those that stay. */
  readonly tags: readonly Renamed[]
  readonly notes: readonly Renamed[]
}

/** `isReported`: a name in it stays, though it may find something else now. */
type Rename = (
  query: Query,
  renameLink: (name: string) => string,
) => { source: string; isReported: boolean }

export function createQueryRenamer(all: QueriedNames): Rename {
  const known = new Map<string, string | null>()
  const follow = (name: QueryName, { language }: Query): string | null => {
    const key = JSON.stringify([language, name.field, name.test, name.text])
    if (!known.has(key)) known.set(key, textAfter(name, language, all))
    return known.get(key) ?? null
  }
  return (query, renameLink) => {
    const names = namesInQuery(query)
    const texts = names.map((name) =>
      name.field === 'link' ? renameLink(name.text) : follow(name, query),
    )
    const edits = names.flatMap(({ text, from, to, isQuoted }, at): Edit | [] => {
      const after = texts[at] ?? text
      return after === text
        ? []
        : { from, to, insert: isQuoted ? escapeInQuotes('"', after) : after }
    })
    const source = applyEdits(query.source, edits)
    // A new name may have a sign that its place cannot hold.
    const read = edits.length === 0 ? names : namesInQuery({ ...query, source })
    const isRead =
      names.every(({ text }, at) => read[at]?.text === (texts[at] ?? text)) &&
      !(query.language === 'inline' && edits.some(({ insert }) => /[`|]/.test(insert)))
    return isRead
      ? { source, isReported: texts.includes(null) }
      : { source: query.source, isReported: true }
  }
}

/** Whether a filter finds only one of a heading's old and new words. It stays as it is, since other notes may have that heading too. */
export function tellsHeadingsApart(query: Query, before: string, after: string): boolean {
  if (query.language !== 'tasks') return false
  return textFiltersIn(query.source)
    .filter(({ subject }) => subject === 'heading')
    .map(({ test, text }) => matcherOf({ field: 'name', test, text }))
    .some((matches) => matches(before) !== matches(after))
}

/** Null: the name stays, and is reported. */
function textAfter(name: QueryName, language: Query['language'], all: QueriedNames): string | null {
  const isTag = name.field === 'tag'
  if (isTag !== (all.change?.what === 'tag')) return name.text
  const things = isTag ? all.tags : all.notes
  const renamed = name.test === 'pattern' ? [] : renamedTexts(name, all)
  if (renamed.length === 0 && all.change === undefined) return name.text
  const find = (side: 0 | 1, text: string) =>
    foundBy(
      { ...name, text },
      language,
      things.map((each) => each[side]),
    )
  const before = find(0, name.text)
  const findsSame = (text: string) => find(1, text).every((isFound, at) => isFound === before[at])
  if (name.test !== 'whole' && renamed.length > 0) {
    const findsOther = things.some(([was, is], at) => before[at] && was[0] === is[0])
    return findsOther ? null : (renamed.find(findsSame) ?? null)
  }
  const findsAll = (text: string) => find(1, text).every((isFound, at) => isFound || !before[at])
  return [...renamed, name.text].find(findsSame) ?? renamed.find(findsAll) ?? null
}

/** What the text may become, if it is exactly a name that changes. The best comes first. */
function renamedTexts({ text, field, test }: QueryName, { change, notes }: QueriedNames): string[] {
  const [, lead = '', name = '', end = ''] = /^([#/]?)(.*?)(\/?)$/s.exec(text) ?? []
  const moved = notes.filter(([before, after]) => before[0] !== after[0])
  const names = new Set<string>()
  if (change === undefined) {
    const forms = [(path: string) => path, withoutEnding, pathParts.filename, stemOf]
    for (const [before, after] of field === 'folder' || field === 'root' ? [] : moved) {
      for (const form of forms)
        if (before.some((path = '') => isSameName(form(path), name)))
          names.add(form(isSameName(form(before[0]), name) ? after[0] : (after[1] ?? after[0])))
    }
  } else if (field !== 'name' && field !== 'filename') {
    const follow = (each: string): string => nameAfterRename(each, change, isSameName)
    names.add(follow(name))
    if (test !== 'whole' && isSameName(name, pathParts.filename(change.from)))
      names.add(pathParts.filename(change.to))
    // A path in an imported vault that ends with the rename becomes the whole path.
    for (const [[path, inVault], after] of moved) {
      if (inVault === undefined || after[1] !== undefined) continue
      const whole = path.slice(0, -inVault.length) + name
      if (follow(whole) !== whole) names.add(follow(whole))
    }
  }
  return [...names].filter((each) => each !== name).map((each) => lead + each + end)
}

function withoutEnding(path: string): string {
  return path.replace(/\.[^./]+$/, '')
}

function stemOf(path: string): string {
  return withoutEnding(pathParts.filename(path))
}

/** For each thing, whether the name finds it. */
export function foundBy(
  name: Pick<QueryName, 'field' | 'test' | 'text'>,
  language: Query['language'],
  things: readonly Spellings[],
): boolean[] {
  const { field, text } = name
  const where = (test: (spelling: string) => boolean, withVault: boolean) =>
    things.map(
      ([own, inVault]) => test(own) || (withVault && inVault !== undefined && test(inVault)),
    )
  if (field === 'source') {
    const path = text.replace(/^\/|\/$/g, '')
    const inFolder = where((each) => path === '' || each.startsWith(`${path}/`), true)
    return inFolder.includes(true)
      ? inFolder
      : where((each) => [path, `${path}.md`].includes(each), true)
  }
  const partOf = (spelling: string): string => {
    if (field === 'tag' || field === 'link') return spelling
    if (field === 'name') return stemOf(spelling)
    const part = pathParts[field](spelling)
    return language === 'tasks' ? part : part.replace(/\/$/, '')
  }
  const matches = matcherOf(name)
  return where((each) => matches(partOf(each)), language === 'tasks')
}

function matcherOf({
  field,
  test,
  text,
}: Pick<QueryName, 'field' | 'test' | 'text'>): (part: string) => boolean {
  const folded = foldName(text)
  switch (test) {
    case 'whole':
      return (part) => (field === 'tag' ? isWithin(tagName(part), tagName(text)) : part === text)
    case 'part':
      return (part) => foldName(part).includes(folded)
    case 'exact-part':
      return (part) => part.includes(text)
    case 'start':
      return (part) => part.startsWith(text)
    case 'end':
      return (part) => part.endsWith(text)
    case 'pattern': {
      const [, source = '', flags = ''] = patternLiteral.exec(text) ?? []
      const pattern = attempt(() => compilePattern(source, flags, () => undefined))
      return (part) => !(pattern instanceof Fault) && pattern.program.test(part)
    }
  }
}
