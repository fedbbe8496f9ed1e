/** Resolves links as they were before some changes of names. It holds for one state of the names. */
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { dataKindOfPath, splitDataEnding } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import type { NameTable } from '../../../src-shared/links/name-table.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { notebookOfPath, splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { placeholderMetadata } from '../attachments/bring-files.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { type LinkPlace, type Meaning, meaningOf } from './meanings.ts'
import type { FileNameChange, NameChange, NamedNote } from './meanings-file.ts'
import { isMove, keysOfNotes, nameKeyOf, withoutNames } from './name-changes.ts'
import type { KeepingPorts } from './ports.ts'

type Ports = Pick<KeepingPorts, 'index' | 'notes' | 'attachments'>

/** A link, and the note that holds it. */
export interface PlacedLink {
  readonly id: NoteId
  readonly link: MarkdownLink
  /** The names that this note is about to get. */
  readonly named?: NamedNote | null | undefined
}

export class Timeline {
  readonly #ports: Ports
  readonly #names: NameTable
  readonly #byKey = new Map<string, NameChange[]>()
  /** The returns from Trash and the changes of a note that has moved, which concern the note's own links. */
  readonly #moves = new Map<NoteId, NameChange[]>()
  readonly #nameless = new Map<NoteNames, NoteNames>()
  /** By the first of `earlier`. */
  readonly #tables = new Map<NoteNames, { earlier: readonly NoteNames[]; table: NameTable }>()
  #attachments: Map<string, FileRecord[]> | undefined

