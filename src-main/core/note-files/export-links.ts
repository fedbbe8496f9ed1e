import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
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
import {
  attributeSource,
  destinationSource,
  fileLinkSource,
} from '../../../src-shared/links/link-spelling.ts'
import { encodeDestination, fragmentStart } from '../../../src-shared/markdown/destination.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../src-shared/markdown/front-matter-links.ts'
import { isFileValue } from '../../../src-shared/markdown/link.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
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
import { hasOddSpace } from '../../../src-shared/markdown/wiki-spelling.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { linksWithViews, viewLinkSign } from '../../logic/evaluator/view-links.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { type ExportedFile, hasOriginalPaths, isWikiPathTo } from './export-files.ts'
import { ExportNames, type SavedFile } from './export-names.ts'
import type { ExportedNote, ExportPath } from './export-paths.ts'

/** One link, as the export writes it and as the note has it: its target, or the whole link if it is written as a Markdown link in place of another form. */
export type ChangedLink = [written: string, original: string]

/** A link's new target, or the relative path of a file that no wiki link can name, because it has `#`, `[` or `]`. */
type NewTarget = string | { readonly unspellablePath: string }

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
    if (/[[<]/.test(body) || viewLinkSign.test(body))
      this.#knownNames ??= yield* ExportNames.of(this.#notes)
  }

  /** The text to export, and what `withOriginalLinks` needs to undo the changes. */
  textOf(exported: ExportPath<ExportedNote>): { text: string; links: ChangedLink[] } {
    const { body, dataKind = null, parsedLinks } = exported.note
    if (dataKind === 'canvas') return { text: body, links: [] }
    const hasAddress = noteAddress.test(body)
    const mayChange = hasAddress || this.mayMissNotes(body) || this.#inQuire.mayBeLinkedFrom(body)
    if (!mayChange) return { text: body, links: [] }
    const links = linksWithViews(body, dataKind, parsedLinks)
    /** Edits that replace a whole link by a Markdown link. */
    const replaced = hasAddress && dataKind === null ? this.#autolinkEdits(exported) : []
    const replacedLinks = new Set<number>()
    const edits: Edit[] = []
    const written = new Map<number, string>()
    const changed = new Set<string>()
    for (const link of eachTarget(links)) {
      const target = this.targetInExport(link, exported)
      if (target === null) continue
      if (typeof target !== 'string') {
        replaced.push(markdownLinkEdit(body, link, target.unspellablePath))
        replacedLinks.add(link.from)
        continue
      }
      edits.push(targetEdit(link, target))
      written.set(targetOf(link).from, target)
      const [after, before] = changeOf(body, link, target)
      if (after !== before) changed.add(after)
    }
    if (edits.length + replaced.length === 0) return { text: body, links: [] }
    for (const { insert } of replaced) changed.add(insert)
    // Links that were written like a changed one are listed too, to tell them apart.
    const all = eachTarget(links)
      .filter((link) => !replacedLinks.has(link.from))
      .flatMap((link) => {
        const { from } = targetOf(link)
        return pairsOf(body, link, written.get(from), replaced.length > 0)
          .filter(([after]) => changed.has(after))
          .map((pair) => ({ from, pair }))
      })
      .toArray()
    for (const { from, to, insert } of replaced)
      all.push({ from, pair: [insert, body.slice(from, to)] })
    return {
      text: applyEdits(body, [...replaced, ...edits]),
      links: all.sort((a, b) => a.from - b.from).map(({ pair }) => pair),
    }
  }

  /** False if each link of the text finds the same note in Quire and in another editor. Much faster than a parse. */
  mayMissNotes(text: string): boolean {
    const mayLink = /\[|href/i.test(text) || viewLinkSign.test(text)
    return mayLink && (this.#names.isAnyDiffering || hasOddSpace(text))
  }

  /** Null: the link stays as it is. */
  targetInExport(link: MarkdownLink, exported: ExportPath<ExportedNote>): NewTarget | null {
    if (link.isExternal) return this.#toNote(link, exported.path)
    if (link.inView) return this.#toNameInView(link, exported)
    return this.#toFile(link, exported) ?? this.#toName(link, exported)
  }

  /** The path for a canvas's card, if its own leads to another file than the one that it shows in Quire, or to none. */
  cardPathInExport(link: MarkdownLink, exported: ExportPath<ExportedNote>): string | null {
    const file = this.#inQuire.resolve(link, homeOfNote(exported.note.origin))
    if (file === null) return this.#names.missedPath(link, exported)
    const found = this.#inExport.resolve(link, homeOf('', exported.path))
    return found?.hash === file.hash ? null : (this.#filePaths.get(file) ?? null)
  }

  /** For a new link in a saved file: the target by which Quire finds the note of the linked file. Null: the link stays. */
  targetInQuire(link: MarkdownLink, saved: SavedFile): string | null {
    if (link.isExternal || this.#inExport.resolve(link, homeOf('', saved.path))) return null
    const path = this.#names.missedName(link, saved)
    if (path === null || link.kind === 'wiki') return path
    const target =
      link.kind === 'html' ? attributeSource(path) : destinationSource(path, link.isAngled)
    return target + fragmentOf(link)
  }

  #toNote({ destination, isAngled, kind }: MarkdownLink, from: string): string | null {
    const [address = '', ...fragment] = destination.split('#')
    const path = this.#pathOfNote(address, from)
    if (path === null) return null
    const target = kind === 'html' ? quotable(path) : encodeDestination(path, isAngled)
    return [target.replaceAll('|', '%7C'), ...fragment].join('#')
  }

  #toName(link: MarkdownLink, exported: ExportPath<ExportedNote>): NewTarget | null {
    const path = this.#names.missedPath(link, exported)
    if (path === null) return null
    const relative = relativePath(exported.path, path)
    if (link.kind === 'wiki') {
      const name = isDotted(link.path) ? exactPath(relative) : path
      return /[[\]#]/.test(name) ? { unspellablePath: relative } : name.replace(/\.md$/, '')
    }
    const target = link.path.startsWith('./') ? exactPath(relative) : relative
    if (link.kind === 'html') return attributeSource(target) + fragmentOf(link)
    return encodeDestination(target, link.isAngled) + fragmentOf(link)
  }

  /** A view has no other form of link, so a name stays if the path cannot be written there. */
  #toNameInView(link: MarkdownLink, exported: ExportPath<ExportedNote>): string | null {
    const target = this.#toFile(link, exported) ?? this.#toName(link, exported)
    return typeof target === 'string' && !link.inView?.barred.test(target) ? target : null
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

/** Replaces a wiki link by a Markdown link to the path. */
function markdownLinkEdit(body: string, link: MarkdownLink, path: string): Edit {
  const part = link.block === null ? link.heading : `^${link.block}`
  const label = (link.label ?? link.path).replace(/[\\[\]|`$%<]/g, '\\$&')
  const target = [path, ...(part?.split('#') ?? [])].map(linkTo).join('#')
  const source = escapeForQuote(`${link.isEmbed ? '!' : ''}[${label}](${target})`, link.quote)
  const { from, to } = wholeSpanOf(link)
  return { from, to, insert: body.slice(from, link.from) + source + body.slice(link.to, to) }
}

/** Whether the link was written for a place that its file has left. A move does not rewrite the links in Trash, for example. */
function fitsFormerPath({ file, path: written }: FileMatch, folder: string): boolean {
  const ranking = pathRanking(nameKey(written), nameKey(folder), 'folder-first')
  const rankOf = (path: string): number => ranking(nameKey(path)) ?? Number.POSITIVE_INFINITY
  return (file.formerPaths ?? []).some((former) => rankOf(former) < rankOf(file.path))
}

/** Sets file values apart from links with the same words, which may mean a note. */
const valueMark = ': '

/** The same for names in views. Records from before these were translated have none. */
export const viewMark = '|view|'

function markOf(link: MarkdownLink): string {
  if (link.inView) return viewMark
  return isFileValue(link) ? valueMark : ''
}

export function recordedTarget(link: MarkdownLink): string {
  return markOf(link) + targetOf(link).text
}

/** `written`: the link's new target, if any. A replaced link may come out the same as this whole link, so `withWhole` lists that too. */
function pairsOf(
  body: string,
  link: MarkdownLink,
  written: string | undefined,
  withWhole: boolean,
): readonly ChangedLink[] {
  const pair = changeOf(body, link, written ?? targetOf(link).text)
  if (!withWhole || link.kind !== 'markdown') return [pair]
  const { from, to } = wholeSpanOf(link)
  const edits = written === undefined ? [] : [targetEdit(link, written)]
  const moved = edits.map((each) => ({ ...each, from: each.from - from, to: each.to - from }))
  const whole = applyEdits(body.slice(from, to), moved)
  return [pair, [whole, whole]]
}

/** A file value that gets quotes for the export is recorded whole, so that it loses them again. */
function changeOf(body: string, link: MarkdownLink, written: string): ChangedLink {
  if (!isFileValue(link)) return [markOf(link) + written, recordedTarget(link)]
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
export function withOriginalLinks(
  text: string,
  links: readonly ChangedLink[],
  kind: DataKind | null = null,
): string {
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
  const found = eachTarget(linksWithViews(text, kind)).filter(mayBeChanged).toArray()
  const edits = found.sort(byTarget).flatMap((link) => {
    const { from, to } = wholeSpanOf(link)
    const source = text.slice(from, to)
    const isUnquotedValue = isFileValue(link) && !source.startsWith('"')
    const whole = isUnquotedValue || link.inView ? source : originalOf(source)
    if (whole !== source) return { from, to, insert: whole }
    const target = recordedTarget(link)
    const original = originalOf(target)
    if (original === target) return []
    return targetEdit(link, original.slice(markOf(link).length))
  })
  return applyEdits(text, edits)
}
