/**
 * Notes that are named by their first line. While a window types in that line the note keeps its name, so that a half-typed word
 * neither captures nor breaks links. The rename happens when the cursor leaves the line.
 */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import { deepCopy } from '../../../../src-shared/links/note-links.ts'
import { namesOf, remembering } from '../../../../src-shared/links/note-names.ts'
import type { Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { startBehindTitle } from '../../../../src-shared/notes/title.ts'
import type { NameRequest } from '../../../core/link-index/name-changes.ts'
import { type ReadNote, readDocument } from '../../../core/link-index/note-reader.ts'
import { settingEdit, withMetadataEdits } from '../../../core/notes/writes/metadata-edit.ts'
import { withTextEdits } from '../../../core/notes/writes/replacements.ts'
import type { ApiError } from '../../../core/requests/errors.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { NoteRenames } from './note-renames.ts'
import type { Precedents } from './rename-plan.ts'
import type { RenamesPorts } from './rename-runner.ts'

type Result = Outcome<Renamed, ApiError>

interface Typing {
  readonly window: WindowId
  /** The name before the first keystroke, and the text up to the end of its line. */
  readonly name: string
  readonly head: string
}

const unchanged: Result = ok({ updated: [], undo: null })

export class TypedTitles {
  readonly #ports: Pick<RenamesPorts, 'index' | 'notes' | 'write' | 'warn'>
  readonly #renames: NoteRenames
  readonly #typing = new Map<NoteId, Typing>()
  /** Notes whose typed name is being turned into a rename. */
  readonly #leaving = new Set<NoteId>()

  constructor(ports: RenamesPorts, renames: NoteRenames) {
    this.#ports = ports
    this.#renames = renames
  }

  /** Whether the note had no name when the typing in its first line began. */
  isUnnamed(id: NoteId): boolean {
    return this.#typing.get(id)?.name === ''
  }

  /** Call after a window's steps were taken. */
  onTyped(before: Document, after: Document, window: WindowId): void {
    const id = after.noteId
    if (this.#typing.has(id)) return
    const was = readDocument(before)
    if (was === null || was.explicitTitle !== null || was.origin !== null) return
    if (readDocument(after)?.title === was.title) return
    // A space before the first new word has not changed the title yet.
    const head = headOf(before.text, was.title).replace(/[ \t]$/, '')
    this.#typing.set(id, deepCopy({ window, name: was.title, head }))
    this.#ports.index.hold(id, was.title)
    this.#rememberIfLinked(was).catch(this.#ports.warn)
  }

  /** Other devices see each keystroke at once, and so does this one after a crash. */
  async #rememberIfLinked(was: ReadNote): Promise<void> {
    const { index } = this.#ports
    const names = namesOf(was)
    if (!index.mayBeLinked([names])) return
    // Until the typed text is indexed, any link in it counts as one to this name.
    if (index.linkersOf([names]).size === 0) await index.read([was.id])
    if (!index.mayBeLinked([names])) return
    const edits = remembering(was.fields, [names]).map(settingEdit)
    await this.#ports.write(was.id, (document, at) => withMetadataEdits(document, edits, at))
  }

  /** The cursor has left the first line. */
  async left(id: NoteId): Promise<Result> {
    const typing = this.#typing.get(id)
    if (typing === undefined || this.#leaving.has(id)) return unchanged
    this.#leaving.add(id)
    try {
      return await this.#rename(id, typing)
    } finally {
      this.#leaving.delete(id)
      this.#typing.delete(id)
      this.#ports.index.hold(id, null)
    }
  }

  /** The window has closed this note, or all of them. */
  onClosed(window: WindowId, id?: NoteId): void {
    for (const [each, typing] of this.#typing) {
      if (typing.window === window && (id ?? each) === each) this.left(each).catch(this.#ports.warn)
    }
  }

  async #rename(id: NoteId, { name, head }: Typing): Promise<Result> {
    const note = this.#ports.notes.note(id)
    if (note === null || note.title === name) return unchanged
    if (name === '' && !this.#ports.index.mayBeLinked([namesOf(note)])) return unchanged
    const typedHead = deepCopy(headOf((await this.#ports.notes.text(id)) ?? '', note.title))
    const undo = async ([request]: readonly NameRequest[], precedents: Precedents) => {
      const back = { ...request, id }
      const now = (await this.#ports.notes.text(id)) ?? ''
      if (!now.startsWith(typedHead)) {
        return this.#renames.change(
          [{ ...back, naming: { title: name, isRenamed: true } }],
          precedents,
        )
      }
      const edits = (text: string) =>
        text.startsWith(typedHead) ? [replacing(typedHead, head)] : []
      const write = () =>
        this.#ports.write(id, (document, at) => withTextEdits(document, edits(document.text), at))
      const text = head + now.slice(typedHead.length)
      return this.#renames.change([{ ...back, text }], { ...precedents, write })
    }
    // The links that the rename writes are for the new name.
    const planned = async () => this.#ports.index.hold(id, null)
    const renamed = await this.#renames.change([{ id }], { undo, planned })
    return renamed.ok && name === '' ? ok({ ...renamed.value, undo: null }) : renamed
  }
}

function headOf(text: string, title: string): string {
  return text.slice(0, startBehindTitle(text, title))
}

/** Replaces the start of a text, from the line on in which the two differ. */
function replacing(before: string, after: string): TextEdit {
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  const from = same === 0 ? 0 : before.lastIndexOf('\n', same - 1) + 1
  return { from, to: before.length, insert: after.slice(from) }
}
