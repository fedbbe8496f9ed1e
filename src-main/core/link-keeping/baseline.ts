/** The names as they were at an earlier moment, when every link was right. They tell what a link without a pin means. */
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { packLinks } from '../../../src-shared/links/note-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { NameChange, NamedNote } from './meanings-file.ts'
import { namedBefore } from './name-changes.ts'
import { NameView } from './name-view.ts'
import type { KeepingPorts } from './ports.ts'

export class Baseline {
  readonly view: NameView
  /** The changes since then that this device has made and that may redirect a link. They are stored, so that a kill loses no baseline. */
  readonly ownChanges: NameChange[]
  /** The notes that other devices have written since, each with the packed links that it is known to have had. */
  readonly arrived = new Map<NoteId, readonly string[]>()
  /** The names without this device's pending changes, as those devices had them. Null: nothing was pending. */
  groupView: NameView | null = null
  readonly #ports: KeepingPorts

  /** It has the present names, or those before `changes`. */
  constructor(ports: KeepingPorts, changes: readonly NameChange[] = []) {
    this.#ports = ports
    this.view = changes.length === 0 ? new NameView(ports) : viewBefore(ports, changes)
    this.ownChanges = [...changes]
  }

  /** Only the first call for a note counts. Null: it is new. Undefined: its names are not known. */
  remember(id: NoteId, before: NamedNote | null | undefined): void {
    if (before !== undefined && !this.view.notes.has(id)) this.view.set(id, before)
  }

  /** The names for which a link in this note was right. Null: it is newer, and was written for the present ones. */
  viewOf(id: NoteId, link: MarkdownLink): NameView | null {
    const isOld = packLinks([link]).every(
      (packed) => this.arrived.get(id)?.includes(packed) ?? true,
    )
    const view = isOld ? this.view : this.groupView
    return view?.notes.get(id) === null ? null : view
  }

  /** Call before the link index has read the change. */
  onArrived(id: NoteId): void {
    const pending = this.arrived.size === 0 ? pendingChanges(this.#ports) : []
    if (pending.length > 0) this.groupView = viewBefore(this.#ports, pending)
    if (!this.arrived.has(id)) this.arrived.set(id, this.#ports.index.get(id)?.text?.links ?? [])
  }
}

/** A kill may have come before the last write was stored as a change. The outbox has it. */
export function lastWrite({ documents }: KeepingPorts): readonly NameChange[] {
  const timeOf = ({ pending }: Document): string => pending.commands.at(-1)?.at ?? ''
  const [last] = [...documents.withPending()].sort((a, b) => compareCodeUnits(timeOf(b), timeOf(a)))
  return last ? [{ kind: 'note', id: last.noteId, before: namedBefore(last, timeOf(last)) }] : []
}

function pendingChanges({ documents, attachments }: KeepingPorts): readonly NameChange[] {
  const ofNote = (document: Document) =>
    ({ kind: 'note', id: document.noteId, before: namedBefore(document) }) as const
  const files = attachments.naming.unshared.map(({ hash }) => ({ kind: 'file', hash }) as const)
  return [...Array.from(documents.withPending(), ofNote), ...files]
}

function viewBefore(ports: KeepingPorts, changes: readonly NameChange[]): NameView {
  const { names, dataFiles } = ports.attachments
  const notes = new Map<NoteId, NamedNote | null>()
  const added = new Set<string>()
  for (const change of changes.toReversed()) {
    if (change.kind === 'note') notes.set(change.id, change.before)
    else added.add(change.hash)
  }
  const older = names.files.filter(({ note, hash }) => note === undefined && !added.has(hash))
  const view = new NameView(ports, new FileNames([...older, ...dataFiles.recordsAs(notes)]))
  for (const [id, before] of notes) view.set(id, before)
  return view
}
