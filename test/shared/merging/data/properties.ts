import { parse } from 'yaml'
import type { Random } from '../../../../src-shared/basics/random.ts'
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
  several,
  sorted,
} from './model.ts'

interface Item extends Part {
  readonly text: string
}

interface Property extends Part {
  key: string
  value: string | Item[]
  isFlow: boolean
}

const keys = 'tags owner status due people topics size place aliases seen'.split(' ')
const values = ['home', 'work', 'Ann', 'Ann Lee', '3', 'done', '[[Yard]]', 'a, b']

const quoted = (text: string) => (/[[,]/.test(text) ? `"${text}"` : text)
const textsOf = ({ value }: Property) =>
  typeof value === 'string' ? [value] : living(value).map(({ text }) => text)

function newProperty(random: Random, key: string): Property {
  const texts = several(random, 1, 4, () => pick(random, values))
  const items = texts.map((text) => ({ id: newId(random), text }))
  const value = random.below(2) === 0 ? pick(random, values) : items
  return { id: newId(random), key, value, isFlow: random.below(2) === 0 }
}

function draw(random: Random, data: Property[]): Operation<Property[]> | null {
  const property = pick(random, living(data))
  const { id } = property
  const key = pick(random, keys)
  const isFree = data.every((each) => each.key !== key)
  const after = drawPredecessor(random, data)
  switch (random.below(8)) {
    case 0: {
      const added = newProperty(random, key)
      const apply = (all: Property[]) => insert(all, after, added)
      const puts = [key, ...textsOf(added)]
      return isFree ? { name: `add ${key}`, apply, writes: [key], puts } : null
    }
    case 1: {
      const apply = (all: Property[]) => Object.assign(byId(all, id), { isDeleted: true })
      const writes = [`${id}`, property.key]
      const removes = [property.key, ...textsOf(property)]
      return living(data).length > 2
        ? { name: `delete ${property.key}`, apply, writes, removes }
        : null
    }
    case 2: {
      const apply = (all: Property[]) => Object.assign(byId(all, id), { key })
      const name = `rename ${property.key} to ${key}`
      const writes = [key, property.key, `key ${id}`]
      const removes = [property.key]
      const puts = [key]
      return isFree ? { name, apply, writes, reads: [`${id}`], removes, puts } : null
    }
    case 3: {
      const apply = (all: Property[]) => move(all, id, all, after)
      return after === id ? null : { name: `move ${property.key}`, apply, writes: [] }
    }
    default:
      return drawForValue(random, property)
  }
}

function drawForValue(random: Random, property: Property): Operation<Property[]> | null {
  const { id, key, value } = property
  const text = pick(random, values)
  const reads = [`${id}`]
  if (typeof value === 'string') {
    const apply = (all: Property[]) => Object.assign(byId(all, id), { value: text })
    return { name: `set ${key} to ${text}`, apply, writes: [`value ${id}`], reads }
  }
  const itemsIn = (all: Property[]) => byId(all, id).value as Item[]
  const item = pick(random, living(value))
  const after = drawPredecessor(random, value)
  // Of two equal items, the text does not show which one went.
  const hasTwin = living(value).some((each) => each !== item && each.text === item.text)
  const kind = pick(random, ['add', 'add', 'delete', 'delete', 'move', 'restyle'])
  if (kind === 'restyle') {
    const isFlow = !property.isFlow
    const apply = (all: Property[]) => Object.assign(byId(all, id), { isFlow })
    return { name: `restyle ${key}`, apply, writes: [], reads }
  }
  if (kind === 'add') {
    if (value.some((each) => each.text === text)) return null
    const added = { id: newId(random), text }
    const apply = (all: Property[]) => insert(itemsIn(all), after, added)
    return {
      name: `add ${text} to ${key}`,
      apply,
      writes: [`${id} ${text}`],
      reads,
      order: 'inserts',
    }
  }
  if (item === undefined || after === item.id) return null
  const name = `${kind} ${item.text} in ${key}`
  const writes = [`${id} ${item.text}`]
  if (kind === 'move') {
    const apply = (all: Property[]) => move(itemsIn(all), item.id, itemsIn(all), after)
    return { name, apply, writes, reads, order: 'moves' }
  }
  const apply = (all: Property[]) => Object.assign(byId(itemsIn(all), item.id), { isDeleted: true })
  return { name, apply, writes, reads, order: hasTwin ? 'moves' : 'deletes' }
}

function lineOf(property: Property): string {
  const { key, value, isFlow } = property
  const texts = textsOf(property).map(quoted)
  if (typeof value === 'string') return `${key}: ${texts[0]}\n`
  if (isFlow) return `${key}: [${texts.join(', ')}]\n`
  return `${key}:\n${texts.map((text) => `  - ${text}\n`).join('')}`
}

export const properties: Model<Property[]> = {
  create: (random) =>
    [...new Set(['tags', ...several(random, 1, 5, () => pick(random, keys))])].map((key) =>
      newProperty(random, key),
    ),
  draw,
  write: (data) => `---\n${living(data).map(lineOf).join('')}---\n`,
  plain: (data, isOrdered) =>
    Object.fromEntries(
      living(data).map((each) => [
        each.key,
        typeof each.value === 'string' ? each.value : sorted(textsOf(each), isOrdered),
      ]),
    ),
  parse: (text, isOrdered) => {
    const source = /^---\n(.*?)^---\n/ms.exec(text)?.[1] ?? ''
    const found: Record<string, string | string[]> = parse(source, { schema: 'failsafe' }) ?? {}
    const plain = (value: string | string[]) =>
      typeof value === 'string' && value !== '' ? value : sorted(value || [], isOrdered)
    return Object.fromEntries(Object.entries(found).map(([key, value]) => [key, plain(value)]))
  },
}
