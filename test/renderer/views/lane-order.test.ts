import { expect, test } from 'vitest'
import {
  inOrder,
  laneFor,
  orderOf,
} from '../../../src-renderer/features/views/layouts/lane-order.ts'
import { lanesOf } from '../../../src-renderer/features/views/layouts/lanes.ts'
import { setGroup, setGroupOrder } from '../../../src-shared/views/editing/view-changes.ts'
import { readViewSpec } from '../../../src-shared/views/view-spec.ts'

function filled(...values: string[]) {
  const groups = values.map((value, offset) => ({
    value,
    written: value,
    offset,
    count: 1,
    summaries: [],
  }))
  return lanesOf({ groups, groupBy: null }, [])
}
const kept = (...values: string[]) => values.map((value) => laneFor(value ? [value] : [], 'text'))

test('kept lanes come first and once, also without cards', () => {
  const lanes = inOrder(
    filled('[[Ines|I.]]', 'done', 'todo'),
    kept('todo', 'doing', '', 'todo', '[[ines]]'),
  )
  expect(lanes.map(({ written, count }) => `${written} ${count}`)).toEqual([
    'todo 1',
    'doing 0',
    'null 0',
    '[[Ines|I.]] 1',
    'done 1',
  ])
})

test('an empty lane writes a value of the property’s type', () => {
  const types = ['number', 'list', 'text'] as const
  expect(types.map((type) => laneFor(['7'], type).written)).toEqual([7, ['7'], '7'])
})

test('the order lists no more lanes than it must', () => {
  const lanes = filled('a', 'b', 'c')
  expect(orderOf(lanes, kept('b'))).toEqual(['a', 'b'])
  expect(orderOf(lanes, lanes)).toEqual(['a', 'b', 'c'])
  expect(orderOf(lanes, [])).toEqual([])
})

test('`groupOrder` is read as texts, and goes with its grouping', () => {
  const base = readViewSpec('views:\n  - groupOrder: [todo, 7, "", null, [a, b], {c: d}]')
  expect(base.ok && base.value.views[0]?.options.groupOrder).toEqual([
    ['todo'],
    ['7'],
    [],
    [],
    ['a', 'b'],
    [],
  ])
  const view = setGroupOrder(['todo', null])({ groupBy: 'status' })
  expect(setGroup({ id: 'note.status', direction: 'ASC' })(view).groupOrder).toEqual(['todo', ''])
  expect(setGroup({ id: 'note.year', direction: 'ASC' })(view).groupOrder).toBeUndefined()
  expect(setGroup({ id: 'note.status', direction: 'DESC' })(view).groupOrder).toBeUndefined()
})
