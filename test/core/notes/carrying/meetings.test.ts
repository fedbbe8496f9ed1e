import { expect, test } from 'vitest'
import { carriersOf } from '../../../../src-main/core/notes/carrying/carrier-rules.ts'
import { textAt } from '../../../../src-main/core/notes/writes/based-edit.ts'
import { remerge } from '../../../../src-main/features/history/remerge.ts'
import { withMoves } from '../../../../src-main/logic/edits/moves.ts'
import { rescueIdOf } from '../../../../src-main/logic/edits/parcels/rescue.ts'
import { aliasOf } from '../../../../src-main/logic/edits/parcels/slots.ts'
import { resolve } from '../../../../src-main/logic/edits/resolving.ts'
import { templateMark } from '../../../../src-main/logic/edits/template-creation.ts'
import { encodeCommand } from '../../../../src-main/logic/replicated/command-codec.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { blank, id, now, parcelsOf, Stage } from './stage.ts'

const list = '# Trip\n\n- tent\n\nWe leave on Monday.\n'
const add = (line: string) => (text: string) => `${text}${line}\n`
const swap = (from: string, to: string) => (text: string) => text.replace(from, to)
const carriers = (device) => carriersOf(device.documents.get(id).pending, ['1', '2', '3'])
const sentBy = (stage: Stage, noteId = id) =>
  stage.log.historyOf(noteId, Number.POSITIVE_INFINITY).map(({ client, seq }) => `${client}/${seq}`)

test('two devices write in turn, and either one commits each edit once, under its author [G4]', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(home, swap('tent', 'tent\n- stove'))
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  const [first] = parcelsOf(a)
  await stage.write(b, swap('One.', 'One. Two.'))
  await stage.meet(a, b)
  await stage.write(a, swap('Two.', 'Two. Three.'))
  await stage.meet(a, b)
  expect(b.screens.get(id)).toBe(`${list}One. Two. Three.\n`)
  expect(parcelsOf(a)[0].command).toBe(first.command)
  await stage.lead(b)
  await stage.lead(a)
  const whole = `${list.replace('tent', 'tent\n- stove')}One. Two. Three.\n`
  expect([stage.note.body, a.screens.get(id), b.screens.get(id)]).toEqual([whole, whole, whole])
  expect(sentBy(stage)).toEqual(['3/1', '3/2', '1/1', '2/1', '1/2'])
  expect(stage.note.conflicts).toEqual([])
  expect([a.documents.pending(id), b.documents.pending(id)]).toEqual([null, null])
})

test('a device that is alone, or whose peer takes no parcels, seals nothing', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  b.stop()
  const other = await stage.start('2', b.disk.copy(), b.applied, false)
  await stage.write(a, add('One.'))
  await stage.meet(a)
  await stage.meet(a, other)
  expect([parcelsOf(a), other.textOf(id)]).toEqual([[], list])
  expect(new Set(stage.requests.map(({ body }) => JSON.stringify(body)))).toEqual(new Set(['[]']))
})

test('a parcel is sent together with the parcels that it is based on [G5]', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  home.setHasLeader(false)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  await stage.write(b, swap('One.', 'One. Two.'))
  await stage.meet(b, home)
  await stage.lead(home)
  expect(sentBy(stage)).toEqual(['3/1', '1/1', '2/1'])
  expect(stage.note.body).toBe(`${list}One. Two.\n`)
})

test('parcels are accepted only by a device that has the same committed note [G5]', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(home, swap('Monday', 'Sunday'))
  await stage.lead(a)
  a.setHasLeader(false)
  await stage.write(a, swap('Sunday', 'Sunday at six'))
  await stage.meet(a, home)
  const offer = stage.requests.find(({ body }) => Array.isArray(body) && body.length > 0)
  const put = stage.requests.find(({ name }) => name === 'parcels/put')
  expect(await b.peers.handle('1', offer.name, offer.body)).toEqual({ ok: true, value: [null] })
  expect(await b.peers.handle('1', put.name, put.body)).toEqual({ ok: true, value: [false] })
  expect(b.textOf(id)).toBe(list)
})

