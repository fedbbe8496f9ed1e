/** The actions of simulated users, and the responses that they must never get. */

import { DiskFailed } from '../../src-main/storage/disk/disk.ts'
import { asLoaded, isLoaded } from '../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'
import { removedTextOf, replacing } from '../../src-shared/notes/replicated/splice.ts'
import type { Word } from './history.ts'
import type { Member } from './member.ts'
import type { Process } from './process.ts'
import type { World } from './world.ts'

/** Users create up to this many notes, and then only edit existing ones. */
const notesMax = 5
/** At most so many lines are replaced at once. */
const replacedMax = 3
/** Longer than one entry of the log may be. */
const pasteLength = 70_000
/** An edit that waits less is followed by a rename: about one in ten. */
const renameBelowMs = 100

/** Null when nobody can work at this device just now. */
function at(world: World, { process, incarnation }: Member): Process | null {
  const isThere = process?.isOpen === true && incarnation !== null
  return isThere && incarnation.pausedUntil <= world.schedule.now ? process : null
}

/** Types a character into a note of that device, or creates a note with it. Returns null if the device is down. */
export function writeAt(world: World, member: Member, waitMs = 5_000): Word | null {
  return put(world, member, { waitMs, filling: '' })
}

/** Pastes a text that is long enough to be sent in parts. */
export function pasteAt(world: World, member: Member): void {
  put(world, member, { waitMs: 5_000, filling: 'x'.repeat(pasteLength) })
}

function put(
  world: World,
  member: Member,
  { waitMs, filling }: { readonly waitMs: number; readonly filling: string },
): Word | null {
  const process = at(world, member)
  const word = process === null ? null : world.history.next(member.id, world.schedule.now)
  if (process === null || word === null) return null
  const { dice } = world
  const notes = loadedAt(process)
  const { size } = process.machine.state.notes
  const isNew = notes.length === 0 || (size < notesMax && dice.chance(10))
  // On a line of its own: a line that two devices rewrite apart may stay in both versions, with its words twice.
  const text = `${word.character}${filling}\n`
  const wait = { ms: waitMs }
  if (isNew) {
    const note = { title: null, body: text, tags: [], fields: {}, origin: null }
    trackWrite(world, member, { word, deleted: [], written: process.writes.create(note, wait) })
    return word
  }
  const note = dice.pick(notes)
  word.noteId = note.id
  // People delete what they see, and there is more in it than the group has while something is on its way from here.
  const isSettled = !process.documents.get(note.id)?.pending.commands.length
  const changes = changeOf(world, note, text, isSettled ? world.profile.deletePercent : 0)
  const deleted = world.history.remove(note.id, removedTextOf(note.body, changes))
  const written = process.writes.changeText(note.id, { baseRev: note.rev, changes }, wait)
  trackWrite(world, member, { word, deleted, written })
  return word
}

/** Evicted texts are loaded, as when a user opens them, and can be edited the next time. */
function loadedAt({ machine, texts }: Process): readonly Note[] {
  const notes = [...machine.state.notes.values()]
  for (const { id } of notes) texts.load(id)?.catch(() => undefined) // the process has halted
  return notes.filter(isLoaded)
}

function changeOf({ dice }: World, { body }: Note, line: string, deletePercent: number) {
  const starts = [0, ...[...body.matchAll(/\n/g)].map(({ index }) => index + 1)]
  const at = dice.below(starts.length)
  const isReplacing = dice.chance(deletePercent)
  const end = isReplacing ? Math.min(starts.length - 1, at + 1 + dice.below(replacedMax)) : at
  const from = starts[at] ?? 0
  const to = starts[end] ?? 0
  return replacing(body.length, from, to, line)
}

interface Put {
  readonly word: Word
  readonly deleted: readonly Word[]
  readonly written: ReturnType<Process['writes']['create']>
}

