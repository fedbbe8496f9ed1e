/** Finds the notes that `FROM` names. */

import { foldCase } from '../../../../src-shared/basics/fold.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { isWithin, withNotebookSpaces } from '../equality.ts'
import type { Expression } from '../expression.ts'
import type { Run, Work } from '../run.ts'
import type { Scope } from '../scope.ts'
import { is, type VaultFile } from '../values.ts'
import { linkIn } from './functions.ts'
import { isNote } from './rows.ts'
import type { UnknownPath } from './unknown-paths.ts'

type Test = (file: VaultFile) => boolean

/** In the order of their names. The paths that name nothing are added to `unknown`. */
export function* notesFrom(
  fromClause: Expression | null,
  run: Run,
  unknown: UnknownPath[],
): Work<VaultFile[]> {
  const { scope } = run
  const test = fromClause === null ? () => true : yield* testOf(fromClause, run, unknown)
  const notes: VaultFile[] = []
  for (const file of scope.vault.files) {
    if (run.isTurnOver) yield
    scope.enter(file)
    if (isNote(file) && test(file)) notes.push(file)
  }
  return notes
}

function* testOf(fromClause: Expression, run: Run, unknown: UnknownPath[]): Work<Test> {
  if (fromClause.kind === 'unary') {
    const excluded: UnknownPath[] = []
    const test = yield* testOf(fromClause.of, run, excluded)
    unknown.push(...excluded.map((path) => ({ ...path, isExcluded: !path.isExcluded })))
    return (file) => !test(file)
  }
  if (fromClause.kind === 'binary') {
    const left = yield* testOf(fromClause.left, run, unknown)
    const right = yield* testOf(fromClause.right, run, unknown)
    if (fromClause.operator === '&&') return (file) => left(file) && right(file)
    return (file) => left(file) || right(file)
  }
  if (run.isTurnOver) yield
  const scope = run.scope.enter(null)
  const literal = fromClause.kind === 'call' ? fromClause.args[0] : fromClause
  const text = literal?.kind === 'literal' ? String(literal.value) : ''
  if (fromClause.kind !== 'call')
    return pathTest(text, scope, (path) =>
      unknown.push({ path, at: fromClause.at, isExcluded: false }),
    )
  if (fromClause.name !== 'tag') return linkTest(text, fromClause.name === 'outgoing', scope)
  return ({ tags }) => {
    scope.budget.spend(1 + tags.length * (1 + (text.length >> 5)))
    return tags.some((tag) => isWithin(tag.text, text))
  }
}

/** A vault that was imported into a notebook keeps the paths that its queries use. */
function pathTest(
  written: string,
  { vault, budget }: Scope,
  onUnknown: (path: string) => void,
): Test {
  const plain = (name: string): string => withNotebookSpaces(name.normalize())
  const path = plain(written).replace(/^\/|\/$/g, '')
  const isInside = (folder: string | null): boolean =>
    folder !== null && `${plain(folder)}/`.startsWith(`${path}/`)
  const isInFolder: Test = ({ folder, vaultFolder }) => isInside(folder) || isInside(vaultFolder)
  const isNamed = (whole: string): boolean => [path, `${path}.md`].includes(plain(whole))
  const isTheNote: Test = (file) =>
    isNamed(file.path) ||
    (file.vaultFolder !== null &&
      isNamed(`${file.vaultFolder}/${fileNameOf(file.path)}`.replace(/^\//, '')))
  // For this search, and for the test of each file.
  budget.spend(vault.files.length * 4)
  if (path === '') return () => true
  if (vault.files.some(isInFolder)) return isInFolder
  if (vault.files.some(isTheNote)) return isTheNote
  onUnknown(path)
  return () => false
}

function linkTest(written: string, isOutgoing: boolean, scope: Scope): Test {
  const { vault, budget } = scope
  const link = linkIn(written, scope)
  if (!is(link, 'link')) return () => false
  const target = vault.resolve(link)
  if (isOutgoing) {
    const targets = new Set(budget.read(target?.links ?? []).map((each) => vault.resolve(each)))
    budget.spend(vault.files.length)
    return (file) => targets.has(file)
  }
  const name = foldCase(link.name)
  return ({ links }) => {
    budget.spend(1 + links.length)
    // Notes may link to one that is not written yet.
    return links.some((each) =>
      target === null ? foldCase(each.name) === name : vault.resolve(each) === target,
    )
  }
}
