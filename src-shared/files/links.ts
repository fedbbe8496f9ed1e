/**
 * Resolves links in a note to files. A link is relative to the folder that the note was imported from, not to its current
 * notebook, so moving a note never changes which files it shows.
 */

import { dataKindOfPath } from '../basics/data-kind.ts'
import { fileNameOf } from '../basics/paths.ts'
import {
  decodePercents,
  fragmentStart,
  isExternalAddress,
  unescapeMarkdown,
} from '../markdown/destination.ts'
import type { Edit } from '../markdown/edits.ts'
import { decodeEntities } from '../markdown/entities.ts'
import { escapeForQuote } from '../markdown/front-matter-links.ts'
import { isFileValue } from '../markdown/link.ts'
import { eachLink, type MarkdownLink } from '../markdown/links.ts'
import { type LinkHome, nameKey, PathIndex, type VaultPath } from '../markdown/paths.ts'
import { escapeInQuotes } from '../markdown/quoting.ts'
import type { Span } from '../markdown/span.ts'
import { plainSigns } from '../markdown/wiki-spelling.ts'
import { type FileRecord, fileKey, sourceOf } from './file.ts'

export type { LinkHome } from '../markdown/paths.ts'

/** `source` and `path` come from the note's origin. Both are "" for a note created in the app. */
export function homeOf(source: string, path: string): LinkHome {
  return { source: sourceOf(source), folder: path.slice(0, Math.max(0, path.lastIndexOf('/'))) }
}

/** In UTF-16 units. A longer link finds no file. */
export const linkLengthMax = 2048

/**
 * A link as one string for `FileNames.find`: its destination, or the name of a wiki link in its brackets. A file value has a space before
 * its name, because `[[Node.js]]` may mean a note where `stack: Node.js` means nothing.
 */
export function fileLinkOf(link: MarkdownLink): string {
  if (isFileValue(link)) return `[[ ${link.path}]]`
  return link.kind === 'wiki' ? `[[${link.path}]]` : link.destination
}

/** The distinct links of a text, as `fileLinkOf` writes them. */
export function linksIn(
  text: string,
  all: Iterable<MarkdownLink> = eachLink(text),
): readonly string[] {
  return [...new Set(Iterator.from(all).map(fileLinkOf))]
}

/** What `targetEdit` replaces: the destination, or the name of a wiki link. */
export function targetOf(link: MarkdownLink): Span & { readonly text: string } {
  return link.kind === 'wiki'
    ? { ...link.pathSpan, text: link.path }
    : { ...link.destinationSpan, text: link.destination }
}

/** One link for each target that is written in the text. Reference links share the target in their definition, and come last. */
export function* eachTarget(links: Iterable<MarkdownLink>): Generator<MarkdownLink> {
  const byDefinition = new Map<number, MarkdownLink>()
  for (const link of links) {
    if (link.kind === 'reference' && !link.isLoose)
      byDefinition.set(link.destinationSpan.from, link)
    else yield link
  }
  yield* byDefinition.values()
}

export function byTarget(a: MarkdownLink, b: MarkdownLink): number {
  return targetOf(a).from - targetOf(b).from
}

export function targetEdit(link: MarkdownLink, target: string): Edit {
  const { from, to } = targetOf(link)
  return { from, to, insert: escapeForLink(target, link) }
}

/** For the quotes around the link: those of an expression, and those of YAML. */
export function escapeForLink(text: string, { quote, inView }: MarkdownLink): string {
  return escapeForQuote(inView?.quote ? escapeInQuotes(inView.quote, text) : text, quote)
}

