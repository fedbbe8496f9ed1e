/** A phone whose host has lost what it had served, or can serve it no longer. */

import { expect, test } from 'vitest'
import { historyRoundsMax } from '../../../src-main/features/guests/fork/lost-log.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { dataKindField } from '../../../src-shared/basics/data-kind.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { scaled, scaledList, stride } from '../../support/volume.ts'
import { hasBadges } from './checks.ts'
import { blank, Home, id, now } from './home.ts'
import { backUp, loseHost, putBack } from './lost-host.ts'
import { limits } from './phone.ts'
import type { Member } from './writing.ts'

const otherId = 'b'.repeat(32)
const plan = 'Take 10 mg\n\n- tea\n- tea\n\nCall Ann\n'
const snapshotEntries = 2 * limits.snapshots.entries

async function create(home: Home, member: Member, note: object, noteId?: string) {
  await home.done(member.writes().create({ ...blank, ...note }, now, noteId))
}

async function edit(home: Home, member: Member, edits: readonly object[], noteId = id) {
  for (const each of edits) {
    expect((await home.done(member.writes().editMetadata(noteId, each, now))).ok).toBe(true)
    await home.run(200)
  }
}

async function growLog(home: Home, entries: number) {
  for (let at = 0; at < entries; at++) await create(home, await home.computer(), { body: `${at}` })
  await home.run(1_000)
}

async function onHost(home: Home, noteId = id) {
  return (await home.computer()).machine.state.notes.get(noteId)
}

async function goBack(home: Home, backup) {
  await putBack(home, backup)
  await home.waitFor(() => home.mayPropose())
  return home.computer()
}

async function restartHost(home: Home) {
  home.end(home.host, false)
  home.start(home.host)
  await home.waitFor(() => home.mayPropose())
}

/** The phone has synced "Take 5 mg" and a new note, in the term that the backup will use again. */
async function withLaterEdits() {
  const home = await Home.withNote(plan)
  const backup = backUp(home)
  await restartHost(home)
  await home.replace(home.guest.current, '10 mg', '5 mg')
  await create(home, await home.computer(), { body: 'From the laptop' }, otherId)
  await home.sync()
  return { home, backup }
}

const merged = 'Take 5 mg\n\n- tea\n- milk\n- tea\n\nCall Bob\n'

async function fork(home: Home, backup) {
  await home.replace(await goBack(home, backup), 'Ann', 'Bob')
  await home.replace(home.guest.current, '- tea\n', '- tea\n- milk\n')
}

async function forked() {
  const { home, backup } = await withLaterEdits()
  await fork(home, backup)
  return { home, backup }
}

async function expectMerged(home: Home) {
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: merged, conflicts: [] })
  expect(await onHost(home, otherId)).toMatchObject({ body: 'From the laptop', rev: 1 })
  expect(home.guest.standing.problem).toBeNull()
  expect(home.guest.mergedAt).not.toBeNull()
}

test.each([
  ['shorter', -1],
  ['as long', 0],
  ['longer', 3],
  ['compacted', snapshotEntries],
])(
  'the host’s folder is put back, and its log is %s: both say so, and what only the phone has is merged in [V20] [V21]',
  async (_, moreEntries) => {
    const { home, backup } = await withLaterEdits()
    await growLog(home, 1)
    await home.sync()
    await fork(home, backup)
    await home.run(1_000)
    const { index, term } = home.guest.current.replica.logEnd
    const { replica } = await home.computer()
    await growLog(home, index + moreEntries - replica.logEnd.index)
    expect(replica.logEnd).toEqual({ index: index + moreEntries, term })
    home.phone.connect()
    await home.waitFor(() => home.guest.standing.problem === 'forked')
    expect([id, otherId].map((each) => home.phone.badge(each))).toEqual(['only-here', 'only-here'])
    await expectMerged(home)
    const { events } = await home.done(home.host.device.activity.list())
    expect(events.filter(({ kind }) => kind === 'older-copy')).toMatchObject([{ count: 1 }])
  },
)

