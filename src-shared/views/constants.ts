/** Parts of an expression that are the same for every row, such as `now() - "60d"`, run once. */
import type { Expression } from './expression.ts'
import type { Evaluate, Scope } from './scope.ts'
import type { Value } from './values.ts'

/** These read the row, or find a file by a name as a link in the row's note would. */
const rowFunctions = new Set(['random', 'link', 'file', 'image', 'hasLink', 'linksTo'])

const known = new WeakMap<Expression, boolean>()

export function isConstant(node: Expression): boolean {
  const result = known.get(node) ?? hasOnlyConstants(node)
  known.set(node, result)
  return result
}

function hasOnlyConstants(node: Expression): boolean {
  switch (node.kind) {
    case 'literal':
    case 'pattern':
      return true
    case 'name':
      return node.name === 'this'
    case 'list':
      return node.items.every(isConstant)
    case 'field':
    case 'unary':
      return isConstant(node.of)
    case 'index':
      return isConstant(node.of) && isConstant(node.index)
    case 'binary':
      return isConstant(node.left) && isConstant(node.right)
    case 'call':
      return (
        !rowFunctions.has(node.name) &&
        (node.of === null || isConstant(node.of)) &&
        node.args.every(isConstant)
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
