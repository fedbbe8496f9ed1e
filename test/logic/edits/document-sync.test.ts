import { expect, test } from 'vitest'
import { advance, replayedSectionsMax } from '../../../src-main/logic/edits/advance.ts'
import { stepsLengthMax, stepsMax } from '../../../src-main/logic/edits/document.ts'
import { openDocument } from '../../../src-main/logic/edits/opening.ts'
import { proposalFor } from '../../../src-main/logic/edits/parcels/proposal.ts'
import { handleResult, rescuePurged } from '../../../src-main/logic/edits/rejected-commands.ts'
import { templateMark } from '../../../src-main/logic/edits/template-creation.ts'
import { push, stepsSince } from '../../../src-main/logic/edits/window-steps.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { replacing, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { at, change, command, create, Log, noteId, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'
import { settled, started } from './document-scene.ts'

// ---- what the group decided --------------------------------------------------------------------------------------

test('[D4] a remote change maps the pending edits, and windows get it in screen positions', () => {
  const log = started('one two')
  const desk = Desk.open(log, one).type('one', ' and a half')
  const before = desk.text
  desk.apply([change({ client: two, seq: 1, base: 1, changes: [7, [0, ' three']] })])
  expect(desk.text).toBe('one and a half two three')
  const [update] = stepsSince(desk.document, desk.document.version - 1) ?? []
  expect(update?.author).toBe(two)
  expect(splice(before, update?.changes ?? [])).toBe(desk.text)
  expect(desk.pending).toMatchObject({ base: 2, baseText: 'one two three' })
})

test('the outbox is given a change instead of the text, unless it has very many sections', () => {
  const isGiven = (positions: number) => {
    const desk = Desk.open(started('x'.repeat(positions * 10)), one)
    const changes = Array.from({ length: positions }, () => [9, [1]] as const).flat()
    desk.apply([change({ client: two, seq: 1, base: 1, changes })])
    return desk.document.baseChange !== null
  }
  expect([replayedSectionsMax / 2, replayedSectionsMax / 2 + 1].map(isGiven)).toEqual([true, false])
})

test('at the same position, local text stays next to earlier local typing', () => {
  const log = started('')
  const desk = Desk.open(log, one).type('', 'ab')
  desk.apply([change({ client: two, seq: 1, base: 1, changes: [[0, 'XY']] })])
  expect(desk.text).toBe('abXY')
  desk.type('ab', 'c').settle()
  expect(log.note.body).toBe('abcXY')
})

test('a stale command is rebased on the remote change, proposed again and applied once', () => {
  const log = started()
  const desk = Desk.open(log, one).type('hello', ' A')
  const first = desk.send()
  desk.apply([change({ client: two, seq: 1, base: 1, changes: [[0, 'B ', ''], 5] as never })])
  const second = desk.send()
  expect(second).toMatchObject([{ seq: 1, base: 2 }])
  expect(desk.apply(first)).toMatchObject([{ kind: 'stale' }])
  expect(desk.send()).toEqual([])
  expect(desk.apply(second)).toMatchObject([{ kind: 'applied' }])
  expect(desk.apply(second)).toMatchObject([{ kind: 'duplicate' }])
  expect(desk.pending.commands).toEqual([])
  expect(log.note.body).toBe('B \nhello A')
})

test('a gap result resends everything from the first command', () => {
  const desk = settled(started()).type('.', 'a')
  const lost = desk.send()
  desk.type('.a', 'b')
  expect(desk.apply(desk.send())).toMatchObject([{ kind: 'gap', expected: 2 }])
  expect(desk.send()).toMatchObject([...lost, { seq: 3 }])
})

test('several gap results after one lost command trigger a single resend', () => {
  const desk = settled(started())
  for (const letter of 'abcd') {
    desk.type('.', letter)
    desk.send()
  }
  const [, second, third, fourth] = desk.pending.commands
  desk.apply([second as never])
  expect(desk.send().length).toBe(4)
  desk.apply([third as never, fourth as never])
  expect(desk.send()).toEqual([])
})

test('a gap result for an outdated form of a command triggers no resend', () => {
  const log = started()
  const desk = settled(log).type('.', 'a')
  desk.send()
  desk.type('.a', 'b')
  const [late] = desk.send()
  desk.apply([change({ client: two, seq: 1, base: log.note.rev, changes: [6, [0, '!']] })])
  desk.send()
  desk.apply([late as never])
  expect(desk.send()).toEqual([])
})

test('a local command is confirmed by the note, whether or not its response arrived', () => {
  const log = started()
  const desk = settled(log).type('.', 'a')
  for (const each of desk.send()) log.apply(each)
  desk.catchUp()
  expect(desk.pending).toMatchObject({ commands: [], base: 3, sentCount: 0 })
  expect(desk.text).toBe(log.note.body)
})

