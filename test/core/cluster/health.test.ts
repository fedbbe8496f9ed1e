import { expect, test } from 'vitest'
import { clone } from '../../../src-main/core/cluster/failure.ts'
import { Health } from '../../../src-main/core/cluster/health.ts'

const outvoted = { kind: 'outvoted', index: 9, others: ['2', '3'] } as const
const agreed = { kind: 'agreed', index: 12, with: ['2'] } as const

test('a diverged device still rejects edits when it also becomes outdated', () => {
  const health = new Health()
  health.recordVerdict(outvoted, String)
  health.markOutdated()
  expect(health.failure?.kind).toBe('differs')
  expect(health.failure?.message).toContain('update Quire on this device')
})

test('an outdated device reports a full disk, and the needed update again once there is space', () => {
  const health = new Health()
  health.markOutdated()
  health.markBlocked('outbox', 'full')
  expect(health.failure?.kind).toBe('full')
  health.markBlocked('outbox', null)
  expect(health.failure?.kind).toBe('outdated')
})

test('a disk that filled up during a repair is still full after it', () => {
  const health = new Health()
  health.recordVerdict(outvoted, String)
  health.markBlocked('log', 'full')
  health.recordVerdict(agreed, String)
  expect(health.failure?.kind).toBe('full')
})

test('no later event makes a cloned device a member again', () => {
  const health = new Health()
  health.stop(clone)
  health.markOutdated()
  health.recordVerdict(agreed, String)
  health.markBlocked('log', null)
  expect(health.failure).toBe(clone)
})
