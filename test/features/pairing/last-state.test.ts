import { expect, test } from 'vitest'
import { lastStateOf } from '../../../src-main/features/pairing/bringing/last-state.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { create, noteId, one, versions } from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'

const { entries } = encodeBundle(versions('x', 'hello', 'hello again'), one)

/** A device that has applied the note's creation and all of the bundle but its last entry. */
function midway(stored: readonly Uint8Array[]) {
  const machine = new Entries()
  machine.apply([...encodeCommand(create()).value, ...entries.slice(0, -1)])
  const member = {
    machine,
    identity: { clusterId: 'group' },
    selfId: one,
    replica: { logAfter: () => machine.following(stored) },
    documents: { withPending: () => [] },
    renames: { unsent: [] },
    texts: { loadAll: async () => undefined },
    attachments: { pending: { items: {} } },
    history: { frames: async () => machine.frames },
  }
  return { machine, member }
}

test.each([
  ['has', entries.slice(-1), 'hello again', [1, 2, 3, 4]],
  ['lacks', [], 'hello', [1]],
])(
  '[A9] Recover takes a bundle whole or not at all: the log %s its end',
  async (_, stored, body, indexes) => {
    const { machine, member } = midway(stored)
    const last = await lastStateOf(member, true)
    const history = async () => (await last.frames(noteId)).map(({ index }) => index)
    expect([last.state.notes.get(noteId).body, last.state.series.size]).toEqual([body, 0])
    expect(await history()).toEqual(indexes)
    // The old group goes on meanwhile.
    machine.apply(entries.slice(-1))
    expect(await history()).toEqual(indexes)
  },
)
