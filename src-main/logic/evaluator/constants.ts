/** Parts of an expression that are the same for every row, such as `now() - "60d"`, run once. */
import type { Expression } from './expression.ts'
import type { Evaluate, Scope } from './scope.ts'
import type { Value } from './values.ts'

/** These read the row, or find a file by a name as a link in the row's note would. */
const rowFunctions = new Set(['random', 'link', 'file', 'image', 'hasLink', 'linksTo'])

const loops = new Set(['filter', 'map'])

const known = new WeakMap<Expression, boolean>()

export function isConstant(node: Expression): boolean {
  const result = known.get(node) ?? hasOnlyConstants(node, [])
  known.set(node, result)
  return result
}

/** `bound`: the names that a call within the constant part gives a value. */
function hasOnlyConstants(node: Expression, bound: readonly string[]): boolean {
  const isFixed = (part: Expression): boolean =>
    bound.length === 0 ? isConstant(part) : hasOnlyConstants(part, bound)
  switch (node.kind) {
    case 'literal':
    case 'pattern':
      return true
    case 'name':
      return node.name === 'this' || bound.includes(node.name)
    case 'list':
      return node.items.every(isFixed)
    case 'field':
    case 'unary':
      return isFixed(node.of)
    case 'index':
      return isFixed(node.of) && isFixed(node.index)
    case 'binary':
      return isFixed(node.left) && isFixed(node.right)
    case 'call':
      return (
        !rowFunctions.has(node.name) &&
        (node.of === null || isFixed(node.of)) &&
        node.args.every((arg) =>
          loops.has(node.name) ? hasOnlyConstants(arg, ['value', 'index']) : isFixed(arg),
        )
      )
  }
}

export function once(evaluate: Evaluate): Evaluate {
  let owner: Scope | null = null
  let result: Value = null
  return (scope) => {
    if (scope !== owner) {
      result = evaluate(scope)
      owner = scope
    }
    return result
  }
}
