import { expect, test } from 'vitest'
import { z } from 'zod'
import { Peers } from '../../src-main/net/peer-requests.ts'
import { InvariantBroken } from '../../src-shared/base/assert.ts'
import { fail, ok } from '../../src-shared/base/outcome.ts'

const nobody = { online: () => [], ask: async () => fail({ kind: 'unreachable' } as const) }

test('a question goes to the module that registered it, with who asks', async () => {
  const peers = new Peers(nobody)
  peers.on('files/read', z.strictObject({ id: z.int() }), ({ id }, from) => ok(`${id} for ${from}`))
  expect(await peers.answer('2', 'files/read', { id: 7 })).toEqual(ok('7 for 2'))
  const misshapen = await peers.answer('2', 'files/read', { id: '7' })
  expect(misshapen).toMatchObject({ ok: false, error: { kind: 'malformed' } })
})

test('what no module answers is said to be unknown, and no question has two answers', async () => {
  const peers = new Peers(nobody)
  const unknown = await peers.answer('2', 'files/read', null)
  expect(unknown).toMatchObject({ ok: false, error: { kind: 'unknown-ask' } })
  peers.on('files/read', z.null(), () => ok(1))
  expect(() => peers.on('files/read', z.null(), () => ok(2))).toThrow(InvariantBroken)
})
