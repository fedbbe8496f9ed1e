/**
 * Keeps `NoteLinks`, the index of the files that each note links to, up to date in the background. It scans changed texts in slices,
 * and reads those that were evicted from memory from disk (`readEvicted`) where that is necessary.
 */
import type { AttachmentsPorts } from './attachments-ports.ts'
import type { NoteLinks } from './note-links.ts'

const scanPauseMs = 30

export class LinkScanner {
  readonly #ports: AttachmentsPorts
  readonly #links: NoteLinks
  #cancelTimer: () => void = () => undefined

  constructor(ports: AttachmentsPorts, links: NoteLinks) {
    this.#ports = ports
    this.#links = links
  }

  close(): void {
    this.#cancelTimer()
  }

  /** Called periodically. Parsing every note after a start takes seconds, so it is done in slices. */
  scan(): void {
    this.#cancelTimer()
    void this.#scanEvicted()
    if (this.#links.scanChanged()) return
    this.#cancelTimer = this.#ports.clock.after(scanPauseMs, () => this.scan())
  }

  async #scanEvicted(): Promise<void> {
    const notes = this.#links.takeEvictedToScan()
    if (notes.length === 0) return
    try {
      for await (const note of this.#ports.readEvicted(notes)) {
        if (this.#ports.isClosed()) return
        // A different chain hash means that the note has changed while it was loading.
        if (this.#ports.state().notes.get(note.id)?.chain === note.chain) this.#links.scan(note)
      }
      this.#ports.changed()
    } catch (error) {
      this.#ports.log.warn(`attachments: cannot read the notes' links: ${String(error)}`)
    }
  }
}
