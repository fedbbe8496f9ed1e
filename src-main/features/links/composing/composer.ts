/** Extracts a selection and merges notes. The order of the writes keeps every word through a crash; README.md has it. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { isDrawing } from '../../../../src-shared/drawings/layout.ts'
import { composedLengthMax, type Renamed } from '../../../../src-shared/ipc/links.ts'
import { namesOf, pathOf, remembering } from '../../../../src-shared/links/note-names.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { toStoredFields } from '../../../../src-shared/notes/fields.ts'
import { hasName, isSameName } from '../../../../src-shared/notes/scope.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import { type ReadNote, readDocument } from '../../../core/link-index/note-reader.ts'
import { homeOfNote } from '../../../core/notes/note-home.ts'
import { emptyPlan, type Repair } from '../../../core/notes/renaming/rename-job.ts'
import {
  settingEdit,
  withMetadataEdits,
  withTrashRecord,
} from '../../../core/notes/writes/metadata-edit.ts'
import { withTextEdits } from '../../../core/notes/writes/replacements.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import { type ApiError, noSuchNote, type Result } from '../../../core/requests/errors.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { planHeadingLinks } from '../renaming/heading-links.ts'
import type { WholePlan } from '../renaming/namers.ts'
import { type NoteRenames, nameTaken } from '../renaming/note-renames.ts'
import type { Done, RenameRunner, RenamesPorts } from '../renaming/rename-runner.ts'
import { errors } from './errors.ts'
import {
  invertRedirection,
  planRedirections,
  type Redirection,
  redirectAll,
} from './incoming-links.ts'
import { type PlacedText, planExtraction, planMerge, type Swap, type Vault } from './plans.ts'

export interface ComposerPorts extends RenamesPorts {
  readonly runner: Pick<RenameRunner, 'inTurn' | 'run'>
  readonly renames: Pick<NoteRenames, 'keepUndo'>
  planMerging(renaming: Renaming): Promise<WholePlan>
  vault(): Vault
  writes(): Writes
  newNoteId(): NoteId
}

export interface Extraction {
  readonly id: NoteId
  /** Where the selection begins, and its text. */
  readonly from: number
  readonly text: string
  readonly title: string
}

export interface Extracted extends Renamed {
  /** The new note. */
  readonly id: NoteId
  /** Where the link to it ends in the old one. */
  readonly linkEnd: number
}

interface Read extends PlacedText {
  readonly note: ReadNote
}

/** Both resolve when their write is durable here. */
interface Step {
  run(): Promise<Done>
  undo(): Promise<Done>
}

const saved = { ms: 0 }

export class Composer {
  readonly #ports: ComposerPorts

  constructor(ports: ComposerPorts) {
    this.#ports = ports
  }

  extract(request: Extraction): Result<Extracted> {
    return this.#ports.runner.inTurn(() => this.#extract(request))
  }

  merge(id: NoteId, into: NoteId): Result<Renamed> {
    return this.#ports.runner.inTurn(() => this.#merge(id, into))
  }

  async #extract(request: Extraction): Result<Extracted> {
    const { index, vault, writes, newNoteId, now } = this.#ports
    const { from, text, title } = request
    const read = await this.#read(request.id)
    if (!read.ok) return read
    const original = read.value
    if (!original.text.startsWith(text, from)) return fail(errors.changed)
    const id = newNoteId()
    const fields = toStoredFields({ notebook: original.names.folder || null })
    const names = namesOf({ id, title, fields, origin: null, createdAt: now() })
    if (index.names.at(names).length > 0) return fail(nameTaken(names))
    const target = { names, home: homeOfNote(null), text: '' }
    const plan = planExtraction(vault(), original, { from, to: from + text.length }, target)
    if (!plan.ok) return fail(errors[plan.error])
    const { text: body, rest, move, linkEnd } = plan.value
    const links = await planRedirections(this.#ports, [original.names, names], move)
    const ownTitle = derivedTitle(body) === title ? null : title
    const creation: Step = {
      run: () =>
        writes().create({ title: ownTitle, body, fields, tags: [], origin: null }, saved, id),
      undo: async () => {
        const back = await this.#read(request.id)
        if (!back.ok || !back.value.text.includes(text.trim())) return fail(errors.copyStays)
        return this.#trash(id, body, errors.copyStays)
      },
    }
    const steps = [
      creation,
      this.#linkStep(links, false),
      ...this.#textSteps(original, rest, plan.value),
      this.#headingStep(links),
    ]
    const done = await this.#run(steps, links)
    return done.ok ? ok({ ...done.value, id, linkEnd }) : done
  }

