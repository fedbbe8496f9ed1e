/** Finds and respells the names by which the view specs and queries of a note pick notes. Pure. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { applyEdits, disjointEdits } from '../../../src-shared/markdown/edits.ts'
import { escapeInQuotes } from '../../../src-shared/markdown/quoting.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { rewrite } from '../../../src-shared/views/editing/rewrite.ts'
import {
  stringLiteral,
  viewSpecFenceEdits,
  withTexts,
} from '../../../src-shared/views/editing/view-spec-texts.ts'
import {
  namesInQuery,
  type Query,
  type QueryName,
  queryEdits,
} from '../../logic/evaluator/query-names.ts'
import { renameInViewSpec } from '../../logic/evaluator/renamed-names.ts'
import { foundBy, type Spellings } from '../../logic/evaluator/renamed-queries.ts'
import { type PathTest, passingPaths, pathTestsIn } from './path-tests.ts'

/** The name in a link, such as `hasLink("Plan")` or `FROM [[Plan]]`. */
export interface ViewLink {
  readonly kind: 'link'
  readonly name: string
  readonly isInSpec: boolean
}

/** A text that is compared with the paths of notes, or with a part of them. */
export interface PathName {
  readonly kind: 'path'
  readonly name: string
  /** The same for all that compare in the same way. */
  readonly use: string
  /** `name`: the note's own name. `root`: its outermost notebook. */
  readonly part: 'name' | 'root' | 'other'
  /** It is a pattern or a whole expression, which is never rewritten. */
  readonly isFixed: boolean
  /** For each note, whether this text would pick it in the name's place. */
  picks(text: string, notes: readonly Spellings[]): readonly boolean[]
}

export type ViewName = ViewLink | PathName
type Spell = (name: ViewName) => string

export function viewNamesIn(kind: DataKind | null, text: string): readonly ViewName[] {
  const names: ViewName[] = []
  respelled(kind, text, (each) => {
    names.push(each)
    return each.name
  })
  return names
}

/** Only names change. The error is a name for which `spell` has no spelling, or whose spelling cannot be written in its place. */
export function withViewNames(
  kind: DataKind | null,
  text: string,
  spell: (name: ViewName) => string | null,
): Outcome<string, string> {
  const written = viewNamesIn(kind, text)
  const wanted = written.map(spell)
  if (written.every(({ name }, at) => name === wanted[at])) return ok(text)
  const after = respelled(kind, text, (each) => spell(each) ?? each.name)
  // A new name may have a sign that its place cannot hold, and a YAML alias may repeat the old one.
  const read = viewNamesIn(kind, after)
  const lost = written.find((each, at) =>
    each.kind === 'path' && each.isFixed ? wanted[at] === null : read[at]?.name !== wanted[at],
  )
  return lost === undefined ? ok(after) : fail(lost.name)
}

function respelled(kind: DataKind | null, text: string, spell: Spell): string {
  if (kind === 'base') return inViewSpec(text, spell)
  const markdown = asMarkdown(kind, text)
  const edits = [
    ...viewSpecFenceEdits(markdown, (yaml) => inViewSpec(yaml, spell)),
    ...queryEdits(markdown, (query) => inQuery(query, spell)),
  ]
  return applyEdits(text, disjointEdits(sourceEdits(kind, text, edits)))
}

function inViewSpec(yaml: string, spell: Spell): string {
  const linked = renameInViewSpec(yaml, 'note', (name) =>
    spell({ kind: 'link', name, isInSpec: true }),
  )
  // A comparison with `file.folder` is one of the path tests.
  const filed = renameInViewSpec(linked, 'notebook', (name, isCompared) =>
    isCompared ? name : spell(nameInFolder(name)),
  )
  const change = (text: string, isExpression: boolean): string =>
    isExpression ? inPathTests(text, spell) : text
  return rewrite(filed, (spec) => withTexts(spec, change)) ?? filed
}

function nameInFolder(name: string): PathName {
  const picks: PathName['picks'] = (text, notes) =>
    notes.map((paths) => paths.some((path = '') => isInNotebook(folderOf(path), text)))
  return { kind: 'path', name, use: 'inFolder', part: 'other', isFixed: false, picks }
}

function inPathTests(expression: string, spell: Spell): string {
  const edits = pathTestsIn(expression).flatMap((test) => {
    const after = spell(nameInTest(test, expression))
    if (test.sought === null || after === test.sought.value) return []
    const { at } = test.sought
    const [written = ''] = expression.slice(at).match(stringLiteral) ?? []
    const insert = escapeInQuotes(written.charAt(0), after)
    return { from: at + 1, to: at + written.length - 1, insert }
  })
  return applyEdits(expression, edits)
}

function nameInTest({ sought, readsOnlyName, seeking }: PathTest, expression: string): PathName {
  return {
    kind: 'path',
    name: sought?.value ?? expression,
    use: JSON.stringify(seeking('')),
    part: readsOnlyName ? 'name' : 'other',
    isFixed: sought === null,
    picks: (text, notes) =>
      passingPaths(
        seeking(text),
        notes.map(([own]) => own),
      ),
  }
}

function inQuery(query: Query, spell: Spell): string {
  const edits = namesInQuery(query).flatMap((each) => {
    const { field, text, from, to, isQuoted } = each
    const after = field === 'tag' ? text : spell(nameInQuery(each, query))
    return after === text ? [] : { from, to, insert: isQuoted ? escapeInQuotes('"', after) : after }
  })
  return applyEdits(query.source, edits)
}

function nameInQuery({ field, test, text: name }: QueryName, { language }: Query): ViewName {
  if (field === 'link') return { kind: 'link', name, isInSpec: false }
  return {
    kind: 'path',
    name,
    use: `${language} ${field} ${test}`,
    part: field === 'name' || field === 'root' ? field : 'other',
    isFixed: test === 'pattern',
    picks: (text, notes) => foundBy({ field, test, text }, language, notes),
  }
}