test('a merge that is cut off at any write loses nothing, doubles nothing and claims nothing [V21] [V22]', async () => {
  const { home } = await forked()
  const { phone } = home
  phone.connect()
  await home.waitFor(() => phone.disk.files().has('standing.json'))
  await home.leave()
  for (let changes = 0; home.guest.mergedAt === null; changes += stride) {
    expect(phone.badge(otherId)).toBe('only-here')
    phone.changesLeft = changes
    phone.connect()
    await home.waitFor(() => home.guest?.mergedAt !== null)
    await home.restartPhone()
    expect(await home.textOn(home.guest.current)).toContain('5 mg\n\n- tea\n- milk\n- tea\n')
  }
  expect(phone.crashes).toBeGreaterThan(scaled(20))
  await expectMerged(home)
})

test('a folder that is put back twice, and then exchanged for a later backup, gets everything once', async () => {
  const { home, backup } = await withLaterEdits()
  await growLog(home, 10)
  const later = backUp(home)
  await home.replace(await goBack(home, backup), 'Ann', 'Bob')
  await home.replace(home.guest.current, '- tea\n', '- tea\n- milk\n')
  await expectMerged(home)
  for (const each of [backup, later]) {
    await goBack(home, each)
    await expectMerged(home)
  }
})

test('a host that was put back joins another group before it meets the phone', async () => {
  const { home } = await forked()
  await home.join(await home.addComputer(), home.host)
  await expectMerged(home)
})

/** Commits another device's bundle, and puts the host back to before its last entry. */
async function goBackIntoBundle(home: Home, noteId: string, edits: readonly object[]) {
  const commands = edits.map((each, before) => {
    const at = new Date(before * 60_000).toISOString()
    return { ...each, noteId, client: '1002', seq: before + 1, at }
  })
  const { entries } = encodeBundle(commands, '1002')
  const { replica } = await home.computer()
  for (const entry of entries.slice(0, -1)) replica.propose(entry)
  await home.run(1_000)
  await home.sync()
  const backup = backUp(home)
  replica.propose(entries.at(-1))
  await home.waitFor(async () => (await home.textOn(home.guest.current, noteId)) === merged)
  await goBack(home, backup)
}

const withMilk = plan.replace('- tea\n', '- tea\n- milk\n')
const bundled = [
  { kind: 'note.tags', add: ['health'], remove: [] },
  { kind: 'note.set', field: 'notebook', value: 'Home', merge: 'last' },
  { kind: 'note.change', base: 1, changes: diff(plan, withMilk) },
  { kind: 'note.change', base: 2, changes: diff(withMilk, merged) },
]
const bundledDetails = { tags: ['health'], fields: { notebook: 'Home' } }

test('a host that was put back to the middle of a bundle joins another group, and gets its tags and fields back [V21]', async () => {
  const home = await Home.withNote(plan)
  await goBackIntoBundle(home, id, bundled)
  await home.join(await home.addComputer(), home.host)
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: merged, conflicts: [], ...bundledDetails })
})

const tagging = { kind: 'tags', add: ['health'], remove: [] }
const untagging = { kind: 'tags', add: [], remove: ['health'] }

test('commands that only look like a bundle bring back no tag that the host removed before it joined another group [V21]', async () => {
  const home = await Home.withNote(plan)
  await edit(home, await home.computer(), [tagging])
  await home.sync()
  const backup = backUp(home)
  await home.replace(await home.computer(), plan, merged)
  await home.sync()
  await edit(home, await goBack(home, backup), [untagging])
  await home.join(await home.addComputer(), home.host)
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: merged, conflicts: [], tags: [] })
})

test('a tag that the host took into another group and removed there stays removed, although the phone was away during the backup [V21]', async () => {
  const home = await Home.withNote(plan)
  await home.leave()
  await edit(home, await home.computer(), [tagging])
  const backup = backUp(home)
  await edit(home, await home.computer(), [{ kind: 'set', field: 'notebook', value: 'Home' }])
  await home.sync()
  await goBack(home, backup)
  await home.join(await home.addComputer(), home.host)
  await home.waitFor(async () => (await home.mayPropose()) && (await onHost(home)) !== undefined)
  await edit(home, await home.computer(), [untagging])
  await home.sync()
  expect(await onHost(home)).toMatchObject({ tags: [], fields: { notebook: 'Home' } })
})

test('a note that the host deleted in its new group stays deleted if it had the phone’s words, also without the phone’s entries [V21]', async () => {
  const home = await Home.withNote(plan)
  await home.replace(home.guest.current, '10 mg', '5 mg')
  await home.sync()
  const backup = backUp(home)
  await edit(home, await home.computer(), [tagging])
  await growLog(home, snapshotEntries)
  await home.sync()
  await goBack(home, backup)
  await home.join(await home.addComputer(), home.host)
  await home.waitFor(async () => (await home.mayPropose()) && (await onHost(home)) !== undefined)
  await edit(home, await home.computer(), purging)
  await home.sync()
  const { notes } = (await home.computer()).machine.state
  expect([...notes.values()].filter(({ body }) => body.includes('mg'))).toEqual([])
})

