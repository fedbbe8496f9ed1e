/** Renames a notebook together with the links that name it, and a tag together with its uses in texts. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import { isInlineTag, planTagRename } from '../../../../src-shared/links/inline-tags.ts'
import { invertRewrites } from '../../../../src-shared/links/link-repair.ts'
import { deepCopy } from '../../../../src-shared/links/note-links.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import { isUnderTag } from '../../../../src-shared/notes/scope.ts'
import type { IndexedNote } from '../../../core/link-index/link-index.ts'
import { afterChange } from '../../../core/link-index/name-changes.ts'
import {
  emptyPlan,
  type RenamePlan,
  type Repair,
  type Subject,
} from '../../../core/notes/renaming/rename-job.ts'
import { type ApiError, failWith, type Result } from '../../../core/requests/errors.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import { withHeadingLinks } from './heading-links.ts'
import type { RenamedThings, WholePlan } from './namers.ts'
import type { NoteRenames } from './note-renames.ts'
import type { OnProgress, PlanPorts } from './rename-plan.ts'
import type { Done, RenameKind, RenameRunner, RenamesPorts, Updated } from './rename-runner.ts'

export interface AllRenamesPorts extends RenamesPorts {
  /** Why this device cannot propose an entry; null: it can. */
  proposalBlocker(): ApiError | null
  /** Resolves when this device has a leader; false: the membership has ended before. */
  led(): Promise<boolean>
  planRestoring(change: NameChange): Promise<RenamePlan>
}

/** `notes`: those that had the name on this device. `index`: the log has the rename up to here; null: it is only saved. */
export interface RenamedNames extends Pick<Renamed, 'unchangedQueries'> {
  readonly notes: readonly NoteId[]
  readonly index: number | null
}

/** What the response needs, filled in while the job runs. */
interface Made {
  jobId: string
  notes: readonly NoteId[]
  edited: readonly NoteId[]
  unchangedQueries?: Renamed['unchangedQueries']
}

