/** Handles the queries about views for one membership. This module is loaded at the first query. */

import type { CutList } from '../../../src-shared/basics/cut-list.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { runStepsInSlices } from '../../../src-shared/basics/time-slices.ts'
import { englishOf, listOf, quoteName } from '../../../src-shared/i18n/fields.ts'
import type {
  Prefill,
  UsedProperty,
  ViewRequest,
  ViewResult,
  ViewRow,
} from '../../../src-shared/ipc/views.ts'
import { shorten } from '../../../src-shared/views/faults.ts'
import { failWith, noSuchNote, type Result } from '../../core/requests/errors.ts'
import { allowsNote, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import {
  plainQuery,
  queryPage,
  type ShownQuery,
  showQuery,
} from '../../logic/evaluator/dataview/results.ts'
import { type QueryOutcome, runInline, runQuery } from '../../logic/evaluator/dataview/run-query.ts'
import { fromEpoch } from '../../logic/evaluator/dates.ts'
import { type PlainView, plainView } from '../../logic/evaluator/plain-result.ts'
import { noSuchView } from '../../logic/evaluator/plan.ts'
import { prefillFor } from '../../logic/evaluator/prefill.ts'
import { describeProblem } from '../../logic/evaluator/problems.ts'
import { commonType } from '../../logic/evaluator/properties.ts'
import { type OpenView, openView, pageOf } from '../../logic/evaluator/result.ts'
import type { Work } from '../../logic/evaluator/run.ts'
import type { Environment } from '../../logic/evaluator/scope.ts'
import type { DateValue, Value } from '../../logic/evaluator/values.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import { Catalog, type CatalogPorts } from './catalog.ts'
import { UncommentedNotes } from './uncommented-notes.ts'

export interface ViewsPorts extends CatalogPorts {
  readonly offload: Offload
  /** ISO 8601. */
  now(): string
}

/** The rows of this many views are kept, so that scrolling does not filter and sort again. */
const openViewsMax = 16
/** They are found anew after this long, because filters may use the time. In ms. */
const openMsMax = 60_000

/** How many of a view spec's views an error names. */
const namedViewsMax = 20

type Kept<View> = Map<string, { readonly at: number; readonly view: Promise<View> }>

function isQuery({ language = 'base' }: ViewRequest): boolean {
  return language !== 'base'
}

function readsTasks({ language, source }: ViewRequest): boolean {
  return language === 'tasks' || /\btasks?\b/i.test(source)
}

export class Views {
  readonly #ports: ViewsPorts
  readonly #catalog: Catalog
  readonly #open: Kept<OpenView> = new Map()
  readonly #queries: Kept<ShownQuery> = new Map()
  #version = -1
  #uncommented: Views | null = null

  constructor(ports: ViewsPorts) {
    this.#ports = ports
    this.#catalog = new Catalog(ports)
  }

  /** For one request. */
  within(notebooks: NotebookLimit): Pick<Views, 'plain'> {
    if (notebooks === undefined) return this
    return new Views({ ...this.#ports, ...limitPorts(this.#ports, notebooks) })
  }

  /** The views as if no note had a comment. They have a catalog of their own, which is made at the first call. */
  withoutComments(): Pick<Views, 'page'> {
    const ports = this.#ports
    this.#uncommented ??= new Views({ ...ports, uncommented: new UncommentedNotes(ports) })
    return this.#uncommented
  }

  /** `locate`: the id of a note, or the key of a query's row, whose position is wanted. */
  async page(
    request: ViewRequest,
    offset: number,
    limit: number,
    locate?: string,
  ): Promise<ViewResult> {
    if (isQuery(request)) {
      const query = await this.#getOrEvaluate(this.#queries, request, async () =>
        showQuery(await this.#query(request), this.#catalog),
      )
      const page = { ...queryPage(query, this.#catalog, offset, limit), ...this.#cutFor(request) }
      if (locate === undefined) return page
      return { ...page, located: query.rows.findIndex(({ key }) => key === locate) }
    }
    const view = await this.#openView(request)
    const page = { ...(await this.#finish(pageOf(view, offset, limit))), ...this.#cutFor(request) }
    if (locate === undefined) return page
    const files = view.found?.selection.files ?? []
    const located = files.findIndex(({ target }) => target.kind === 'note' && target.id === locate)
    return { ...page, located }
  }

  /** The rows of these notes, whether or not the view lists them. A note that is in Trash or deleted has none. */
  async rows(request: ViewRequest, ids: readonly NoteId[]): Promise<readonly ViewRow[]> {
    // A query's row may come from any of its clauses, so a note that it does not list has none.
    if (isQuery(request)) return []
    const view = await this.#openView(request)
    if (view.found === null) return []
    const files = ids.flatMap((id) => this.#catalog.note(id) ?? [])
    const found = { ...view.found, selection: { ...view.found.selection, files } }
    return (await this.#finish(pageOf({ ...view, found }, 0, files.length))).rows
  }

  /** `group`: a position among the view's groups, or a group's value as JSON, which stays right when others come and go. */
  async prefill(request: ViewRequest, group?: number | string): Promise<Prefill> {
    const { head, found, environment } = await this.#openView(request)
    if (found === null) return { body: '', notebook: null }
    const at =
      typeof group === 'string'
        ? head.groups.findIndex(({ value }) => JSON.stringify(value) === group)
        : group
    const value = at === undefined ? undefined : found.selection.groups[at]?.value
    const prefill = prefillFor(found.plan, environment, value, found.selection)
    return at === -1 ? { ...prefill, isGroupGone: true } : prefill
  }

  async plain(request: ViewRequest): Result<PlainView> {
    await this.#update(request)
    const self = request.this
    if (self !== undefined && 'note' in self && this.#ports.notes.note(self.note) === null)
      return fail(noSuchNote)
    if (isQuery(request)) {
      if (request.view !== undefined)
        return failWith('invalid-view', noSuchView(request.view).message)
      const table = await this.#query(request)
      if (!table.ok) return failWith('invalid-view', describeProblem(table.error))
      return ok({ ...plainQuery(table.value), ...this.#cutFor(request) })
    }
    const view = await this.#evaluate(request, 'script')
    const result = await this.#finish(plainView(view))
    if (result.ok) return ok({ ...result.value, ...this.#cutFor(request) })
    const { index, views } = view.head
    if (index >= 0 || views.length === 0)
      return failWith('invalid-view', describeProblem(result.error))
    const names = listOf(
      views.map(({ name }) => quoteName(shorten(name))),
      namedViewsMax,
    )
    return failWith('invalid-view', `${result.error.message} The base has ${englishOf(names)}.`)
  }

  /** The most frequent first: in the rows of this view, and then in all notes. */
  async properties(request: ViewRequest | null): Promise<readonly UsedProperty[]> {
    const rows =
      request === null ? [] : ((await this.#openView(request)).found?.selection.files ?? [])
    const inRows = new Map<string, number>()
    const countInRows = (name: string): number => inRows.get(name.toLowerCase()) ?? 0
    for (const { properties } of rows) {
      for (const [name] of properties.entries) inRows.set(name.toLowerCase(), countInRows(name) + 1)
    }
    await this.#catalog.update(false)
    const used = new Map<string, { name: string; values: Value[] }>()
    for (const { properties } of this.#catalog.files) {
      for (const [name, value] of properties.entries) {
        const key = name.toLowerCase()
        const property = used.get(key) ?? { name, values: [] }
        used.set(key, property)
        property.values.push(value)
      }
    }
    return Array.from(used.values(), ({ name, values }) => ({
      name,
      type: commonType(values) ?? ('text' as const),
      count: values.length,
    })).sort((a, b) => countInRows(b.name) - countInRows(a.name) || b.count - a.count)
  }

  #cutFor(request: ViewRequest): Pick<ViewResult, 'cutNotes'> {
    if (request.language === 'inline') return {}
    const lists: CutList[] = /tag|#/i.test(request.source) ? ['tags'] : []
    if (request.language === 'dataview') lists.push('fields')
    if (isQuery(request) && readsTasks(request)) lists.push('tasks')
    const cutNotes = lists.length === 0 ? [] : this.#catalog.cutNotes(lists)
    return cutNotes.length === 0 ? {} : { cutNotes }
  }

  async #update(request: ViewRequest): Promise<void> {
    await this.#catalog.update(/backlinks|inlinks/i.test(request.source))
    if (this.#readsDoneDays(request)) await this.#catalog.readDoneDays()
  }

  /** They take the history of notes, which most queries can do without. A placeholder or a property may hold any instruction. */
  #readsDoneDays(request: ViewRequest): boolean {
    const { language, source } = request
    if (language !== 'tasks') return readsTasks(request) && /completion/i.test(source)
    const { self } = this.#environment(request)
    const hasMore = self?.properties.entries.has('TQ_extra_instructions') === true
    return hasMore || /(?<!not )done|\{\{query\.file\.property/i.test(source)
  }

  async #openView(request: ViewRequest): Promise<OpenView> {
    const view = await this.#getOrEvaluate(this.#open, request, () => this.#evaluate(request))
    // A note may have been edited since its row was found, which must not lie in the future of its cells.
    return { ...view, environment: { ...view.environment, now: this.#now() } }
  }

  async #getOrEvaluate<View>(
    kept: Kept<View>,
    request: ViewRequest,
    evaluate: () => Promise<View>,
  ): Promise<View> {
    await this.#update(request)
    if (this.#version !== this.#catalog.version) {
      this.#open.clear()
      this.#queries.clear()
    }
    this.#version = this.#catalog.version
    // A note may have dozens, which would push out the rows that cost something.
    if (request.language === 'inline') return evaluate()
    const key = JSON.stringify([
      request.language,
      request.source,
      request.view,
      request.this,
      request.search,
    ])
    const known = kept.get(key)
    const at = Date.parse(this.#ports.now())
    if (known !== undefined && Math.abs(at - known.at) < openMsMax) return known.view
    const view = evaluate()
    kept.set(key, { at, view })
    const [oldest = ''] = kept.keys()
    if (kept.size > openViewsMax) kept.delete(oldest)
    return view
  }

  #evaluate(request: ViewRequest, reader: 'window' | 'script' = 'window'): Promise<OpenView> {
    return this.#finish(openView(request, this.#environment(request), reader))
  }

  async #query(request: ViewRequest): Promise<QueryOutcome> {
    const { language, source } = request
    if (readsTasks(request)) await this.#catalog.readMissingTasks()
    let run = language === 'inline' ? runInline : runQuery
    if (language === 'tasks')
      run = (await import('../../logic/evaluator/tasks/run-tasks.ts')).runTasks
    return this.#finish(run(source, this.#environment(request)))
  }

  #environment({ this: given }: ViewRequest): Environment {
    const vault = this.#catalog
    const self = given && ('note' in given ? vault.note(given.note) : vault.attachment(given.file))
    return { vault, self: self ?? null, now: this.#now() }
  }

  #now(): DateValue {
    return fromEpoch(Date.parse(this.#ports.now()))
  }

  #finish<Result>(work: Work<Result>): Promise<Result> {
    return runStepsInSlices(work, this.#ports.slices())
  }
}

/**
 * Hides the notes outside some notebooks from a catalog, so that no link, count or error of a view can reach them.
 * Attachments are in no notebook, so only the files of canvases and view specs stay.
 */
function limitPorts(ports: CatalogPorts, notebooks: readonly string[]): CatalogPorts {
  const { notes, attachments } = ports
  const note = (id: NoteId) => {
    const found = notes.note(id)
    return allowsNote(notebooks, found) ? found : null
  }
  const ids = () => [...notes.ids()].filter((id) => note(id) !== null)
  return {
    ...ports,
    isTemporary: true,
    notes: { ...notes, note, ids },
    attachments: {
      names: attachments.names,
      dataFiles: attachments.dataFiles,
      records: () => ids().flatMap((id) => attachments.dataFiles.of(id) ?? []),
    },
  }
}
