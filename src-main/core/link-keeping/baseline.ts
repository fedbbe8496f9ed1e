/** The names as they were at an earlier moment, when every link was right. They tell what a link without a pin means. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { packLinks } from '../../../src-shared/links/note-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { NameChange, NamedNote } from './meanings-file.ts'
import { committedNames } from './name-changes.ts'
import { NameView } from './name-view.ts'
import type { KeepingPorts } from './ports.ts'

export class Baseline {
  readonly view: NameView
  /** The log index at that moment. */
  readonly seen: number
  /** The changes since then that were made here and may redirect a link, by id or hash. They are stored, so that a kill loses no baseline. */
  readonly ownChanges: Map<string, NameChange>
  /** The notes that other devices, or the run before this one, have written since, each with the packed links that it is known to have had. */
  readonly arrived = new Map<NoteId, readonly string[]>()
  /** The names without this device's pending changes, as those devices had them. Null: nothing was pending. */
  groupView: NameView | null = null
  readonly #ports: KeepingPorts

  /** It has the present names, or those before `changes`. */
  constructor(ports: KeepingPorts, changes: readonly NameChange[] = []) {
    this.#ports = ports
    const notes = changes.filter((change) => change.kind === 'note').toReversed()
    const added = new Set(changes.flatMap((change) => (change.kind === 'file' ? change.hash : [])))
    const earlier = new Map(notes.map(({ id, before }) => [id, before]))
    this.view = changes.length === 0 ? new NameView(ports) : viewBefore(ports, earlier, added)
    this.ownChanges = new Map(
      changes.toReversed().map((change) => ['id' in change ? change.id : change.hash, change]),
    )
    this.seen = changes.reduce((first, { seen }) => Math.min(first, seen), ports.machine.index)
    // What others or an import have written since may have been written for the later names. This device's own new links have pins.
    for (const id of changes.length > 0 ? ports.notes.ids() : []) {
      const note = ports.machine.state.notes.get(id)
      const writers = Object.entries(note?.seqs ?? {}).filter(([, { index }]) => index > this.seen)
      const isNew = note === undefined || (note.rev <= 1 && writers.length > 0)
      if (isNew || writers.some(([client]) => client !== ports.selfId)) this.arrived.set(id, [])
    }
  }

  /** The names for which a link in this note was right. Null: it is newer, and was written for the present ones. */
  viewOf(id: NoteId, link: MarkdownLink): NameView | null {
    const known = this.arrived.get(id)
    const isOld = known === undefined || packLinks([link]).every((each) => known.includes(each))
    const view = isOld ? this.view : this.groupView
    return view?.notes.get(id) === null ? null : view
  }

  /** Call before the link index has read the change. */
  onArrived(id: NoteId): void {
    const { documents, attachments, index } = this.#ports
    if (this.arrived.size === 0) {
      const notes = new Map(
        Array.from(documents.withPending(), (each) => [each.noteId, committedNames(each)]),
      )
      const added = new Set(attachments.naming.unshared.map(({ hash }) => hash))
      if (notes.size + added.size > 0) this.groupView = viewBefore(this.#ports, notes, added)
    }
    const { links = [], viewLinks = [] } = index.get(id)?.text ?? {}
    if (!this.arrived.has(id)) this.arrived.set(id, [...links, ...viewLinks])
  }
}

/** `notes`: as they were. `added`: the hashes of the files that were not there. */
function viewBefore(
  ports: KeepingPorts,
  notes: ReadonlyMap<NoteId, NamedNote | null>,
  added: ReadonlySet<string>,
): NameView {
  const { names, dataFiles } = ports.attachments
  const older = names.files.filter(({ note, hash }) => note === undefined && !added.has(hash))
  const view = new NameView(ports, new FileNames([...older, ...dataFiles.recordsAs(notes)]))
  for (const [id, before] of notes) view.set(id, before)
  return view
}
