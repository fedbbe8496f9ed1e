import { expect, test } from 'vitest'
import { describeIndex, describeMajority } from '../../../support/describe-quorum.ts'

test('members at the same index get bars of equal length', () => {
  const acked = new Map([
    [1n, 100],
    [2n, 100],
    [10n, 101],
  ])
  expect(describeMajority([1n, 2n, 3n, 10n], (id) => acked.get(id))).toBe(
    [
      '        idx',
      'x>      100    (id=1)',
      'x>      100    (id=2)',
      '?         0    (id=3)',
      'xxx>    101    (id=a)',
      '',
    ].join('\n'),
  )
})

test('an empty quorum has its own description and an infinite index', () => {
  expect(describeMajority([], () => undefined)).toBe('<empty majority quorum>')
  expect(describeIndex(Number.POSITIVE_INFINITY)).toBe('∞')
})
