import { expect, test } from 'vitest'
import { awaitedUpdate } from '../../../src-main/app/api/status/awaited-update.ts'

test('only the phones that cannot read canvases as notes are named', () => {
  const members = new Map([['1', { id: '1', reads: 4, removedAt: null }]])
  const files = new Map([['plan', { state: 'active', path: 'Plan.canvas' }]])
  const text = awaitedUpdate({
    machine: { state: { format: 1, members, files } },
    selfId: '1',
    outdatedGuests: () => [
      { name: 'Last year’s phone', reads: 5 },
      { name: 'Old phone', reads: 4 },
    ],
  })
  expect(JSON.stringify(text)).toContain('Old phone')
  expect(JSON.stringify(text)).not.toContain('Last year')
})
