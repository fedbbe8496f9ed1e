/** Renames a heading together with the links to it, and undoes that. */
import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import type { HeadingName } from '../../../../src-shared/links/heading-names.ts'
import { deepCopy, linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { applyEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import type { RenamePlan } from '../../../core/notes/renaming/rename-job.ts'
import { withTextEdits } from '../../../core/notes/writes/replacements.ts'
import { isStepMade, withRecords } from '../../../core/notes/writes/rewrites.ts'
import { type ApiError, noSuchNote, notNow, type Result } from '../../../core/requests/errors.ts'
import { stepRecord } from '../../../logic/edits/rewrites/records.ts'
import {
  type HeadingPlan,
  type HeadingProblem,
  linkEdits,
  planHeading,
  replacementsOf,
} from './heading-plan.ts'
import { headingRecords, type LateHeadings } from './late-headings.ts'
import type { NoteRenames } from './note-renames.ts'
import { type PlannedRepair, planRename } from './rename-plan.ts'
import type { RenameKind, RenameRunner, RenamesPorts } from './rename-runner.ts'

export interface HeadingRequest {
  readonly id: NoteId
  readonly heading: HeadingName
  readonly words: string
}

/** For each note, in the order of its text: what the edits of its links have replaced, and with what. */
type Replaced = Map<NoteId, readonly { readonly before: string; readonly after: string }[]>

/** Filled in while the rename is planned. */
interface Undo {
  readonly replaced: Replaced
  heading: HeadingName
  unchangedQueries?: Renamed['unchangedQueries']
}

interface Rename extends HeadingRequest {
  readonly undo: Undo | undefined
  /** Of the rename that this one undoes. */
  readonly earlier: Replaced | null
}

const errors: Readonly<Record<HeadingProblem, ApiError>> = {
  gone: notNow(
    message('heading.gone', 'The note has changed, and this heading is no longer in it.'),
  ),
  invalid: userError('does-not-fit', message('heading.invalid', 'This text can’t be a heading.')),
  ambiguous: userError(
    'name-taken',
    message(
      'heading.ambiguous',
      'Links couldn’t tell this heading from another one. Choose a different name.',
    ),
  ),
}

export class HeadingRenames {
  readonly #ports: RenamesPorts
  readonly #runner: RenameRunner
  readonly #renames: NoteRenames
  readonly #late: LateHeadings

  constructor(ports: RenamesPorts, runner: RenameRunner, renames: NoteRenames, late: LateHeadings) {
    this.#ports = ports
    this.#runner = runner
    this.#renames = renames
    this.#late = late
  }

  async rename(request: HeadingRequest, earlier: Replaced | null = null): Result<Renamed> {
    const { id, heading, words } = request
    const undo: Undo = { replaced: new Map(), heading }
    const updated = await this.#runner.request(
      { kind: 'heading', id, heading, words },
      this.kind(request, earlier, undo),
    )
    if (!updated.ok) return updated
    const back = () =>
      this.rename({ id, heading: undo.heading, words: heading.words }, undo.replaced)
    const { unchangedQueries } = undo
    return ok({
      updated: updated.value,
      ...(unchangedQueries && { unchangedQueries }),
      undo: earlier === null ? this.#renames.keepUndo(back) : null,
    })
  }

  kind(request: HeadingRequest, earlier: Replaced | null = null, undo?: Undo): RenameKind {
    return {
      plan: () => this.#plan({ ...request, earlier, undo }),
      apply: (jobId) =>
        this.#ports.write(request.id, (document, at) => {
          if (isStepMade(document, jobId)) return ok(document)
          const plan = planHeading(document.text, request.heading, request.words)
          if (!plan.ok) return fail(errors[plan.error])
          const { before, after, index, edit } = plan.value
          const records = headingRecords(before[index]?.text ?? '', after[index]?.text ?? '')
          const recorded = withRecords(document, [stepRecord(jobId), ...records], at)
          return recorded.ok ? withTextEdits(recorded.value, [edit], at) : recorded
        }),
      committed: async () => {
        if (await this.#ports.committed([request.id])) await this.#late.onCommitted(request.id)
      },
    }
  }

  /** Refused if a link outside Trash cannot follow. */
  async #plan(rename: Rename): Result<RenamePlan> {
    const { index, notes, slices, withNamers } = this.#ports
    const { id, undo } = rename
    const before = await notes.text(id)
    const names = index.names.get(id)
    if (before === null || names === undefined) return fail(noSuchNote)
    if (dataKindOf(notes.note(id)?.fields) !== null) return fail(errors.gone)
    const planned = planHeading(before, rename.heading, rename.words)
    if (!planned.ok) return fail(errors[planned.error])
    const plan = planned.value
    if (undo) undo.heading = deepCopy(plan.after[plan.index]?.name ?? undo.heading)
    const after = applyEdits(before, [plan.edit])
    const texts = new Map([[id, after]])
    const textOf = async (linker: NoteId) => texts.get(linker) ?? notes.markdown(linker)
    const repairs: PlannedRepair[] = []
    const slice = slices()
    for (const linker of new Set([id, ...index.allLinkersOf([names])])) {
      await slice()
      const text = (await textOf(linker)) ?? ''
      const edits = this.#editsIn(linker, text, rename, plan)
      if (!edits.ok && !index.get(linker)?.trashed) return edits
      if (!edits.ok || edits.value.length === 0) continue
      const replacements = replacementsOf(text, edits.value)
      repairs.push({
        kind: 'heading',
        id: linker,
        replacements,
        ready: { text, edits: edits.value },
      })
      texts.set(linker, applyEdits(text, edits.value))
    }
    // A first heading may be the note's name as well. Those links are repaired in the texts as they will be by then.
    const requests = derivedTitle(after) === derivedTitle(before) ? [] : [{ id, text: after }]
    const named = await planRename(this.#ports, requests)
    const things = { renaming: named.renaming, heading: { id, plan }, markdown: textOf }
    const headingTexts = [
      plan.before[plan.index]?.text ?? '',
      plan.after[plan.index]?.text ?? '',
    ] as const
    const whole = await withNamers({ ...named, repairs }, { ...things, headingTexts })
    if (undo) undo.unchangedQueries = whole.unchangedQueries
    return ok(whole)
  }

  /** Also records what they replace. An undo restores each link as it was written. */
  #editsIn(
    linker: NoteId,
    text: string,
    { id, undo, earlier }: Rename,
    plan: HeadingPlan,
  ): Outcome<readonly TextEdit[], ApiError> {
    const { index, notes, isFile } = this.#ports
    const from = index.get(linker)?.names
    const origin = notes.note(linker)?.origin ?? null
    const edits = linkEdits(text, plan, (link) => {
      const name = linkNameOf(link)
      if (name === null || from === undefined) return false
      return index.names.resolve(from, name)?.note.id === id && !isFile(link, origin)
    })
    if (!edits.ok) return fail(errors[edits.error])
    const changes = edits.value.map((edit) => ({
      before: text.slice(edit.from, edit.to),
      after: edit.insert,
    }))
    if (changes.length > 0) undo?.replaced.set(linker, deepCopy(changes))
    const left = [...(earlier?.get(linker) ?? [])]
    return ok(
      edits.value.map((edit, at) => {
        const found = left.findIndex(({ after }) => after === changes[at]?.before)
        const [undone] = found < 0 ? [] : left.splice(found, 1)
        return { ...edit, insert: undone?.before ?? edit.insert }
      }),
    )
  }
}
