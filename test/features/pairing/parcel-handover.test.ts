import { expect, test } from 'vitest'
import { Arrivals } from '../../../src-main/features/activity/arrivals.ts'
import {
  fromStoredPending,
  toStoredPending,
} from '../../../src-main/features/backup/stored-pending.ts'
import { inheritPending } from '../../../src-main/logic/edits/inherit.ts'
import { openDocument } from '../../../src-main/logic/edits/opening.ts'
import { authorIn, displacedSeqsMax } from '../../../src-main/logic/edits/parcels/authors.ts'
import { receive } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { keyOf } from '../../../src-main/logic/edits/parcels/parcel.ts'
import { aliasOf } from '../../../src-main/logic/edits/parcels/slots.ts'
import { addChanges, textOf } from '../../../src-main/logic/edits/queue.ts'
import type { MemberTable } from '../../../src-shared/members/member.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { deskWithNote } from '../../app/support/desk.ts'

const at = '2030-01-01T00:00:00.000Z'
const members = new Map(['1', '2', '3'].map((id) => [id, { id }])) as unknown as MemberTable

/** Device 3 holds a parcel of device 2 with this seq, and has typed on top of it. */
async function carrying(seq: number) {
  const { desk, id: noteId } = await deskWithNote('milk\n')
  const note = desk.machine.state.notes.get(noteId) as Note
  const changes = [5, [0, 'eggs', '']] as const
  const command = { kind: 'note.change', noteId, client: '2', seq, at, base: 1, changes } as const
  const opened = openDocument({ noteId, client: '3', note, pending: null, version: 0 })
  const held = receive(opened, { start: 'milk\n', parcels: [{ command, clock: 1 }] }).pending
  const pending = addChanges(held, { noteId, client: '3', seq: 1, at }, [10, [0, 'tea']])
  return { note, command, pending }
}

test('under a new id, parcels keep their authors and the rest is sealed under the former id', async () => {
  const { note, pending } = await carrying(1)
  const moved = inheritPending(pending, note, { before: '3', now: '4' })
  expect(textOf(moved)).toBe('milk\neggs\ntea')
  const keys = moved.carried?.parcels.map(({ command }) => keyOf(command))
  expect(keys).toEqual([`2/1/${at}`, `3/1/${at}`])
  expect(moved.commands).toMatchObject([{ client: '4', seq: 0 }])
})

test('a parcel whose predecessor the group lacks becomes a local edit, and does not wait forever', async () => {
  const { note, pending } = await carrying(2)
  const moved = inheritPending(pending, note, { before: '3', now: '4' })
  expect([textOf(moved), moved.carried]).toEqual(['milk\neggs\ntea', undefined])
  expect(moved.commands[0]).toMatchObject({ client: '4', seq: 1 })
})

test('a backup gives back a queue with parcels as it was', async () => {
  const { pending } = await carrying(1)
  expect(fromStoredPending(JSON.parse(JSON.stringify(toStoredPending(pending))))).toEqual(pending)
})

test('an alias leads to its device', () => {
  const authorOf = (name: string) => authorIn(members)({ client: aliasOf(name), at })
  const ofSeq = (seq: number) => keyOf({ client: '2', seq, at })
  for (const name of ['2', `${ofSeq(1)} tags`, `${ofSeq(1)} icon`, ofSeq(displacedSeqsMax)])
    expect(authorOf(name)).toBe('2')
  expect(authorOf(ofSeq(displacedSeqsMax + 1))).toBe(aliasOf(ofSeq(displacedSeqsMax + 1)))
})

test('Activity names the author of a parcel under an alias, and reports no second merge', async () => {
  const { note, command, pending } = await carrying(1)
  const machine = { index: 1, state: { members } }
  const arrivals = new Arrivals({ selfId: '3', machine, documents: { get: () => ({ pending }) } })
  const applied = { kind: 'note', result: { kind: 'applied' }, note: { ...note, rev: 2, index: 2 } }
  arrivals.onApplied({ ...applied, command: { ...command, client: aliasOf('2') } }, 2)
  expect(arrivals.take(0)).toMatchObject([{ kind: 'arrived', device: '2' }])
})

test('Activity names the author of an attachment under an alias', () => {
  const machine = { index: 1, state: { members } }
  const arrivals = new Arrivals({ selfId: '3', machine, documents: new Map() })
  const command = { kind: 'files.add', client: aliasOf('2'), at: '' }
  arrivals.onApplied(
    { kind: 'files', command, result: { kind: 'applied', changed: [{ path: 'map.png' }] } },
    2,
  )
  expect(arrivals.take(0)).toMatchObject([{ kind: 'attachments', device: '2', count: 1 }])
})