test('text typed after a confirmed command stays unsent, and later typing is composed with it', () => {
  const log = started()
  const desk = settled(log).type('.', 'a')
  for (const each of desk.send()) log.apply(each)
  desk.type('.a', 'b').catchUp()
  expect(desk.pending).toMatchObject({ sentCount: 0, commands: [{ seq: 3, base: 3 }] })
  expect(desk.type('.ab', 'c').pending.commands.length).toBe(1)
})

test('a device that was offline catches up from the ring of recent changes in one step', () => {
  const log = started('start\n')
  const desk = Desk.open(log, one).type('start', ' mine')
  const other = Desk.open(log, two)
  for (let line = 0; line < 20; line++) other.type('\n', `${line}\n`).settle()
  const { version } = desk.document
  desk.catchUp()
  expect(desk.document.version).toBe(version + 1)
  expect(desk.text).toBe(log.note.body.replace('start', 'start mine'))
})

test('beyond the ring of recent changes, a bounded diff from the base is used, and nothing typed is lost (rule 5)', () => {
  const log = started('one\ntwo\nthree\n')
  const desk = Desk.open(log, one).type('two', ' MINE')
  const other = Desk.open(log, two)
  other.type('one', 'x'.repeat(70_000)).settle()
  other.type('three', ' theirs').settle()
  expect(log.note.recent.length).toBeLessThan(2)
  desk.catchUp().settle()
  expect(log.note.body).toBe(`one${'x'.repeat(70_000)}\ntwo MINE\nthree theirs\n`)
})

test('beyond the ring a deletion is kept, however much others extended its line', () => {
  const log = started('one two three')
  const desk = Desk.open(log, one).type('two ', 'III', 5)
  Desk.open(log, two).type('one', 'x'.repeat(70_000)).settle()
  expect(log.note.recent).toEqual([])
  desk.catchUp().settle()
  expect(log.note.body).toBe(`one${'x'.repeat(70_000)} two III`)
})

test('beyond the ring a local command that was applied is not repeated', () => {
  const log = started('one\ntwo\n')
  const desk = settled(log).type('two', ' FIRST')
  for (const each of desk.send()) log.apply(each)
  desk.type(' FIRST', ' SECOND')
  Desk.open(log, two).type('one', 'x'.repeat(70_000)).settle()
  desk.catchUp()
  expect(desk.pending.commands).toMatchObject([{ seq: 3 }])
  desk.settle()
  expect(log.note.body).toBe(`.one${'x'.repeat(70_000)}\ntwo FIRST SECOND\n`)
})

test('a command whose sequence number was already used is renumbered', () => {
  // Power failed after the group confirmed seq 2 and before our disk knew: the outbox is empty, the note is old.
  const log = started()
  const desk = settled(log)
  const old = log.note
  desk.type('.', 'CONFIRMED').settle()
  const now = log.note
  log.state.notes.set(noteId, old)
  desk.restart(null).type('hello', ' AFTER')
  log.state.notes.set(noteId, now)
  const [wrong] = desk.send()
  expect(wrong?.seq).toBe(2)
  expect(log.apply(wrong as never).result.kind).toBe('duplicate')
  desk.catchUp()
  expect(desk.pending.commands).toMatchObject([{ seq: 3, base: 3 }])
  desk.settle()
  expect(log.note.body).toBe('.CONFIRMEDhello AFTER')
})

test('without a ring, a command whose sequence number was already used is renumbered too', () => {
  const log = started()
  const desk = settled(log)
  const old = log.note
  desk.type('.', 'CONFIRMED').settle()
  Desk.open(log, two).type('hello', 'x'.repeat(70_000)).settle()
  const now = log.note
  log.state.notes.set(noteId, old)
  desk.restart(null).type('hello', ' AFTER').send()
  log.state.notes.set(noteId, now)
  desk.catchUp().settle()
  expect(log.note.body).toContain('AFTER')
  expect(log.note.body).toContain('CONFIRMED')
})

test('a member that lost its cache keeps the newer text on the screen until the log has caught up', () => {
  const log = started()
  const desk = settled(log).type('.', 'mine')
  const old = { ...log.note, rev: 1, body: 'hello' }
  const before = desk.document
  expect(advance(before, old)).toBe(before)
  const lost = openDocument({ noteId, client: one, note: null, pending: desk.pending, version: 9 })
  expect(lost.text).toBe('.minehello')
  expect(advance(lost, log.note).text).toBe('.minehello')
})

test('a command mapped by another version of the app is accepted as committed', () => {
  const log = started('one two')
  const desk = settled(log)
  desk.type('one', ' MINE').send()
  desk.type(' MINE', ' TAIL')
  const [sent] = desk.pending.commands
  if (sent?.kind !== 'note.change') throw new Error('a change')
  // The same command in another form than the outbox has: same seq, same time.
  log.apply({ ...sent, changes: [8, [0, ' MINE']] })
  desk.catchUp()
  expect(desk.pending.commands).toMatchObject([{ seq: 3 }])
  expect(desk.text).toContain('TAIL')
  desk.settle()
  expect(log.note.body.match(/MINE/g)?.length).toBe(1)
})