test('the words of a begun bundle come back too, if that group has another note of its id [V21]', async () => {
  const home = await Home.withNote(plan)
  const creation = { kind: 'note.create', ...blank, body: plan }
  await goBackIntoBundle(home, otherId, [creation, ...bundled])
  const other = await home.addComputer()
  await create(home, await home.memberOf(other), { body: '# Monday\n' }, otherId)
  await home.join(other, home.host)
  await home.sync()
  const note = await onHost(home, otherId)
  expect(note.body.split('\n')).toEqual(expect.arrayContaining(['# Monday', ...merged.split('\n')]))
  expect(note).toMatchObject(bundledDetails)
})

test.each([
  ['another text', 'Call Ann\n', 0],
  ['the same text', '# Monday\n', 0],
  ['another text, and came in a snapshot', 'Call Ann\n', snapshotEntries],
])(
  'a lost creation meets another note of its id, and each keeps its fields and tags: it has %s [V21]',
  async (_, body, moreEntries) => {
    const home = await Home.withNote(plan)
    await home.leave()
    const backup = backUp(home)
    const lost = { body, tags: ['health'], fields: { notebook: 'Home', icon: 'a' } }
    await create(home, await home.computer(), lost, otherId)
    await growLog(home, moreEntries)
    await home.sync()
    const fields = { icon: 'b', pinned: true }
    const other = { title: 'Today', body: '# Monday\n', tags: ['day'], fields }
    await create(home, await goBack(home, backup), other, otherId)
    await home.sync()
    expect(await onHost(home, otherId)).toMatchObject({
      title: 'Today',
      body: expect.stringContaining(body),
      tags: ['day', 'health'],
      fields: { ...fields, notebook: 'Home' },
    })
  },
)

test.each(scaledList(['together', 'newer first', 'older first', 'older overtaken']))(
  'two phones bring their common versions once: %s',
  async (order) => {
    const home = await Home.withNote(plan)
    const older = await home.addPhone()
    older.connect()
    await home.sync()
    const backup = backUp(home)
    await home.replace(await home.computer(), '10 mg', '7 mg')
    await home.replace(await home.computer(), '- tea\n', '- tea\n- jam\n')
    await create(home, await home.computer(), { body: 'From the laptop' }, otherId)
    await home.sync()
    older.cable.close()
    await home.replace(home.guest.current, '7 mg\n\n- tea\n- jam', '5 mg\n\n- tea\n- milk')
    await home.waitFor(() => home.phone.badge(id) === 'synced')
    await home.replace(await goBack(home, backup), 'Ann', 'Bob')
    const first = order === 'newer first' ? home.phone : older
    first.connect()
    if (order !== 'together') await home.waitFor(() => first.moves > 0)
    if (order === 'older overtaken') {
      await home.done(older.close())
      home.phone.connect()
      await home.waitFor(() => home.phone.moves > 0 && home.phone.badge(id) === 'synced')
      older.start()
    }
    await home.waitFor(() => {
      for (const phone of home.phones) phone.connect()
      return home.phones.every((phone) => phone.moves > 0 && hasBadges(phone, ['synced']))
    })
    expect(await onHost(home)).toMatchObject({ rev: 5 })
    await expectMerged(home)
  },
)

test.each([
  ['as entries', 0],
  ['in a snapshot', snapshotEntries],
])(
  'title, tags, notebook and Trash that came %s are merged with the host’s',
  async (_, entries) => {
    const home = await Home.withNote(plan)
    await edit(home, await home.computer(), [{ kind: 'tags', add: ['old', 'stale'], remove: [] }])
    await home.sync()
    await home.leave()
    const backup = backUp(home)
    await edit(home, await home.computer(), [
      { kind: 'title', title: 'Pills' },
      { kind: 'tags', add: ['health'], remove: ['old'] },
      { kind: 'set', field: 'notebook', value: 'Home' },
      { kind: 'trash' },
    ])
    await growLog(home, entries)
    await home.sync()
    await edit(home, await goBack(home, backup), [
      { kind: 'tags', add: ['new'], remove: ['stale'] },
    ])
    await home.sync()
    expect(await onHost(home)).toMatchObject({
      title: 'Pills',
      tags: ['health', 'new'],
      fields: { notebook: 'Home' },
      trashed: true,
      body: plan,
      conflicts: [],
    })
  },
)

