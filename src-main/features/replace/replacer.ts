/** Replace in all notes: keeps the latest previews, and carries out one at a time. */

import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import {
  isReplacement,
  replacementIdStart,
  type UndoneChanges,
} from '../../../src-shared/ipc/assistants.ts'
import type {
  Replaced,
  ReplacePreview,
  ReplaceProgress,
  ReplaceQuery,
} from '../../../src-shared/ipc/replace.ts'
import type { Scope } from '../../../src-shared/notes/scope.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { allowsNote, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { UndoTable } from '../../core/undoing/undo-table.ts'
import { programOf } from './matches.ts'
import { planReplacing } from './plan.ts'
import type { ReplacerPorts } from './ports.ts'
import { type FoundNote, findInNotes } from './preview.ts'
import { Replacing } from './replacing.ts'
import type { NoteHits } from './titles.ts'

/** Older previews must be made again. */
export const previewsMax = 4

interface Preview {
  readonly query: ReplaceQuery
  readonly notebooks: NotebookLimit
  readonly notes: readonly FoundNote[]
}

const expired = message('replace.expired', 'This preview is no longer kept. Search again.')
const noRecord = message(
  'replace.no-record',
  'No record of a replacement was found on this device.',
)

export class Replacer {
  readonly #ports: ReplacerPorts
  readonly #previews = new UndoTable<Preview>(previewsMax)
  readonly #lock = new Lock()
  #running: { readonly id: string; readonly replacing: Replacing } | null = null

  constructor(ports: ReplacerPorts) {
    this.#ports = ports
  }

  async preview(
    query: ReplaceQuery,
    scope: Scope,
    notebooks?: NotebookLimit,
  ): Result<ReplacePreview> {
    const program = programOf(query)
    if (!program.ok) return failWith('malformed', program.error)
    const found = await findInNotes(await this.#ports.member(), query, scope, notebooks)
    if (!found.ok) return found
    const digits = Buffer.from(this.#ports.random.bytes(8)).toString('hex')
    const id = `${replacementIdStart}${digits.slice(0, 4)}-${digits.slice(4)}`
    this.#previews.add(id, { query, notebooks, notes: found.value })
    return ok({ id, notes: found.value.map(({ shown }) => shown) })
  }

  /** Without `hits`, those that the preview has checked. A preview is used once, but a refusal leaves it for another choice. */
  replace(
    id: string,
    hits: readonly number[] | undefined,
    wait: Wait,
    within?: NotebookLimit,
  ): Result<Replaced> {
    const preview = this.#previews.take(id)
    if (preview === undefined) return Promise.resolve(failWith('not-found', expired))
    const refuse = <Refusal>(refusal: Refusal): Refusal => {
      this.#previews.add(id, preview)
      return refusal
    }
    return this.#lock.run(async () => {
      const member = await this.#ports.member()
      const { query, notes } = preview
      const notebooks = within ?? preview.notebooks
      const count = notes.reduce((sum, { shown }) => sum + shown.hits.length, 0)
      if (hits?.some((hit) => hit >= count))
        return refuse(failWith('malformed', 'The preview has no hit with such an id.'))
      const blocker = member.self.writeBlocker()
      if (blocker !== null) return refuse(fail(blocker))
      const all = chosenOf(notes, hits)
      const chosen = all.filter((each) => {
        const note = member.links.notes.note(each.id)
        return note?.trashed === false && allowsNote(notebooks, note)
      })
      const renames = await planReplacing(member, chosen, this.#ports.limits, notebooks)
      if (!renames.ok) return refuse(renames)
      const connection = { id, client: 'Replace' }
      const options = { query, connection, chosen, renames: renames.value, notebooks }
      const replacing = new Replacing(member, options)
      this.#running = { id, replacing }
      const done = await replacing.run(wait).finally(() => {
        this.#running = null
      })
      if (!done.ok) return done
      const wanted = all.reduce((sum, note) => sum + note.inTitle.length + note.inText.length, 0)
      return ok({ id, ...done.value, skipped: Math.max(0, wanted - done.value.replaced) })
    })
  }

  /** Null: it is not writing. */
  progress(id: string): ReplaceProgress | null {
    return this.#running?.id === id ? this.#running.replacing.progress : null
  }

  /** `id` may be `latest`. */
  undo(id: string, wait: Wait): Result<UndoneChanges> {
    return this.#lock.run(async () => {
      const review = await this.#ports.review()
      const all = (await review.list()).filter(isReplacement)
      const found = all.find((each) => id === 'latest' || each.id === id)
      if (found === undefined) return failWith('not-found', noRecord)
      return review.undo({ connection: found.id }, wait)
    })
  }
}

function chosenOf(notes: readonly FoundNote[], hits: readonly number[] | undefined): NoteHits[] {
  const ids = hits && new Set(hits)
  return notes.flatMap(({ shown, ...note }) => {
    const isChosen = shown.hits.map(({ id, checked }) => ids?.has(id) ?? checked)
    const inTitle = note.inTitle.filter((_, at) => isChosen[at])
    const inText = note.inText.filter((_, at) => isChosen[note.inTitle.length + at])
    return isChosen.includes(true) ? { ...note, inTitle, inText } : []
  })
}
