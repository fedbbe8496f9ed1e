import { foldCase } from '../../../src-shared/basics/fold.ts'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import { runSteps, type Steps } from '../../../src-shared/basics/time-slices.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { addressOf, type FileRecord, sourceOf } from '../../../src-shared/files/file.ts'
import { type FileMatch, FileNames, linksIn } from '../../../src-shared/files/links.ts'
import { resolveInFolder } from '../../../src-shared/markdown/paths.ts'
import { manifestName, portablePath } from '../../../src-shared/notes/file-names.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { type ExportedNote, type ExportPath, foldersOf, originPath } from './export-paths.ts'

export interface ExportedFile {
  /** Path inside the export. */
  readonly path: string
  readonly file: FileRecord
}

/**
 * Chooses the export paths of attachments. An imported file returns to its original path. A file added in Quire goes where the
 * links to it point, so that other programs find it; it is repeated if notes in several folders link to it.
 *
 * If two files want one path, an imported file wins, then the file linked first. The other is stored under its full address.
 * The manifest maps the paths back to names, and `ExportLinks` changes the links that no longer fit.
 *
 * @param pinned The address of the file that stays at each path, whatever its name.
 */
export function exportFiles(
  notes: readonly ExportPath<ExportedNote>[],
  records: Iterable<FileRecord>,
  pinned: ReadonlyMap<string, string> = new Map(),
): readonly ExportedFile[] {
  return runSteps(exportFilesInSteps(notes, records, pinned))
}

export function* exportFilesInSteps(
  notes: readonly ExportPath<ExportedNote>[],
  records: Iterable<FileRecord>,
  pinned: ReadonlyMap<string, string> = new Map(),
): Steps<readonly ExportedFile[]> {
  const files = [...records].filter(({ state }) => state === 'active').sort(byAddress)
  if (files.length === 0) return []
  const locations = new AssignedPaths()
  for (const { path } of notes) {
    locations.reserve(path)
    yield
  }
  const addressed = new Map(pinned.size === 0 ? [] : files.map((file) => [addressOf(file), file]))
  for (const [path, address] of pinned) {
    const file = addressed.get(address)
    if (file !== undefined) locations.claim(path, file)
  }
  const kept = new Set(locations.all.map(({ file }) => file))
  const imported = files.filter((file) => keepsPath(file) && !locations.has(file))
  const added = files.filter((file) => !keepsPath(file))
  const displaced: FileRecord[] = []
  for (const file of imported) {
    if (!locations.put(file.path, file)) displaced.push(file)
    yield
  }
  for (const file of displaced) locations.putSomewhere(file)
  const names = new FileNames(files)
  for (const { path, note } of notes) {
    for (const { link, path: written, file, isFormer } of filesIn(note, names)) {
      const place = pinned.get(written) === addressOf(file) ? written : file.path
      const isFound = names.isUniqueName(link) || isWikiPathTo(place, link)
      if (isFormer || file.hasOwnPlace || hasOriginalPaths(path, note, file)) continue
      if (isFound && (isImported(file) || kept.has(file))) continue
      const location = resolveInFolder(folderOf(path), written.normalize())
      if (location !== null) locations.put(location, file)
    }
    yield
  }
  for (const file of added) {
    if (!locations.has(file)) locations.putSomewhere(file)
    yield
  }
  return locations.all
}

/** The files that these notes link to. */
export function filesLinkedFrom(
  notes: readonly Linking[],
  records: Iterable<FileRecord>,
): readonly FileRecord[] {
  const names = new FileNames([...records].filter(({ state }) => state === 'active'))
  return [...new Set(notes.flatMap((note) => filesIn(note, names).map(({ file }) => file)))]
}

