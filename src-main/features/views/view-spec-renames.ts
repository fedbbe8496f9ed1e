/** Works out what the rename of a notebook, a tag, a note or a file changes in view specs and queries. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { isViewSpec } from '../../../src-shared/files/media.ts'
import type { UnchangedQuery } from '../../../src-shared/ipc/links.ts'
import { pathLink, reaches, wikiLinkTo } from '../../../src-shared/links/link-spelling.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { viewSpecFenceEdits } from '../../../src-shared/views/editing/view-spec-texts.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { type DataFile, isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import { planTexts } from '../../core/attachments/text-files.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { namesAfter, type Renaming } from '../../core/link-index/name-changes.ts'
import { emptyPlan, type RenamePlan, type Repair } from '../../core/notes/renaming/rename-job.ts'
import { UndoTable } from '../../core/undoing/undo-table.ts'
import { eachQuery, type Query } from '../../logic/evaluator/query-names.ts'
import { queriedNames, type RenamedNames } from './queried-names.ts'

export interface ViewSpecRenamesPorts {
  readonly links: IndexedNotes
  readonly attachments: Attachments
  warn(error: unknown): void
}

interface MovedFiles {
  nameInViewSpec(name: string): string
}

/** `home` is a note's id or a file's path. A file keeps it when it becomes a note. */
type Change = (yaml: string, home: string) => string

/** The view specs of older renames can no longer be restored. */
export const restorableMax = 20

export class ViewSpecRenames {
  readonly #ports: ViewSpecRenamesPorts
  /** For each rename, the former YAML by its home and the new one. */
  readonly #former = new UndoTable<ReadonlyMap<string, string>>(restorableMax)

  constructor(ports: ViewSpecRenamesPorts) {
    this.#ports = ports
  }

  /** The link index must have been read since the start. */
  async plan(
    things: RenamedNames,
    files: MovedFiles | null,
  ): Promise<RenamePlan & { readonly unchangedQueries?: readonly UnchangedQuery[] }> {
    const { links, attachments } = this.#ports
    const { renaming, change, headingTexts } = things
    if (this.#notes().length === 0 && ![...attachments.records()].some(isViewSpec)) return emptyPlan
    const { renameInViewSpec } = await import('../../logic/evaluator/renamed-names.ts')
    const { createQueryRenamer, tellsHeadingsApart } = await import(
      '../../logic/evaluator/renamed-queries.ts'
    )
    const former = new Map<string, string>()
    if (change !== undefined) this.#former.add(keyOf(change), former)
    const renamerIn = (id?: NoteId) => {
      const ofNote = renaming && linkRenamer(renaming, id)
      return files ? (name: string) => files.nameInViewSpec(ofNote?.(name) ?? name) : ofNote
    }
    const renamedLink = renamerIn()
    const inViewSpec: Change = (yaml, home) => {
      const filed = change
        ? renameInViewSpec(yaml, change.what, (name) => nameAfterRename(name, change, isSameName))
        : yaml
      const linked = renamedLink ? renameInViewSpec(filed, 'note', renamedLink) : filed
      // An undo moves the notes back first, which may restore the links.
      if (filed !== yaml) for (const after of [filed, linked]) former.set(`${home}\n${after}`, yaml)
      return linked
    }
    let renameQuery: ReturnType<typeof createQueryRenamer> | undefined
    const unchangedQueries: UnchangedQuery[] = []
    const plan = await this.#plan(inViewSpec, (query, id) => {
      renameQuery ??= createQueryRenamer(queriedNames(links, things))
      const { source, isReported } = renameQuery(query, renamerIn(id) ?? String)
      const noteTitle = links.notes.note(id)?.title ?? ''
      if (isReported || (headingTexts && tellsHeadingsApart(query, ...headingTexts)))
        unchangedQueries.push({ noteId: id, noteTitle, source })
      if (source !== query.source) former.set(`${id}\n${source}`, query.source)
      return source
    })
    return { ...plan, unchangedQueries }
  }

  planMerging(renaming: Renaming) {
    return this.plan({ renaming }, null)
  }

  /** Takes a rename back in the view specs and queries that have not changed since. The reverse rename would not undo a merge. */
  async planRestoring(change: NameChange): Promise<RenamePlan> {
    const former = this.#former.take(keyOf(change))
    const restore: Change = (source, home) => former?.get(`${home}\n${source}`) ?? source
    return former?.size ? this.#plan(restore, ({ source }, id) => restore(source, id)) : emptyPlan
  }

  #notes() {
    return [...this.#ports.links.index.all()].filter(({ text }) => text?.hasBase)
  }

  async #plan(change: Change, inQuery: (query: Query, id: NoteId) => string): Promise<RenamePlan> {
    const { links, attachments, warn } = this.#ports
    await attachments.conversion.awaitDue(isViewSpec)
    const slice = links.slices()
    const repairs: Repair[] = []
    const inNote = async (id: NoteId): Promise<void> => {
      const replacements: [string, string][] = []
      const text = (await links.notes.markdown(id)) ?? ''
      for (const query of eachQuery(text)) {
        const after = inQuery(query, id)
        if (after !== query.source) replacements.push([query.source, after])
      }
      viewSpecFenceEdits(text, (yaml) => {
        const after = change(yaml, id)
        if (after !== yaml) replacements.push([yaml, after])
        return yaml
      })
      if (replacements.length > 0) repairs.push({ kind: 'bases', id, replacements })
    }
    for (const { names } of this.#notes()) {
      await inNote(names.id).catch(warn)
      await slice()
    }
    const inViewSpec = async (file: DataFile): Promise<void> => {
      const yaml = attachments.dataFiles.textOf(file) ?? ''
      const { origin } = attachments.dataWriter.metadataOf(file.note)
      const after = change(
        yaml,
        origin === null ? file.note : addressOf({ ...file, path: origin.path }),
      )
      if (after !== yaml)
        repairs.push({ kind: 'bases', id: file.note, replacements: [[yaml, after]] })
    }
    for (const file of [...attachments.dataFiles.records()]) {
      if (isViewSpec(file)) await inViewSpec(file).catch(warn)
      await slice()
    }
    const files = await planTexts(
      attachments,
      (file) => isViewSpec(file) && !isDataFile(file),
      (yaml, file) => change(yaml, addressOf(file)),
      warn,
    )
    return { changes: [], repairs, files }
  }
}

/** A link that no longer finds its note by its name gets the new one. `home`: the note of a query; a view spec's links start at the top. */
function linkRenamer(renaming: Renaming, home = ''): (name: string) => string {
  const { notes, before, after } = renaming
  const top = { id: '', source: notes[0]?.source ?? '', folder: '' }
  const from = after.get(home) ?? top
  return (name) => {
    const like = { form: 'wiki', name } as const
    const meant = before.resolve(before.get(home) ?? top, like)
    const note = meant && meant.by !== 'alias' && namesAfter(renaming, meant.note.id)
    if (!note || reaches(after, from, like, note)) return name
    if (note === meant.note && after.resolve(from, like)?.note === note) return name
    return name.includes('/')
      ? pathLink(after, from, note, { like, ending: '' })
      : wikiLinkTo(after, from, note)
  }
}

function keyOf({ what, from, to }: NameChange): string {
  return JSON.stringify([what, from, to])
}
