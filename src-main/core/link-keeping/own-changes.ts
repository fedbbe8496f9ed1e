/** Remembers the changes of names that this device makes, until the links that they concern are seen to. Nothing here waits for the index. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { FileTable, NamedFile } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import { isRenameMarker, parseMarker } from '../attachments/former-paths.ts'
import type { NoteChange } from '../notes/writes/recorder.ts'
import type { NameChange, NamedNote, NoteNameChange } from './meanings-file.ts'
import type { Memory, Progress } from './memory.ts'
import {
  hashOfNames,
  isNameChange,
  losesName,
  namedNoteOf,
  namedStateOf,
  sharesName,
} from './name-changes.ts'
import type { KeepingPorts } from './ports.ts'
import { isMove } from './timeline.ts'

/** Further changes of one note count as part of its last one. */
export const changesPerNoteMax = 16

type AppliedToNote = Extract<Applied, { kind: 'note' }>

export type Author = Pick<NameChange, 'step' | 'by' | 'notebooks'> &
  Partial<Pick<NameChange, 'seen'>>

export class OwnChanges {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  /** The notes whose change must not be committed before it is stored. */
  readonly #held = new Map<NoteId, Promise<void>>()
  /** The last that a window has typed. */
  #typedAliases: { readonly id: NoteId; readonly aliases: readonly string[] } | null = null
  /** The step of a batch that began with all names read, until anything else changes a note. Its creations take a shorter way. */
  undisturbedStep: number | null = null

  constructor(ports: KeepingPorts, memory: Memory) {
    this.#ports = ports
    this.#memory = memory
  }

  isHeld(id: NoteId): boolean {
    return this.#held.has(id)
  }

  /** Null: the write changes no name. `isTyped`: it may be half of a word. */
  addNote({ before, after }: NoteChange, author: Author, isTyped = false): Progress | null {
    const { noteId: id } = after
    const named = before && namedNoteOf(before)
    // A half-typed first line was no name yet.
    const name = this.#ports.index.heldNames.get(id)
    const earlier =
      named && name !== undefined
        ? { ...named, names: { ...named.names, name, title: name } }
        : named
    const now = namedNoteOf(after)
    const whole = isTyped && earlier && now ? this.#withWholeAliases(earlier, now) : earlier
    return this.addNames(id, whole, now, { ...author, isTyped })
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

  addNames(
    id: NoteId,
    before: NamedNote | null,
    after: NamedNote | null,
    {
      isTyped,
      at = this.#ports.clock.wall(),
      seen = this.#ports.machine.index,
      ...author
    }: Author & { readonly isTyped?: boolean; readonly at?: string },
  ): Progress | null {
    if (!isNameChange(before, after)) return null
    const memory = this.#memory
    const earlier = memory.changesOf(id)
    const last = earlier.at(-1)
    const isContinued = isTyped === true && last && memory.changes.get(last)?.isUnderWay === true
    const isPart = last !== undefined && (isContinued || earlier.length >= changesPerNoteMax)
    const change: NoteNameChange = isPart
      ? last
      : {
          kind: 'note',
          id,
          ...author,
          at,
          seen,
          index: null,
          before: deepCopy(before),
          after: '',
        }
    Object.assign(change, { index: null, after: hashOfNames(after) })
    const progress = memory.changes.get(change) ?? memory.add(change, {})
    const mayAffect = this.#mayAffect(change, after)
    const isUnderWay = isTyped === true
    Object.assign(progress, { isCompared: false, isUnderWay })
    if (mayAffect) memory.markAffecting(change, progress)
    memory.unsaved.changes = true
    if (mayAffect) this.holdUntil(id, memory.save())
    return progress
  }

  /** These files are about to get their names, or to lose them. */
  addFiles(files: readonly NamedFile[], names: FileNames, step: number): readonly Progress[] {
    const at = this.#ports.clock.wall()
    return files.map(nameGivenBy).map(({ path, hash }) => {
      const name = fileNameOf(path)
      const namesakes = names.withName(name).map((file) => file.beforeChanges ?? file)
      const before = namesakes
        .filter(({ note }) => note === undefined)
        .map(({ source, path, hash, formerPaths = [] }) => ({ source, path, hash, formerPaths }))
      const mayAffect = namesakes.some((file) => file.hash !== hash)
      const change = {
        kind: 'file',
        step,
        at,
        seen: this.#ports.machine.index,
        index: null,
        name,
        hash,
        before,
      } as const
      return this.#memory.add({ ...change }, { mayAffect, isUnderWay: true })
    })
  }

  /** Follows the names that the group has, since a link that is committed now means what it means with those. */
  onApplied({ command, note, result, byRename }: AppliedToNote, index: number): void {
    if (note === null || result.kind !== 'applied') return
    const memory = this.#memory
    const isOwn = command.client === this.#ports.selfId
    const waiting = memory.changesOf(note.id).filter((change) => change.index === null)
    const [first] = waiting
    const last = waiting.at(-1)
    if (first === undefined || last === undefined)
      return isOwn && byRename && command.kind === 'note.set'
        ? this.#addMoved(note, index)
        : undefined
    // `followAll` is exact enough for these, and saves an import from reading each note's names twice.
    if (
      isOwn &&
      last.step === this.undisturbedStep &&
      last.before === null &&
      !memory.changes.get(last)?.mayAffect
    )
      return
    const committed = namedStateOf(note, note.body)
    if (!isOwn) {
      first.before = deepCopy(committed)
      return
    }
    const isWhole = hashOfNames(committed) === last.after
    if (!isWhole && !isNameChange(first.before, committed)) return
    const progress = memory.changes.get(last)
    const isPart = !isWhole && memory.changesOf(note.id).length < changesPerNoteMax
    if (isPart)
      memory.add({ ...last, before: deepCopy(committed) }, { ...progress, isUnderWay: false })
    if (isWhole || isPart) for (const change of waiting) change.index = index
  }

  /** This device's rename of a notebook has moved a note that had got there unseen. */
  #addMoved(note: Note, index: number): void {
    const { machine, clock } = this.#ports
    const { from = '', to = '' } = machine.state.renames.at(-1) ?? {}
    const after = namedStateOf(note, note.body)
    const folder = from + after.names.folder.slice(to.length)
    const before = deepCopy({ ...after, names: { ...after.names, folder } })
    const change = {
      kind: 'note',
      id: note.id,
      at: clock.wall(),
      seen: index - 1,
      index,
      before,
    } as const
    const step = this.#memory.nextStep()
    this.#memory.add({ ...change, step, after: hashOfNames(after) }, { hasMetOthers: true })
  }

