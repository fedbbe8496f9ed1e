/** Works out how the links to files change when files get other paths. Pure. */
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import {
  eachTarget,
  FileNames,
  fileLinkOf,
  type LinkHome,
  linkTo,
  targetOf,
} from '../../../../src-shared/files/links.ts'
import { fileLinkSource, labelSource } from '../../../../src-shared/links/link-spelling.ts'
import type { Edit } from '../../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../../src-shared/markdown/front-matter-links.ts'
import { eachLink, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import {
  exactPath,
  isDotted,
  nameKey,
  pathFrom,
  resolveInFolder,
} from '../../../../src-shared/markdown/paths.ts'

/** Where a text's links start. They differ for a canvas that moves. */
export interface Homes {
  readonly before: LinkHome
  readonly after: LinkHome
  /** Of a canvas that is a note. Quire starts there, and other apps at the canvas's path, so its links must work from both. */
  readonly origin?: LinkHome | undefined
  /** Of a Markdown note, afterwards. Other apps start there, so a link to a file that moves along with the note stays. */
  readonly notebook?: string | undefined
}

/** The key of a link's target or label, which says how it is written, and the new source. */
type Replacement = readonly [key: string, insert: string]

/** Learns that a link to the file, which has the path `before`, is to get the path `after`. */
export type OnRespelled = (file: FileRecord, before: string, after: string) => void

export class FileMoves {
  readonly #moved = new Map<string, FileRecord>()
  /** The old and the new names, by `nameKey`. */
  readonly #names = new Set<string>()
  readonly #before: FileNames
  readonly #after: FileNames
  readonly #onRespelled: OnRespelled | undefined

  /** `paths`: the new ones, by the `fileKey` that each file has now. */
  constructor(
    files: readonly FileRecord[],
    paths: ReadonlyMap<string, string>,
    onRespelled?: OnRespelled,
  ) {
    this.#onRespelled = onRespelled
    for (const file of files) {
      const path = paths.get(fileKey(file))
      if (path === undefined) continue
      const formerPaths = [...(file.formerPaths ?? []), file.path]
      this.#moved.set(fileKey(file), { ...file, path, formerPaths })
      for (const each of [file.path, path]) this.#names.add(nameKey(fileNameOf(each)))
    }
    this.#before = new FileNames(files)
    this.#after = new FileNames(files.map((file) => this.after(file)))
  }

  /** The same record if the file stays. */
  after(file: FileRecord): FileRecord {
    return this.#moved.get(fileKey(file)) ?? file
  }

  /** Whether links to this file may have to change: it moves, or another one gets its name. */
  concerns({ path, formerPaths = [] }: FileRecord): boolean {
    return [path, ...formerPaths].some((each) => this.#names.has(nameKey(fileNameOf(each))))
  }

  /** For `fileLinkEdits`. */
  replacementsIn(text: string, homes: Homes): readonly Replacement[] {
    const links = this.#before.mayBeLinkedFrom(text) ? eachTarget(eachLink(text)) : []
    const replacements = new Map<string, string>()
    for (const link of links)
      for (const [key, insert] of this.#replacementsOf(link, homes)) replacements.set(key, insert)
    return [...replacements]
  }

  /** For the name of a link in a view spec, which starts at the root of the moved files' import. */
  nameInViewSpec(name: string): string {
    const [moved] = this.#moved.values()
    const home = { source: moved?.source ?? '', folder: '' }
    return this.replacementsIn(`[[${name}]]`, { before: home, after: home })[0]?.[1] ?? name
  }

  /** Other apps do not search for a card's file, so it gets the whole path. Null: the path means no file. */
  cardPath(path: string, homes: Homes): string | null {
    const link = `[[${path}]]`
    const old = this.#before.find(link, homes.origin ?? homes.before)
    if (old === null) return null
    if (this.#isUnaffected(old, homes)) return path
    const file = this.after(old)
    const isRight = file === old && this.#reaches(link, homes, file)
    if (isRight && (!isDotted(path) || homes.before.folder === homes.after.folder)) return path
    this.#onRespelled?.(file, path, file.path)
    return file.path
  }

  #isUnaffected(file: FileRecord, { before, after }: Homes): boolean {
    return before.folder === after.folder && !this.concerns(file)
  }

  /** [E31] Not by a former path, which other apps do not know. */
  #reaches(link: string, { after, origin = after }: Homes, file: FileRecord): boolean {
    return [after, origin].every((home) => {
      const match = this.#after.match(link, home)
      return match?.file === file && match.isFormer !== true
    })
  }

  #replacementsOf(link: MarkdownLink, homes: Homes): readonly Replacement[] {
    const match = this.#before.match(fileLinkOf(link), homes.origin ?? homes.before)
    if (match === null || this.#isUnaffected(match.file, homes)) return []
    const { file: old, path: written, rest } = match
    const file = this.after(old)
    const isWiki = link.kind === 'wiki'
    const isRelative =
      (isWiki ? isDotted(written) : !written.startsWith('/')) &&
      nameKey(resolveInFolder(homes.before.folder, written) ?? '') === nameKey(old.path)
    const hasLeft = isRelative && homes.before.folder !== homes.after.folder
    if (file === old && !hasLeft && this.#reaches(fileLinkOf(link), homes, file)) return []
    const isAlong =
      homes.notebook !== undefined && resolveInFolder(homes.notebook, written) === file.path
    if (isAlong && this.#reaches(fileLinkOf(link), homes, file)) return []
    const isInPlace = !hasLeft && !match.isFormer && folderOf(old.path) === folderOf(file.path)
    const name = fileNameOf(file.path)
    const relative = pathFrom(homes.after.folder, file.path)
    const candidates: string[] = []
    if (isInPlace) candidates.push(written.slice(0, written.lastIndexOf('/') + 1) + name)
    if (isRelative)
      candidates.push(isWiki || written.startsWith('./') ? exactPath(relative) : relative)
    if (!written.includes('/')) candidates.push(name)
    if (!written.startsWith('/')) candidates.push(file.path)
    const path = [...candidates, `/${file.path}`].find((each) =>
      this.#reaches(isWiki ? `[[${each}]]` : linkTo(each), homes, file),
    )
    if (path === undefined || path === written) return []
    this.#onRespelled?.(file, written, path)
    const target = escapeForQuote(fileLinkSource(link, path) + rest, link.quote)
    return [[keyOf(link, null), target], ...labelReplacements(link, fileNameOf(old.path), name)]
  }
}

/** The replacements hold no offsets, so they still fit a text that was edited since. */
export function fileLinkEdits(text: string, replacements: readonly Replacement[]): readonly Edit[] {
  const inserts = new Map(replacements)
  return eachTarget(eachLink(text))
    .flatMap((link) => {
      const target = inserts.get(keyOf(link, null))
      if (target === undefined) return []
      const { from, to } = targetOf(link)
      // A merge recognizes a rewrite by the path alone.
      const anchor = text.slice(link.pathSpan.to, to)
      const kept = target.endsWith(anchor) ? anchor.length : 0
      const edits = [{ from, to: to - kept, insert: target.slice(0, target.length - kept) }]
      const label = link.label === null ? undefined : inserts.get(keyOf(link, link.label))
      if (label !== undefined && link.labelSpan !== null)
        edits.push({ ...link.labelSpan, insert: label })
      return edits
    })
    .toArray()
}

function keyOf(link: MarkdownLink, label: string | null): string {
  return JSON.stringify([link.kind, link.quote, link.isAngled, targetOf(link).text, label])
}

/** A label that is exactly the file's name follows it. */
function labelReplacements(
  link: MarkdownLink,
  oldName: string,
  name: string,
): readonly Replacement[] {
  const { kind, label, quote } = link
  if ((kind !== 'wiki' && kind !== 'markdown') || oldName === name || /[`$<]|%%/.test(name))
    return []
  if (label?.replace(/\\(?=\p{P})/gu, '') !== oldName) return []
  return [[keyOf(link, label), escapeForQuote(labelSource(kind, name), quote)]]
}