test('a line that the host has continued in both logs stands in both versions, and a conflict is listed', async () => {
  const home = await Home.withNote('- jam\n- milk\n- tea\n')
  const backup = backUp(home)
  await home.replace(await home.computer(), 'tea', 'tea bags')
  await home.sync()
  await home.replace(home.guest.current, '- jam\n', '')
  await home.sync()
  await home.replace(await goBack(home, backup), 'tea', 'tea cups')
  await home.sync()
  expect(await onHost(home)).toMatchObject({
    body: '- milk\n- tea cups\n- tea bags\n',
    conflicts: [{ kind: 'text' }],
  })
})

test('without a common version both texts are kept, and a conflict is listed', async () => {
  const home = await Home.withNote('Take 0 mg\n')
  await home.leave()
  const backup = backUp(home)
  for (let dose = 0; dose <= recentChangesMax; dose++) {
    await home.replace(await home.computer(), `${dose}`, `${dose + 1}`)
    await home.run(100)
  }
  await growLog(home, snapshotEntries)
  await home.sync()
  await home.replace(await goBack(home, backup), '0', '10')
  await home.sync()
  expect(await onHost(home)).toMatchObject({
    body: `Take 10 mg\nTake ${recentChangesMax + 1} mg\n`,
    conflicts: [{ kind: 'text' }],
  })
})

test('a history that the host lacks is asked for a limited number of times, and the merge goes on', async () => {
  const { home } = await forked()
  await growLog(home, snapshotEntries)
  let reads = 0
  const { history } = await home.computer()
  history.readChunk = async () => {
    reads++
    return null
  }
  await expectMerged(home)
  expect(reads).toBe(historyRoundsMax)
})

test('a pending creation that the host has applied is not repeated, although the host lacks the history [V12]', async () => {
  const home = await Home.withNote(plan)
  const computer = await home.computer()
  await create(home, home.guest.current, { body: '- milk\n- tea\n' }, otherId)
  while (computer.documents.pending(otherId) === null) await home.run(1)
  await home.leave()
  await home.waitFor(() => computer.machine.state.notes.has(otherId))
  await home.replace(computer, '- milk\n', '', otherId)
  await growLog(home, snapshotEntries)
  computer.history.readChunk = async () => null
  await home.guestTable.put({ ...home.guestTable.get(home.phone.id), turn: { kind: 'overtaken' } })
  await home.sync()
  expect(home.phone.moves).toBe(1)
  expect(await onHost(home, otherId)).toMatchObject({ body: '- tea\n', conflicts: [] })
})

test('a canvas is merged by its cards, and a picture returns although the host has used its name again', async () => {
  const card = (name: string) =>
    `{"id":"${name}","type":"text","text":"${name}","x":0,"y":0,"width":9,"height":9}`
  const attach = async (member: Member, content: string) =>
    (await home.done(member.attachments.put({ source: '', path: 'a.gif' }, [Buffer.from(content)])))
      .value
  const home = await Home.withNote(plan)
  const canvas = {
    title: 'Board',
    body: `{"nodes":[${card('a')}],"edges":[]}`,
    fields: { [dataKindField]: 'canvas' },
  }
  await create(home, await home.computer(), canvas, otherId)
  await home.sync()
  const backup = backUp(home)
  const { hash } = await attach(await home.computer(), 'GIF89a lost')
  await home.replace(await home.computer(), 'Ann', 'Ann ![](a.gif)')
  await home.replace(home.guest.current, '[', `[${card('b')},`, otherId)
  await home.sync()
  await home.done(home.guest.current.attachments.fetchNow(hash))
  const computer = await goBack(home, backup)
  await attach(computer, 'GIF89a other')
  await home.replace(computer, '[', `[${card('c')},`, otherId)
  await home.sync()
  const { nodes } = JSON.parse((await onHost(home, otherId)).body)
  expect(nodes.map((node) => node.id).sort()).toEqual(['a', 'b', 'c'])
  // The app does this for each membership.
  home.guest.current.links.start(() => undefined)
  await home.waitFor(async () => !(await onHost(home, id)).body.includes('(a.gif)'))
  await home.sync()
  const linked = computer.attachments.links
    .filesOf(id)
    .map((file) => computer.attachments.info(file))
  expect(linked).toMatchObject([{ hash, isHere: true }])
})