test('typing on top of parcels waits for them, and survives changes below it [G6]', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(b, add('One.'))
  await stage.meet(a, b)
  await stage.write(home, swap('# Trip', '# Our long trip'))
  await stage.pass(2)
  stage.isMailHeld = true
  await stage.lead(a)
  await stage.write(a, swap('One.', 'One. Two.'))
  await stage.write(a, swap('tent', 'tent '))
  await stage.write(a, swap('tent ', 'tent'))
  await stage.pass(1, 1)
  expect(new Set(stage.mail.map(String)).size).toBe(1)
  expect(a.screens.get(id)).toBe(`${list.replace('Trip', 'Our long trip')}One. Two.\n`)
  stage.isMailHeld = false
  await stage.lead(a)
  expect(stage.note.body).toBe(a.screens.get(id))
  expect(sentBy(stage).slice(2)).toEqual(['2/1', '1/1'])
})

test('a restart shows carried edits, before and after they are applied [G7]', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  const again = await stage.restart(b)
  expect([again.textOf(id), carriers(again)]).toEqual([`${list}One.\n`, ['1']])
  const before = again.applied
  stage.isMailHeld = true
  await stage.lead(again)
  const third = await stage.restart(again)
  expect(third.textOf(id)).toBe(`${list}One.\n`)
  stage.isMailHeld = false
  await stage.lead(third)
  const last = await stage.restart(third, before)
  expect([last.textOf(id), parcelsOf(last)]).toEqual([`${list}One.\n`, []])
})

test('a removed author’s parcels are applied once, and it can pass on no more [G8]', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  home.setHasLeader(false)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  await stage.write(a, add('Two.'))
  await stage.meet(a, b, home)
  stage.log.append({ added: [], removed: ['1'] })
  await stage.lead(b, home)
  expect(sentBy(stage)).toEqual(['3/1', `${aliasOf('1')}/1`, `${aliasOf('1')}/2`])
  expect(stage.note.body).toBe(`${list}One.\nTwo.\n`)
  const refused = await b.peers.handle('1', 'parcels/offer', [])
  expect(refused).toMatchObject({ ok: false, error: { kind: 'not-now' } })
})

test('every release computes the same alias', () => {
  expect(aliasOf('1')).toBe('2473239796877930')
})

test('the badge names a device only once its disk has every edit [G9]', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  await stage.write(a, add('One.'))
  b.disk.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  await stage.meet(a, b)
  expect([parcelsOf(a).length, carriers(a)]).toEqual([1, []])
  b.disk.fault = () => null
  await stage.meet(a, b)
  expect([carriers(a), carriers(b)]).toEqual([['2'], ['1']])
  await stage.write(a, add('Two.'))
  expect(carriers(a)).toEqual([])
})

test('commands in an offline leader’s log keep their seqs, and are never applied to another text', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(a, add('One.'))
  await stage.lead(a)
  stage.isMailHeld = true
  await stage.write(a, swap('Monday', 'Sunday'))
  await stage.pass(1)
  await stage.write(a, swap('tent', 'tent pegs'))
  await stage.pass(1)
  const asleep = stage.mail.splice(0)
  a.setHasLeader(false)
  stage.isMailHeld = false
  await stage.meet(a, b)
  // The first parcel now changes nothing.
  await stage.write(home, swap('Monday', 'Sunday'))
  await stage.pass(2)
  stage.isMailHeld = true
  await stage.lead(b)
  for (const entry of [stage.mail[0], ...asleep]) stage.log.append(entry)
  stage.isMailHeld = false
  await stage.lead(a, b)
  expect(stage.note.body).toBe('# Trip\n\n- tent pegs\n\nWe leave on Sunday.\nOne.\n')
  // These edits are older than the last committed one, so both holders then set its date again.
  expect([sentBy(stage).slice(3), stage.note.rev]).toEqual([['1/2', '1/3', '1/4', '2/1'], 5])
})