test('bringing a note whose id the group already has changes nothing if the text is equal, and keeps both if not', () => {
  const log = started('# List\nmilk\n')
  const same = Desk.create(log, one, '# List\nmilk\n').catchUp()
  expect(same.pending.commands).toEqual([])
  const other = Desk.create(log, two, '# List\nbread\n', { tags: ['x'], title: 'Shopping' })
  other.send()
  other.type('bread', ' and butter').catchUp().settle()
  expect(log.note).toMatchObject({
    body: '# List\nmilk\nbread and butter\n',
    tags: ['x'],
    title: 'Shopping',
  })
})

const lateFields = { backupText: 'abc', icon: '🍞', notebook: 'Home', pinned: true }

function withIcon(): Log {
  const log = new Log()
  log.apply(create({ body: 'milk\n', fields: { icon: '🥛' } }))
  return log
}

test('a creation that meets another note of its id adds the user’s fields that the note lacks', () => {
  const log = withIcon()
  const late = Desk.create(log, two, 'bread\n', { fields: lateFields })
  late.editMetadata({ kind: 'set', field: 'pinned', value: null }).settle()
  expect(log.note.fields).toEqual({ icon: '🥛', notebook: 'Home' })
})

test.each([
  ['with words adds the user’s fields', lateFields, { notebook: 'Home', pinned: true }],
  ['from a template adds no field', { notebook: 'Home', ...templateMark('bread\n') }, {}],
])('a late creation in a parcel %s', (_, fields, gained) => {
  const log = withIcon()
  const parcels = [{ command: create({ client: two, body: 'bread\n', fields }), clock: 1 }]
  for (let round = 0; round < 5 && !(two in log.note.seqs); round++)
    log.apply(proposalFor(log.note, { start: '', parcels }, null).command)
  expect(log.note.seqs).toHaveProperty(two)
  expect(log.note.fields).toEqual({ icon: '🥛', ...gained })
})

test.each([
  ['with words', {}],
  ['from a template', templateMark('bread\n')],
])('trashing an unsent creation %s leaves another note of its id out of Trash', (_, fields) => {
  const log = withIcon()
  const late = Desk.create(log, two, 'bread\n', { fields, at: '2026-11-20T10:30:00.000Z' })
  late.editMetadata({ kind: 'trash' }).settle()
  expect(log.note).toMatchObject({ trashed: false, body: expect.stringContaining('milk') })
})

test('a creation found already applied after a crash is recognized as our own', () => {
  const log = new Log()
  const desk = Desk.create(log, one, 'x')
  for (const each of desk.send()) log.apply(each)
  desk.restart()
  expect(desk.pending).toMatchObject({ commands: [], base: 1, baseText: 'x' })
})

// ---- giving up ---------------------------------------------------------------------------------------------------

test('an edit of a purged note becomes a new note with this device’s text (rule 9)', () => {
  const log = started('shared words')
  const desk = settled(log).editMetadata({ kind: 'title', title: 'T' }).type('shared', ' MY')
  log.apply({ ...command('note.purge', { seq: 1 }), client: two })
  const rescued = rescuePurged(desk.document)
  expect(rescued).toMatchObject({
    base: 0,
    baseText: '',
    sentCount: 0,
    commands: [{ kind: 'note.create', seq: 1, client: one, body: '.shared MY words', title: 'T' }],
  })
  expect(rescued?.noteId).not.toBe(noteId)
  expect(rescuePurged(desk.document)?.noteId).toBe(rescued?.noteId)
})

test('a purged note is not rescued without local edits, or when this device purged it too', () => {
  const log = started()
  expect(rescuePurged(Desk.open(log, one).document)).toBe(null)
  expect(
    rescuePurged(
      Desk.open(log, one).editMetadata({ kind: 'set', field: 'pinned', value: true }).document,
    ),
  ).toBe(null)
  const both = Desk.open(log, one).type('', 'x')
  both.send()
  expect(rescuePurged(both.editMetadata({ kind: 'purge' }).document)).toBe(null)
})

