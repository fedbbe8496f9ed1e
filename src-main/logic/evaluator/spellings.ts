/**
 * Obsidian writes a tag as `#kind/book` and the top folder as `/`. Here they are `kind/book` and an empty text, in cells and for
 * every function. An operation that looks for a text and finds nothing is tried again with Obsidian's spelling.
 */
import { isConstant, once } from './constants.ts'
import type { Expression } from './expression.ts'
import type { Evaluate, Scope } from './scope.ts'
import { textOf } from './text.ts'
import { is, isList, type Value } from './values.ts'

/** Stands for `Scope.subject`. No expression can hold this name. */
export const subjectName = '#'

/** An operation, taken apart at the operand that may have two spellings. */
export interface Respelling {
  /** `value` in `value.lower().startsWith("#a")`. */
  readonly origin: Expression
  /** `#.lower()` */
  readonly conversion: Expression
  /** `#.startsWith("#a")` */
  readonly operation: Expression
  readonly isFolder: boolean
  readonly isOperandConstant: boolean
}

const tests = new Set(['contains', 'containsAll', 'containsAny', 'startsWith', 'endsWith'])
const conversions = new Set(['toString', 'lower', 'upper', 'trim', 'join'])

/** Null: the spelling makes no difference to this node. */
export function respellingOf(node: Expression): Respelling | null {
  const subject: Expression = { kind: 'name', name: subjectName, at: node.at }
  if (node.kind === 'binary' && (node.operator === '==' || node.operator === '!=')) {
    const { left, right } = node
    if (isConverted(left) && mayHaveSign(right)) return split(left, { ...node, left: subject })
    if (isConverted(right) && mayHaveSign(left)) return split(right, { ...node, right: subject })
  }
  if (node.kind !== 'call' || node.of === null || node.args[0] === undefined) return null
  const { name, of, args } = node
  const first = node.args[0]
  if (isSubject(of) || isSubject(first)) return null
  const isListed = name === 'contains' && of.kind === 'list' && isConverted(first)
  if (isListed || (name === 'matches' && hasHash(of)))
    return split(first, { ...node, args: [subject] })
  const isSought = tests.has(name)
    ? args.some(mayHaveSign)
    : (name === 'replace' || name === 'split') && hasHash(first)
  return isSought ? split(of, { ...node, of: subject }) : null
}

function split(operand: Expression, operation: Expression): Respelling {
  const converted = originOf(operand)
  const folderOwner = ownerOfFolder(converted)
  // `!file.folder.contains("/")` asks for the top level, so the folder is only ever compared whole.
  const isCompared =
    operation.kind === 'binary' || (operation.kind === 'call' && operation.of?.kind === 'list')
  const isFolder = folderOwner !== null && isCompared
  const origin = isFolder ? folderOwner : converted
  const fromSubject = (node: Expression): Expression =>
    node !== origin && 'of' in node && node.of !== null
      ? { ...node, of: fromSubject(node.of) }
      : { kind: 'name', name: subjectName, at: node.at }
  return {
    origin,
    conversion: fromSubject(operand),
    operation,
    isFolder,
    isOperandConstant: isConstant(operand),
  }
}

function isSubject(node: Expression): boolean {
  return node.kind === 'name' && node.name === subjectName
}

/** Without the calls that only make texts of it. */
function originOf(node: Expression): Expression {
  if (node.kind !== 'call' || node.of === null) return node
  const item = node.name === 'map' && node.args[0] ? originOf(node.args[0]) : null
  const isConversion =
    conversions.has(node.name) || (item?.kind === 'name' && item.name === 'value')
  return isConversion ? originOf(node.of) : node
}

/** `file` in `file.folder`. The `folder` of `note`, `this` and `formula` is the user's own. */
function ownerOfFolder(node: Expression): Expression | null {
  if (node.kind !== 'field' || node.name.toLowerCase() !== 'folder') return null
  return node.of.kind === 'name' && /^(?:note|this|formula)$/.test(node.of.name) ? null : node.of
}

function isConverted(node: Expression): boolean {
  return originOf(node) !== node || ownerOfFolder(node) !== null
}

function mayHaveSign(node: Expression): boolean {
  return !isSubject(node) && (node.kind !== 'literal' || node.value === '/' || hasHash(node))
}

function hasHash(node: Expression): boolean {
  if (node.kind === 'binary') return hasHash(node.left) || hasHash(node.right)
  if (node.kind === 'pattern') return node.source.includes('#')
  return node.kind === 'literal' && String(node.value).includes('#')
}

/** `operate`: the compiled operation. */
export function inEitherSpelling(
  respelling: Respelling,
  compile: (node: Expression) => Evaluate,
  operate: Evaluate,
): Evaluate {
  const { operation, isFolder } = respelling
  const origin = compile(respelling.origin)
  const convert = compile(respelling.conversion)
  const spell: Evaluate = (scope) => {
    const value = origin(scope)
    const own = withSubject(value, convert, scope)
    if (isFolder) return own === '' && (is(value, 'file') || is(value, 'link')) ? [own, '/'] : [own]
    const hasTags = isTag(value) || (isList(value) && value.some(isTag))
    return hasTags ? [own, withSubject(withHashes(value), convert, scope)] : [own]
  }
  const spellings = respelling.isOperandConstant ? once(spell) : spell
  const isNegated = operation.kind === 'binary' && operation.operator === '!='
  const tryEach = (own: Value, other: Value | undefined, scope: Scope): Value => {
    const result = withSubject(own, operate, scope)
    if (other === undefined || hasFound(own, result, isNegated)) return result
    const second = withSubject(other, operate, scope)
    return hasFound(other, second, isNegated) ? second : result
  }
  // The usual filter, such as `categories.contains(x)`, converts nothing.
  if (isSubject(respelling.conversion)) {
    return (scope) => {
      const value = origin(scope)
      // A list compares its tags with a text in either spelling by itself.
      return tryEach(value, isTag(value) ? withHashes(value) : undefined, scope)
    }
  }
  return (scope) => {
    const [own = null, other] = spellings(scope) as readonly Value[]
    return tryEach(own, other, scope)
  }
}

function withSubject(subject: Value, evaluate: Evaluate, scope: Scope): Value {
  const outer = scope.subject
  scope.subject = subject
  const result = evaluate(scope)
  scope.subject = outer
  return result
}

function isTag(value: Value): boolean {
  return is(value, 'tag')
}

function withHashes(value: Value): Value {
  if (isList(value)) return value.map(withHashes)
  return is(value, 'tag') ? `#${value.text}` : value
}

/** Whether a test holds, `split` has split, or `replace` has replaced. */
function hasFound(subject: Value, result: Value, isNegated: boolean): boolean {
  if (typeof result === 'boolean') return result !== isNegated
  return isList(result) ? result.length > 1 : result !== textOf(subject)
}
