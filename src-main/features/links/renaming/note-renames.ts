/** Renames and moves notes together with the links to them, and undoes that. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { AssistantConnection } from '../../../../src-shared/ipc/assistants.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import { type NotePath, namesOf } from '../../../../src-shared/links/note-names.ts'
import { validateTitle } from '../../../../src-shared/notes/replicated/command-check.ts'
import type { NameRequest, Renaming } from '../../../core/link-index/name-changes.ts'
import { doesNotFit } from '../../../core/notes/writes/metadata-edit.ts'
import { type ApiError, noSuchNote, notNow } from '../../../core/requests/errors.ts'
import {
  allowsNote,
  beyondLimit,
  type NotebookLimit,
} from '../../../core/requests/notebook-limit.ts'
import { UndoTable } from '../../../core/undoing/undo-table.ts'
import { namesMore, namesOuterNote, outerLinkError } from '../outer-links.ts'
import type { OnRespelled } from './file-links.ts'
import type { RenamedThings } from './namers.ts'
import {
  type LinkRepair,
  type NotesPlan,
  type Precedents,
  planRename,
  undoing,
} from './rename-plan.ts'
import type { Done, RenameRunner, RenamesPorts } from './rename-runner.ts'

type Result = Outcome<Renamed, ApiError>

export interface RenameOptions extends Precedents {
  /** The change is refused if it would rewrite anything outside them, name it in a link, or redirect an outer link. */
  readonly notebooks?: NotebookLimit
  /** Called between the plan and its edits. */
  planned?(): Promise<void>
  /** See `RenameRunner.run`. */
  write?(): Promise<Done>
  /** Replaces the usual undo, which reverses the requests. */
  undo?(requests: readonly NameRequest[], precedents: Precedents): Promise<Result>
}

export type NamingOptions = Pick<RenameOptions, 'notebooks'> & Pick<NameRequest, 'titleBefore'>

/** Older renames can no longer be undone in one step. */
export const undosMax = 20