  async #merge(id: NoteId, into: NoteId): Result<Renamed> {
    if (id === into) return fail(errors.same)
    const original = await this.#read(id)
    if (!original.ok) return original
    const target = await this.#read(into)
    if (!target.ok) return target
    const plan = planMerge(this.#ports.vault(), original.value, target.value)
    if (!plan.ok) return fail(errors[plan.error])
    const pair = [original.value.names, target.value.names]
    const links = await planRedirections(this.#ports, pair, plan.value.move)
    const removal: Step = {
      run: () => this.#trash(id, original.value.text, errors.changed),
      undo: () => this.#ports.writes().editMetadata(id, { kind: 'restore' }, saved),
    }
    const queries = this.#queryStep(original.value, target.value)
    const steps = [
      this.#filingStep(original.value, target.value),
      ...this.#textSteps(target.value, plan.value.text),
      this.#linkStep(links, true),
      removal,
      this.#headingStep(links),
      queries,
    ]
    const done = await this.#run(steps, links)
    const unchangedQueries = queries.unchanged()
    return done.ok && unchangedQueries ? ok({ ...done.value, unchangedQueries }) : done
  }

  async #read(id: NoteId): Result<Read> {
    const { index, notes } = this.#ports
    await index.read()
    const text = await notes.text(id)
    const note = notes.note(id)
    const names = index.get(id)?.names
    if (text === null || note === null || names === undefined) return fail(noSuchNote)
    if (note.trashed) return fail(errors.trashed)
    if (names.dataKind !== undefined || isDrawing(text)) return fail(errors.kind)
    if (text.length > composedLengthMax) return fail(errors.long)
    return ok({ note, names, text, home: homeOfNote(note.origin) })
  }

