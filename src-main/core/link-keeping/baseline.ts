/** The names as they were at the last round, when every link was right. They tell what a link without a pin means. */
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { type FileRecord, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import type { Document } from '../../logic/edits/document.ts'
import { placeholderMetadata } from '../attachments/bring-files.ts'
import { isRenameMarker, parseMarker } from '../attachments/former-paths.ts'
import type { NameChange, NamedNote } from './meanings-file.ts'
import { namedBefore } from './name-changes.ts'
import { NameView } from './name-view.ts'
import type { KeepingPorts } from './ports.ts'

export class Baseline {
  readonly view: NameView
  /** The log index at that time. */
  readonly seen: number
  /** The changes since then that this device has made and that may redirect a link. They are stored, so that a kill loses no baseline. */
  readonly ownChanges: NameChange[] = []
  /** The notes that other devices have written since. */
  readonly arrived = new Set<NoteId>()
  /** The names without this device's pending changes, as the authors of those notes had them. */
  groupView: NameView | null = null
  readonly #ports: KeepingPorts

  /** `stored`: the changes that the run before this one has left. */
  constructor(ports: KeepingPorts, stored: readonly NameChange[] = []) {
    this.#ports = ports
    this.seen = stored.reduce((first, { seen }) => Math.min(first, seen), ports.machine.index)
    this.view = stored.length === 0 ? new NameView(ports) : viewBefore(ports, stored)
    this.ownChanges = [...stored]
  }

  /** Only the first call for a note counts. Null: it is new. Undefined: its names are not known yet. */
  remember(id: NoteId, before: NamedNote | null | undefined): void {
    if (before !== undefined && !this.view.notes.has(id)) this.view.set(id, before)
  }

  /** Call after `remember`. `by`: the assistant that has changed the note. */
  addOwn(id: NoteId, by?: NameChange['by']): void {
    const before = deepCopy(this.view.notes.get(id) ?? null)
    this.ownChanges.push({ kind: 'note', id, before, seen: this.seen, ...(by && { by }) })
  }

  onArrived(id: NoteId): void {
    this.arrived.add(id)
    if (this.arrived.size > 1) return
    const pending = pendingChanges(this.#ports)
    if (pending.length > 0) this.groupView = viewBefore(this.#ports, pending)
  }

  /** These files are about to get their names, or to lose them. Returns whether other content has or had such a name. */
  addFiles(files: readonly NamedFile[]): boolean {
    const { length } = this.ownChanges
    for (const file of files) {
      // A rename's marker gives the content a former path.
      const { path, hash } = (isRenameMarker(file) ? parseMarker(file)?.from : undefined) ?? file
      const namesakes = this.view.files
        .withName(fileNameOf(path))
        .map((each) => each.beforeChanges ?? each)
      const before = namesakes
        .filter(({ note }) => note === undefined)
        .map(({ source, path, hash, formerPaths = [] }) => ({ source, path, hash, formerPaths }))
      if (namesakes.some((each) => each.hash !== hash))
        this.ownChanges.push({ kind: 'file', hash, before, seen: this.seen })
    }
    return this.ownChanges.length > length
  }
}

/** A kill may have come before the last write was stored as a change. The outbox has it. */
export function lastWrite({ documents, machine }: KeepingPorts): readonly NameChange[] {
  const timeOf = ({ pending }: Document): string => pending.commands.at(-1)?.at ?? ''
  const [last] = [...documents.withPending()].sort((a, b) => compareCodeUnits(timeOf(b), timeOf(a)))
  if (last === undefined) return []
  return [
    { kind: 'note', id: last.noteId, before: namedBefore(last, timeOf(last)), seen: machine.index },
  ]
}

function pendingChanges({
  documents,
  attachments,
  machine: { index: seen },
}: KeepingPorts): readonly NameChange[] {
  const notes = Array.from(documents.withPending(), (document): NameChange => {
    return { kind: 'note', id: document.noteId, before: namedBefore(document), seen }
  })
  const files = attachments.naming.unshared.map(
    ({ hash }): NameChange => ({ kind: 'file', hash, before: [], seen }),
  )
  return [...notes, ...files]
}

function viewBefore(ports: KeepingPorts, changes: readonly NameChange[]): NameView {
  const { attachments } = ports
  const notes = new Map<NoteId, NamedNote | null>()
  const earlier = new Map<string, FileRecord>()
  const contents = new Set<string>()
  for (const change of changes.toReversed()) {
    if (change.kind === 'note') notes.set(change.id, change.before)
    else {
      contents.add(change.hash)
      for (const file of change.before)
        earlier.set(fileKey(file), { ...placeholderMetadata, size: 0, type: '', ...file })
    }
  }
  const others = [...attachments.records()].filter(
    (file) => file.note === undefined && !contents.has(file.hash) && !earlier.has(fileKey(file)),
  )
  const files = new FileNames([
    ...earlier.values(),
    ...others,
    ...attachments.dataFiles.recordsAs(notes),
  ])
  const view = new NameView(ports, files)
  for (const [id, before] of notes) view.set(id, before)
  return view
}
