/** Renames a notebook together with the links that name it, and a tag together with its uses in texts. */

import type { Clock } from '../../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import type { RenameProgress } from '../../../../src-shared/ipc/status.ts'
import type { NoteNames } from '../../../../src-shared/links/note-names.ts'
import { type NameChange, renamedName } from '../../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../../src-shared/notes/scope.ts'
import type { LocalMember } from '../../../core/cluster/local-member.ts'
import type { Renaming as MovedNotes } from '../../../core/link-index/name-changes.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { BulkRenames, RenamedNames } from '../../../core/notes/renaming/bulk-renames.ts'
import type { RenameRequest } from '../../../core/notes/renaming/rename-requests.ts'
import type { ApiError } from '../../../core/requests/errors.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import type { Links } from '../links.ts'
import type { OnProgress } from './rename-plan.ts'

/** What renaming a notebook or a tag needs of the membership. */
export interface RenameParts {
  followInCanvases(moved: MovedNotes): Promise<void>
  readonly renames: Pick<BulkRenames, 'rename' | 'isRenaming' | 'requests'>
  readonly links: Pick<Links, 'index' | 'tags' | 'renames' | 'settled'>
  readonly baseRenames: { follow(change: NameChange): Promise<void> }
  readonly documents: Pick<Documents, 'pending'>
  readonly machine: Pick<StateMachine, 'index'>
  readonly self: Pick<LocalMember, 'writeBlocker'>
  readonly conditions: ConditionWaiter
  readonly clock: Clock
  /** `progress` has changed. */
  progressed(): void
  warn(error: unknown): void
}

type Renaming = Promise<Outcome<RenamedNames, ApiError>>

const saved = { ms: 0 } as const
/** A quicker rename shows no progress. */
const quietMs = 300

export class AllRenames {
  readonly #parts: RenameParts
  readonly #running = new Map<RenameRequest, { percent: number; isShown: boolean }>()
  /** Resolves when the requests of an earlier run are carried out. */
  resumed: Promise<void> = Promise.resolve()

  constructor(parts: RenameParts) {
    this.#parts = parts
  }

  /** Of the oldest rename that is under way. */
  get progress(): RenameProgress | undefined {
    const [oldest] = this.#running
    if (oldest === undefined) return undefined
    const [{ what, from, to }, { percent, isShown }] = oldest
    return isShown ? { what, from, to, percent } : undefined
  }

  /** [E30] Call once, after the links have started. */
  resume(): void {
    const { renames, links, self, warn } = this.#parts
    const left = renames.requests.all
    const runAll = async (): Promise<void> => {
      await links.settled()
      for (const request of left) {
        if (self.writeBlocker() !== null) return
        const renamed = await this.#run(request, saved)
        if (!renamed.ok) warn(renamed.error.message)
      }
    }
    if (left.length > 0) this.resumed = runAll().catch(warn)
  }

  async rename(change: NameChange, wait: Wait): Renaming {
    const request = await this.#parts.renames.requests.add(change)
    if (!request.ok) return request
    await this.resumed
    return this.#run(request.value, wait)
  }

  async #run(request: RenameRequest, wait: Wait): Renaming {
    const { renames, baseRenames, clock, progressed } = this.#parts
    const state = { percent: 0, isShown: false }
    this.#running.set(request, state)
    const cancelShowing = clock.after(quietMs, () => {
      state.isShown = true
      progressed()
    })
    const onProgress: OnProgress = (step, done, total) => {
      // The two steps take about equally long.
      state.percent = (step === 'planning' ? 0 : 50) + Math.floor((50 * done) / total)
      if (state.isShown) progressed()
    }
    try {
      const rename = request.what === 'tag' ? renameTag : renameNotebook
      const renamed = await rename(this.#parts, request, wait, onProgress)
      if (renamed.ok) await baseRenames.follow(request)
      return renamed
    } finally {
      cancelShowing()
      this.#running.delete(request)
      progressed()
      await renames.requests.remove(request.id)
    }
  }
}

async function renameTag(
  parts: RenameParts,
  change: RenameRequest,
  wait: Wait,
  onProgress: OnProgress,
): Renaming {
  const { renames, links } = parts
  const inline = await links.tags.affected(change)
  if (!inline.ok) return inline
  let renamed: RenamedNames = { notes: [], index: null }
  const write = async () => {
    const written = await renames.rename(change, inline.value.length === 0 ? wait : saved)
    if (written.ok) renamed = written.value
    return written
  }
  const done = await links.tags.rename(inline.value, change, write, onProgress)
  if (!done.ok) return done
  if (inline.value.length === 0) return ok(renamed)
  const notes = [...new Set([...renamed.notes, ...inline.value])]
  return ok({ notes, index: await appliedAt(parts, notes, wait) })
}

/** A note that only a canvas shows is not among those whose links are repaired, so canvases follow all notes afterwards. */
async function renameNotebook(
  parts: RenameParts,
  change: RenameRequest,
  wait: Wait,
  onProgress: OnProgress,
): Renaming {
  const { index } = parts.links
  await index.read()
  const folderOf = ({ folder }: NoteNames) => folder && renamedName(folder, change, isSameName)
  const notes = [...index.names.notes()].filter((note) => folderOf(note) !== note.folder)
  const renamed = await moveNotes(parts, change, wait, onProgress)
  if (!renamed.ok) return renamed
  const after = index.names.with(notes.map((note) => ({ ...note, folder: folderOf(note) })))
  await parts.followInCanvases({ notes, before: index.names.with(notes), after })
  return renamed
}

async function moveNotes(
  parts: RenameParts,
  change: RenameRequest,
  wait: Wait,
  onProgress: OnProgress,
): Renaming {
  const { index } = parts.links
  const moves = [...index.names.notes()].flatMap((note) => {
    const notebook = note.folder === '' ? '' : renamedName(note.folder, change, isSameName)
    if (notebook === note.folder) return []
    const isLinked = index.sourcesOf([note]).size > 0
    // Leaving out the others keeps the rename of a notebook without links one entry in the log.
    return isLinked || index.get(note.id)?.text?.links.length ? { id: note.id, notebook } : []
  })
  if (moves.length === 0) return parts.renames.rename(change, wait)
  let notes: readonly NoteId[] = []
  const write = async () => {
    const renamed = await parts.renames.rename(change, saved)
    if (renamed.ok) notes = renamed.value.notes
    return renamed
  }
  const options = { write, moved: moves[0]?.id, onProgress, isPartial: true }
  const moved = await parts.links.renames.change(moves, options)
  if (!moved.ok) return moved
  return ok({ notes, index: await appliedAt(parts, [...notes, ...moved.value.updated], wait) })
}

/** A log index up to which the group has the rename and these notes' edits; null: not within the wait. */
async function appliedAt(
  parts: RenameParts,
  ids: readonly NoteId[],
  wait: Wait,
): Promise<number | null> {
  const { renames, conditions, documents, machine } = parts
  const isApplied = () => !renames.isRenaming && ids.every((id) => documents.pending(id) === null)
  return (await conditions.until(isApplied, wait.ms)) ? machine.index : null
}