export class AllRenames {
  readonly #ports: AllRenamesPorts
  readonly #runner: RenameRunner
  readonly #renames: NoteRenames
  /** Takes the latest rename of a tag back. */
  #tagUndo: readonly Repair[] = []
  #latestOfTag: {
    readonly change: NameChange
    readonly isUndo: boolean
    isRestored: boolean
  } | null = null

  constructor(ports: AllRenamesPorts, runner: RenameRunner, renames: NoteRenames) {
    this.#ports = ports
    this.#runner = runner
    this.#renames = renames
    ports.bulk.texts = this
  }

  async rename(change: NameChange, wait: Wait): Result<RenamedNames> {
    const { bulk, writeBlocker, proposalBlocker } = this.#ports
    const error = writeBlocker() ?? proposalBlocker()
    if (error !== null) return fail(error)
    const { what, from, to } = change
    const made: Made = { jobId: '', notes: [], edited: [] }
    const updated = await this.#runner.request({ kind: what, from, to }, this.kind(change, made))
    if (!updated.ok) return updated
    const notes = [...new Set(made.notes)]
    const { unchangedQueries } = made
    const index = await bulk.appliedAt(made.jobId, notes, made.edited, wait)
    return ok({ notes, index, ...(unchangedQueries && { unchangedQueries }) })
  }

  kind(change: NameChange, made: Made = { jobId: '', notes: [], edited: [] }): RenameKind {
    return {
      plan: async (onProgress) => {
        const plan = await (change.what === 'tag'
          ? this.#planTag(change, onProgress)
          : this.#planNotebook(change, onProgress))
        const { changes, repairs } = plan.ok ? plan.value : emptyPlan
        made.edited = [...changes, ...repairs].map(({ id }) => id)
        made.notes = repairs.filter(({ kind }) => kind === 'tag').map(({ id }) => id)
        if (plan.ok) made.unchangedQueries = plan.value.unchangedQueries
        return plan
      },
      apply: async (jobId) => {
        const moved = await this.#ports.bulk.rename(change, jobId, await this.#isMerge(change))
        made.jobId = jobId
        if (moved.ok) made.notes = [...moved.value, ...made.notes]
        else if (change.what === 'tag') this.#tagUndo = []
        return moved
      },
    }
  }

  /** An earlier release stored plan, request and entry apart. Its plan counts only if the rename has begun. */
  earlierKind({ tag, witness }: Extract<Subject, { kind: 'earlier' }>): RenameKind {
    const { notes, bulk } = this.#ports
    const isTag = (what: string, { from, to }: Pick<NameChange, 'from' | 'to'>) =>
      what === 'tag' && from === tag?.from && to === tag.to
    const apply = async (): Promise<Done> => {
      const note = witness && notes.note(witness.id)
      const isUnmoved =
        witness?.filing === JSON.stringify([note?.fields.notebook, note?.tags.toSorted()])
      const isRequested = bulk.log.jobs.some(
        ({ stage, subject }) =>
          stage === 'requested' && 'from' in subject && isTag(subject.kind, subject),
      )
      if (isUnmoved || isRequested) return failWith('not-now', 'It had not begun.')
      if (witness || !tag || bulk.recent.some((each) => isTag(each.what, each))) return ok(null)
      // Without a witness, the notes' own tags may not be renamed yet. A rename within the tag's own tree must not be repeated.
      const isRepeatable = !isUnderTag(tag.to, tag.from) && !isUnderTag(tag.from, tag.to)
      return isRepeatable ? bulk.rename({ what: 'tag', ...tag }) : ok(null)
    }
    return tag || witness ? { apply } : {}
  }

  /** Restores the tags that the latest rename rewrote, in their own spelling. */
  restoreInlineTags(): Promise<Updated> {
    const repairs = this.#tagUndo
    this.#tagUndo = []
    if (this.#latestOfTag !== null) this.#latestOfTag.isRestored = true
    return this.#runner.inTurn(async () => {
      await this.#ports.index.read()
      return this.#runner.run({
        ...emptyPlan,
        repairs: await withHeadingLinks(this.#ports, repairs),
      })
    })
  }

  /** Takes a merge back in the namers that have followed it. */
  restoreNamers(change: NameChange): Promise<Updated> {
    return this.#runner.inTurn(async () =>
      this.#runner.run(await this.#ports.planRestoring(change)),
    )
  }

  /** Also in Trash. */
  async namesInUse(what: NameChange['what']): Promise<readonly string[]> {
    const { index } = this.#ports
    await index.read()
    const namesOf = ({ names, tags, text }: IndexedNote): readonly string[] =>
      what === 'tag' ? tags.concat(text?.tags ?? [], text?.propertyTags ?? []) : [names.folder]
    return [...new Set([...index.all()].flatMap(namesOf))]
  }

  /** An undo has restored the old tag in the texts already, which makes it no merge. */
  async #isMerge({ what, from, to }: NameChange): Promise<boolean> {
    if (what === 'tag' && this.#latestOfTag?.isUndo) return false
    return (await this.namesInUse(what)).some(
      (name) => isUnderTag(name, to) && !isUnderTag(name, from),
    )
  }

  /** Refused if the new name cannot stand in the texts outside Trash. */
  async #planTag(change: NameChange, onProgress: OnProgress): Result<WholePlan> {
    const { index, notes, slices, withNamers } = this.#ports
    const { from, to } = change
    const isInline = ({ trashed, text }: IndexedNote) => !trashed && hasUnder(text?.tags, from)
    if (!isInlineTag(to) && [...index.all()].some(isInline)) return fail(notInline(change))
    const last = this.#latestOfTag
    const isUndo = last?.isRestored === true && last.change.from === to && last.change.to === from
    this.#latestOfTag = { change, isUndo, isRestored: false }
    const { repairs: tagged = [] } = planTagsInTexts(this.#ports, { change })
    const slice = slices()
    const undo: Repair[] = []
    for (const { id } of tagged) {
      const rewrites = planTagRename((await notes.markdown(id)) ?? '', from, to)
      undo.push({ kind: 'tag-undo', id, rewrites: deepCopy(invertRewrites(rewrites)) })
      onProgress(undo.length, tagged.length)
      await slice()
    }
    this.#tagUndo = undo
    return ok(await withNamers(emptyPlan, { change, isUndo }))
  }

  async #planNotebook(change: NameChange, onProgress: OnProgress): Result<WholePlan> {
    const { index } = this.#ports
    const moved = [...index.all()].filter(
      ({ names }) => afterChange(names, change).folder !== names.folder,
    )
    // Leaving out the others keeps the rename of a notebook without links one entry in the log.
    const mayHaveLinks = ({ names, text }: IndexedNote): boolean =>
      names.dataKind !== undefined ||
      index.allLinkersOf([names]).size > 0 ||
      Boolean(text?.links.length)
    const moves = moved
      .filter(mayHaveLinks)
      .map(({ names }) => ({ id: names.id, notebook: afterChange(names, change).folder }))
    // Another device's rename may have moved a note there first, while links to it were still being spelled with the old name.
    const hasArrived = ({ names }: IndexedNote): boolean =>
      afterChange(names, change).folder === names.folder &&
      names.formerNames.some(
        ({ folder }) =>
          folder !== names.folder &&
          afterChange({ ...names, folder }, change).folder === names.folder,
      )
    // The links to a note in Trash follow too, unless they may mean another note by now.
    const notes = [...moved, ...[...index.all()].filter(hasArrived)]
      .filter(({ names, trashed }) => !trashed || !index.names.hasNamesakeOf(names))
      .map(({ names }) => names)
    const plan = await this.#renames.plan(moves, {}, ({ after }) => {
      const planned = new Map(Array.from(after.notes(), (note) => [note.id, note]))
      const placed = notes.map((note) => planned.get(note.id) ?? afterChange(note, change))
      const renaming = { notes, before: index.names.with(notes), after: index.names.with(placed) }
      return { renaming, change, onProgress }
    })
    return ok(plan)
  }
}

/** The repairs of `#tags` and of the `tags` property. */
export function planTagsInTexts(
  { index }: PlanPorts,
  { change }: RenamedThings,
): Partial<RenamePlan> {
  if (change?.what !== 'tag') return {}
  const { from, to } = change
  const tagged = [...index.all()].filter(
    ({ text }) =>
      text?.cut.includes('tags') ||
      hasUnder(text?.tags, from) ||
      hasUnder(text?.propertyTags, from),
  )
  return { repairs: tagged.map(({ names }) => ({ kind: 'tag', id: names.id, from, to })) }
}

function hasUnder(tags: readonly string[] | undefined, parent: string): boolean {
  return tags?.some((tag) => isUnderTag(tag, parent)) === true
}

function notInline({ from, to }: NameChange): ApiError {
  return userError(
    'does-not-fit',
    message(
      'tag.not-inline',
      '“{from}” is also used in the text of notes, where “#{to}” wouldn’t be a tag. Use letters, digits, “_”, “-” and “/”.',
      { from, to },
    ),
  )
}