test.each([
  ['at once if it is committed singly', true],
  ['by its last command in a bundle', false],
])(
  'a run that conflicts is reported %s, and ends with one review of all of it',
  async (_, isSingly) => {
    const { stage, a, b, home } = await Stage.withNote(list)
    await stage.write(home, swap('Monday', 'Friday'))
    for (const day of ['Sun', 'Sunday', 'Sunday morning']) {
      await stage.write(a, (text) => text.replace(/on .*\./, `on ${day}.`))
      await stage.meet(a, b)
    }
    b.learn(stage.log.length)
    await stage.pass(1)
    if (isSingly) stage.commitFirstOf(b)
    await stage.lead(b)
    const [, , first] = stage.log.historyOf(id, Number.POSITIVE_INFINITY)
    expect('receipt' in first).toBe(isSingly)
    const { body, conflicts } = stage.note
    expect(body).toBe('# Trip\n\n- tent\n\nWe leave on Friday.\nWe leave on Sunday morning.\n')
    expect(conflicts).toMatchObject([{ client: '1', base: 1, over: [2, 2], rev: 5 }])
    const theirs = list.replace('Monday', 'Friday')
    expect(remerge(list, theirs, conflicts[0].changes, body, []).conflicts).toMatchObject([
      { mine: 'We leave on Sunday morning.', theirs: 'We leave on Friday.' },
    ])
  },
)

test('of two review choices the first wins, and text typed after the second is kept', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(home, swap('Monday', 'Friday'))
  await stage.write(a, swap('Monday', 'Sunday'))
  await stage.pass(12)
  await stage.lead(a, b)
  a.setHasLeader(false)
  b.setHasLeader(false)
  const choose = (device, drop: RegExp) => {
    const open = device.documents.find(id)
    const { text, note } = open.document
    const changes = diff(text, text.replace(drop, ''))
    const choice = { receipt: note.conflicts[0].index, as: 'mine', changes } as const
    return device.documents.edit(
      open,
      resolve(open.document, choice, '2026-12-02T00:00:00.000Z').value,
    )
  }
  await choose(a, /We leave on Friday\.\n/)
  await choose(home, /We leave on Sunday\.\n/)
  await stage.write(a, swap('tent', 'tent\n- stove'))
  await stage.meet(a, b)
  await stage.lead(b)
  expect(stage.note.body).toBe('# Trip\n\n- tent\n- stove\n\nWe leave on Friday.\n')
})

test.each([false, true])('a seq that is used twice loses no text; snapshot: %s', async (jumps) => {
  const { stage, a, b } = await Stage.withNote(list)
  const before = a.applied
  await stage.write(a, add('Before the restore.'))
  await stage.meet(a, b)
  a.stop()
  const restored = await stage.start('1', new LyingDisk(), before)
  await stage.lead(restored)
  // More changes than a note remembers.
  for (let count = 0; count < 70; count++) {
    await stage.write(restored, swap('- tent', `- peg ${count}\n- tent`))
    await stage.pass(1)
  }
  if (jumps) b.install(stage.log.length)
  await stage.lead(b)
  expect(stage.note.body.match(/Before the restore|peg 0\n/g)).toEqual([
    'peg 0\n',
    'Before the restore',
  ])
})

test('a daily note that both devices create exists once, with the words of both', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  const daily = 'd'.repeat(32)
  for (const [device, time] of [
    [a, '08:00'],
    [b, '09:30'],
  ] as const) {
    const body = `# Today\n\nOpened ${time}\n\n`
    await device.writes.create({ ...blank, body, fields: templateMark(body) }, now, daily)
    await stage.write(device, add(`- from ${device.id}`), daily)
  }
  await stage.meet(a, b)
  const whole = '# Today\n\nOpened 08:00\n\n- from 1\n- from 2\n'
  expect([a.textOf(daily), b.textOf(daily)]).toEqual([whole, whole])
  await stage.lead(b)
  expect(stage.log.state.notes.get(daily)).toMatchObject({ body: whole, conflicts: [] })
  expect(sentBy(stage, daily)).toEqual(['1/1', '1/2', '2/1', '2/2'])
})

test('any other note that both create keeps both texts, the tags and the title', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  const both = 'b'.repeat(32)
  await a.writes.create({ ...blank, body: 'one\n' }, now, both)
  await b.writes.create({ ...blank, body: 'two\n', title: 'Two', tags: ['x'] }, now, both)
  await stage.meet(a, b)
  await stage.lead(a, b)
  const kept = { body: 'one\ntwo\n', title: 'Two', tags: ['x'], conflicts: [{ client: '2' }] }
  expect(stage.log.state.notes.get(both)).toMatchObject(kept)
})

