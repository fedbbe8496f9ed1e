/** Brings the mirror's files up to date with the notes. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { encodeMarkdown } from '../../core/note-files/markdown-file.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { MirrorError, nameTaken } from './errors.ts'
import { nullIfMissing } from './file-system.ts'
import { metaDir } from './folder.ts'
import type { NewEntry } from './records.ts'
import type { Session } from './session.ts'

/** Writes of one round. Between rounds, fresh edits and changes in the folder get their turn. */
const roundWritesMax = 200

/**
 * `isInDoubt`: another program may have changed the file, and that is not imported yet. `changing`: the notes that are about to get
 * such a change. Returns whether more writes are due at once.
 */
export async function writeChanges(
  session: Session,
  isInDoubt: (path: string) => boolean,
  changing: ReadonlySet<NoteId>,
): Promise<boolean> {
  const { layout, records, notes, skipped } = session
  const isStalled = skipped.watchFailures()
  const mayTouch = (path: string) => !isStalled() && !isInDoubt(path) && !skipped.waits(path, null)
  for (const path of skipped.all.keys()) {
    const isWanted = layout.has(path) || records.contents.has(path) || path.startsWith(metaDir)
    if (!isWanted && !isInDoubt(path)) skipped.delete(path)
  }
  for (const path of session.unownedPaths()) {
    const noteId = records.contents.get(path)?.noteId
    if (mayTouch(path) && !(noteId && notes.isForeign(noteId)))
      await session.attempt(path, null, () => remove(session, path))
  }
  let writes = 0
  const turn = async (path: string, work: () => Promise<boolean>): Promise<void> => {
    if (writes < roundWritesMax && mayTouch(path) && (await session.attempt(path, null, work)))
      writes++
  }
  // [I10] A change may show that two notes are one, so they are judged after it, and before the second gets a file.
  const undecided = new Set(
    [...changing].map((id) => layout.namesakesOf(id)).filter((notes) => notes.length > 0),
  )
  // The latest edit first: it must not wait for a whole vault.
  for (const id of [...layout.dirty].reverse()) {
    if (undecided.has(layout.namesakesOf(id))) continue
    const behind = new Set(layout.pathsOf(id))
    for (const path of behind) {
      await turn(path, async () => {
        const result = await writeNote(session, id, path)
        if (result !== 'behind') behind.delete(path)
        return result === 'written'
      })
    }
    if (behind.size === 0) layout.dirty.delete(id)
  }
  for (const [path, file] of layout.files) {
    if (records.contents.get(path)?.hash === file.hash) {
      if (!isInDoubt(path)) skipped.delete(path)
      continue
    }
    await turn(path, async () => {
      const files = notes.files()
      const { address } = records.contents.get(path) ?? {}
      const entry = { hash: file.hash, noteId: null, address, base: null }
      return (
        (await files.isHere(file)) && replace(session, path, entry, files.stream(file), file.at)
      )
    })
  }
  return writes >= roundWritesMax || isStalled()
}

async function writeNote(
  session: Session,
  noteId: NoteId,
  path: string,
): Promise<'written' | 'current' | 'behind'> {
  const { layout, notes, records, skipped } = session
  // The old file goes first. If another program has moved it, a second one would make that a copy.
  const isLeft = (old: string) =>
    records.contents.get(old)?.noteId === noteId && (!skipped.has(old) || skipped.isUnreadable(old))
  if (!records.contents.has(path) && records.pathsOf(noteId).some(isLeft)) return 'behind'
  const hash = layout.takeFirstHash(noteId)
  if (hash !== undefined && records.holdsVerbatim(path, noteId, hash)) return 'current'
  const note = await notes.read(noteId)
  if (note === null) return 'behind'
  // [I6] A file keeps its name while its first line is the note's, so a new line must not get into a file of the old name.
  if (layout.isRetitled(note)) return 'behind'
  const { text, links } = layout.textOf(path, note)
  const bytes = encodeMarkdown(text, note.origin?.bom ?? false)
  const entry = {
    hash: sha256(bytes),
    noteId,
    base: { text: note.body, links },
    historyFrom: notes.historyFrom(noteId),
  }
  const there = records.contents.get(path)
  const isSame = there?.hash === entry.hash && there.noteId === noteId
  if (isSame && !session.dates.isOutdated(path, there.stamp, note.updatedAt)) {
    await records.updateBase(path, entry.base, entry.historyFrom)
    return 'current'
  }
  return (await replace(session, path, entry, bytes, note.updatedAt)) ? 'written' : 'behind'
}

/** [I2] The record is written between staging and placing, so a staged file that is left tells a start which content is in place. */
async function replace(
  session: Session,
  path: string,
  entry: Omit<NewEntry, 'stamp'>,
  bytes: Uint8Array | AsyncIterable<Uint8Array>,
  modifiedAt: string,
): Promise<boolean> {
  const { folder, records, kept, notes } = session
  await notes.saveApplied()
  if (!(await isAsRecorded(session, path))) return false
  const before = records.contents.get(path)
  const staged = await folder.stage(path, entry.hash, bytes, new Date(Date.parse(modifiedAt) || 0))
  const { stamp, inode } = staged
  session.dates.record(path, stamp, modifiedAt)
  const record = await records.advance(path, { ...entry, stamp, inode }, { isStaged: true })
  let isPlaced = false
  try {
    const replaced =
      before === undefined ? null : { stamp: before.stamp, keptAt: kept.pathFor(path, before) }
    isPlaced = await folder.install(staged, path, replaced)
  } finally {
    if (!isPlaced) {
      await records.write(record)
      await folder.clearStaged()
    }
  }
  if (!isPlaced && before === undefined && (await folder.find(path)) === null)
    throw new MirrorError(nameTaken)
  return isPlaced
}

async function remove(session: Session, path: string): Promise<void> {
  const { folder, records, kept } = session
  const content = records.contents.get(path)
  if (content === undefined || !(await isAsRecorded(session, path))) return
  if (await folder.move(path, content.stamp, kept.pathFor(path, content)))
    await session.forget(path, true)
}

/** Compares the bytes too: on some file systems a change keeps size and time. A file that differs is left to the next scan. */
async function isAsRecorded({ folder, records }: Session, path: string): Promise<boolean> {
  const file = await folder.find(path)
  const recorded = records.contents.get(path)
  if (file === null || recorded === undefined) return file === null && recorded === undefined
  if (file.stamp !== recorded.stamp) return false
  if ((await folder.hash(path).catch(nullIfMissing)) === recorded.hash) return true
  records.contents.set(path, { ...recorded, stamp: '' })
  return false
}
