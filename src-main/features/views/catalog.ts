/** The notes and attachments outside the trash, as views see them. It is made at the first view, and then follows the changes. */

import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { CutList } from '../../../src-shared/basics/cut-list.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { fileKey } from '../../../src-shared/files/file.ts'
import { type FileNames, type LinkHome, linkLengthMax } from '../../../src-shared/files/links.ts'
import { deepCopy, fileLinkOfName } from '../../../src-shared/links/note-links.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { allTasksOf } from '../../core/derived/all-tasks.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { notePaths } from '../../core/link-index/note-paths.ts'
import { exportFiles } from '../../core/note-files/export-files.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import { type Link, linkPath, type Vault, type VaultFile } from '../../logic/evaluator/values.ts'
import { PeriodicNotes } from '../../logic/periodic/periodic-notes.ts'
import { hasRecords, recordsIn } from '../../logic/periodic/setting-records.ts'
import { CatalogFile, type LinkScope, targetOf } from './catalog-file.ts'
import type { UncommentedNotes } from './uncommented-notes.ts'

export interface CatalogPorts extends IndexedNotes {
  readonly attachments: Pick<Attachments, 'names' | 'records' | 'dataFiles'>
  /** The tasks of a note that were done lately. */
  doneIn(id: NoteId): Promise<readonly Record<'key' | 'uncommentedKey' | 'doneOn', string>[]>
  /** Of a text that is not in memory, in UTF-16 units. */
  storedLength(id: NoteId): number
  /** The catalog serves one request, and follows no changes. */
  readonly isTemporary?: boolean
  /** The catalog has the notes without their comments. */
  readonly uncommented?: UncommentedNotes
}

/** How many resolved links are remembered, and how long their names may be. An expression can make up any number. */
const targetsMax = 500_000
const rememberedLengthMax = 256

export class Catalog implements Vault {
  files: readonly CatalogFile[] = []
  /** Changes whenever the result of an earlier evaluation may have. */
  version = 0
  readonly #ports: CatalogPorts
  readonly #notes = new Map<NoteId, CatalogFile>()
  #attachments = new Map<string, CatalogFile>()
  readonly #linkScopes = new Map<string, LinkScope>()
  /** The fields of the notes that hold settings of daily notes. */
  readonly #settings = new Map<NoteId, FieldMap>()
  #days: PeriodicNotes | null = null
  #targetCount = 0
  /** Null: any note may have. */
  #changed: Set<NoteId> | null = null
  #namesVersion = -1
  /** The notes whose name has lost a comment, by what a link to them is written with. The index does not know those names. */
  readonly #renamed = new Map<string, CatalogFile>()
  #fileNames: FileNames | null = null
  #backlinks: ReadonlyMap<VaultFile, readonly VaultFile[]> | null = null
  readonly #lock = new Lock()

  constructor(ports: CatalogPorts) {
    this.#ports = ports
    if (ports.isTemporary) return
    ports.index.subscribe((id) => {
      if (id === null) this.#changed = null
      else this.#changed?.add(id)
    })
  }

  get days(): PeriodicNotes | null {
    this.#days ??= new PeriodicNotes('day', recordsIn(this.#settings.values()))
    return this.#days.isSet ? this.#days : null
  }

