import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { runSteps, type Steps } from '../../../src-shared/basics/time-slices.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import {
  byTarget,
  eachTarget,
  type FileMatch,
  FileNames,
  fileLinkOf,
  homeOf,
  linkTo,
  targetEdit,
  targetOf,
} from '../../../src-shared/files/links.ts'
import { noteInLink, noteScheme } from '../../../src-shared/ipc/note-link.ts'
import { destinationSource, fileLinkSource } from '../../../src-shared/links/link-spelling.ts'
import { encodeDestination, fragmentStart } from '../../../src-shared/markdown/destination.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { isFileValue } from '../../../src-shared/markdown/link.ts'
import { allLinksOf, eachLink, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import {
  exactPath,
  isDotted,
  nameKey,
  pathFrom,
  pathRanking,
  resolveInFolder,
} from '../../../src-shared/markdown/paths.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { type ExportedFile, hasOriginalPaths, isWikiPathTo } from './export-files.ts'
import { ExportNames, type SavedFile } from './export-names.ts'
import type { ExportedNote, ExportPath } from './export-paths.ts'

/** One link, as the export writes it and as the note has it: its target, or the whole link if the note has `<quire-note:ID>`. */
export type ChangedLink = [written: string, original: string]

const noteAddress = new RegExp(`${noteScheme}:`, 'i')

/** Changes the links that would lead to something else, or to nothing, in another editor. All other text stays as it is. */
export class ExportLinks {
  readonly #inQuire: FileNames
  readonly #inExport: FileNames
  readonly #notes: readonly ExportPath<ExportedNote>[]
  #knownNames: ExportNames | undefined
  readonly #filePaths: ReadonlyMap<FileRecord, string>
  readonly #notePaths: ReadonlyMap<NoteId, string>

  constructor(notes: readonly ExportPath<ExportedNote>[], files: readonly ExportedFile[]) {
    this.#notePaths = new Map([
      ...notes.map(({ path, note }) => [note.id, path] as const),
      ...files.flatMap(({ path, file }) =>
        file.note === undefined ? [] : [[file.note, path] as const],
      ),
    ])
    this.#notes = notes
    this.#filePaths = new Map(files.map(({ path, file }) => [file, path]))
    this.#inQuire = new FileNames(this.#filePaths.keys())
    this.#inExport = new FileNames(
      files.map(({ path, file }) => ({
        ...file,
        source: '',
        path,
        formerPaths: [],
        beforeChanges: undefined,
      })),
    )
  }

  /** Made at the first link, because it reads every note. */
  get #names(): ExportNames {
    this.#knownNames ??= runSteps(ExportNames.of(this.#notes))
    return this.#knownNames
  }

  /** Does in steps what `textOf` would do at once for the first text with a link. */
  *prepareFor({ body }: ExportedNote): Steps<void> {
    if (/[[<]/.test(body)) this.#knownNames ??= yield* ExportNames.of(this.#notes)
  }

  /** The text to export, and what `withOriginalLinks` needs to undo the changes. */
  textOf(exported: ExportPath<ExportedNote>): { text: string; links: ChangedLink[] } {
    const { body, dataKind } = exported.note
    if (dataKind !== undefined) return { text: body, links: [] }
    const hasAddress = noteAddress.test(body)
    const mayChange =
      hasAddress ||
      (body.includes('[') && this.#names.isAnyDiffering) ||
      this.#inQuire.mayBeLinkedFrom(body)
    if (!mayChange) return { text: body, links: [] }
    const links = exported.note.parsedLinks ?? allLinksOf(body)
    const autolinks = hasAddress ? this.#autolinkEdits(exported) : []
    const edits = [...autolinks]
    const written = new Map<number, string>()
    const changed = new Set<string>()
    for (const link of eachTarget(links)) {
      const target = link.isExternal
        ? this.#toNote(link, exported.path)
        : (this.#toFile(link, exported) ?? this.#toName(link, exported))
      if (target === null) continue
      edits.push(targetEdit(link, target))
      written.set(targetOf(link).from, target)
      const [after, before] = changeOf(body, link, target)
      if (after !== before) changed.add(after)
    }
    if (edits.length === 0) return { text: body, links: [] }
    for (const { insert } of autolinks) changed.add(insert)
    // Links that were written like a changed one are listed too, to tell them apart.
    const all = eachTarget(links)
      .flatMap((link) => {
        const { from } = targetOf(link)
        return pairsOf(body, link, written.get(from), hasAddress)
          .filter(([after]) => changed.has(after))
          .map((pair) => ({ from, pair }))
      })
      .toArray()
    for (const { from, to, insert } of autolinks)
      all.push({ from, pair: [insert, body.slice(from, to)] })
    return {
      text: applyEdits(body, edits),
      links: all.sort((a, b) => a.from - b.from).map(({ pair }) => pair),
    }
  }

  /**
   * The inverse of `textOf`, for a text that another program has saved. The links of `seen`, which it started from, get back what they were.
   * A new one means the note whose file it leads to.
   */
  noteTextOf(
    text: string,
    saved: SavedFile,
    seen: { readonly text: string; readonly links: readonly ChangedLink[] },
  ): { text: string; links: ChangedLink[] } {
    const links = [...seen.links]
    if (text.includes('[') && this.#names.isAnyDiffering) {
      const known = new Set(eachLink(seen.text).map(recordedTarget))
      for (const [, original] of links) known.delete(original)
      for (const [written] of links) known.add(written)
      for (const link of eachTarget(eachLink(text))) {
        const written = targetOf(link).text
        const original = known.has(written) ? null : this.#fromName(link, saved)
        if (original !== null) links.push([written, original])
      }
    }
    return { text: withOriginalLinks(text, links), links }
  }

  #fromName(link: MarkdownLink, saved: SavedFile): string | null {
    if (link.isExternal || this.#inExport.resolve(link, homeOf('', saved.path))) return null
    const path = this.#names.missedName(link, saved)
    if (path === null || link.kind === 'wiki') return path
    return destinationSource(path, link.isAngled) + fragmentOf(link)
  }

  #toNote({ destination, isAngled, kind }: MarkdownLink, from: string): string | null {
    const [address = '', ...fragment] = destination.split('#')
    const path = this.#pathOfNote(address, from)
    if (path === null) return null
    const target = kind === 'html' ? quotable(path) : encodeDestination(path, isAngled)
    return [target.replaceAll('|', '%7C'), ...fragment].join('#')
  }

  #toName(link: MarkdownLink, exported: ExportPath<ExportedNote>): string | null {
    const path = this.#names.missedPath(link, exported)
    if (path === null) return null
    const relative = relativePath(exported.path, path)
    if (link.kind === 'wiki') {
      const name = isDotted(link.path) ? exactPath(relative) : path
      return /[[\]#]/.test(name) ? null : name.replace(/\.md$/, '')
    }
    const target = link.path.startsWith('./') ? exactPath(relative) : relative
    return encodeDestination(target, link.isAngled) + fragmentOf(link)
  }

  /** Relative to the note at `from`. Null if the address names no note of this export. */
  #pathOfNote(address: string, from: string): string | null {
    const id = noteInLink(address)
    if (id === null) return null
    const path = this.#notePaths.get(presentId(id, (each) => this.#notePaths.has(each)))
    return path === undefined ? null : relativePath(from, path)
  }

  /** A path cannot stand between `<` and `>`, so `<quire-note:ID>` becomes a link with the note's name. */
  #autolinkEdits({ path: from, note: { body } }: ExportPath<ExportedNote>): Edit[] {
    const edits: Edit[] = []
    parseMarkdown(body).iterate({
      enter: (node) => {
        if (node.name !== 'Autolink') return node.name !== 'Link' && node.name !== 'Image'
        const path = this.#pathOfNote(body.slice(node.from + 1, node.to - 1), from)
        if (path === null) return false
        const label = fileNameOf(path)
          .replace(/\.\w+$/, '')
          .replace(/[[\]`$%^]/g, '\\$&')
        edits.push({ from: node.from, to: node.to, insert: `[${label}](${linkTo(path)})` })
        return false
      },
    })
    return edits
  }

  #toFile(link: MarkdownLink, { path, note }: ExportPath<ExportedNote>): string | null {
    const match = this.#inQuire.match(fileLinkOf(link), homeOfNote(note.origin))
    if (match === null) return null
    const { file } = match
    const home = homeOf('', path)
    const found = this.#inExport.resolve(link, home)
    if (found?.hash === file.hash) {
      if (this.#inExport.isUniqueName(fileLinkOf(link))) return null
      // Other programs need the exact path, unless the link works as it did before the import.
      const isAsBefore =
        found.path === file.path &&
        hasOriginalPaths(path, note, file) &&
        !fitsFormerPath(match, home.folder)
      const written = resolveInFolder(home.folder, match.path)?.normalize()
      if (isAsBefore || found.path.normalize() === written) return null
      if (isWikiPathTo(found.path, fileLinkOf(link))) return null
    }
    const target = relativePath(path, this.#filePaths.get(file) ?? '')
    if (link.kind !== 'wiki') return quotable(target) + match.rest
    const wikiName = /[[\]|#]/.test(target) ? quotable(target) : target
    const name = isFileValue(link) ? fileLinkSource(link, target) : wikiName
    // A wiki link tries the root first, where another file may have that path.
    return this.#inExport.find(`[[${name}]]`, home)?.hash === file.hash ? name : `./${name}`
  }
}

/** Whether the link was written for a place that its file has left. A move does not rewrite the links in Trash, for example. */
function fitsFormerPath({ file, path: written }: FileMatch, folder: string): boolean {
  const ranking = pathRanking(nameKey(written), nameKey(folder), 'folder-first')
  const rankOf = (path: string): number => ranking(nameKey(path)) ?? Number.POSITIVE_INFINITY
  return (file.formerPaths ?? []).some((former) => rankOf(former) < rankOf(file.path))
}

/** Sets file values apart from links with the same words, which may mean a note. */
const valueMark = ': '

function recordedTarget(link: MarkdownLink): string {
  return (isFileValue(link) ? valueMark : '') + targetOf(link).text
}

/** `written`: the link's new target, if any. An autolink may come out the same as a whole link, so `withWhole` lists that too. */
function pairsOf(
  body: string,
  link: MarkdownLink,
  written: string | undefined,
  withWhole: boolean,
): readonly ChangedLink[] {
  const pair = changeOf(body, link, written ?? targetOf(link).text)
  if (!withWhole || link.kind !== 'markdown' || link.isInFrontMatter) return [pair]
  const edits = written === undefined ? [] : [targetEdit(link, written)]
  const moved = edits.map((each) => ({
    ...each,
    from: each.from - link.from,
    to: each.to - link.from,
  }))
  const whole = applyEdits(body.slice(link.from, link.to), moved)
  return [pair, [whole, whole]]
}

/** A file value that gets quotes for the export is recorded whole, so that it loses them again. */
function changeOf(body: string, link: MarkdownLink, written: string): ChangedLink {
  if (!isFileValue(link)) return [written, recordedTarget(link)]
  const source = body.slice(link.from, link.to)
  const { insert } = targetEdit(link, written)
  const isRequoted = written !== link.path && insert.startsWith('"') && !/^["']/.test(source)
  return isRequoted ? [insert, source] : [valueMark + written, recordedTarget(link)]
}

/** With the quotes, in front matter. */
function wholeSpanOf({ from, to, quote }: MarkdownLink): Span {
  return typeof quote === 'string' ? { from: from - 1, to: to + 1 } : { from, to }
}

function fragmentOf({ destination }: MarkdownLink): string {
  return destination.slice(fragmentStart(`${destination}#`))
}

function relativePath(from: string, to: string): string {
  return pathFrom(folderOf(from), to)
}

/** A target that may also stand in an HTML attribute. */
function quotable(path: string): string {
  return linkTo(path).replaceAll("'", '%27')
}

/** Undoes the changes of an export, also in a text that was edited since. */
export function withOriginalLinks(text: string, links: readonly ChangedLink[]): string {
  if (links.length === 0) return text
  const originals = new Map<string, string[]>(links.map(([written]) => [written, []]))
  for (const [written, original] of links.toReversed()) originals.get(written)?.push(original)
  const originalOf = (written: string): string => {
    const left = originals.get(written) ?? []
    return (left.length > 1 ? left.pop() : left[0]) ?? written
  }
  const mayBeChanged = (link: MarkdownLink): boolean => {
    const { from, to } = wholeSpanOf(link)
    return originals.has(recordedTarget(link)) || originals.has(text.slice(from, to))
  }
  const found = eachTarget(eachLink(text)).filter(mayBeChanged).toArray()
  const edits = found.sort(byTarget).flatMap((link) => {
    const { from, to } = wholeSpanOf(link)
    const source = text.slice(from, to)
    const isUnquotedValue = isFileValue(link) && !source.startsWith('"')
    const whole = isUnquotedValue ? source : originalOf(source)
    if (whole !== source) return { from, to, insert: whole }
    const target = recordedTarget(link)
    const original = originalOf(target)
    if (original === target) return []
    return targetEdit(link, isFileValue(link) ? original.slice(valueMark.length) : original)
  })
  return applyEdits(text, edits)
}
