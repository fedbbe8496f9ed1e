/** Finds what other programs did to the mirror, and applies it to the notes. */

import type { Clock } from '../../src-shared/base/clock.ts'
import { folded } from '../../src-shared/base/fold.ts'
import type { Text } from '../../src-shared/i18n/fields.ts'
import { isNoteFile } from '../../src-shared/notes/file-names.ts'
import { tooLong } from '../../src-shared/notes/file-path.ts'
import { textHash } from '../../src-shared/notes/replicated/forgetting.ts'
import { mergedBodyBytesMax } from '../../src-shared/notes/replicated/limits.ts'
import { withOriginalLinks } from '../export/export-links.ts'
import { encodedMarkdown } from '../export/markdown-file.ts'
import { countWords, isClose } from './distance.ts'
import { type FoundFile, isDenied, MirrorError, noAccess, type OnLeftOut } from './folder.ts'
import { findMoves, type NewFile } from './moves.ts'
import { type Entry, sha256 } from './records.ts'
import type { Session } from './session.ts'
import type { StoppedFiles } from './stopped.ts'

const byteOrderMarkBytes = 3
const noteBytesMax = mergedBodyBytesMax + byteOrderMarkBytes
/** A program may create or empty a file long before it writes to it. */
export const emptyFileMs = 30_000

export class Incoming {
  readonly #session: Session
  readonly #clock: Clock
  /** The differences that the last scan found: a stamp, or null for a missing file. */
  #seen = new Map<string, string | null>()
  /** The inode of each recorded file, to know it again after a move. */
  readonly #inodes = new Map<string, string | null>()

  /** Since when each of the differing files is empty. */
  #emptySince = new Map<string, number>()
  readonly #stopped: StoppedFiles
  /** What the last scan passed over. */
  leftOut = new Map<string, { readonly reason: Text; readonly isError: boolean }>()

