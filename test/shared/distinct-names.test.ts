import { expect, test } from 'vitest'
import { distinctName } from '../../src-shared/members/distinct-names.ts'

function shown(names: Record<string, string>): string[] {
  const devices = Object.entries(names).map(([id, name]) => ({ id, name }))
  return devices.map((device) => distinctName(device, devices))
}

test('only devices that share a name get the end of their ids', () => {
  expect(shown({ 11234: 'Phone', 25678: 'phone', 39999: 'Laptop' })).toEqual([
    'Phone (1234)',
    'phone (5678)',
    'Laptop',
  ])
})

test('ids that end alike are shown until they differ', () => {
  expect(shown({ 1234: 'Pi', 751234: 'Pi', 851234: 'Pi' })).toEqual([
    'Pi (1234)',
    'Pi (751234)',
    'Pi (851234)',
  ])
})
