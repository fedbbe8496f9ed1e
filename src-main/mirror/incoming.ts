/** Finds what other programs did to the mirror, and applies it to the notes. */

import { posix } from 'node:path'
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { isNoteFile } from '../../src-shared/notes/file-names.ts'
import { tooLong } from '../../src-shared/notes/file-path.ts'
import { textHash } from '../../src-shared/notes/replicated/forgetting.ts'
import { mergedBodyBytesMax } from '../../src-shared/notes/replicated/limits.ts'
import { withOriginalLinks } from '../export/export-links.ts'
import { encodedMarkdown } from '../export/markdown-file.ts'
import { type FoundFile, MirrorError } from './folder.ts'
import { type Entry, sha256 } from './records.ts'
import type { Session } from './session.ts'

const byteOrderMarkBytes = 3

export class Incoming {
  readonly #session: Session
  readonly #clock: Clock
  /** The differences that the last scan found: a stamp, or null for a missing file. */
  #seen = new Map<string, string | null>()
  /** The inode of each recorded file, to know it again after a move. */
  readonly #inodes = new Map<string, string | null>()

  constructor(session: Session, clock: Clock) {
    this.#clock = clock
    this.#session = session
  }

  /** Whether the file differs from its record, and that is not dealt with yet. */
  isInDoubt(path: string): boolean {
    return this.#seen.has(path)
  }

  get hasDoubts(): boolean {
    return [...this.#seen.keys()].some((path) => !this.#session.skipped.has(path))
  }

  /** Acts only on what two scans in a row found alike, because a file may be half written or half moved. Returns how long the scan took, in ms. */
  async scan(): Promise<number> {
    const { records, skipped } = this.#session
    const began = this.#clock.now()
    const found = await this.#differences()
    const lastScanMs = this.#clock.now() - began
    const last = this.#seen
    this.#seen = new Map([...found].map(([path, file]) => [path, file?.stamp ?? null]))
    for (const path of last.keys()) if (!found.has(path)) skipped.delete(path)
    const isSettled = (path: string) => last.get(path) === this.#seen.get(path)
    const missing = new Set([...found].flatMap(([path, file]) => (file === null ? [path] : [])))
    let mayBeMoving = false
    for (const [path, file] of found) {
      if (file === null) continue
      mayBeMoving ||= !isSettled(path) && !records.contents.has(path)
      if (!isSettled(path) || skipped.get(path)?.waitsFor(file.stamp)) continue
      await this.#session.attempt(path, file.stamp, async () => {
        if (await this.#importFile(path, file, missing)) this.#seen.delete(path)
      })
    }
    for (const path of missing) {
      if (mayBeMoving || !isSettled(path)) continue
      // Deleted there: the note stays, and its file is written again.
      await this.#session.forget(path)
      this.#seen.delete(path)
    }
    return lastScanMs
  }

  /** Files that are new or changed, and recorded files that are missing (null). */
  async #differences(): Promise<ReadonlyMap<string, FoundFile | null>> {
    const { folder, records } = this.#session
    const found = new Map<string, FoundFile | null>()
    const present = new Set<string | null>()
    for (const path of this.#inodes.keys())
      if (!records.contents.has(path)) this.#inodes.delete(path)
    for (const [path, { stamp }] of records.contents) {
      const file = await folder.find(path)
      if (file?.stamp !== stamp) found.set(path, file)
      if (file === null) continue
      this.#inodes.set(path, file.inode)
      present.add(file.inode)
    }
    for await (const path of folder.paths()) {
      const file = records.contents.has(path) ? null : await folder.find(path)
      // Where case is ignored, a recorded file is also found under the spelling that its folder has.
      if (file !== null && (file.inode === null || !present.has(file.inode))) found.set(path, file)
    }
    return found
  }

  /** False: the file changed meanwhile. */
  async #importFile(path: string, file: FoundFile, missing: Set<string>): Promise<boolean> {
    const { folder, records, notes, layout } = this.#session
    const { stamp } = file
    const isNote = isNoteFile(path) && !layout.files.has(path)
    if (isNote && file.size > mergedBodyBytesMax + byteOrderMarkBytes)
      throw new MirrorError(tooLong)
    const bytes = isNote ? await folder.read(path) : null
    const hash = bytes === null ? await folder.hash(path) : sha256(bytes)
    if ((await folder.find(path))?.stamp !== stamp) return false
    const known = await records.entry(path)
    if (known?.hash === hash) await records.put(path, { ...known, stamp })
    else if (bytes !== null) {
      const entry = known ?? (await this.#moved(path, file, hash, missing))
      await this.#importNote(path, file, bytes, entry)
    } else {
      if (layout.files.get(path)?.hash !== hash) await notes.addFile(path, folder.stream(path))
      await records.put(path, { hash, stamp, noteId: null, base: null })
      layout.filesChanged()
    }
    return true
  }

  /** The record is replaced only after the note is durable. A crash in between repeats the merge, which changes nothing more. */
  async #importNote(
    path: string,
    file: FoundFile,
    bytes: Buffer,
    known: Entry | null,
  ): Promise<void> {
    const { records, notes, layout } = this.#session
    const hash = sha256(bytes)
    const decoded = notes.decode(bytes)
    const links = known?.base?.links ?? []
    const text = withOriginalLinks(decoded.text, links)
    let noteId = known?.noteId ?? null
    if (known === null) {
      const same = await this.#noteAt(path, bytes, text)
      if (same !== null) return records.put(path, { hash, stamp: file.stamp, ...same })
    }
    if (noteId === null || !known?.base || !(await notes.merge(noteId, known.base.text, text))) {
      noteId = await notes.create(path, { ...decoded, text }, file.modifiedAt)
    }
    await records.put(path, { hash, stamp: file.stamp, noteId, base: { text, links } })
    layout.noteChanged(noteId)
  }

  /** The note that belongs at this path, if the file is its export, or what it was imported from. */
  async #noteAt(
    path: string,
    bytes: Buffer,
    text: string,
  ): Promise<Pick<Entry, 'noteId' | 'base'> | null> {
    const { notes, layout } = this.#session
    const noteId = layout.noteAt(path)
    const note = noteId === undefined ? null : await notes.read(noteId)
    if (note === null) return null
    const { text: exported, links } = layout.textOf(path, note)
    if (bytes.equals(encodedMarkdown(exported, note.origin?.bom ?? false))) {
      return { noteId: note.id, base: { text: note.body, links } }
    }
    if (note.origin?.imported.text !== textHash(text)) return null
    layout.noteChanged(note.id)
    return { noteId: note.id, base: { text, links: [] } }
  }

  /** If the new file is a missing one with the same inode, content or name, moves its note and returns its record. */
  async #moved(
    path: string,
    { inode }: FoundFile,
    hash: string,
    missing: Set<string>,
  ): Promise<Entry | null> {
    const { records, notes } = this.#session
    const vanished = [...missing].filter((each) => records.contents.get(each)?.noteId)
    const named = vanished.filter((each) => posix.basename(each) === posix.basename(path))
    const from =
      vanished.find((each) => inode !== null && this.#inodes.get(each) === inode) ??
      [...named, ...vanished].find((each) => records.contents.get(each)?.hash === hash) ??
      (named.length === 1 ? named[0] : undefined)
    const entry = from === undefined ? null : await records.entry(from)
    if (from === undefined || entry === null) return null
    await notes.move(entry.noteId as NoteId, from, path)
    await records.put(path, { ...entry, stamp: '' })
    await records.remove(from)
    missing.delete(from)
    this.#seen.delete(from)
    return entry
  }
}
