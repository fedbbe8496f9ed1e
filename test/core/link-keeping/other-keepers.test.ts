/** One device asks another which links it keeps. */
import { expect, test } from 'vitest'
import { sitesIn } from '../../../src-main/core/link-keeping/anchors.ts'
import {
  askedNotesMax,
  keptLinksRequest,
  OtherKeepers,
} from '../../../src-main/core/link-keeping/other-keepers.ts'
import { noteIds } from '../../features/activity/support.ts'

const sites = sitesIn('See [[Plan]], and then [[Trip]].')

/** It is its own peer, and keeps the first link of every note. */
function start() {
  const handlers = new Map()
  const asked: number[] = []
  const peers = {
    online: () => ['2'],
    on: (name, schema, handle) => handlers.set(name, { schema, handle }),
    request: (_peer, name, body) => {
      const { schema, handle } = handlers.get(name)
      asked.push(body.ids.length)
      return handle(schema.parse(body))
    },
  }
  const keepers = new OtherKeepers(
    {
      peers,
      guests: { isAdmitted: () => false },
      machine: { index: 1 },
      conditions: { until: async () => true },
    },
    {
      links: { of: () => [{ ...sites[0], kept: { target: null, step: 1 } }, sites[1]] },
      record: async () => undefined,
      isBusy: () => false,
    },
  )
  return { keepers, asked, schema: handlers.get(keptLinksRequest).schema }
}

test.for([
  [askedNotesMax, [askedNotesMax]],
  [askedNotesMax + 1, [askedNotesMax, 1]],
] as const)('%i notes are asked for in requests of %j', async ([count, sizes]) => {
  const { keepers, asked } = start()
  const ids = noteIds(count)
  const keptIn = await keepers.ask(ids)
  expect(asked).toEqual(sizes)
  for (const id of ids) expect(keptIn(id, sites)).toEqual([sites[0]])
})

test('a request for more notes is refused', () => {
  expect(start().schema.safeParse({ ids: noteIds(askedNotesMax + 1) }).success).toBe(false)
})
