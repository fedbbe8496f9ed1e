import type { SyntaxNode } from '@lezer/common'
import type { Random } from '../../../../src-shared/basics/random.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import {
  byId,
  drawPredecessor,
  insert,
  living,
  type Model,
  move,
  newId,
  type Operation,
  type Part,
  pick,
  prefixed,
  several,
  sorted,
} from './model.ts'

interface Item extends Part {
  text: string
  box: '' | '[ ] ' | '[x] '
  readonly items: Item[]
}

interface List extends Item {
  readonly prefix: string
  readonly indent: string
  readonly isNumbered: boolean
}

const people = ['Ann', 'Bob', 'Eve', 'Monday', 'Tuesday', 'the old house', 'school trip']
const chores = ['pay', 'pay rent', 'call back', 'buy milk', 'pack', 'book the room', 'sign']

function newItem(random: Random, depth: number): Item {
  const count = [3, random.below(3) === 0 ? 2 : 0][depth] ?? 0
  const items = several(random, 0, count, () => newItem(random, depth + 1))
  const box = depth === 0 ? '' : pick(random, ['[ ] ', '[ ] ', '[ ] ', '[x] ', ''] as const)
  return { id: newId(random), text: pick(random, depth === 0 ? people : chores), box, items }
}

/** The item and all below it. */
const treeOf = (item: Item): Item[] => [item, ...living(item.items).flatMap(treeOf)]
const parentOf = (root: Item, id: number) =>
  treeOf(root).find(({ items }) => items.some((each) => each.id === id)) as Item
const pathTo = (root: Item, item: Item): Item[] =>
  item === root ? [root] : [...pathTo(root, parentOf(root, item.id)), item]

/** Adds the texts of the items that an operation changes, or whose sub-items it changes. */
function draw(random: Random, root: List): Operation<List> | null {
  const operation = drawOperation(random, root)
  if (operation === null) return null
  const after = structuredClone(root)
  operation.apply(after)
  const olds = treeOf(root)
  const news = treeOf(after)
  const stateOf = ({ id, box, text, items }: Item) =>
    `${id} ${box}${text} ${living(items).map((each) => each.id)}`
  const differing = (all: Item[], others: Item[]) =>
    all.filter((each) => !others.map(stateOf).includes(stateOf(each)))
  const subject = olds.filter(({ id }) => operation.writes.includes(`place ${id}`))
  const involved = [...differing(olds, news), ...differing(news, olds), ...subject].filter(
    ({ id }) => id !== root.id,
  )
  const hasTwin = ({ id, text }: Item) =>
    [...olds, ...news].some((each) => each.text === text && each.id !== id)
  const texts = (items: Item[]) => items.map(({ text }) => text)
  const isAlone = [...olds, ...news].some(({ items }) =>
    living(items).some(
      (item) =>
        involved.includes(item) &&
        items.some((each) => each.id !== item.id && each.text === item.text),
    ),
  )
  return {
    ...operation,
    isAlone,
    involves: texts(involved),
    twins: texts(involved.filter(hasTwin)),
  }
}

function drawOperation(random: Random, root: List): Operation<List> | null {
  const item = pick(random, treeOf(root).slice(1))
  const { id } = item
  const title = (each: Item) =>
    pathTo(root, each)
      .map(({ text }) => text)
      .join('/')
  const reads = [`${id}`]
  const change = (fields: Partial<Item>) => (list: List) =>
    Object.assign(byId(treeOf(list), id), fields)
  const kind = pick(random, ['tick', 'tick', 'reword', 'add', 'add', 'delete', 'move', 'reorder'])
  const name = `${kind} ${title(item)}`
  if (kind === 'tick') {
    const apply = change({ box: item.box === '[ ] ' ? '[x] ' : '[ ] ' })
    return item.box === '' ? null : { name, apply, writes: [`box ${id}`], reads }
  }
  if (kind === 'reword') {
    const text = `${item.text} ${pick(random, ['today', 'soon', 'again'])}`
    const removes = [item.text]
    const puts = [text]
    return { name, apply: change({ text }), writes: [`text ${id}`], reads, removes, puts }
  }
  if (kind === 'delete') {
    // If each side deletes one of two equal items, they have made the same change.
    const writes = [
      ...treeOf(item).map((each) => `${each.id}`),
      `${parentOf(root, id).id} ${item.text}`,
    ]
    const removes = treeOf(item).map(({ text }) => text)
    const isLast = item === root.items[0]
    return isLast
      ? null
      : { name, apply: change({ isDeleted: true }), writes, removes, order: 'deletes' }
  }
  const parent = kind === 'reorder' ? parentOf(root, id) : pick(random, treeOf(root))
  const after = drawPredecessor(random, parent.items)
  const path = pathTo(root, parent)
  const itemsIn = (list: List) => byId(treeOf(list), parent.id).items
  if (kind === 'add') {
    const added = newItem(random, path.length - 1)
    return {
      name: `add ${added.text} to ${title(parent)}`,
      apply: (list) => insert(itemsIn(list), after, added),
      // The same item, added by both, counts once.
      writes: [`${parent.id} ${added.text}`],
      reads: [`${parent.id}`],
      puts: treeOf(added).map(({ text }) => text),
      order: 'inserts',
    }
  }
  if (after === id || path.includes(item) || item === root.items[0]) return null
  return {
    name: `${name} to ${title(parent)}`,
    apply: (list) => move(parentOf(list, id).items, id, itemsIn(list), after),
    writes: [`place ${id}`, `${parent.id} ${item.text}`],
    reads: [...reads, ...path.flatMap((each) => [`${each.id}`, `place ${each.id}`])],
    order: 'moves',
  }
}

function linesOf(list: List, parent: Item): string[] {
  return living(parent.items).flatMap((item, at) => {
    const isNumbered = list.isNumbered && parent === list
    const indent = isNumbered ? ' '.repeat(`${at + 1}. `.length) : list.indent
    const below = linesOf(list, item).map((line) => indent + line)
    return [`${isNumbered ? `${at + 1}.` : '-'} ${item.box}${item.text}`, ...below]
  })
}

function plainOf({ items }: Item, isOrdered: boolean): unknown {
  const all = living(items).map((item) => [item.box + item.text, plainOf(item, isOrdered)])
  return sorted(all, isOrdered)
}

const listsIn = (node: SyntaxNode) => [
  ...node.getChildren('BulletList'),
  ...node.getChildren('OrderedList'),
]

export const lists: Model<List> = {
  create: (random) => {
    const prefix = pick(random, ['', '', '', '> '])
    const isNumbered = random.below(4) === 0
    const indent = pick(
      random,
      prefix === '' && !isNumbered ? ['  ', '  ', '    ', '\t'] : ['  ', '    '],
    )
    const items = several(random, 2, 4, () => newItem(random, 0))
    return { id: 0, text: '', box: '', items, prefix, indent, isNumbered }
  },
  draw,
  write: (list) => `## Chores\n\n${prefixed(list.prefix, linesOf(list, list))}`,
  plain: plainOf,
  parse: (whole, isOrdered) => {
    const text = whole.slice(whole.indexOf('## Chores'))
    const read = (node: SyntaxNode): unknown => {
      const items = listsIn(node).flatMap((list) => list.getChildren('ListItem'))
      const all = items.map((item) => {
        const { from, to } = item.firstChild?.nextSibling ?? item
        return [text.slice(from, to), read(item)]
      })
      return sorted(all, isOrdered)
    }
    const { topNode } = parseMarkdown(text)
    return read(topNode.getChild('Blockquote') ?? topNode)
  },
}