  /** Notes the log index of the changes that were committed in another form, by a snapshot or before a start. */
  followAll(): void {
    const { attachments, documents, machine, selfId } = this.#ports
    let indices: ReadonlyMap<string, number> | undefined
    for (const [change, { isUnderWay }] of this.#memory.changes) {
      if (change.index !== null) continue
      if (change.kind === 'note') {
        const note = machine.state.notes.get(change.id)
        if (documents.pending(change.id) === null)
          change.index = note?.seqs[selfId]?.index ?? machine.index
      } else if (!isUnderWay && !attachments.pending.needsContent(change.hash)) {
        indices ??= newestIndices(machine.state.files)
        change.index = indices.get(change.hash) ?? machine.index
      }
    }
  }

  #mayAffect({ before, step }: NoteNameChange, after: NamedNote | null): boolean {
    const { index, runner } = this.#ports
    // Namesakes within an import redirect no link, so its own notes need not be read yet.
    if (
      step === this.undisturbedStep &&
      before === null &&
      after &&
      after.names.dataKind === undefined
    ) {
      const isOfBatch = (id: NoteId): boolean => this.#memory.creationOf(id) === step
      return [index.names, index.trashedNames].some((it) =>
        it.hasNamesakeOf(after.names, isOfBatch),
      )
    }
    // Asked first, because it is the cheapest, and false for most names.
    const isLinked = index.mayBeLinked([before, after].flatMap((note) => note?.names ?? []))
    const isMoved = isMove(before, after ?? undefined)
    if (isMoved && after?.trashed === true) return true
    // A rename's job repairs only the links that open something.
    if (isMoved && before !== null && index.mayLinkToTrash(before.names)) return true
    // A rename's job records the former names, and repairs the note's own links.
    if (runner.running === null && (isMoved || isLinked) && losesName(before, after)) return true
    return (isLinked || after?.names.dataKind !== undefined) && sharesName(index, before, after)
  }

  /** While an edit is pending, a start finds it in the outbox. Afterwards only the file tells of it. */
  holdUntil(id: NoteId, saving: Promise<void>): void {
    this.#held.set(id, saving)
    void saving.then(() => {
      if (this.#held.get(id) !== saving) return
      this.#held.delete(id)
      this.#ports.released(id)
    })
  }
}

/** The name by which this record lets links find its content: a rename's marker gives it a former path. */
function nameGivenBy(file: NamedFile): NamedFile {
  return (isRenameMarker(file) ? parseMarker(file)?.from : undefined) ?? file
}

/** For each content, when one of its records last changed. */
function newestIndices(files: FileTable): ReadonlyMap<string, number> {
  const indices = new Map<string, number>()
  for (const { hash, changedAt } of files.values())
    indices.set(hash, Math.max(changedAt, indices.get(hash) ?? 0))
  return indices
}
