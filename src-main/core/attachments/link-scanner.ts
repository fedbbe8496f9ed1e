/** Finds the links to files in the notes whose texts have changed or are not in memory. */
import type { AttachmentsPorts } from './attachments-ports.ts'
import type { NoteLinks } from './note-links.ts'

type Ports = Pick<
  AttachmentsPorts,
  'changed' | 'clock' | 'isClosed' | 'log' | 'state' | 'wholeEach'
>

const scanPauseMs = 30

export class LinkScanner {
  readonly #ports: Ports
  readonly #links: NoteLinks
  #stop: () => void = () => undefined

  constructor(ports: Ports, links: NoteLinks) {
    this.#ports = ports
    this.#links = links
  }

  close(): void {
    this.#stop()
  }

  /** Parsing every note after a start takes seconds, so it is done in slices. */
  scan(): void {
    this.#stop()
    void this.#scanEvicted()
    if (this.#links.settle()) return
    this.#stop = this.#ports.clock.after(scanPauseMs, () => this.scan())
  }

  async #scanEvicted(): Promise<void> {
    const notes = this.#links.takeUnsure()
    if (notes.length === 0) return
    try {
      for await (const note of this.#ports.wholeEach(notes)) {
        if (this.#ports.isClosed()) return
        if (this.#ports.state().notes.get(note.id)?.chain === note.chain) this.#links.scan(note)
      }
      this.#ports.changed()
    } catch (error) {
      this.#ports.log.warn(`attachments: cannot read the notes' links: ${String(error)}`)
    }
  }
}