/** The Markdown link target for a path. Escapes only characters that would end the link or be misread. */
export function linkTo(path: string): string {
  return path.replace(/[\s()<>[\]\\%#?"*_`|]|&(?=\w+;)|(?<=^[\w+.-]+):/gu, (letter) =>
    letter < '\x7f'
      ? `%${letter.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
      : letter,
  )
}

/** One way to read a link. */
interface Reading {
  readonly path: string
  /** What follows the path, as written: `#page=2`, `?raw=true` or "". */
  readonly rest: string
}

/** The strict reading comes first, then those that other editors mean. None for an address, an anchor or an overlong link. */
function readingsOf(link: string): Reading[] {
  const name = /^\[\[(.*)\]\]$/.exec(link)?.[1]
  const written = (name ?? link).trim()
  if (written.length > linkLengthMax || /^(?:$|#|\?)/.test(written)) return []
  if (name === undefined ? isExternalAddress(written) : written.includes('://')) return []
  const ends = new Set([fragmentStart(written), written.indexOf('?'), written.length])
  const strict = name === undefined ? [] : [{ path: written, rest: '' }]
  return strict.concat(
    [...ends].flatMap((end) =>
      end < 0
        ? []
        : spellingsOf(written.slice(0, end)).map((path) => ({ path, rest: written.slice(end) })),
    ),
  )
}

function spellingsOf(written: string): string[] {
  if (!/[\\%&]/.test(written)) return [written]
  // No name of a file holds a backslash, so one that is left separates folders.
  const paths = [unescapeMarkdown(written), decodeEntities(written), written]
    .flatMap((path) => [decodePercents(path), path])
    .map((path) => path.replace(/\\+/g, '/'))
  return [...new Set(paths)]
}

/** The decoded path of a link target; null for a URL, an anchor, or an empty or overlong target. */
export function pathIn(link: string): string | null {
  return readingsOf(link)[0]?.path.normalize() ?? null
}

export interface FileMatch extends Reading {
  readonly file: FileRecord
  /** The link finds the file only by a path that it had before, or with other quotes. */
  readonly isFormer?: boolean
}

interface FileAtPath {
  readonly file: FileRecord
  readonly isFormer: boolean
  /** The links to this former path are still to be rewritten. */
  readonly isJustLeft?: boolean
}

/** An index of the files, for resolving links. */
export class FileNames {
  readonly files: readonly FileRecord[]
  readonly #index = new PathIndex<FileRecord>()
  /** Also has the former paths. Null: there are none. */
  readonly #withFormer: PathIndex<FileAtPath> | null = null
  /** The names before the pending renames, and the file that each of them is now. Null: no rename is pending. */
  readonly #beforeRenames: {
    readonly names: FileNames
    readonly files: ReadonlyMap<FileRecord, FileRecord>
  } | null = null
  readonly #endings = new Set<string>()
  /** The names of canvases and view specs, by `plainNameOf`. Another file's name may be a note's title, which must keep its links. */
  readonly #titles = new Map<string, string>()
  #mention: RegExp | undefined

  /** `leftKeys`: the former `fileKey` of each file that is being renamed, until its links are rewritten. */
  constructor(records: Iterable<FileRecord>, leftKeys: ReadonlySet<string> = new Set()) {
    const files = [...records].filter(({ state }) => state !== 'purged')
    this.files = files
    if (files.some(({ formerPaths }) => formerPaths?.length)) this.#withFormer = new PathIndex()
    for (const file of files) {
      this.#index.add(file, file)
      this.#add(file.path, { file, isFormer: false })
    }
    for (const file of files) {
      for (const path of file.formerPaths ?? []) {
        const key = fileKey({ ...file, path })
        const isThere = (other: VaultPath): boolean => fileKey(other) === key
        if (!this.#index.findByName(fileNameOf(path)).some(isThere))
          this.#add(path, { file, isFormer: true, isJustLeft: leftKeys.has(key) })
      }
    }
    if (files.some(hasPendingRename)) {
      const now = new Map(files.map((file) => [file.beforeChanges ?? file, file]))
      this.#beforeRenames = { names: new FileNames(now.keys(), leftKeys), files: now }
    }
  }

  #add(path: string, item: FileAtPath): void {
    this.#withFormer?.add({ source: item.file.source, path }, item)
    if (dataKindOfPath(path) !== null) this.#titles.set(plainNameOf(path), fileNameOf(path))
    this.#endings.add(/\.([a-z\d]+)$/i.exec(path)?.[1]?.toLowerCase() ?? '')
  }

  /** `link` is a destination as written, or what `fileLinkOf` returns. */
  find(link: string, home: LinkHome): FileRecord | null {
    return this.match(link, home)?.file ?? null
  }

  resolve(link: MarkdownLink, home: LinkHome): FileRecord | null {
    return this.find(fileLinkOf(link), home)
  }

  /** Whether the link is a wiki link with a name that only one file has. Such a link works from every folder, in any app. */
  isUniqueName(link: string): boolean {
    const name = /^\[\[([^/\\]*)\]\]$/.exec(link)?.[1]
    return name !== undefined && this.#index.findByName(name.trim()).length === 1
  }

  /** Whether a file in any folder has this name and other content, or such an attachment had it. */
  isNameOfOther(name: string, hash: string): boolean {
    const all = this.#withFormer?.findByName(name) ?? []
    if (all.some(({ item: { file } }) => file.hash !== hash && file.note === undefined)) return true
    return this.#index.findByName(name).some(({ item }) => item.hash !== hash)
  }

  /** The files that a text uses: by its links, and by the values of its properties. */
  filesUsedBy(text: string, home: LinkHome): ReadonlySet<FileRecord> {
    const links = this.mayBeLinkedFrom(text) ? linksIn(text) : []
    return new Set(links.flatMap((link) => this.find(link, home) ?? []))
  }

  match(link: string, home: LinkHome): FileMatch | null {
    // Most links name notes. Without a dot or an escape, such a link has no ending.
    if (!/[.%&]/.test(link) && !this.#endings.has('') && this.#beforeRenames === null) return null
    const exact = this.#matchExactly(link, home)
    if (exact !== null || this.#titles.size === 0) return exact
    for (const reading of readingsOf(link)) {
      const title = this.#titles.get(plainNameOf(reading.path))
      if (title === undefined) continue
      const path = reading.path.replace(/[^/]*$/, () => title)
      const found = this.#matchExactly(link.startsWith('[[') ? `[[${path}]]` : linkTo(path), home)
      if (found !== null) return { ...reading, file: found.file, isFormer: true }
    }
    return null
  }

  /** Links are not rewritten while a rename is pending, so a link that finds a file without the pending renames means that file. */
  #matchExactly(link: string, home: LinkHome): FileMatch | null {
    const now = this.#matchNow(link, home)
    const earlier = this.#beforeRenames?.names
    const before = earlier === undefined ? null : earlier.#matchExactly(link, home)
    const file = before && this.#beforeRenames?.files.get(before.file)
    if (!before || !file || file === now?.file) return now
    return { ...before, file, isFormer: before.isFormer === true || file.path !== before.file.path }
  }

  /** A former path counts like any other, except that a bare wiki name prefers a file that has it now, once the rename is finished. */
  #matchNow(link: string, home: LinkHome): FileMatch | null {
    const present = search(this.#index, link, home)
    const best = this.#withFormer && search(this.#withFormer, link, home)
    if (best?.item.isFormer && best.item.file !== present?.item) {
      const isBareName = link.startsWith('[[') && !link.includes('/')
      const { file, isJustLeft } = best.item
      if (!isBareName || isJustLeft || present?.item.source !== file.source)
        return { ...best.reading, file, isFormer: true }
    }
    return present && { ...present.reading, file: present.item }
  }

  /** False if the text cannot link to any of the files, because it has none of their endings. Much faster than a parse. */
  mayBeLinkedFrom(text: string): boolean {
    if (this.#endings.has('')) return true
    this.#mention ??= new RegExp(`(?:\\.|%2e)(?:${[...this.#endings].join('|')})`, 'i')
    return this.#endings.size > 0 && this.#mention.test(text)
  }
}

function plainNameOf(path: string): string {
  return plainSigns(nameKey(fileNameOf(path)))
}

/** A rename that was taken back counts too: the path in between has become a former one. */
function hasPendingRename({ path, formerPaths, beforeChanges: before }: FileRecord): boolean {
  return before !== undefined && (path !== before.path || formerPaths !== before.formerPaths)
}

/** Follows the rule for paths. Failing that, a file's whole path, the end of the path and then the bare name count, as in a link that was copied. */
function search<T>(
  index: PathIndex<T>,
  link: string,
  home: LinkHome,
): { readonly reading: Reading; readonly item: T } | null {
  const readings = readingsOf(link).filter(
    ({ path }) => index.findByName(fileNameOf(path)).length > 0,
  )
  if (readings.length === 0) return null
  const order = link.startsWith('[[') ? 'root-first' : 'folder-first'
  const paths = readings.map(({ path }) => path)
  const isWholePath = (file: VaultPath): boolean => paths.includes(wholePathOf(file))
  const item =
    index.find(paths, home, order) ??
    paths.flatMap((path) => index.findByName(fileNameOf(path))).find(isWholePath)?.item ??
    index.find(paths.map(withoutStart), home, order) ??
    index.find(paths.map(fileNameOf), home, order)
  if (item === null) return null
  const isItsName = ({ path }: Reading): boolean =>
    index.findByName(fileNameOf(path)).some((each) => each.item === item)
  return { reading: readings.find(isItsName) as Reading, item }
}

/** Only this tells a file from another import's at the same path. One that was added in Quire counts as from a folder of that name. */
export function wholePathOf({ source, path }: VaultPath): string {
  return `${source || 'Quire'}/${path}`
}

function withoutStart(path: string): string {
  return path.replace(/^(?:\.{0,2}\/)+/, '')
}