test('the holders of a purged note’s parcels rescue them into one note', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  await stage.write(b, add('Two.'))
  await home.writes.editMetadata(id, { kind: 'purge' }, now)
  await stage.pass(2)
  await stage.lead(a)
  await stage.lead(b)
  expect([...stage.log.state.notes.values()]).toMatchObject([
    { id: rescueIdOf(id), body: `${list}One.\nTwo.\n` },
  ])
})

test('a note that is purged after its parcels were applied stays purged', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  await stage.lead(a)
  await home.writes.editMetadata(id, { kind: 'purge' }, now)
  await stage.pass(2)
  await stage.lead(b)
  expect([stage.log.state.notes.size, b.noteIds]).toEqual([0, []])
})

test('a rename’s move is not sealed, and later typing is carried without it', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await home.writes.editMetadata(id, { kind: 'tags', add: ['old'], remove: [] }, now)
  await stage.lead(a, b)
  a.setHasLeader(false)
  b.setHasLeader(false)
  const open = a.documents.find(id)
  const move = { what: 'tag', from: 'old', to: 'new' } as const
  await a.documents.edit(open, withMoves(open.document, [move], '2026-12-02T00:00:00.000Z'))
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  expect(parcelsOf(b).map(({ command }) => command.kind)).toEqual(['note.change'])
  expect(carriers(a)).toEqual([])
  await stage.lead(b)
  await stage.lead(a)
  expect(stage.note).toMatchObject({ body: `${list}One.\n`, tags: ['new'] })
})

test('a parcel that the group rejects blocks nothing', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  const tags = (from: number) => Array.from({ length: 100 }, (_, at) => `t${from + at}`)
  await a.writes.editMetadata(id, { kind: 'tags', add: ['one too many'], remove: [] }, now)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  const header = { kind: 'note.tags', noteId: id, client: '9', at: '2026-12-02T00:00:00.000Z' }
  for (let seq = 1; seq <= 10; seq++) {
    stage.log.append(encodeCommand({ ...header, seq, add: tags(seq * 100), remove: [] }).value[0])
  }
  await stage.lead(b, home)
  expect([stage.note.body, stage.note.tags.length]).toEqual([`${list}One.\n`, 1_000])
})

test('a run is committed as it was shown, without another device’s line in between', async () => {
  const { stage, a, b, home } = await Stage.withNote('# Today\n\n## Tasks\n')
  await stage.write(home, add('Thanks, Ann'))
  await stage.write(a, add('- buy tea and milk'))
  await stage.meet(a, b)
  await stage.write(a, (text) => `${text.replace('tea', 'jam')}- buy salt\nThanks, Bob\n`)
  await stage.meet(a, b)
  await stage.lead(b)
  expect(stage.note.body).toBe(
    '# Today\n\n## Tasks\nThanks, Ann\n- buy jam and milk\n- buy salt\nThanks, Bob\n',
  )
})

test('a line that is kept twice is listed for review, also if the merge saw no conflict', async () => {
  const line = '- buy apples and pears and plums\n'
  const { stage, a, b, home } = await Stage.withNote(`## Tasks\n${line}Thanks, Ann\n- call Bob\n`)
  const moved = '- buy figs or some dates and pears and plums\n'
  await stage.write(home, (text) => text.replace(line, '') + moved)
  await stage.write(a, swap('pears and plums', 'lemons and pears and limes'))
  await stage.meet(a, b)
  await stage.lead(b)
  expect([stage.note.body.match(/pears/g).length, stage.note.conflicts.length]).toEqual([2, 1])
})

test('a conflict among edits that were typed on other parcels can be reviewed', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  await stage.write(home, swap('# Trip', '# Our trip'))
  await stage.write(a, swap('tent', 'big tent'))
  await stage.meet(a, b)
  await stage.write(a, swap('Monday', 'Tuesday'))
  await stage.write(b, swap('Monday', 'Friday'))
  await stage.meet(a, b)
  await stage.lead(b)
  const { body, conflicts } = stage.note
  const [{ base, over, changes }] = conflicts
  const [original, theirs] = [base, over[1]].map((rev) => textAt(stage.note, rev))
  expect(remerge(original, theirs, changes, body, []).conflicts).toMatchObject([
    { theirs: 'We leave on Tuesday.', mine: 'We leave on Friday.' },
  ])
})