  constructor(session: Session, clock: Clock, stopped: StoppedFiles) {
    this.#stopped = stopped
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
    const wallMs = Date.parse(this.#clock.wall())
    const isJustEmptied = (file: FoundFile | null) =>
      file?.size === 0 && wallMs - Date.parse(file.modifiedAt) < emptyFileMs
    this.#emptySince = new Map(
      [...found].flatMap(([path, file]) =>
        isJustEmptied(file) ? [[path, this.#emptySince.get(path) ?? began] as const] : [],
      ),
    )
    const isSettled = (path: string) =>
      last.get(path) === this.#seen.get(path) &&
      began >= (this.#emptySince.get(path) ?? Number.NEGATIVE_INFINITY) + emptyFileMs
    const missing = new Set([...found].flatMap(([path, file]) => (file === null ? [path] : [])))
    await this.#applyMoves(found, missing, isSettled)
    let mayBeMoving = false
    for (const [path, file] of found) {
      if (file === null) continue
      mayBeMoving ||= !isSettled(path) && !records.contents.has(path)
      if (!isSettled(path) || skipped.get(path)?.waitsFor(file.stamp)) continue
      await this.#session.attempt(path, file.stamp, async () => {
        if (await this.#importFile(path, file)) this.#seen.delete(path)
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
    const leftOut: typeof this.leftOut = new Map()
    const onLeftOut: OnLeftOut = (path, reason, isError) => leftOut.set(path, { reason, isError })
    const find = (path: string) =>
      folder.find(path).catch((error: NodeJS.ErrnoException) => {
        if (!isDenied(error)) throw error
        onLeftOut(path, noAccess(error.code ?? ''), true)
        return undefined
      })
    const listed = new Set<string>()
    for await (const path of folder.paths(onLeftOut)) listed.add(path)
    /** Recorded files that the folder lists under another spelling, because it ignores case. */
    const respelled = new Set<string>()
    for (const [path, { stamp }] of records.contents) {
      const file = await find(path)
      if (file !== undefined && file?.stamp !== stamp) found.set(path, file)
      if (!file) continue
      this.#inodes.set(path, file.inode)
      present.add(file.inode)
      if (!listed.has(path)) respelled.add(folded(path.normalize()))
    }
    for (const path of listed) {
      if (records.contents.has(path) || respelled.has(folded(path.normalize()))) continue
      const file = await find(path)
      if (file && (file.inode === null || !present.has(file.inode))) found.set(path, file)
    }
    this.leftOut = leftOut
    return found
  }

  /** Moves the notes of missing files that are found elsewhere, and their records. */
  async #applyMoves(
    found: ReadonlyMap<string, FoundFile | null>,
    missing: Set<string>,
    isSettled: (path: string) => boolean,
  ): Promise<void> {
    const session = this.#session
    const { folder, records, notes, layout, skipped } = session
    const vanished = [...missing].filter((path) => records.contents.get(path)?.noteId)
    if (vanished.length === 0) return
    const added: NewFile[] = []
    for (const [path, file] of found) {
      if (file === null || file.size > noteBytesMax || !isNoteFile(path)) continue
      if (records.contents.has(path) || !isSettled(path) || skipped.get(path)?.waitsFor(file.stamp))
        continue
      const hash = await session.attempt(path, file.stamp, () => folder.hash(path))
      if (hash !== null) added.push({ path, inode: file.inode, hash })
    }
    const moves = await findMoves(vanished, added, {
      records,
      inodeOf: (path) => this.#inodes.get(path) ?? null,
      textOf: async (path) => (await folder.read(path)).toString(),
    })
    const idOf = (path: string) => records.contents.get(path)?.noteId ?? ''
    const all = moves.map((move) => ({ ...move, id: idOf(move.from) }))
    const isMoved = await notes.move(all).then(
      () => true,
      (error: unknown) => {
        if (!(error instanceof MirrorError)) throw error
        return false
      },
    )
    for (const move of all) {
      const { id, from, to } = move
      await session.attempt(to, found.get(to)?.stamp ?? null, async () => {
        // One by one, to tell which file was rejected.
        if (!isMoved) await notes.move([move])
        const entry = await records.entry(from)
        if (entry !== null) await records.put(to, { ...entry, stamp: '' })
        await session.forget(from)
        layout.noteChanged(id)
        layout.filesChanged()
        missing.delete(from)
        this.#seen.delete(from)
      })
    }
  }

  /** False: the file changed meanwhile. */
  async #importFile(path: string, file: FoundFile): Promise<boolean> {
    const { folder, records, notes, layout } = this.#session
    const { stamp } = file
    const isNote = isNoteFile(path) && !layout.files.has(path)
    if (isNote && file.size > noteBytesMax) throw new MirrorError(tooLong)
    const bytes = isNote ? await folder.read(path) : null
    const hash = bytes === null ? await folder.hash(path) : sha256(bytes)
    if ((await folder.find(path))?.stamp !== stamp) return false
    const known = await records.entry(path)
    if (known?.hash === hash) await records.put(path, { ...known, stamp })
    else if (bytes !== null) await this.#importNote(path, file, bytes, known)
    else {
      const attachment = layout.files.get(path)
      if (attachment !== undefined && attachment.hash !== hash && known?.noteId === null)
        await notes.replaceFile(attachment, known.hash, folder.stream(path))
      else if (attachment?.hash !== hash) await notes.addFile(path, folder.stream(path))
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
    const { records, notes, layout, past } = this.#session
    const hash = sha256(bytes)
    const decoded = notes.decode(bytes)
    const seen =
      known === null
        ? (this.#formerAt(path, decoded.text) ?? (await this.#noteAt(path, bytes, decoded.text)))
        : past.baseOf(path, known, decoded.text)
    const links = seen?.base?.links ?? []
    const text = withOriginalLinks(decoded.text, links)
    let noteId = seen?.noteId ?? null
    if (known === null && noteId !== null) this.#session.found.add(noteId)
    if (noteId === null || !seen?.base || !(await notes.merge(noteId, seen.base.text, text))) {
      noteId = await notes.create(path, { ...decoded, text }, file.modifiedAt)
    }
    await records.put(path, { hash, stamp: file.stamp, noteId, base: { text, links } })
    past.clear(path)
    layout.noteChanged(noteId)
    if (noteId !== known?.noteId) layout.filesChanged()
  }

  /** What was at this path before, if the text resembles it. */
  #formerAt(path: string, text: string): Entry | null {
    const entry = this.#session.past.baseOf(path, null, text)
    return isClose(countWords(entry?.base?.text ?? ''), countWords(text)) ? entry : null
  }

  /** The note without a file that this one stood for when mirroring stopped, whose export it is, or that was imported from it. */
  async #noteAt(
    path: string,
    bytes: Buffer,
    text: string,
  ): Promise<Pick<Entry, 'noteId' | 'base'> | null> {
    const { notes, layout, records } = this.#session
    const stopped = this.#stopped(path)
    for (const noteId of new Set([stopped?.noteId, layout.noteAt(path), layout.noteFrom(path)])) {
      if (noteId === undefined || !notes.exists(noteId)) continue
      if (records.contents.get(layout.notePaths.get(noteId) ?? '')?.noteId === noteId) continue
      const note = await notes.read(noteId)
      const stoppedHash = stopped?.noteId === noteId ? stopped.hash : null
      const unchanged = { noteId, base: { text, links: [] } }
      if (note === null && stoppedHash === sha256(bytes)) return unchanged
      if (note === null) continue
      const { text: exported, links } = layout.textOf(path, note)
      const hash = sha256(encodedMarkdown(exported, note.origin?.bom ?? false))
      const current = { noteId, base: { text: note.body, links } }
      if (hash === sha256(bytes)) return current
      if (stoppedHash === sha256(bytes) || note.origin?.imported.text === textHash(text))
        return unchanged
      if (stoppedHash === null || !isClose(countWords(exported), countWords(text))) continue
      // If both have changed, their base is unknown. Merging from an empty one keeps all words.
      return stoppedHash === hash ? current : { noteId, base: { text: '', links } }
    }
    return null
  }
}
