/** Remembers the changes of names that this device makes, and follows them into the log. Nothing here waits for the index. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import { isRenameMarker, parseMarker } from '../attachments/former-paths.ts'
import type { NoteChange } from '../notes/writes/recorder.ts'
import type { FileNameChange, NameChange, NamedNote } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { isNameChange, mayRedirect, namedNoteOf, withoutPending } from './name-changes.ts'
import type { KeepingPorts } from './ports.ts'

/** Further changes of one note count as part of its last one. */
export const changesPerNoteMax = 16

export type Author = Pick<NameChange, 'step' | 'by'> & {
  /** The change may be half of a word. */
  readonly isTyped?: boolean
  /** It is one of many, as in an import. */
  readonly isInBatch?: boolean
}

export class OwnChanges {
  /** The changes whose links have not been looked at since they were made. */
  readonly unchecked = new Set<NameChange>()
  /** The changes of files that are yet to be made. */
  readonly underWay = new Set<NameChange>()
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  /** The last that a window has typed. */
  #typedAliases: { readonly id: NoteId; readonly aliases: readonly string[] } | null = null

  constructor(ports: KeepingPorts, memory: Memory) {
    this.#ports = ports
    this.#memory = memory
  }

  /** A kill may have come before the last changes were stored. The outbox has them. */
  resume(): void {
    const { attachments, documents } = this.#ports
    const memory = this.#memory
    const step = memory.nextStep()
    const known = new Set([...memory.changes].flatMap((it) => (it.kind === 'file' ? it.hash : [])))
    const files = attachments.naming.unshared.filter(({ hash }) => !known.has(hash))
    this.addFiles(files, attachments.names, step)
    for (const document of documents.withPending()) {
      if (memory.changesOf(document.noteId).length === 0)
        this.addNote({ before: withoutPending(document), after: document }, { step })
    }
    for (const change of memory.changes) this.unchecked.add(change)
  }

  /** Returns whether the write may redirect a link. */
  addNote({ before, after }: NoteChange, author: Author): boolean {
    const { noteId: id } = after
    const named = before && namedNoteOf(before)
    // A half-typed first line was no name yet.
    const name = this.#ports.index.heldNames.get(id)
    const earlier =
      named && name !== undefined
        ? { ...named, names: { ...named.names, name, title: name } }
        : named
    const now = namedNoteOf(after)
    const whole = author.isTyped && earlier && now ? this.#withWholeAliases(earlier, now) : earlier
    return this.addNames(id, whole, now, author)
  }

  /** An alias that was just typed, and is now longer or shorter, was half of a word. No link was written for it. */
  #withWholeAliases(before: NamedNote, { names: now }: NamedNote): NamedNote {
    const { id, aliases } = before.names
    const typed = this.#typedAliases?.id === id ? this.#typedAliases.aliases : []
    const added = now.aliases.filter((alias) => !aliases.includes(alias))
    if (added.length > 0) this.#typedAliases = deepCopy({ id, aliases: added })
    const isHalf = (alias: string): boolean =>
      typed.includes(alias) &&
      !now.aliases.includes(alias) &&
      added.some((each) => each.startsWith(alias) || alias.startsWith(each))
    return { ...before, names: { ...before.names, aliases: aliases.filter((it) => !isHalf(it)) } }
  }

  addNames(id: NoteId, before: NamedNote | null, after: NamedNote | null, author: Author): boolean {
    if (!isNameChange(before, after)) return false
    const { step, by, isInBatch, isTyped } = author
    const { index } = this.#ports
    const memory = this.#memory
    const earlier = memory.changesOf(id)
    const last = earlier.at(-1)
    const isContinued =
      isTyped === true && index.heldNames.has(id) && last?.before?.names.name === before?.names.name
    const change: NameChange =
      last !== undefined && (isContinued || earlier.length >= changesPerNoteMax)
        ? Object.assign(last, { index: null })
        : { kind: 'note', id, step, index: null, before: deepCopy(before), ...(by && { by }) }
    // Namesakes within an import redirect no link, so its own notes need not be read yet.
    const isOfBatch = (other: NoteId): boolean => memory.creationOf(other) === step
    const mayAffect =
      isInBatch && before === null && after !== null && after.names.dataKind === undefined
        ? [index.names, index.trashedNames].some((it) => it.hasNamesakeOf(after.names, isOfBatch))
        : mayRedirect(index, before, after)
    memory.add(change, mayAffect)
    this.unchecked.add(change)
    if (mayAffect) void memory.save()
    return mayAffect
  }

  /** These files are about to get their names, or to lose them. */
  addFiles(files: readonly NamedFile[], names: FileNames, step: number): readonly FileNameChange[] {
    return files.map(nameGivenBy).map(({ path, hash }) => {
      const name = fileNameOf(path)
      const namesakes = names.withName(name).map((file) => file.beforeChanges ?? file)
      const before = namesakes
        .filter(({ note }) => note === undefined)
        .map(({ source, path, hash, formerPaths = [] }) => ({ source, path, hash, formerPaths }))
      const change = { kind: 'file', step, index: null, name, hash, before } as const
      this.#memory.add(
        change,
        namesakes.some((file) => file.hash !== hash),
      )
      this.unchecked.add(change)
      return change
    })
  }

  /** Notes the log index of the note's changes, if it has nothing pending any more. */
  follow(id: NoteId): void {
    const { documents, machine, selfId } = this.#ports
    if (documents.pending(id) !== null) return
    for (const change of this.#memory.changesOf(id))
      change.index ??= machine.state.notes.get(id)?.seqs[selfId]?.index ?? machine.index
  }

  /** The changes up to the first step that is not wholly committed. The names in between were never meant by a link. */
  committed(): readonly NameChange[] {
    const { attachments, machine, index } = this.#ports
    const memory = this.#memory
    let end = Number.POSITIVE_INFINITY
    for (const change of memory.changes) {
      if (change.kind === 'note') this.follow(change.id)
      else if (!this.underWay.has(change) && !attachments.pending.needsContent(change.hash))
        change.index ??= machine.index
      const [first = change] = change.kind === 'note' ? memory.changesOf(change.id) : []
      const isTyping = change.kind === 'note' && index.heldNames.has(change.id)
      if (change.index === null || isTyping) end = Math.min(end, first.step)
    }
    return [...memory.changes].filter(({ step }) => step < end)
  }
}

/** The name by which this record lets links find its content: a rename's marker gives it a former path. */
function nameGivenBy(file: NamedFile): NamedFile {
  return (isRenameMarker(file) ? parseMarker(file)?.from : undefined) ?? file
}