const purging = [{ kind: 'trash' }, { kind: 'purge' }]

test('a note that the host has deleted permanently stays deleted, and one that the backup revives goes to Trash', async () => {
  const home = await Home.withNote(plan)
  await create(home, await home.computer(), { body: 'A secret' }, otherId)
  await home.sync()
  const backup = backUp(home)
  await home.replace(await home.computer(), 'Ann', 'Bob')
  await edit(home, await home.computer(), purging, otherId)
  await home.sync()
  const computer = await goBack(home, backup)
  await edit(home, computer, purging)
  await home.sync()
  expect([...computer.machine.state.notes.values()]).toMatchObject([{ id: otherId, trashed: true }])
})

test('what was typed on the phone, and the host had lost when it deleted the note, becomes a new note', async () => {
  const { home, backup } = await withLaterEdits()
  const computer = await goBack(home, backup)
  await edit(home, computer, purging)
  await home.sync()
  const bodies = Array.from(computer.machine.state.notes.values(), ({ body }) => body)
  expect(bodies.sort()).toEqual(['From the laptop', plan.replace('10', '5')])
  expect(await onHost(home)).toBeUndefined()
})

test('such text is rescued also if the backup is older than the phone’s copy of the log', async () => {
  const { home, backup } = await withLaterEdits()
  await goBack(home, backup)
  await home.sync()
  const computer = await goBack(home, backup)
  await edit(home, computer, purging)
  await home.sync()
  const bodies = Array.from(computer.machine.state.notes.values(), ({ body }) => body)
  expect(bodies.sort()).toEqual(['From the laptop', plan.replace('10', '5')])
})

test('edits that the host took into another group are not repeated, although its history does not show them [V12]', async () => {
  const home = await Home.withNote(plan)
  await home.join(home.host, await home.addComputer())
  await home.run(5_000)
  await home.sync()
  await home.leave()
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  // The second of two equal changes is empty. A join replays neither that nor the commands of tags.
  for (const [tag, member] of Object.entries({
    host: await home.computer(),
    phone: home.guest.current,
  })) {
    await home.replace(member, 'Ann\n', 'Ann\n\nBuy rice\n')
    await edit(home, member, [{ kind: 'tags', add: [tag], remove: [] }])
  }
  home.phone.connect()
  await home.waitFor(() => home.phone.badge(id) === 'on-host')
  await home.run(3_000)
  await home.leave()
  await home.replace(home.guest.current, '10 mg', '5 mg')
  await home.recover()
  home.wires.heal()
  await home.run(3_000)
  await home.replace(await home.computer(), '\nBuy rice\n', '')
  await edit(home, await home.computer(), [{ kind: 'tags', add: [], remove: ['host', 'phone'] }])
  await home.join(await home.addComputer(), home.host)
  // As after another phone's merge.
  await home.guestTable.put({ ...home.guestTable.get(home.phone.id), turn: { kind: 'overtaken' } })
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: plan.replace('10', '5'), tags: [] })
})

test('a line that the host has continued in the lost log and deleted in the other stays', async () => {
  const home = await Home.withNote('- milk\n- tea\n')
  const backup = backUp(home)
  await home.replace(await home.computer(), 'tea', 'tea bags')
  await home.sync()
  await home.replace(await goBack(home, backup), '- tea\n', '')
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: '- milk\n- tea bags\n' })
})

test('an old table of phones beside a whole log changes no note, and the phone reports no merge', async () => {
  const home = await Home.withNote(plan)
  await home.leave()
  const { guests } = backUp(home)
  await home.replace(home.guest.current, '10 mg', '5 mg')
  await home.sync()
  await home.leave()
  await home.replace(await home.computer(), '5 mg', '10 mg')
  await growLog(home, 2 * snapshotEntries)
  await goBack(home, { ...backUp(home), guests })
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: plan, rev: 3 })
  expect([home.phone.moves, home.guest.mergedAt]).toEqual([1, null])
})