  /** A data note is a row as its file. */
  note(id: NoteId): CatalogFile | null {
    const file = this.#ports.attachments.dataFiles.of(id)
    return (file === null ? this.#notes.get(id) : this.#attachments.get(fileKey(file))) ?? null
  }

  attachment(address: string): CatalogFile | null {
    return this.#attachments.get(foldCase(address)) ?? null
  }

  /** Resolves when every change from before the call is in. Backlinks are counted ahead, in slices, only if they are needed. */
  update(needsBacklinks: boolean): Promise<void> {
    const updated = this.#lock.run(async () => {
      await this.#update()
      if (!needsBacklinks || this.#backlinks !== null) return
      const slice = this.#ports.slices()
      for (const _ of this.#countBacklinks()) await slice()
    })
    updated.catch(() => {
      this.#changed = null
    })
    return updated
  }

  /** The notes that have more of one of these than a view sees. */
  cutNotes(lists: readonly CutList[]): readonly NoteId[] {
    const isCut = (id: NoteId) =>
      this.#ports.index.get(id)?.text?.cut.some((list) => lists.includes(list))
    return [...this.#notes.keys()].filter(isCut)
  }

  /** The cache of derived data lacks the tasks of very long texts. */
  async readMissingTasks(): Promise<void> {
    const slice = this.#ports.slices()
    for (const [id, file] of this.#notes) {
      const { annotations } = file
      if (annotations.tasks !== null) continue
      const tasks = deepCopy(allTasksOf((await this.#ports.notes.text(id)) ?? ''))
      if (file.annotations === annotations) file.annotations = { ...annotations, tasks }
      await slice()
    }
  }

  /** Gives the tasks that were done lately their days. */
  async readDoneDays(): Promise<void> {
    await this.readMissingTasks()
    const { doneIn, uncommented, slices } = this.#ports
    const slice = slices()
    for (const [id, file] of this.#notes) {
      if (file.annotations.tasks?.length === 0) continue
      await slice()
      const done = await doneIn(id)
      const days = new Map(
        done.map((task) => [uncommented ? task.uncommentedKey : task.key, task.doneOn]),
      )
      const { tasks } = file.annotations
      if (!tasks?.some(({ key, doneOn }) => doneOn !== days.get(key))) continue
      const dated = tasks.map((task) => ({ ...task, doneOn: days.get(task.key) }))
      file.annotations = { ...file.annotations, tasks: dated }
      this.version++
    }
  }

  resolve(link: Link): CatalogFile | null {
    const from = link.from as CatalogFile | null
    if (link.name === '' || (from !== null && this.#renamed.get(link.name) === from)) return from
    const linkScope = from?.linkScope ?? this.#linkScopeAt('', '', homeOfNote(null))
    const targets = linkScope.targets[link.form]
    const known = targets.get(link.name)
    if (known !== undefined) return known
    const target = this.#find(link, linkScope)
    if (++this.#targetCount > targetsMax) this.#forgetTargets()
    if (link.name.length <= rememberedLengthMax) targets.set(link.name, target)
    return target
  }

  backlinks(file: VaultFile): readonly VaultFile[] {
    if (this.#backlinks === null) Array.from(this.#countBacklinks())
    return this.#backlinks?.get(file) ?? []
  }

  /** Both counters only grow. */
  get #currentNamesVersion(): number {
    return this.#ports.index.namesVersion + (this.#ports.uncommented?.namesVersion ?? 0)
  }

  async #update(): Promise<void> {
    const { index, attachments, slices } = this.#ports
    const changed = this.#changed
    this.#changed = new Set()
    // The index's own reading is quick once it is current, and fills the cache of derived data in batches when it is not.
    await index.read()
    const slice = slices()
    const ids =
      changed ??
      new Set([...this.#notes.keys(), ...this.#settings.keys(), ...this.#ports.notes.ids()])
    const hasNewRows = await this.#readNotes(ids, slice)
    const isRenamed = hasNewRows || this.#namesVersion !== this.#currentNamesVersion
    const areFilesNew = this.#fileNames !== attachments.names
    if (isRenamed || areFilesNew) this.version++
    if (isRenamed) await this.#nameNotes(slice)
    if (areFilesNew) this.#readAttachments()
    if (!isRenamed && !areFilesNew) return
    this.#forgetTargets()
    this.#backlinks = null
    this.#sort()
  }

  /** Returns whether notes came or went. */
  async #readNotes(ids: Iterable<NoteId>, slice: Slice): Promise<boolean> {
    const { notes, index, uncommented } = this.#ports
    let hasNewRows = false
    for (const id of ids) {
      const names = index.names.get(id)
      const asked = names === undefined || names.dataKind !== undefined ? null : notes.facts(id)
      const facts = asked instanceof Promise ? await asked : asked
      const clean = names && facts && uncommented ? await uncommented.read(names) : null
      const note = notes.note(id)
      this.#readSettings(id, note?.fields ?? {})
      const known = this.#notes.get(id)
      if (facts === null || note === null || note.trashed) {
        hasNewRows = this.#notes.delete(id) || hasNewRows
        this.version++
        continue
      }
      const file = known ?? new CatalogFile({ kind: 'note', id })
      this.#notes.set(id, file)
      hasNewRows ||= known === undefined
      const length = clean?.length ?? note.text?.length ?? this.#ports.storedLength(id)
      const change = file.setContent(note, clean?.facts ?? facts, length)
      if (change === 'links') this.#backlinks = null
      const { source = '', folder = '' } = index.names.get(id) ?? {}
      const linkScope = this.#linkScopeAt(source, folder, homeOfNote(note.origin))
      if (change !== 'nothing' || linkScope !== file.linkScope) this.version++
      file.linkScope = linkScope
      const pause = slice()
      if (pause !== null) await pause
    }
    return hasNewRows
  }

  #readSettings(id: NoteId, fields: FieldMap): void {
    if (isSameValue(fields, this.#settings.get(id))) return
    if (hasRecords(fields)) this.#settings.set(id, fields)
    else if (!this.#settings.delete(id)) return
    this.#days = null
    this.version++
  }

  async #nameNotes(slice: Slice): Promise<void> {
    const { index } = this.#ports
    this.#namesVersion = this.#currentNamesVersion
    const paths = notePaths(this.#ports)
    const renamed = this.#ports.uncommented?.renamed()
    this.#renamed.clear()
    for (const [id, file] of this.#notes) {
      const names = index.names.get(id)
      const path = paths.get(id)
      const other = renamed?.get(id)
      if (names !== undefined && other !== undefined) {
        file.setNames({ ...names, name: other.name }, other.path)
        this.#renamed.set(linkPath(file), file)
      } else if (names !== undefined && path !== undefined) file.setNames(names, path)
      const pause = slice()
      if (pause !== null) await pause
    }
  }

  #readAttachments(): void {
    const { attachments } = this.#ports
    const before = this.#attachments
    this.#fileNames = attachments.names
    this.#attachments = new Map()
    for (const { file: record, path } of exportFiles([], attachments.records())) {
      const file = before.get(fileKey(record)) ?? new CatalogFile(targetOf(record))
      file.setRecord(record, path)
      file.linkScope = this.#linkScopeAt(record.source, file.folder, {
        source: record.source,
        folder: file.folder,
      })
      this.#attachments.set(fileKey(record), file)
    }
  }

  /** The former order comes first, which makes the sort linear after a small change. */
  #sort(): void {
    const present = new Set([...this.#notes.values(), ...this.#attachments.values()])
    const kept = this.files.filter((file) => present.delete(file))
    this.files = [...kept, ...present]
      .filter(({ path }) => path !== '')
      .sort((a, b) => compareCodeUnits(a.nameKey, b.nameKey) || compareCodeUnits(a.path, b.path))
  }

  #linkScopeAt(source: string, folder: string, home: LinkHome): LinkScope {
    const key = [source, folder, home.source, home.folder].join('\n')
    const known = this.#linkScopes.get(key)
    const linkScope = known ?? {
      source,
      folder,
      home,
      targets: { wiki: new Map(), markdown: new Map() },
    }
    if (known === undefined) this.#linkScopes.set(key, linkScope)
    return linkScope
  }

  #forgetTargets(): void {
    this.#targetCount = 0
    for (const { targets } of this.#linkScopes.values()) {
      targets.wiki.clear()
      targets.markdown.clear()
    }
  }

  /** As in a note's text: an attachment goes before a note, unless the link has a note's ending. */
  #find({ form, name }: Link, { source, folder, home }: LinkScope): CatalogFile | null {
    if (name.length > linkLengthMax) return null
    const { index, attachments } = this.#ports
    const id = index.names.resolve({ id: '', source, folder }, { form, name })?.note.id
    const note =
      id === undefined ? (this.#renamed.get(splitNoteEnding(name).stem) ?? null) : this.note(id)
    if (note !== null && splitNoteEnding(name).ending !== '') return note
    const record = attachments.names.find(fileLinkOfName({ form, name }), home)
    return (record && this.#attachments.get(fileKey(record))) ?? note
  }

  /** Yields after each file. */
  *#countBacklinks(): Generator<void> {
    const backlinks = new Map<VaultFile, VaultFile[]>()
    for (const file of this.files) {
      for (const link of file.links) {
        const target = this.resolve(link)
        if (target === null || target === file) continue
        const sources = backlinks.get(target) ?? []
        if (sources.at(-1) !== file) sources.push(file)
        backlinks.set(target, sources)
      }
      yield
    }
    this.#backlinks = backlinks
  }
}
