/** [I8] Imports what a program wrote to a file after Quire had replaced or removed it. */
import { ignoreFileProblem } from './errors.ts'
import type { FoundFile } from './folder.ts'
import type { KeptFile } from './kept-files.ts'
import { mergeSaved, readSaved } from './note-files.ts'
import { keyOf } from './record-codec.ts'
import type { Session } from './session.ts'

/** For a file whose path is no longer known. */
const recoveredName = 'Recovered'

export class LateWrites {
  readonly #session: Session
  /** The stamps of the kept files that were written to, as the last scan found them. */
  doubts = new Map<string, string>()

  constructor(session: Session) {
    this.#session = session
  }

  async scan(): Promise<void> {
    const session = this.#session
    const last = this.doubts
    this.doubts = new Map()
    for (const kept of await session.kept.expire()) {
      const file = await session.folder.find(kept.path).catch(ignoreFileProblem)
      if (!file || file.stamp === kept.stamp) continue
      this.doubts.set(kept.path, file.stamp)
      if (last.get(kept.path) !== file.stamp || session.skipped.waits(kept.path, file.stamp))
        continue
      await session.attempt(kept.path, file.stamp, async () => {
        const owner = await this.#take(kept, file)
        if (owner === null) return
        await session.kept.markRead(kept, file.stamp, owner)
        this.doubts.delete(kept.path)
      })
    }
    for (const path of last.keys()) if (!this.doubts.has(path)) session.skipped.delete(path)
  }

  /** Returns the file's owner from now on; null if it changed meanwhile. */
  async #take(kept: KeptFile, file: FoundFile): Promise<string | null> {
    const session = this.#session
    const { records, notes, layout, folder } = session
    if (file.size === 0) return kept.owner
    const known = [...records.pasts.keys(), ...records.contents.keys()].find(
      (path) => keyOf(path) === kept.key,
    )
    // The attachment may have become a note since.
    const noteId = kept.kind === 'note' ? kept.owner : layout.noteAt(known ?? '')
    if (noteId === undefined) {
      const placed = layout.files.get(known ?? '')
      const hash = await folder.hash(kept.path)
      if (hash === kept.owner) return hash
      if (placed === undefined)
        await notes.addFile(known ?? recoveredName, folder.stream(kept.path))
      else await notes.replaceFile(placed, kept.owner, folder.stream(kept.path))
      layout.filesChanged()
      return hash
    }
    const path = known ?? `${recoveredName}.${notes.dataKindOf(noteId) ?? 'md'}`
    const saved = await readSaved(session, kept.path, file, path)
    if (saved === null) return null
    const entry = await mergeSaved(session, path, saved, noteId, { isLatest: false })
    await records.addPast(path, entry)
    if (entry.noteId !== null) layout.noteChanged(entry.noteId)
    return kept.kind === 'note' ? entry.noteId : entry.hash
  }
}