test('a phone that took the entries of a forked log under 0.5.0 is found by its state, and merged', async () => {
  const { home } = await forked()
  await growLog(home, 4)
  const { replica } = home.guest.current
  const entries = (await home.computer()).replica.appliedAfter(
    replica.applied,
    BigInt(home.phone.id),
    1e6,
  )
  expect(replica.takeEntries(entries)).toBe('taken')
  const { served: _, ...record } = home.guestTable.get(home.phone.id)
  await goBack(home, { ...backUp(home), guests: [record] })
  await expectMerged(home)
})

test('a phone of 0.5.0 gets nothing of a forked log, and merges once it is updated', async () => {
  const { home } = await forked()
  await growLog(home, snapshotEntries)
  const { ask } = home.wire()
  await ask('guest/hello', { follows: home.host.device.id })
  expect(await ask('log/read', { after: home.guest.current.machine.index })).toBe('not-now')
  await expectMerged(home)
})

async function inGroupOfThree() {
  const home = await Home.withNote(plan)
  for (const _ of [2, 3]) await home.join(home.host, await home.addComputer())
  await home.run(5_000)
  await home.sync()
  return home
}

test('a host in a group of three that is only behind is no fork, and gets the parcels that it had confirmed and lost', async () => {
  const home = await inGroupOfThree()
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  const backup = backUp(home)
  await home.replace(await home.memberOf(home.machines[1]), 'Ann', 'Bob')
  await home.replace(home.guest.current, '10 mg', '5 mg')
  await home.waitFor(() => home.phone.badge(id) === 'on-host')
  await putBack(home, backup)
  home.phone.connect()
  await home.waitFor(async () => (await home.textOn(await home.computer())).includes('5 mg'))
  home.wires.heal()
  await home.sync()
  expect((await onHost(home)).body).toBe(merged.replace('- milk\n', ''))
  expect([home.phone.moves, home.guest.mergedAt]).toEqual([0, null])
})

test('a host without a majority gets back its own pending edit, which only the phone still has', async () => {
  const home = await inGroupOfThree()
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  const backup = backUp(home)
  await home.replace(await home.computer(), '10 mg', '5 mg')
  await home.waitFor(() => home.phone.badge(id) === 'on-host')
  await putBack(home, backup)
  home.wires.heal()
  await home.waitFor(() => {
    home.phone.connect()
    return home.phone.badge(id) === 'synced'
  })
  expect(await onHost(home)).toMatchObject({ body: plan.replace('10', '5'), rev: 2 })
})

test('a host in a group of three is put back: the phone waits until it is added again, and repeats nothing', async () => {
  const home = await inGroupOfThree()
  const backup = backUp(home)
  await home.replace(home.guest.current, '10 mg', '5 mg')
  await home.sync()
  await restartHost(home)
  home.wires.isolate(home.host.host)
  await putBack(home, backup)
  await home.replace(await home.memberOf(home.machines[1]), '5 mg', '10 mg')
  home.phone.connect()
  await home.waitFor(() => home.guest.standing.problem === 'behind')
  expect(home.phone.badge(id)).toBe('only-here')
  home.wires.heal()
  await home.waitFor(() => ['stopped', 'removed'].includes(home.guest.standing.problem))
  // The host may have lost a revocation, so it only greets [V58].
  const { ask, greet } = home.wire()
  await greet()
  for (const name of ['log/read', 'parcels/offer']) expect(await ask(name, [])).toBe('not-now')
  await home.replace(home.guest.current, 'Ann', 'Bob')
  await home.rejoin(home.machines[1])
  await home.sync()
  expect(await onHost(home)).toMatchObject({ body: plan.replace('Ann', 'Bob'), conflicts: [] })
  expect(home.guest.mergedAt).toBeNull()
})

test.each(['restored', 'erased'] as const)(
  'the host is %s: the phone says so, keeps its notes and calls none synced [V22]',
  async (ending) => {
    const home = await Home.withNote(plan)
    await loseHost(home, ending)
    expect([home.violations, home.phone.badge(id)]).toEqual([[], 'only-here'])
  },
)

test('the host is removed from its group: the phone says so, and its edits leave once the host is added again [V23]', async () => {
  const home = await Home.withNote(plan)
  await loseHost(home, 'removed')
  await home.replace(home.guest.current, '10 mg', '5 mg')
  home.phone.connect()
  await home.run(5_000)
  expect([home.guest.standing.problem, home.phone.badge(id)]).toEqual(['removed', 'only-here'])
  await home.join(home.machines[1], home.host)
  await home.sync()
  expect(home.guest.standing.problem).toBeNull()
  expect((await onHost(home)).body).toContain('5 mg')
})
