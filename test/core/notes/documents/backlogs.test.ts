import { expect, test } from 'vitest'
import { NotesApi } from '../../../../src-main/app/api/notes-api.ts'
import { NotesView } from '../../../../src-main/core/notes/reading/notes-view.ts'
import { LateTexts } from '../../../../src-main/core/notes/renaming/late-texts.ts'
import { advance } from '../../../../src-main/logic/edits/advance.ts'
import { versionPauseMs } from '../../../../src-main/logic/edits/queue.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { Rename } from '../../../../src-shared/notes/replicated/renaming.ts'
import { Desk, deskWithNote, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'

const base = 'Roses need water.\n\nWe meet at six.\n'

/** Two devices that have one note, and no leader. */
async function apart() {
  const { desk: laptop, log, id } = await deskWithNote(base)
  const desktop = await Desk.open('2', undefined, log)
  const both = [laptop, desktop]
  const setHasLeader = (hasLeader: boolean) => {
    for (const desk of both) {
      desk.contact.setHasLeader(hasLeader)
      desk.proposer.setMayPropose(hasLeader)
    }
  }
  const pass = async (ms: number) => {
    for (const desk of both) desk.clock.advance(ms)
    await turns()
  }
  const textOf = (desk: Desk) => desk.documents.get(id)?.text ?? committed().body
  const committed = () => laptop.machine.state.notes.get(id)
  const write = async (desk: Desk, change: (text: string) => string, pauseMs = versionPauseMs) => {
    value(await desk.writes.putText(id, { body: change(textOf(desk)), baseRev: null }, { ms: 0 }))
    await pass(pauseMs)
  }
  /** The laptop's edit is committed, and the desktop has heard of one more entry, for which its merge waits. */
  const commitWithMoreInSight = async () => {
    setHasLeader(true)
    await turns()
    desktop.sent.length = 0
    desktop.commitInSight = log.entries.length + laptop.sent.length + 1
    await round()
  }
  /** That entry arrives, and all that follows from it is committed. */
  const catchUp = async () => {
    log.add(new Uint8Array())
    for (let count = 0; count < 8; count++) await round()
  }
  /** The log takes what both have proposed, the laptop's first. */
  const round = async (ms = 100) => {
    for (const desk of both) for (const entry of desk.sent.splice(0)) log.add(entry)
    for (const desk of both) await desk.learn(log)
    await pass(ms)
  }
  setHasLeader(false)
  return {
    laptop,
    desktop,
    id,
    setHasLeader,
    write,
    round,
    textOf,
    committed,
    commitWithMoreInSight,
    catchUp,
  }
}

test('[D10] an offline edit is not merged with a slip that the other device took back', async () => {
  const { laptop, desktop, setHasLeader, write, round, textOf, committed } = await apart()
  await write(laptop, () => 'x')
  for (let count = 0; count < 6; count++) await write(laptop, (text) => `${text}x`)
  await write(laptop, () => `${base}\nBring the keys.\n`)
  await write(desktop, (text) => text.replace('six', 'ten'))
  setHasLeader(true)
  for (let count = 0; count < 4; count++) {
    await round()
    expect(textOf(desktop)).not.toContain('xx')
  }
  const body = `${base.replace('six', 'ten')}\nBring the keys.\n`
  expect(committed()).toMatchObject({ body, rev: 10, conflicts: [] })
})

test('typing on other lines does not restart the merge of many versions', async () => {
  const { laptop, desktop, setHasLeader, write, round, textOf, committed } = await apart()
  await write(laptop, (text) => `Today\n\n${text}`)
  for (let day = 0; day < 30; day++) await write(desktop, (text) => `${text}\nDay ${day}.\n`)
  const finishers: (() => void)[] = []
  desktop.longMerges = ({ document, note, received, offlineUpTo }) =>
    new Promise((resolve) => {
      finishers.push(() => resolve(advance(document, note, received, offlineUpTo)))
    })
  setHasLeader(true)
  await turns()
  await round()
  for (const key of 'More') await write(desktop, (text) => text + key, 10)
  const typed = textOf(desktop)
  finishers[0]()
  for (let count = 0; count < 6; count++) await round(10)
  expect(finishers).toHaveLength(1)
  expect(committed()).toMatchObject({ body: `Today\n\n${typed}`, rev: 33 })
})

/** Reads a note as a script does. The group confirms every read at once. */
function readerOn({ machine, documents, clock }: Desk) {
  const view = new NotesView({
    state: () => machine.state,
    documents,
    clock,
    group: () => ({ members: [], applied: machine.index }),
    derived: { subscribe: () => undefined },
    hasFiles: () => null,
    withFilesOf: (_shown, members) => members,
    inlineTags: () => [],
    cut: () => [],
  })
  const member = {
    view,
    documents,
    replica: { read: async () => ok(machine.index) },
    texts: { load: () => null },
    links: { notes: { note: () => ({ text: '' }) } },
  }
  const api = new NotesApi({ clock, member: async () => member, files: { of: async () => [] } })
  return async (id: string, linearizable: boolean) => value(await api.read(id, { linearizable }))
}

/** The laptop's edit is committed, and the desktop waits for more of the log before it merges its own. */
async function whileWaiting() {
  const story = await apart()
  await story.write(story.laptop, (text) => `Today\n\n${text}`)
  await story.write(story.desktop, (text) => text.replace('six', 'ten'))
  await story.commitWithMoreInSight()
  expect(story.committed().body).toBe(`Today\n\n${base}`)
  expect(story.textOf(story.desktop)).not.toContain('Today')
  return { ...story, read: readerOn(story.desktop) }
}

test('a script that reads and writes while a merge waits doubles nothing', async () => {
  const { desktop, id, read, catchUp, committed } = await whileWaiting()
  const { body, summary } = await read(id, false)
  const edit = { body: body.replace('water', 'soil'), baseRev: summary.rev }
  value(await desktop.writes.putText(id, edit, { ms: 0 }))
  await catchUp()
  expect([summary.rev, body]).toEqual([1, base])
  expect(committed().body).toBe('Today\n\nRoses need soil.\n\nWe meet at ten.\n')
})

test('a linearizable read waits for that merge, and has the committed change', async () => {
  const { id, read, catchUp } = await whileWaiting()
  const reading = read(id, true)
  await turns()
  await catchUp()
  expect(await reading).toMatchObject({
    summary: { rev: 2 },
    body: `Today\n\n${base}`,
    draft: `Today\n\n${base.replace('six', 'ten')}`,
  })
})

test('such a read ends if the note is deleted permanently meanwhile', async () => {
  const { laptop, id, read, round } = await whileWaiting()
  const refused = expect(read(id, true)).rejects.toThrow('not-found')
  await turns()
  value(await laptop.writes.editMetadata(id, { kind: 'purge' }, { ms: 0 }))
  for (let count = 0; count < 8; count++) await round()
  await refused
})

test('such a read ends if the device stops meanwhile', async () => {
  const { desktop, id, read } = await whileWaiting()
  const reading = read(id, true).then(() => 'answered', String)
  await turns()
  desktop.documents.log.stop()
  expect(await reading).toContain('unavailable')
})

test('a tag rename reaches the other device’s words that still wait to be merged', async () => {
  const { laptop, desktop, write, textOf, committed, commitWithMoreInSight, catchUp } =
    await apart()
  await write(laptop, (text) => `Paint the door #home\n\n${text}`)
  await write(desktop, (text) => text.replace('six', 'ten'))
  const { machine, documents, writes } = desktop
  const renames: Rename[] = []
  const state = () => ({ ...machine.state, renames })
  const otherNames = async (change) => ({ change, tags: [], notes: [] })
  const clock = { now: () => 0 }
  const lateTexts = new LateTexts({ selfId: '2', clock, documents, writes, state, otherNames })
  lateTexts.recordRename({ id: 'a', checked: machine.index })
  await commitWithMoreInSight()
  expect(committed().body).toContain('#home')
  expect(textOf(desktop)).not.toContain('#home')

  renames.push({
    id: 'a',
    client: '2',
    index: machine.index,
    what: 'tag',
    from: 'home',
    to: 'house',
  })
  lateTexts.check()
  await catchUp()
  expect(committed().body).toBe(`Paint the door #house\n\n${base.replace('six', 'ten')}`)
})
