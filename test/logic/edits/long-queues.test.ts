import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { cachedByPrefix, uncachedCommandsMax } from '../../../src-main/logic/edits/long-queues.ts'
import { change } from '../replicated/commands.ts'

const commandOf = (seq: number) => change({ seq, base: 1, changes: [1] })
const queueOf = (length: number) => Array.from({ length }, (_, seq) => commandOf(seq))
const seqsOf = (commands) => commands.map(({ seq }) => seq)
const concat = (first, second) => [...first, ...second]

test('the cached result is the computed one, whatever is added, replaced or removed', async () => {
  const splices = fc.array(fc.tuple(fc.integer({ min: -20, max: 5 }), fc.nat(2), fc.nat(3)))
  await fc.assert(
    fc.property(splices, (edits) => {
      const cached = cachedByPrefix(seqsOf, concat)
      let queue = queueOf(uncachedCommandsMax + 2)
      let seq = 100
      for (const [at, removed, added] of edits) {
        queue = queue.toSpliced(
          at,
          removed,
          ...Array.from({ length: added }, () => commandOf(seq++)),
        )
        expect(cached(queue)).toEqual(seqsOf(queue))
      }
    }),
  )
})

test('a change of the last command reads only that one', () => {
  const read: number[] = []
  const cached = cachedByPrefix((commands) => read.push(commands.length), Math.max)
  const queue = queueOf(2_000)
  cached(queue)
  cached(queue.with(-1, commandOf(1)))
  expect(read).toEqual([1_999, 1, 1])
})