export class NoteRenames {
  readonly #ports: RenamesPorts
  readonly #runner: RenameRunner
  readonly #by: AssistantConnection | undefined
  readonly #undos = new UndoTable<() => Promise<Result>>(undosMax)
  /** Moving the notes back undoes the latest move exactly. */
  #latest: {
    readonly reverse: readonly NameRequest[]
    readonly preferred: readonly LinkRepair[]
  } | null = null

  constructor(ports: RenamesPorts, runner: RenameRunner, by?: AssistantConnection) {
    this.#ports = ports
    this.#runner = runner
    this.#by = by
  }

  /** Renames whose writes are recorded as this assistant's. */
  actingFor(connection: AssistantConnection): NoteRenames {
    return new NoteRenames(this.#ports, this.#runner, connection)
  }

  /** `name` null: back to the name that the note's file or first line gives it. */
  rename(
    id: NoteId,
    name: string | null,
    { notebooks, titleBefore }: NamingOptions = {},
  ): Promise<Result> {
    const title = name?.trim() ?? null
    const error = validateTitle(title)
    if (error !== null) return Promise.resolve(fail(doesNotFit(error)))
    return this.#runner.inTurn(async () => {
      const { index, notes } = this.#ports
      await index.read()
      const note = notes.note(id)
      const names = index.get(id)?.names
      if (note === null || names === undefined || !allowsNote(notebooks, note))
        return fail(noSuchNote)
      const path = { folder: names.folder, name: title ?? '' }
      const isUnchanged = title === names.name
      const others = [
        ...(names.dataKind ? [] : index.names.at(path)),
        ...index.names.at(path, names.ending),
      ]
      if (!isUnchanged && others.some((other) => other.id !== id)) return fail(nameTaken(path))
      const isRenamed =
        title !== null && !(isUnchanged && namesOf({ ...note, title: '' }).name !== '')
      return this.#run([{ id, naming: { title, isRenamed }, titleBefore }], { notebooks })
    })
  }

  /**
   * Moves and renames all these notes as one change, with one request for each. Names are not checked: where a path is taken,
   * both notes keep it.
   */
  change(requests: readonly NameRequest[], options: RenameOptions = {}): Promise<Result> {
    return this.#runner.inTurn(async () => {
      await this.#ports.index.read()
      return this.#run(requests, options)
    })
  }

  /** Call in turn, with a current index. `thingsOf`: all that is renamed together with these notes. */
  async plan(
    requests: readonly NameRequest[],
    precedents: Precedents,
    thingsOf: (renaming: Renaming) => RenamedThings,
  ): Promise<NotesPlan> {
    const last = precedents.preferred === undefined ? this.#latest : null
    const isReversal =
      last !== null && requests.every(isMove) && movesOf(requests) === movesOf(last.reverse)
    const named = await planRename(this.#ports, isReversal ? last.reverse : requests)
    const { preferred } = isReversal ? last : precedents
    const plan = await this.#ports.withNamers(named, { ...thingsOf(named.renaming), preferred })
    const reverse = named.undo
    if (requests.length > 0)
      this.#latest = reverse.every(isMove) ? { reverse, preferred: undoing(plan.repairs) } : null
    return { ...named, ...plan }
  }

  /** Returns the token for `undo`. */
  keepUndo(undo: () => Promise<Result>): string {
    const token = this.#ports.newToken()
    this.#undos.add(token, undo)
    return token
  }

  undo(token: string): Promise<Result> {
    const undo = this.#undos.take(token)
    return (
      undo?.() ??
      Promise.resolve(fail(notNow(message('undo.expired', 'This can no longer be undone.'))))
    )
  }

  /** Fails if the plan would reach beyond the notebooks. */
  async #planWithin(
    requests: readonly NameRequest[],
    { notebooks, ...precedents }: RenameOptions,
  ): Promise<Outcome<NotesPlan, ApiError>> {
    const ports = this.#ports
    const isInside = (id?: NoteId) =>
      id !== undefined && allowsNote(notebooks, ports.notes.note(id))
    let namesOuterFile = false
    const onRespelled: OnRespelled = (file, before, after) => {
      namesOuterFile ||= !isInside(file.note) && namesMore(before, after)
    }
    const whole = await this.plan(requests, precedents, (renaming) => ({ renaming, onRespelled }))
    if (notebooks === undefined) return ok(whole)
    const { changes, files, renaming } = whole
    // An outer note in Trash keeps its links, which the former names serve.
    const repairs = whole.repairs.filter(({ id }) => isInside(id) || !ports.notes.note(id)?.trashed)
    if (files.length > 0 || ![...changes, ...repairs].every(({ id }) => isInside(id)))
      return fail(beyondLimit('This would rewrite links'))
    if (namesOuterFile || repairs.some((repair) => namesOuterNote(ports, repair, notebooks)))
      return fail(beyondLimit('This would rewrite links that lead'))
    for (const names of renaming.after.notes()) {
      const error = await outerLinkError(ports, { names, trashed: false }, notebooks)
      if (error !== null) return fail(error)
    }
    const inside = whole.unchangedQueries?.filter(({ noteId }) => isInside(noteId))
    return ok({ ...whole, repairs, unchangedQueries: inside?.length ? inside : undefined })
  }

  async #run(requests: readonly NameRequest[], options: RenameOptions): Promise<Result> {
    const whole = await this.#planWithin(requests, options)
    if (!whole.ok) return whole
    const { undo: reverse, repairs, unchangedQueries } = whole.value
    await options.planned?.()
    const updated = await this.#runner.run(whole.value, { write: options.write, by: this.#by })
    if (!updated.ok) return updated
    const preferred = undoing(repairs)
    const back = options.undo ?? this.change.bind(this)
    const undo = this.keepUndo(() => back(reverse, { preferred }))
    return ok({ updated: updated.value, undo, ...(unchangedQueries && { unchangedQueries }) })
  }
}

/** Whether the request changes the notebook and nothing else. */
function isMove({ notebook, naming, text }: NameRequest): boolean {
  return notebook !== undefined && naming === undefined && text === undefined
}

function movesOf(requests: readonly NameRequest[]): string {
  return requests
    .map(({ id, notebook }) => JSON.stringify([id, notebook]))
    .sort()
    .join()
}

export function nameTaken({ folder, name }: NotePath): ApiError {
  return userError(
    'name-taken',
    folder === ''
      ? message('note.name-taken', 'There is already a note named “{name}”.', { name })
      : message('note.name-taken-in', 'There is already a note named “{name}” in “{folder}”.', {
          name,
          folder,
        }),
  )
}