  async #run(steps: readonly Step[], links: readonly Redirection[]): Result<Renamed> {
    const { runner, renames } = this.#ports
    for (const [at, step] of steps.entries()) {
      const done = await step.run()
      if (done.ok) continue
      // A removal that the disk refused may still be saved later, so its copy has to stay.
      if (done.error.kind !== 'stopped') await undoAll(steps.slice(0, at))
      return done
    }
    const updated = links.map(({ id }) => id)
    const undo = async (): Result<Renamed> => {
      const undone = await undoAll(steps)
      return undone.ok ? ok({ updated, undo: null }) : undone
    }
    return ok({ updated, undo: renames.keepUndo(() => runner.inTurn(undo)) })
  }

  /** Both directions are merged with what was typed meanwhile. A note whose first line changes keeps its name. */
  #textSteps({ note, text }: Read, after: string, swap?: Swap): readonly Step[] {
    const { writes, notes } = this.#ports
    const { id, title } = note
    const edit: Step = {
      run: () => writes().mergeText(id, { base: text, body: after }, saved),
      undo: async () => {
        const base = swap === undefined ? ok(after) : await this.#swapBack(id, after, swap)
        return base.ok ? writes().mergeText(id, { base: base.value, body: text }, saved) : base
      },
    }
    const isKept = (body: string): boolean => derivedTitle(body, note.origin?.path) === title
    if (note.explicitTitle !== null || title === '' || isKept(after)) return [edit]
    const naming: Step = {
      run: () => this.#edit(id, [{ kind: 'title', title }]),
      undo: async () => {
        const isSpare = isKept((await notes.text(id)) ?? '') && notes.note(id)?.title === title
        return this.#edit(id, isSpare ? [{ kind: 'title', title: null }] : [])
      },
    }
    return [naming, edit]
  }

  /**
   * Puts the words where the link is, if it stands there once. A merge would keep a link that has new words beside it. Resolves to
   * `rest` with the same change.
   */
  async #swapBack(id: NoteId, rest: string, { words, left }: Swap): Result<string> {
    let base = rest
    const written = await this.#ports.write(id, (document, at) => {
      if ([rest, document.text].some((text) => text.split(left).length !== 2)) return ok(document)
      base = rest.split(left).join(words)
      const from = document.text.indexOf(left)
      return withTextEdits(document, [{ from, to: from + left.length, insert: words }], at)
    })
    return written.ok ? ok(base) : written
  }

  /** The original's names become former names of the target, which serve the links that an offline device still writes. */
  #filingStep(original: Read, { note, names }: Read): Step {
    const tags = original.note.tags.filter((tag) => !hasName(note.tags, tag))
    const paths = [...original.names.formerNames, original.names].filter(
      (path) => !isSameName(pathOf(path), pathOf(names)),
    )
    const settings = remembering(note.fields, paths)
    const former = settings.map(({ field }) => ({ field, value: note.fields[field] ?? null }))
    return {
      run: () =>
        this.#edit(note.id, [
          { kind: 'tags', add: tags, remove: [] },
          ...settings.map(settingEdit),
        ]),
      undo: () =>
        this.#edit(note.id, [{ kind: 'tags', add: [], remove: tags }, ...former.map(settingEdit)]),
    }
  }

  #linkStep(links: readonly Redirection[], isRename: boolean): Step {
    return {
      run: () => redirectAll(this.#ports, links, isRename),
      undo: () => redirectAll(this.#ports, links.map(invertRedirection)),
    }
  }

  /** A redirected link may stand in a heading, to which other links lead. */
  #headingStep(links: readonly Redirection[]): Step {
    const follow = async (redirections: readonly Redirection[]): Promise<Done> => {
      await this.#ports.index.read()
      const texts = redirections.map(({ id, text, edits }) => {
        return { id, before: text, after: applyEdits(text, edits) }
      })
      return this.#repair(await planHeadingLinks(this.#ports, texts))
    }
    return { run: () => follow(links), undo: () => follow(links.map(invertRedirection)) }
  }

  /** The queries and views that named the original name the target. One in a base that is an attachment keeps the former name. */
  #queryStep(original: Read, target: Read): Step & { unchanged(): Renamed['unchangedQueries'] } {
    const { index, planMerging } = this.#ports
    let plan: WholePlan = emptyPlan
    const repairs = () =>
      plan.repairs.flatMap((each) =>
        each.kind === 'bases' && each.id !== original.note.id ? each : [],
      )
    return {
      run: async () => {
        await index.read()
        plan = await planMerging({
          notes: [original.names],
          before: index.names.with([original.names, target.names]),
          after: index.names,
          mergedInto: target.note.id,
        })
        return this.#repair(repairs())
      },
      undo: () =>
        this.#repair(
          repairs().map((each) => ({
            ...each,
            replacements: each.replacements.map(([before, after]) => [after, before] as const),
          })),
        ),
      unchanged: () => plan.unchangedQueries,
    }
  }

  /** A note that is gone or full keeps its text, as in a rename. */
  async #repair(repairs: readonly Repair[]): Promise<Done> {
    if (repairs.length === 0) return ok(null)
    const done = await this.#ports.runner.run({ ...emptyPlan, repairs })
    return done.ok || done.error.kind === 'stopped' ? done : ok(null)
  }

  #edit(id: NoteId, edits: readonly MetadataEdit[]): Promise<Done> {
    return this.#ports.write(id, (document, at) => withMetadataEdits(document, edits, at))
  }

  /** Only while the note has the text that was copied. An edit that arrives later is reported as one in Trash. */
  #trash(id: NoteId, copied: string, refusal: ApiError): Promise<Done> {
    return this.#ports.write(id, (document, at) => {
      if (readDocument(document)?.trashed) return ok(document)
      if (document.text !== copied) return fail(refusal)
      return withMetadataEdits(document, withTrashRecord(document, { kind: 'trash' }, false), at)
    })
  }
}

/** Stops at the first failure, so that a copy goes only after its original is back. */
async function undoAll(steps: readonly Step[]): Promise<Done> {
  for (const step of steps.toReversed()) {
    const undone = await step.undo()
    if (!undone.ok) return undone
  }
  return ok(null)
}