  constructor(ports: Ports, changes: readonly NameChange[]) {
    const { index } = ports
    this.#ports = ports
    // A half-typed first line is no name yet.
    const held = [...index.heldNames.keys()].flatMap((id) => index.names.get(id) ?? [])
    this.#names = index.names.with(held.map((note) => ({ ...note, title: note.name })))
    for (const change of changes) {
      if (change.kind === 'file') pushTo(this.#byKey, nameKeyOf(change.name), change)
    }
    const ofNotes = changes.filter((change) => change.kind === 'note')
    // A note's changes concern the same links: a name that it had only in between is undone by a change that does not mention it.
    for (const [id, own] of Map.groupBy(ofNotes, (change) => change.id)) {
      const now = index.get(id) ?? null
      const earlier = own.map(({ before }) => before)
      for (const key of new Set(keysOfNotes(now, ...earlier)))
        for (const change of own) pushTo(this.#byKey, key, change)
      if (earlier.some((before) => before?.trashed || isMove(before, now))) this.#moves.set(id, own)
    }
  }

  /** The changes after a step that may concern the link, oldest first. */
  changesFor({ id, link }: PlacedLink, step = 0): readonly NameChange[] {
    const all = [...(this.#byKey.get(nameKeyOf(link.path)) ?? []), ...(this.#moves.get(id) ?? [])]
    return [...new Set(all)].filter((change) => change.step > step).sort((a, b) => a.step - b.step)
  }

  /** What the link meant after this step, or else what it came alive with. */
  meaningSince(placed: PlacedLink, step: number): Meaning | undefined {
    return this.firstMeaning(placed, this.changesFor(placed, step))
  }

  /** `undone`: oldest first. */
  meaning(placed: PlacedLink, undone: readonly NameChange[] = []): Meaning | undefined {
    return meaningOf(placed.link, this.place(placed, undone))
  }

  /** What the link meant before these changes, or else what it came alive with. */
  firstMeaning(placed: PlacedLink, changes: readonly NameChange[]): Meaning | undefined {
    for (const first of new Set(changes.map(({ step }) => step))) {
      const undone = changes.filter(({ step }) => step >= first)
      const meaning = this.meaning(placed, undone)
      if (meaning !== undefined) return meaning
    }
    return this.meaning(placed)
  }

  /** The note in Trash that a link without a target had waited for, before these changes. */
  trashedMeaning(placed: PlacedLink, undone: readonly NameChange[]): Meaning | undefined {
    const { index } = this.#ports
    const before = statesBefore(undone)
    const wasTrashed = (id: NoteId) => !before.has(id) || before.get(id)?.trashed === true
    const names = index.trashedNames.with([
      ...[...before.keys()].flatMap((id) => {
        const note = wasTrashed(id) ? undefined : index.trashedNames.get(id)
        return note === undefined ? [] : withoutNames(note)
      }),
      ...[...before.values()].flatMap((note) => (note?.trashed ? note.names : [])),
    ])
    return meaningOf(placed.link, { ...this.place(placed, undone), names })
  }

  /** The newest note that a mirror has made of a file at this path. */
  mirroredAt(path: string): NoteId | undefined {
    const { index, notes } = this.#ports
    const { stem, ending } = (dataKindOfPath(path) === null ? splitNoteEnding : splitDataEnding)(
      fileNameOf(path),
    )
    const sharing = index.names.at({ folder: notebookOfPath(path) ?? '', name: stem }, ending)
    return sharing.findLast(
      ({ id, source }) => source === mirrorSource && notes.note(id)?.origin?.path === path,
    )?.id
  }

  place({ id, link, named }: PlacedLink, undone: readonly NameChange[] = []): LinkPlace {
    const { index, notes, attachments } = this.#ports
    const before = new Map(statesBefore(undone))
    if (named) before.set(id, named)
    const earlier = [...before].flatMap(([each, note]) => {
      const names = note?.names ?? index.get(each)?.names
      if (names === undefined) return []
      return note !== null && (!note.trashed || each === id) ? names : this.#withoutNames(names)
    })
    // The links of a note in Trash mean what they would if it returned.
    const own = before.has(id) ? undefined : index.get(id)
    if (own?.trashed) earlier.push(own.names)
    const isFileUndone =
      undone.some(({ kind }) => kind === 'file') || earlier.some(({ dataKind }) => dataKind)
    return {
      names: earlier.length === 0 ? this.#names : this.#namesWith(earlier),
      files: isFileUndone
        ? this.#filesBefore(nameKeyOf(link.path), undone, before)
        : attachments.names,
      location: before.get(id)?.names ?? index.get(id)?.names ?? { id, source: '', folder: '' },
      home: homeOfNote(notes.note(id)?.origin ?? null),
    }
  }

  #withoutNames(names: NoteNames): NoteNames {
    const nameless = this.#nameless.get(names) ?? withoutNames(names)
    this.#nameless.set(names, nameless)
    return nameless
  }

  /** Thousands of links may ask for the names before one import. */
  #namesWith(earlier: readonly NoteNames[]): NameTable {
    const first = earlier[0] as NoteNames
    const known = this.#tables.get(first)
    if (
      known?.earlier.length === earlier.length &&
      known.earlier.every((it, at) => it === earlier[at])
    )
      return known.table
    const table = this.#names.with(earlier)
    this.#tables.set(first, { earlier, table })
    return table
  }

  /** Only those that a link with this key may find. */
  #filesBefore(
    key: string,
    undone: readonly NameChange[],
    notes: ReadonlyMap<NoteId, NamedNote | null>,
  ): FileNames {
    const changes = undone.filter((change): change is FileNameChange => change.kind === 'file')
    const earlier = (changes[0]?.before ?? []).map(
      (file): FileRecord => ({ ...placeholderMetadata, size: 0, type: '', ...file }),
    )
    const known = new Set([...earlier, ...changes].map(({ hash }) => hash))
    const others = this.#attachmentsWith(key).filter(({ hash }) => !known.has(hash))
    const dataFiles = this.#ports.attachments.dataFiles.recordsAs(notes)
    return new FileNames([...earlier, ...others, ...dataFiles])
  }

  /** Those that have a name with this key, or have had one. */
  #attachmentsWith(key: string): readonly FileRecord[] {
    if (this.#attachments === undefined) {
      this.#attachments = new Map()
      for (const file of this.#ports.attachments.records()) {
        const paths = file.note === undefined ? [file.path, ...(file.formerPaths ?? [])] : []
        for (const each of new Set(paths.map(nameKeyOf))) pushTo(this.#attachments, each, file)
      }
    }
    return this.#attachments.get(key) ?? []
  }
}

/** Each note as it was before the first of its changes. */
function statesBefore(changes: readonly NameChange[]): ReadonlyMap<NoteId, NamedNote | null> {
  const states = new Map<NoteId, NamedNote | null>()
  for (const change of changes) {
    if (change.kind === 'note' && !states.has(change.id)) states.set(change.id, change.before)
  }
  return states
}
