/** [D13] on two devices, with a log that the test fills by hand. */
import { expect, test } from 'vitest'
import { provenMs } from '../../../../src-main/core/notes/documents/group-contact.ts'
import { resendMs, resendMsMax } from '../../../../src-main/core/notes/documents/proposer.ts'
import { versionPauseMs } from '../../../../src-main/logic/edits/queue.ts'
import { bundleFormat } from '../../../../src-main/logic/replicated/command-codec.ts'
import { commandBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { Desk, deskWithNote, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'

const base = 'We meet at the harbor.\n'
const atBeach = 'We meet at the beach.\n'

/** `reads`: the format that each member has announced. */
async function pair(reads = [bundleFormat, bundleFormat]) {
  const { desk: laptop, log, id } = await deskWithNote(base)
  const desktop = await Desk.open('2', undefined, log)
  const both = [laptop, desktop]
  const members = reads.map((each, at) => ({ id: `${at + 1}`, reads: each, removedAt: null }))
  for (const { machine } of both)
    machine.state.members = new Map(members.map((each) => [each.id, each]))
  const committed = () => laptop.machine.state.notes.get(id)
  const textOf = (desk: Desk) =>
    desk.documents.get(id)?.text ?? desk.machine.state.notes.get(id).body
  const pass = async (ms: number) => {
    for (const desk of both) desk.clock.advance(ms)
    await turns()
  }
  return {
    laptop,
    desktop,
    id,
    log,
    committed,
    textOf,
    pass,
    async setHasLeader(hasLeader: boolean) {
      for (const desk of both) {
        desk.contact.setHasLeader(hasLeader)
        desk.proposer.setMayPropose(hasLeader)
      }
      await turns()
    },
    async write(desk: Desk, ...bodies: string[]) {
      for (const body of bodies) {
        await pass(versionPauseMs)
        value(await desk.writes.putText(id, { body, baseRev: null }, { ms: 0 }))
        await turns()
      }
    },
    /** The log takes these entries, and both apply them. */
    async commit(entries: readonly Uint8Array[]) {
      for (const entry of entries) log.add(entry)
      for (const desk of both) await desk.learn(log)
    },
  }
}

async function afterSlip(reads?: number[]) {
  const story = await pair(reads)
  await story.setHasLeader(false)
  await story.write(story.laptop, 'x', base)
  await story.write(story.desktop, atBeach)
  return story
}

test('the other device never shows a slip, however long its entries take', async () => {
  const { laptop, desktop, setHasLeader, commit, pass, textOf, committed } = await afterSlip()
  await setHasLeader(true)
  for (const entry of laptop.sent.splice(0)) {
    await commit([entry])
    await pass(versionPauseMs)
    expect([textOf(desktop), committed().body]).toEqual([atBeach, base])
  }
  await commit(desktop.sent.splice(0))
  expect(committed()).toMatchObject({ body: atBeach, rev: 4, conflicts: [] })
})

test('the versions of a device that is lost halfway count not at all', async () => {
  const { laptop, desktop, setHasLeader, commit, committed } = await afterSlip()
  await setHasLeader(true)
  await commit([...laptop.sent.slice(0, -1), ...desktop.sent.splice(0)])
  expect(committed()).toMatchObject({ body: atBeach, rev: 2, conflicts: [] })
})

test('a bundle that comes second is merged, and keeps its versions', async () => {
  const { laptop, desktop, setHasLeader, commit, committed } = await afterSlip()
  await setHasLeader(true)
  await commit([...desktop.sent.splice(0), ...laptop.sent.splice(0)])
  await commit(laptop.sent.splice(0))
  expect(committed()).toMatchObject({ body: atBeach, rev: 4, conflicts: [] })
})

test('parcels go as one bundle, with the version on top of them that takes the slip back', async () => {
  const { laptop, desktop, id, setHasLeader, write, commit, committed } = await pair()
  await setHasLeader(false)
  await write(laptop, 'x')
  await laptop.documents.carried.seal(laptop.documents.find(id))
  await write(laptop, base)
  await write(desktop, atBeach)
  await setHasLeader(true)
  await commit([...desktop.sent.splice(0), ...laptop.sent.splice(0)])
  for (const entry of laptop.sent.splice(0)) {
    await commit([entry])
    expect(committed().body).toBe(atBeach)
  }
  // The desktop's edit was the later one, and the laptop gives the note its date again.
  await commit(laptop.sent.splice(0))
  expect(committed()).toMatchObject({ rev: 4, conflicts: [], updatedAt: committed().recent[0].at })
  expect(laptop.documents.pending(id)).toBeNull()
})

test('offline edits are merged only when the device has caught up with what the group committed', async () => {
  const { laptop, desktop, log, write, textOf, pass } = await pair()
  desktop.contact.setHasLeader(false)
  desktop.proposer.setMayPropose(false)
  await write(desktop, atBeach)
  for (const body of ['x', `Trip\n\n${base}`]) {
    await write(laptop, body)
    await laptop.commit(log)
  }
  desktop.commitInSight = log.entries.length
  await desktop.machine.apply(log.entries.slice(1, -1))
  await pass(versionPauseMs)
  expect(textOf(desktop)).toBe(atBeach)
  await desktop.learn(log)
  expect(textOf(desktop)).toBe(`Trip\n\n${atBeach}`)
})

test('they are merged as they are if the rest of the log is no longer in sight', async () => {
  const { laptop, desktop, log, write, textOf } = await pair()
  desktop.contact.setHasLeader(false)
  desktop.proposer.setMayPropose(false)
  await write(desktop, atBeach)
  await write(laptop, `Trip\n\n${base}`)
  await laptop.commit(log)
  desktop.commitInSight = log.entries.length + 1
  await desktop.learn(log)
  expect(textOf(desktop)).toBe(atBeach)
  desktop.commitInSight = log.entries.length
  desktop.documents.log.mergeAwaited()
  expect(textOf(desktop)).toBe(`Trip\n\n${atBeach}`)
})

test('a device that is cut off and has not noticed proposes no version, and later all together', async () => {
  const { laptop, write, commit, committed } = await pair()
  laptop.isInReach = false
  await write(laptop, 'x', base)
  expect(laptop.sent).toEqual([])
  laptop.isInReach = true
  laptop.proposer.tick()
  await turns()
  await commit(laptop.sent.slice(0, 1))
  expect(committed().rev).toBe(1)
  await commit(laptop.sent.slice(1))
  expect(committed()).toMatchObject({ body: base, rev: 3 })
})

test.each([
  [provenMs, 1],
  [provenMs + 1, 0],
])('%i ms after an applied entry, %i change is proposed without asking', async (ms, count) => {
  const { laptop, id, write, commit, pass } = await pair()
  await write(laptop, atBeach)
  await commit(laptop.sent.splice(0))
  laptop.isInReach = false
  await pass(ms)
  value(await laptop.writes.putText(id, { body: base, baseRev: null }, { ms: 0 }))
  await turns()
  expect(laptop.sent).toHaveLength(count)
})

test('after a proposal that got no answer, all versions go together', async () => {
  const { laptop, write, commit, pass, committed } = await pair()
  await write(laptop, 'x', 'xx', 'xxx', 'xxxx', 'xxxxx', atBeach)
  laptop.sent.length = 0
  await pass(resendMs)
  laptop.proposer.tick()
  await turns()
  await commit(laptop.sent.slice(0, -1))
  expect(committed().body).toBe(base)
  await commit(laptop.sent.slice(-1))
  expect(committed()).toMatchObject({ body: atBeach, rev: 7 })
})

test('a bundle that is longer than a command goes in turns without a pause, and takes effect with the last', async () => {
  const { laptop, setHasLeader, write, commit, committed } = await pair()
  await setHasLeader(false)
  const pasted = 'y'.repeat(0.55 * commandBytesMax)
  await write(laptop, pasted, '', pasted, atBeach)
  await setHasLeader(true)
  await commit(laptop.sent.splice(0))
  expect(committed().rev).toBe(1)
  await commit(laptop.sent.splice(0))
  expect(committed()).toMatchObject({ body: atBeach, rev: 5 })
})

test('two notes whose bundles each take three turns do not replace each other’s parts', async () => {
  const { laptop, id, setHasLeader, commit, pass } = await pair()
  const note = { title: null, body: base, tags: [], fields: {}, origin: null }
  const other = value(await laptop.writes.create(note, { ms: 0 })).id
  await turns()
  await commit(laptop.sent.splice(0))
  await setHasLeader(false)
  const pasted = 'y'.repeat(0.7 * commandBytesMax)
  for (const body of [pasted, '', pasted, '', pasted, atBeach]) {
    await pass(versionPauseMs)
    for (const each of [id, other])
      value(await laptop.writes.putText(each, { body, baseRev: null }, { ms: 0 }))
  }
  await setHasLeader(true)
  for (let round = 0; round < 8; round++) {
    await commit(laptop.sent.splice(0))
    await pass(resendMsMax)
    laptop.proposer.tick()
    await turns()
  }
  const { notes } = laptop.machine.state
  expect([notes.get(id).body, notes.get(other).body]).toEqual([atBeach, atBeach])
}, 120_000)

test.each([
  ['beside a member that has announced format 1', [bundleFormat, 1]],
  ['beside a member that has announced no format', [bundleFormat, undefined]],
  ['on a device that is alone', [bundleFormat]],
])('%s, waiting versions go as a bundle too', async (_, reads) => {
  const { laptop, setHasLeader, commit, committed } = await afterSlip(reads)
  await setHasLeader(true)
  await commit(laptop.sent.slice(0, -1))
  expect(committed().rev).toBe(1)
  await commit(laptop.sent.slice(-1))
  expect([committed().rev, laptop.machine.state.format]).toEqual([3, bundleFormat])
})

test('on a device that is alone, a keystroke is one entry of format 1, and waits for no majority', async () => {
  const { laptop, write, commit } = await pair([bundleFormat])
  laptop.isInReach = false
  for (const body of ['x', 'xy', 'xyz']) {
    await write(laptop, body)
    expect(laptop.sent.map(([format]) => format)).toEqual([1])
    await commit(laptop.sent.splice(0))
  }
})
