/** The lanes that a view keeps in `groupOrder`. They come first, also without cards; the others follow as the view sorts them. */

import type { Cell, ValueType } from '../../../../src-shared/ipc/views.ts'
import type { PropertyValue } from '../../../../src-shared/properties/property-change.ts'
import { dateTypeOf } from '../../../../src-shared/properties/property-model.ts'
import { emptyLane, type Lane } from './lanes.ts'

const wikiLink = /^\[\[([^[\]|]+)(?:\|([^[\]]*))?\]\]$/

/** Equal for two spellings of a value. Null: it cannot be written. */
export function laneId({ written }: Pick<Lane, 'written'>): string | null {
  if (written === undefined) return null
  const texts = [written ?? []].flat().map(String).filter(Boolean)
  const plain = (text: string): string => {
    const name = wikiLink.exec(text)?.[1]
    if (name !== undefined) return `[[${name.toLowerCase()}]]`
    return text.replace(/^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::00)?$/, '$1T$2')
  }
  return JSON.stringify(texts.map(plain).sort())
}

function cellFor(text: string): Cell {
  const [, name, label] = wikiLink.exec(text) ?? []
  return dateTypeOf(text) === null ? label || name || text : { kind: 'date', text }
}

/** A lane without cards for these texts, in a property of this type. */
export function laneFor(texts: readonly string[], type: ValueType): Lane {
  const [text] = texts
  if (text === undefined) return emptyLane(null, null)
  if (type === 'list' || texts.length > 1) return emptyLane(texts.map(cellFor), texts)
  if (type === 'number' && String(Number(text)) === text && Number.isFinite(Number(text)))
    return emptyLane(Number(text), Number(text))
  // A link must not have the key of a text that reads the same.
  const lane = emptyLane(cellFor(text), text)
  return wikiLink.test(text) ? { ...lane, key: text } : lane
}

export function inOrder(lanes: readonly Lane[], kept: readonly Lane[]): readonly Lane[] {
  const ids = lanes.map(laneId)
  const first = new Set<Lane>()
  for (const [id, lane] of new Map(kept.map((each) => [laneId(each), each]))) {
    const found = lanes.filter((each, at) => ids[at] === id || each.key === lane.key)
    const filled = found.filter(({ count }) => count > 0)
    for (const each of filled.length > 0 ? filled : [found[0] ?? lane]) first.add(each)
  }
  const placed = new Set([...first].map(laneId))
  const rest = lanes.filter(
    (lane, at) => !first.has(lane) && (lane.count > 0 || !placed.has(ids[at] ?? '')),
  )
  return [...first, ...rest]
}

/** The `groupOrder` that gives this order of lanes: all lanes up to the last one that is `kept` or would otherwise vanish. */
export function orderOf(lanes: readonly Lane[], kept: readonly Lane[]): readonly PropertyValue[] {
  const ids = new Set(kept.map(laneId))
  const last = lanes.findLastIndex(
    (lane) => ids.has(laneId(lane)) || (lane.count === 0 && lane.written !== null),
  )
  const values = lanes
    .slice(0, last + 1)
    .flatMap(({ written }) => (written === undefined ? [] : [written]))
  // The notes without a value come last anyway, also after values that are new.
  return last === lanes.length - 1 && values.at(-1) === null ? values.slice(0, -1) : values
}
