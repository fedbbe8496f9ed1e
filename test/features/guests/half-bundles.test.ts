/** A host is put back to the middle of a bundle, and then changes its group. Its phone has the whole bundle [V21]. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { MemoryStorage } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { sideOf } from '../../../src-main/core/notes/diverged/note-side.ts'
import { begunBundles } from '../../../src-main/core/notes/diverged/shared-index.ts'
import { lostParcels } from '../../../src-main/features/guests/fork/lost-parcels.ts'
import { replayWhole } from '../../../src-main/features/pairing/bringing/replay.ts'
import { openDocument } from '../../../src-main/logic/edits/opening.ts'
import { replayParcels } from '../../../src-main/logic/edits/parcels/replay.ts'
import { withPendingCommands } from '../../../src-main/logic/edits/shown-note.ts'
import { encodeCommand, inFormat4 } from '../../../src-main/logic/replicated/command-codec.ts'
import { command, create, noteId, one, two } from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'
import {
  type Act,
  logAfter,
  stories,
  timeOf,
  writtenEntries,
} from '../../logic/replicated/stories.ts'
import { cases } from '../../support/volume.ts'

const sideIn = ({ state, frames }: Entries) => sideOf(state.notes.get(noteId), frames)
const encoded = (commands) => commands.flatMap((each) => encodeCommand(each).value)

/** The host's note in its new group. */
const changesOfGroup = {
  recovers: (host: Entries) => sideIn(host),
  'joins a group that lacks the note': (host: Entries) => {
    const committed = sideIn(host)
    const shown = withPendingCommands(committed.note, null)
    const ours = { selfId: one, members: new Map(), shown, committed, pending: null }
    return sideIn(logAfter(encoded(replayWhole({ noteId, client: '1009' }, ours).commands)))
  },
  'joins a group with another note of that id': (host: Entries) => {
    const { body, tags, fields } = sideIn(host).note
    const both = { client: '1009', body: `# Monday\n\n${body}`, tags, fields, at: timeOf(999) }
    return sideIn(logAfter(encoded([create(both)])))
  },
}

type Change = keyof typeof changesOfGroup

function broughtBack(phone: Entries, host: object, hasHistory = true) {
  const mine = sideOf(phone.state.notes.get(noteId), hasHistory ? phone.frames : [])
  const document = openDocument({ noteId, client: one, note: mine.note, pending: null, version: 0 })
  const sides = { mine, theirs: null, purged: null, isSameGroup: false, isBrought: () => false }
  return lostParcels(document, { ...sides, ...host }).list
}

function expectAllBack(entries: Uint8Array[], shared: number, change: Change, hasHistory = true) {
  const phone = logAfter(entries)
  const theirs = changesOfGroup[change](logAfter(entries.slice(0, shared)))
  const list = broughtBack(phone, { theirs, shared }, hasHistory)
  const commands = list.parcels.map((each) => each.command).filter((each) => !('changes' in each))
  const pending = { noteId, base: theirs.note.rev, baseText: theirs.note.body, commands }
  const { tags, fields } = withPendingCommands(theirs.note, pending)
  const { text } = replayParcels(theirs.note, list)
  const { note } = sideIn(phone)
  expect({ text: text.replace('# Monday\n\n', ''), tags, pinned: fields.pinned }).toEqual({
    text: note.body,
    tags: note.tags,
    pinned: note.fields.pinned,
  })
}

const bundle: Act[] = ['tag', 'pin', 'pin', 'milk', 'tea', 'rice']

test.each(Object.keys(changesOfGroup) as Change[])(
  '[V21] tags, fields and text from the start of a bundle come back after the host %s',
  (change) => {
    const entries = writtenEntries([{ client: one, acts: bundle }])
    for (const hasHistory of [true, false])
      expectAllBack(entries, entries.length - 1, change, hasHistory)
  },
)

test('[V21] wherever the host’s log ends, among bundles and single commands, it gets back what it lacks, and only that', async () => {
  const change = fc.constantFrom(...(Object.keys(changesOfGroup) as Change[]))
  const property = fc.property(stories, fc.nat(), change, (story, end, change) => {
    const entries = writtenEntries(story)
    expectAllBack(entries, 1 + (end % entries.length), change)
  })
  await fc.assert(property, cases(300))
})

function storageOf(entries: Uint8Array[]): MemoryStorage {
  const storage = new MemoryStorage()
  storage.append(new Entries().following(entries))
  return storage
}

test('[E50] with its own entries a phone repeats exactly what the host never had, also if the host’s note shows nothing any more', async () => {
  const emptied = create({ client: '1009', body: '# Monday\n', at: timeOf(999) })
  const theirs = sideIn(logAfter(encoded([emptied])))
  const property = fc.property(stories, fc.nat(), (story, end) => {
    const entries = writtenEntries(story)
    const shared = 1 + (end % entries.length)
    const phone = logAfter(entries)
    const proven = begunBundles(storageOf(entries), shared).get(noteId) ?? shared
    const { parcels } = broughtBack(phone, { theirs, shared, proven })
    const neverHad = phone.frames.slice(logAfter(entries.slice(0, shared)).frames.length)
    const timesOf = (all) => all.map((each) => each.command.at).sort()
    expect(timesOf(parcels)).toEqual(timesOf(neverHad))
  })
  await fc.assert(property, cases(300))
})

test('[E50] entries prove nothing once the first that the host lacks is compacted', () => {
  const storage = storageOf(writtenEntries([{ client: one, acts: bundle }]))
  storage.compact(3)
  expect(begunBundles(storage, 3)).toEqual(new Map([[noteId, 1]]))
  expect(begunBundles(storage, 2)).toBeNull()
})

test.each([
  ['recovers', true],
  ['recovers', false],
  ['stays in its group', false],
])(
  '[V21] the phone’s words in a bundle are rescued if the host %s and deletes the note; with a history: %s',
  (change, hasHistory) => {
    const entries = writtenEntries([{ client: one, acts: ['milk', 'pin', 'pin'] }])
    const phone = logAfter(entries)
    const [purge] = encoded([command('note.purge', { client: two, seq: 1 })])
    const rescuedAt = (shared: number) => {
      const { state } = logAfter([...entries.slice(0, shared), inFormat4(purge, shared)])
      const host = { purged: state.purged.get(noteId), shared, isSameGroup: change !== 'recovers' }
      return replayParcels(null, broughtBack(phone, host, hasHistory)).text
    }
    expect(rescuedAt(entries.length - 1)).toBe(sideIn(phone).note.body)
    expect(rescuedAt(entries.length)).toBe('')
  },
)