function trackWrite(
  world: World,
  { id, incarnation, process }: Member,
  { word, deleted, written }: Put,
): void {
  written
    .then((outcome) => {
      if (incarnation?.isAlive !== true || !outcome.ok) return
      const { state } = outcome.value
      const index = outcome.value.state === 'applied' ? outcome.value.index : 0
      word.noteId ??= outcome.value.id
      world.history.acknowledge(word, state, { index, now: world.schedule.now })
      if (state === 'applied') {
        for (const each of deleted) each.deletion = 'applied'
        checkThere(world, process, { word, noteId: outcome.value.id })
      }
      world.log(`${id} has ${state} its word`)
    })
    .catch((error: unknown) => world.accuse('a write does not throw', String(error)))
}

/** Checks that a word which was acknowledged as committed is in the note. */
function checkThere(
  world: World,
  process: Process | null,
  { word, noteId }: { readonly word: Word; readonly noteId: string },
): void {
  const note = process?.machine.state.notes.get(noteId)
  if (
    word.deletion !== 'not' ||
    note === undefined ||
    !isLoaded(note) ||
    note.body.includes(word.character)
  )
    return
  world.accuse('what is applied is there', `the word of ${word.member} at ${word.called}`)
}

/** Makes a metadata edit: a title, a tag, a known or unknown field, trash or restore, and sometimes a rename. */
export function tidyAt(world: World, member: Member): void {
  const process = at(world, member)
  const notes = [...(process?.machine.state.notes.values() ?? [])]
  if (process === null || notes.length === 0) return
  const { dice } = world
  const note = dice.pick(notes)
  const wait = { ms: dice.below(1_000) }
  const tag = `t${dice.below(4)}`
  const fields = [{ pinned: dice.chance(50) }, { notebook: tag }]
  const unknown = { kind: 'set', field: 'colour', value: tag } as const
  const request = dice.pick([...fields, unknown, { title: `title ${tag}` }, { tags: [tag] }])
  const requested = dice.chance(20)
    ? ({ kind: note.trashed ? 'restore' : 'trash' } as const)
    : request
  const done =
    'kind' in requested
      ? process.writes.editMetadata(note.id, requested, wait)
      : process.writes.edit(note.id, requested, wait)
  done.catch((error: unknown) => world.accuse('an edit does not throw', String(error)))
  if (wait.ms >= renameBelowMs) return
  const what = 'tags' in request ? 'tag' : 'notebook'
  process.renames
    .rename({ what, from: tag, to: `t${wait.ms % 4}` })
    .catch((error: unknown) => world.accuse('a rename does not throw', String(error)))
}

/** Purges a note, regardless of concurrent edits to it. */
export function purgeAt(world: World, member: Member): void {
  const process = at(world, member)
  const notes = process === null ? [] : loadedAt(process)
  if (process === null || notes.length < 2) return
  const note = world.dice.pick(notes)
  world.history.purge(note.id, note.body)
  world.log(`${member.id} purges ${note.id}`)
  process.writes
    .editMetadata(note.id, { kind: 'purge' }, { ms: 1_000 })
    .catch((error: unknown) => world.accuse('a purge does not throw', String(error)))
}

/** Makes a linearizable read, which must include every write that was acknowledged before. */
export function readAt(world: World, member: Member): void {
  const process = at(world, member)
  if (process === null) return
  const { incarnation } = member
  const { acknowledgedIndex } = world.history
  const called = world.schedule.now
  process.replica
    .read(30)
    .then(async (outcome) => {
      if (incarnation?.isAlive !== true || !outcome.ok) return
      await process.texts.loadAll()
      const { index, state } = process.machine
      const texts = new Map(
        Array.from(state.notes.values(), (note) => [note.id, asLoaded(note).body]),
      )
      world.history.recordRead({ member: member.id, called, returned: world.schedule.now }, texts)
      if (index < acknowledgedIndex || index < outcome.value) {
        const what = `${member.id} reads at ${index}, acknowledged before: ${acknowledgedIndex}`
        world.accuse('reads are linearizable', what)
      }
    })
    .catch((error: unknown) => {
      // Of a disk that failed the process itself tells, and halts.
      if (!(error instanceof DiskFailed)) world.accuse('a read does not throw', String(error))
    })
}
