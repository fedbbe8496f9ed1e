/** Finds the tests in a view spec's expression that depend only on a row's path, such as `file.folder.startsWith("Books")`. Pure. */
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { attempt } from '../../../src-shared/views/faults.ts'
import { Budget } from '../../logic/evaluator/budget.ts'
import { Compiler } from '../../logic/evaluator/compile.ts'
import { fromEpoch } from '../../logic/evaluator/dates.ts'
import { type Expression, parseExpression } from '../../logic/evaluator/expression.ts'
import { Scope } from '../../logic/evaluator/scope.ts'
import type { VaultFile } from '../../logic/evaluator/values.ts'

/** A test for several texts, such as `containsAny("A", "B")`, counts as one test for each. */
export interface PathTest {
  /** The string that it looks for, and its offset. Null: it has a pattern, or computes what it compares. */
  readonly sought: { readonly value: string; readonly at: number } | null
  readonly readsOnlyName: boolean
  /** The test with another string in place of that one. `!=` becomes `==`, so that it picks what the string names. */
  seeking(text: string): Expression
}

const nameFields = new Set(['name', 'basename'])
const pathFields = new Set([...nameFields, 'fullname', 'path', 'folder'])
const comparisons = new Set(['==', '!=', '<', '<=', '>', '>='])
const searches = /^(?:contains(?:All|Any)?|startsWith|endsWith|matches|isEmpty)$/

/** In the order of the text. */
export function pathTestsIn(expression: string): readonly PathTest[] {
  const parsed = parseExpression(expression)
  return parsed.ok ? testsIn(parsed.value) : []
}

function testsIn(node: Expression): readonly PathTest[] {
  const inner = childrenOf(node).flatMap(testsIn)
  const isTest =
    (node.kind === 'binary' && comparisons.has(node.operator)) ||
    (node.kind === 'call' && searches.test(node.name)) ||
    (node.kind === 'unary' && node.operator === '!')
  if (!isTest || inner.length > 0) return inner
  const fields = fieldsReadBy(node)
  if (fields.length === 0 || !fields.every((field) => pathFields.has(field))) return []
  const readsOnlyName = fields.every((field) => nameFields.has(field))
  const { operands, build } = partsOf(node)
  const tests = operands.flatMap((operand): PathTest | [] => {
    if (operand.kind !== 'literal' || typeof operand.value !== 'string') return []
    const sought = { value: operand.value, at: operand.at }
    return { sought, readsOnlyName, seeking: (value) => build({ ...operand, value }) }
  })
  const hasOnlyStrings = tests.length > 0 && tests.length === operands.length
  return hasOnlyStrings ? tests : [{ sought: null, readsOnlyName, seeking: () => node }]
}

interface TestParts {
  /** What the test looks for. */
  readonly operands: readonly Expression[]
  /** The test for one operand alone. */
  build(operand: Expression): Expression
}

function partsOf(node: Expression): TestParts {
  if (node.kind === 'binary' && (node.operator === '==' || node.operator === '!=')) {
    const isFirst = node.left.kind === 'literal'
    const left = isFirst ? node.right : node.left
    const operands = [isFirst ? node.left : node.right]
    return { operands, build: (right) => ({ ...node, operator: '==', left, right }) }
  }
  if (node.kind !== 'call') return { operands: [], build: () => node }
  const { of, args } = node
  if (of?.kind === 'list')
    return { operands: of.items, build: (item) => ({ ...node, of: { ...of, items: [item] } }) }
  const operands = args.flatMap((each) => (each.kind === 'list' ? each.items : each))
  return { operands, build: (operand) => ({ ...node, args: [operand] }) }
}

/** The fields of `file` that it reads, and an empty name for anything else that is not constant. */
function fieldsReadBy(node: Expression): readonly string[] {
  if (node.kind === 'field' && node.of.kind === 'name' && node.of.name === 'file')
    return [node.name.toLowerCase()]
  const isOpen = node.kind === 'name' || (node.kind === 'call' && node.of === null)
  return isOpen ? [''] : childrenOf(node).flatMap(fieldsReadBy)
}

function childrenOf(node: Expression): readonly Expression[] {
  switch (node.kind) {
    case 'list':
      return node.items
    case 'call':
      return node.of === null ? node.args : [node.of, ...node.args]
    case 'binary':
      return [node.left, node.right]
    case 'index':
      return [node.of, node.index]
    case 'field':
    case 'unary':
      return [node.of]
    default:
      return []
  }
}

/** For each path, whether the evaluator finds the test true of a note there. A test that fails is true of none. */
export function passingPaths(test: Expression, paths: readonly string[]): readonly boolean[] {
  const context = { source: { text: '', offset: 0, isVerbatim: false }, bound: [], depth: 0 }
  const evaluate = attempt(() => new Compiler(new Map()).tree(test, context))
  const vault = { files: [], resolve: () => null, backlinks: () => [] }
  const budget = new Budget(Number.POSITIVE_INFINITY)
  const scope = new Scope({ vault, self: null, now: fromEpoch(0) }, budget)
  return paths.map(
    (path) =>
      typeof evaluate === 'function' && attempt(() => evaluate(scope.enter(rowAt(path)))) === true,
  )
}

/** It has only what `pathFields` read. */
function rowAt(path: string): VaultFile {
  const name = splitNoteEnding(fileNameOf(path)).stem
  const row = { kind: 'file', target: { kind: 'note' }, path, folder: folderOf(path), name }
  return row as VaultFile
}
