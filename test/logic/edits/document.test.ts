import { expect, test } from 'vitest'
import { type Document, inFlightMax, shownNoteOf } from '../../../src-main/logic/edits/document.ts'
import { applyMetadataEdit } from '../../../src-main/logic/edits/metadata-edits.ts'
import { createDocument } from '../../../src-main/logic/edits/opening.ts'
import { seal } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { markSent, resend, takeProposals } from '../../../src-main/logic/edits/sending.ts'
import { push } from '../../../src-main/logic/edits/window-steps.ts'
import {
  bodyBytesMax,
  mergedBodyBytesMax,
  tagsMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { at, change, create, Log, noteId, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'
import { settled, started } from './document-scene.ts'

// ---- the queue ---------------------------------------------------------------------------------------------------

test('a burst is one command with the next sequence number and the current rev as its base', () => {
  const desk = Desk.open(started(), one).type('hello', ' w').type('hello w', 'orld')
  expect(desk.pending.commands).toMatchObject([
    { kind: 'note.change', seq: 1, base: 1, changes: [5, [0, ' world']] },
  ])
  expect(desk.text).toBe('hello world')
})

test('[Q2] a sent command is not composed with later typing', () => {
  const desk = Desk.open(started(), one).type('hello', ' a')
  const [sent] = desk.send()
  desk.type(' a', 'b')
  expect(desk.pending.commands).toMatchObject([sent, { seq: 2, base: 2, changes: [7, [0, 'b']] }])
})

test('[Q1] metadata commands share the queue and do not count as revisions', () => {
  const desk = Desk.open(started(), one)
    .type('hello', '!')
    .editMetadata({ kind: 'title', title: 'T' })
    .type('hello!', '?')
  expect(desk.pending.commands.map((c) => [c.kind, c.seq, 'base' in c ? c.base : null])).toEqual([
    ['note.change', 1, 1],
    ['note.title', 2, null],
    ['note.change', 3, 2],
  ])
  desk.settle()
  expect(desk.log.note).toMatchObject({ body: 'hello!?', title: 'T', rev: 3 })
})

test('text typed and deleted before sending never becomes a command (siyuan#18906)', () => {
  const desk = Desk.open(started(), one).type('hello', 'x').type('hello', '', 1)
  expect(desk.pending.commands).toEqual([])
  desk.editMetadata({ kind: 'title', title: 'T' }).type('hello', 'x').type('hello', '', 1)
  expect(desk.pending.commands).toMatchObject([{ kind: 'note.title', seq: 1 }])
})

test('an unsent change that becomes empty is dropped and later ones move up, and a sent one stays', () => {
  const deletion = (client: string) => change({ client, seq: 1, base: 1, changes: [[5]] as never })
  const desk = Desk.open(started(), one).type('', '', 5).editMetadata({ kind: 'title', title: 'T' })
  desk.apply([deletion(two)])
  expect(desk.pending.commands).toMatchObject([{ kind: 'note.title', seq: 1 }])
  desk.settle()
  const other = Desk.open(started(), one).type('', '', 5)
  other.send()
  other.editMetadata({ kind: 'title', title: 'T' }).apply([deletion(two)])
  expect(other.pending.commands).toMatchObject([{ seq: 1, changes: [] }, { seq: 2 }])
  other.settle()
  expect([desk.log.note.title, other.log.note.title]).toEqual(['T', 'T'])
})

test('no-op metadata edits create no command, and a superseded one is replaced', () => {
  const desk = Desk.open(started(), one)
  const before = desk.document
  desk
    .editMetadata({ kind: 'title', title: null })
    .editMetadata({ kind: 'set', field: 'pinned', value: null })
  desk.editMetadata({ kind: 'tags', add: [], remove: ['x'] }).editMetadata({ kind: 'restore' })
  expect(desk.document).toBe(before)
  desk.editMetadata({ kind: 'title', title: 'A' }).editMetadata({ kind: 'title', title: 'B' })
  expect(desk.pending.commands).toMatchObject([{ kind: 'note.title', seq: 1, title: 'B' }])
  desk
    .editMetadata({ kind: 'tags', add: ['x'], remove: [] })
    .editMetadata({ kind: 'tags', add: ['x'], remove: [] })
  expect(desk.pending.commands.length).toBe(2)
  expect(shownNoteOf(desk.document)).toMatchObject({ title: 'B', tags: ['x'] })
})

test('a new note’s creation absorbs typing until it is sent', () => {
  const log = new Log()
  const desk = Desk.create(log, one, '# A', { at: '2026-11-20T11:00:00.000Z' }).type('# A', 'bc')
  expect(desk.pending.commands).toMatchObject([{ kind: 'note.create', seq: 1, body: '# Abc' }])
  desk.send()
  desk.type('# Abc', 'd')
  expect(desk.pending.commands).toMatchObject([{ body: '# Abc' }, { kind: 'note.change', base: 1 }])
  desk.settle()
  expect(log.note.body).toBe('# Abcd')
})

test('a note deleted before its creation was sent leaves nothing behind', () => {
  const desk = Desk.create(new Log(), one, 'x').editMetadata({ kind: 'purge' })
  expect(desk.pending.commands).toEqual([])
  expect(shownNoteOf(desk.document)).toBe(null)
  const typed = push(desk.document, desk.document.version, [], at)
  expect(typed).toMatchObject({ ok: false, error: { kind: 'refused' } })
})

test('a purge replaces all unsent commands, and ends the editing', () => {
  const desk = settled(started())
  desk.type('.', 'a').send()
  desk
    .type('.', 'b')
    .editMetadata({ kind: 'set', field: 'pinned', value: true })
    .editMetadata({ kind: 'purge' })
  expect(desk.pending.commands.map((c) => [c.kind, c.seq])).toEqual([
    ['note.change', 2],
    ['note.purge', 3],
  ])
  expect(() => desk.type('', 'x')).toThrow('refused')
  expect(applyMetadataEdit(desk.document, { kind: 'trash' }, at).ok).toBe(false)
})

test('edits over a limit are rejected at once', () => {
  const desk = Desk.open(started(), one)
  const tags = Array.from({ length: tagsMax }, (_, i) => `t${i}`)
  desk.editMetadata({ kind: 'tags', add: tags, remove: [] })
  const more = applyMetadataEdit(desk.document, { kind: 'tags', add: ['one more'], remove: [] }, at)
  expect(more).toMatchObject({ ok: false, error: { kind: 'refused' } })
  expect(applyMetadataEdit(desk.document, { kind: 'title', title: 'a\nb' }, at).ok).toBe(false)
  const body = 'x'.repeat(mergedBodyBytesMax)
  const opening = { noteId, client: one, version: 0 }
  const metadata = { title: null, tags: [], fields: {}, origin: null, at }
  expect(createDocument(opening, { ...metadata, body: `${body}x` }).ok).toBe(false)
  const full = createDocument(opening, { ...metadata, body })
  if (!full.ok) throw new Error('it fits')
  const type = (text: string) =>
    push(full.value, 0, [{ author: 'w', changes: replacing(body.length, 0, 1, text) }], at)
  expect(type('y').ok).toBe(true)
  expect(type('yy')).toMatchObject({ ok: false, error: { kind: 'too-large' } })
})

test('the size of one edit is limited, and a long note is created in several commands', () => {
  const opening = { noteId, client: one, version: 0 }
  const metadata = { title: null, tags: [], fields: {}, origin: null, at }
  const body = 'é'.repeat(bodyBytesMax / 2)
  const [fits, longer] = [body, `${body}x`].map((text) => {
    const made = createDocument(opening, { ...metadata, body: text })
    if (!made.ok) throw new Error('it fits')
    return made.value
  }) as [Document, Document]
  expect(fits.pending.commands).toHaveLength(1)
  expect(longer.pending.commands.length).toBeGreaterThan(1)
  expect(longer.text === `${body}x`).toBe(true)
  const log = new Log()
  for (const command of longer.pending.commands) {
    expect(log.apply(command).result.kind).toBe('applied')
  }
  expect(log.note.body === longer.text).toBe(true)
  const { length } = body
  const add = (text: string) =>
    push(fits, 0, [{ author: 'w', changes: replacing(length, length, length, text) }], at)
  const added = add(body)
  expect(added.ok).toBe(true)
  // What is said together must fit one command as well.
  expect(added.ok && added.value.pending.commands.length).toBe(2)
  expect(add(`${body}x`)).toMatchObject({ ok: false, error: { kind: 'too-large' } })
})

// ---- sending -----------------------------------------------------------------------------------------------------

test('[D1] nothing is proposed before the outbox holds it as sent', () => {
  const desk = Desk.open(started(), one).type('hello', 'x')
  const marked = markSent(desk.document)
  expect(takeProposals(marked, desk.pending).commands).toEqual([])
  expect(takeProposals(marked, marked.pending).commands).toMatchObject([{ seq: 1 }])
})

test('a command is proposed once, and all of them again after `resend`', () => {
  const desk = settled(started()).type('.', 'a')
  expect(desk.send().length).toBe(1)
  desk.type('.a', 'b')
  expect(desk.send()).toMatchObject([{ seq: 3 }])
  expect(desk.send()).toEqual([])
  desk.document = resend(desk.document)
  expect(desk.send()).toMatchObject([{ seq: 2 }, { seq: 3 }])
})

test('commands in flight stay within the limit, for limits of one and four', () => {
  for (const inFlight of [1, inFlightMax]) {
    const desk = settled(started())
    for (let typed = 0; typed < 6; typed++) {
      desk.type('.', 'x')
      desk.send(inFlight)
    }
    expect(desk.pending.sentCount).toBe(inFlight)
    expect(desk.pending.commands.length).toBe(inFlight + 1)
  }
})

test('a creation is sent alone, and so is the first command after opening', () => {
  const desk = Desk.create(new Log(), one, 'x')
  desk.send()
  desk.editMetadata({ kind: 'set', field: 'pinned', value: true })
  expect(desk.send()).toEqual([])
  const again = Desk.open(started(), one).type('', 'a')
  again.send()
  again.type('a', 'b')
  expect(again.send()).toEqual([])
  again.apply([again.pending.commands[0] as never])
  expect(again.send()).toMatchObject([{ seq: 2 }])
})

test('[G6] a parcel is proposed without the commands behind it', () => {
  const desk = Desk.open(started(), one).type('hello', ' world')
  desk.document = seal(desk.document)
  desk.type('world', '!').editMetadata({ kind: 'set', field: 'pinned', value: true })
  expect(desk.pending.commands).toMatchObject([{ seq: 1 }, { seq: 2 }, { seq: 3 }])
  expect(desk.send()).toMatchObject([{ kind: 'note.change', seq: 1 }])
  expect(desk.send()).toEqual([])
})

test('a mapped command is proposed in its new form as soon as the outbox has its seq marked as sent', () => {
  const log = started()
  const desk = settled(log).type('.', 'a')
  desk.send()
  const durable = desk.pending
  desk.apply([change({ client: two, seq: 1, base: log.note.rev, changes: [6, [0, '!']] })])
  const { commands } = takeProposals(desk.document, durable)
  expect(commands).toMatchObject([{ seq: 2, base: 3 }])
})

test('[D1] a converted creation is proposed only once the outbox holds it', () => {
  const log = new Log()
  const desk = Desk.create(log, one, 'mine')
  desk.send()
  const durable = desk.pending
  log.apply(create({ client: two, body: 'theirs', at: '2026-11-20T10:30:00.000Z' }))
  desk.catchUp()
  const marked = markSent(desk.document)
  expect(marked.pending.commands[0]).toMatchObject({ kind: 'note.change', seq: 1 })
  expect(takeProposals(marked, durable).commands).toEqual([])
  expect(takeProposals(marked, marked.pending).commands).toMatchObject([{ kind: 'note.change' }])
})