/** For each file that a link in these notes finds only by a former path: the former paths that such links mean. */
export function* formerlyLinkedInSteps(
  notes: readonly Linking[],
  records: Iterable<FileRecord>,
): Steps<ReadonlyMap<FileRecord, ReadonlySet<string>>> {
  const names = new FileNames(records)
  const linked = new Map<FileRecord, Set<string>>()
  for (const note of notes) {
    for (const { file, link, isFormer } of filesIn(note, names)) {
      if (!isFormer) continue
      const { beforeChanges: _before, formerPaths = [], ...record } = file
      const formerly = new FileNames(formerPaths.map((path) => ({ ...record, path })))
      const path = formerly.find(link, homeOfNote(note.origin))?.path
      if (path !== undefined) linked.set(file, (linked.get(file) ?? new Set<string>()).add(path))
    }
    yield
  }
  return linked
}

function keepsPath(file: FileRecord): boolean {
  return isImported(file) || file.hasOwnPlace === true
}

function isImported({ source }: FileRecord): boolean {
  return source !== ''
}

/** True if note and file keep their original paths, so that the link works as it did before the import. */
export function hasOriginalPaths(path: string, note: ExportedNote, file: FileRecord): boolean {
  const source = sourceOf(note.origin?.imported.source ?? '')
  return originPath(note) === path && file.source === source && isImported(file)
}

/** Whether the link is a wiki link with this whole path. Such a link works from every folder. */
export function isWikiPathTo(path: string, link: string): boolean {
  return link.normalize().replace('[[ ', '[[') === `[[${path.normalize()}]]`
}

type Linking = Pick<ExportedNote, 'body' | 'origin' | 'fileLinks' | 'dataKind'>

function filesIn(note: Linking, names: FileNames): readonly (FileMatch & { link: string })[] {
  const links = note.fileLinks ?? linksOfText(note, names)
  const home = homeOfNote(note.origin)
  return links.flatMap((link) => {
    const match = names.match(link, home)
    return match === null ? [] : { ...match, link }
  })
}

function linksOfText({ body, dataKind }: Linking, names: FileNames): readonly string[] {
  const markdown = asMarkdown(dataKind ?? null, body)
  return names.mayBeLinkedFrom(markdown) ? linksIn(markdown) : []
}

/** The paths assigned so far in the export. */
class AssignedPaths {
  readonly #used = new Set([foldCase(manifestName)])
  readonly #folders = new Set<string>()
  readonly #files = new Map<string, ExportedFile>()
  readonly #placed = new Set<FileRecord>()

  /** For a note. */
  reserve(path: string): void {
    const key = foldCase(path)
    this.#used.add(key)
    for (const folder of foldersOf(key)) this.#folders.add(folder)
  }

  get all(): readonly ExportedFile[] {
    return [...this.#files.values()].sort((a, b) => (a.path < b.path ? -1 : 1))
  }

  has(file: FileRecord): boolean {
    return this.#placed.has(file)
  }

  /** False if a note, a folder or another file has the path, or if some system rejects it. */
  put(path: string, file: FileRecord): boolean {
    return portablePath(path) === path && this.claim(path, file)
  }

  claim(path: string, file: FileRecord): boolean {
    const key = foldCase(path)
    const there = this.#files.get(key)
    if (this.#used.has(key) || (there !== undefined && there.file !== file)) return false
    const folders = foldersOf(key)
    const isFile = (folder: string) => this.#used.has(folder) || this.#files.has(folder)
    if (this.#folders.has(key) || folders.some(isFile)) return false
    for (const folder of folders) this.#folders.add(folder)
    if (there === undefined) this.#files.set(key, { path, file })
    this.#placed.add(file)
    return true
  }

  putSomewhere(file: FileRecord): void {
    if (this.claim(portablePath(file.path), file)) return
    const address = portablePath(addressOf(file))
    for (let number = 1; ; number++) {
      const path = number === 1 ? address : `${number}/${address}`
      if (this.claim(path, file)) return
    }
  }
}

function byAddress(a: FileRecord, b: FileRecord): number {
  return addressOf(a) < addressOf(b) ? -1 : 1
}
