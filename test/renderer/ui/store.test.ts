import { expect, test } from 'vitest'
import { createMapOf, createStore } from '../../../src-renderer/ui/store.ts'

test('a derived map changes identity only when an entry changes', () => {
  const source = createStore({ names: ['Laptop', 'Desktop'], edits: 0 })
  const names = createMapOf(
    source,
    (state) => new Map(state.names.map((name, at) => [`${at}`, name])),
  )
  let notifications = 0
  names.subscribe(() => {
    notifications++
  })
  const before = names.get()
  source.merge({ edits: 1 })
  expect(names.get()).toBe(before)
  source.merge({ names: ['Laptop', 'Studio'] })
  expect(names.get().get('1')).toBe('Studio')
  source.merge({ names: ['Laptop'] })
  expect([...names.get()]).toEqual([['0', 'Laptop']])
  expect(notifications).toBe(2)
})