test('an edit that can never be applied becomes a note of its own, and the queue goes on', () => {
  const log = started()
  const desk = settled(log).type('.', ' KEPT')
  const [sent] = desk.send()
  desk.editMetadata({ kind: 'title', title: 'T' }).type(' KEPT', ' TOO')
  const response = handleResult(desk.document, sent as never, {
    kind: 'invalid',
    reason: 'too long',
  })
  expect(response.rejection).toBe('too long')
  expect(response.rescued?.commands).toMatchObject([
    { kind: 'note.create', body: '. KEPT TOOhello' },
  ])
  expect(response.document.text).toBe('.hello')
  expect(response.document.pending.commands.map((c) => [c.kind, c.seq])).toEqual([
    ['note.tags', 2],
    ['note.title', 3],
  ])
  const visible = stepsSince(response.document, desk.document.version) ?? []
  expect(visible.map((u) => u.changes).reduce(splice, desk.text)).toBe('.hello')
  desk.document = response.document
  desk.settle()
  expect(log.note).toMatchObject({ title: 'T', body: '.hello' })
})

test('a result for an outdated form of a command discards nothing', () => {
  const desk = settled(started()).type('.', 'x')
  const [sent] = desk.send()
  const other = { ...sent, base: 77 } as never
  expect(handleResult(desk.document, other, { kind: 'invalid', reason: 'r' }).document).toBe(
    desk.document,
  )
  for (const kind of ['stale', 'duplicate', 'removed', 'no-note', 'applied'] as const) {
    expect(handleResult(desk.document, sent as never, { kind } as never).document).toBe(
      desk.document,
    )
  }
})

test('edits too long for one creation are rescued in several commands', () => {
  const log = started()
  const desk = Desk.open(log, one)
  const lengthMax = Math.floor(bodyBytesMax / 3)
  const text = `${'漢'.repeat(lengthMax - 1)}😀${'漢'.repeat(lengthMax)}` // A pair where the first piece ends.
  desk.document = { ...desk.type('', 'x').document, text }
  const rescued = rescuePurged(desk.document)
  if (rescued === null) throw new Error('words')
  expect(rescued.commands.length).toBe(3)
  const fresh = new Log()
  for (const each of rescued.commands) {
    expect(fresh.apply({ ...each, noteId }).result.kind).toBe('applied')
  }
  expect(fresh.note.body === text).toBe(true)
})

// ---- windows -----------------------------------------------------------------------------------------------------

test('a push whose response was lost can be retried: the missed steps include its own', () => {
  const desk = Desk.open(started(), one)
  const steps = [{ author: 'w1', changes: [5, [0, '!']] }]
  const pushed = push(desk.document, 0, steps, at)
  if (!pushed.ok) throw new Error('refused')
  const again = push(pushed.value, 0, steps, at)
  expect(again).toEqual({ ok: false, error: { kind: 'behind', missed: steps } })
})

test('a window that is behind gets the missed steps in order; one that is too far behind reopens the note', () => {
  let { document } = Desk.open(started(''), one)
  for (let typed = 0; typed <= stepsMax; typed++) {
    const changes = replacing(document.text.length, 0, 0, 'x')
    const pushed = push(document, document.version, [{ author: 'w', changes }], at)
    if (!pushed.ok) throw new Error('refused')
    document = pushed.value
  }
  expect(stepsSince(document, document.version)).toEqual([])
  expect(stepsSince(document, 1)?.length).toBe(stepsMax)
  expect(stepsSince(document, 0)).toBe(null)
  expect(stepsSince(document, document.version + 1)).toBe(null)
  expect(push(document, 0, [], at)).toMatchObject({ error: { kind: 'reopen' } })
})

test('the steps that are kept for windows are bounded in text, too', () => {
  let { document } = Desk.open(started(''), one)
  const half = 'x'.repeat(stepsLengthMax / 2)
  for (const insert of [half, half.slice(1), 'y', 'z']) {
    const to = document.text.length
    const changes = replacing(to, 0, to, insert)
    const pushed = push(document, document.version, [{ author: 'w', changes }], at)
    if (!pushed.ok) throw new Error('refused')
    document = pushed.value
  }
  expect(document.steps.length).toBe(3)
  expect(stepsSince(document, 1)?.length).toBe(3)
  expect(stepsSince(document, 0)).toBe(null)
})

test('steps that do not fit are rejected whole, and nothing changes', () => {
  const { document } = Desk.open(started('a😀'), one)
  const odd = [[null], [{ 0: 3 }], [3, ['0', 'x']]]
  const bad: unknown[] = [[2, [1]], [9], 'x', [3, [0, '\ud83d']], [[1, 'b'], 1], ...odd]
  for (const changes of bad) {
    const good = { author: 'w', changes: [3, [0, 'ok']] }
    const pushed = push(document, 0, [good, { author: 'w', changes }], at)
    expect(pushed, JSON.stringify(changes)).toMatchObject({ ok: false, error: { kind: 'refused' } })
  }
})

test('a no-op step advances the window’s version and creates no command', () => {
  const { document } = Desk.open(started(), one)
  const pushed = push(document, 0, [{ author: 'w', changes: [5] }], at)
  expect(pushed).toMatchObject({ ok: true, value: { version: 1, pending: { commands: [] } } })
})
