/**
 * Resolves links in a note to files. A link is relative to the folder that the note was imported from, not to its current
 * notebook, so moving a note never changes which files it shows.
 */
import { type FileRecord, type NamedFile, sourceOf } from './file.ts'
import { folded } from './fold.ts'

/** The base of a note's links: its import source and its folder there. Both are "" for a note created in the app. */
export interface LinkHome {
  readonly source: string
  readonly folder: string
}

/** `source` and `path` come from the note's origin. */
export function homeOf(source: string, path: string): LinkHome {
  return { source: sourceOf(source), folder: path.slice(0, Math.max(0, path.lastIndexOf('/'))) }
}

/** In UTF-16 units. */
export const linkLengthMax = 2048

const marks = [
  // [words](path) and ![words](path), also with <path> and a title behind it
  /\]\(\s{0,9}(?:<([^<>\n]{1,2048})>|([^\s<>](?:(?!\]\()\S){0,2047}))/g,
  // [[name]], ![[name|300]], [[name#part]]
  /\[\[([^[\]|#\n]{1,2048})/g,
  // <img src="path">
  /\bsrc\s{0,9}=\s{0,9}(?:"([^"\n]{1,2048})"|'([^'\n]{1,2048})')/gi,
  // [name]: path
  /^ {0,3}\[[^\]\n]{1,200}\]:[ \t]{0,9}(?:<([^<>\n]{1,2048})>|([^\s<>]{1,2048}))/gm,
]

/** The distinct link targets in a text, as written. `FileNames.find` resolves them to files. */
export function linksIn(text: string): readonly string[] {
  return [...new Set(saidIn(text).map(({ said }) => said))]
}

/** Replaces link targets. `change` gets each target with its offset, and returns null to keep it. */
export function relinked(
  text: string,
  change: (link: string, from: number) => string | null,
): string {
  let [after, at] = ['', 0]
  for (const { said, from } of saidIn(text).sort((a, b) => a.from - b.from)) {
    const link = from < at ? null : change(said, from)
    if (link === null) continue
    after += text.slice(at, from) + link
    at = from + said.length
  }
  return after + text.slice(at)
}

function saidIn(text: string): { readonly said: string; readonly from: number }[] {
  if (!text.includes('](') && !text.includes('[[') && !/\bsrc\b|\]:/i.test(text)) return []
  return marks.flatMap((mark) =>
    [...text.matchAll(mark)].flatMap((match) => {
      const [whole, angled, plain = ''] = match
      const said = angled ?? withoutRest(plain)
      // The target is at the end of the match.
      const from = match.index + whole.lastIndexOf(angled ?? plain)
      return said === '' ? [] : [{ said, from }]
    }),
  )
}

/** A path ends at the parenthesis that closes the link. Parentheses inside the path are balanced. */
function withoutRest(said: string): string {
  let open = 0
  for (let at = 0; at < said.length; at++) {
    const letter = said[at]
    if (letter === '\\') at++
    else if (letter === '(') open++
    else if (letter === ')' && --open < 0) return said.slice(0, at)
  }
  return said
}

/** The decoded path of a link target; null for a URL, an anchor, or an empty or overlong target. */
export function pathIn(link: string): string | null {
  const said = link.trim().replace(/\\([!-/:-@[-`{-~])/g, '$1')
  if (said === '' || said.length > linkLengthMax) return null
  if (/^(?:[a-z][a-z0-9+.-]+:|\/\/|#|\?)/i.test(said)) return null
  return decoded(said).normalize()
}

function decoded(said: string): string {
  try {
    return decodeURIComponent(said)
  } catch {
    return said // a stray percent sign
  }
}

/** The Markdown link target for a path. Escapes only characters that would end the link or be misread. */
export function linkTo(path: string): string {
  return path.replace(/[\s()<>[\]\\%#?"*_`|]/gu, (letter) =>
    letter < '\x7f'
      ? `%${letter.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
      : letter,
  )
}

/** Resolves `path` against `folder`. Null if the result is empty or above the root. */
export function joinedPath(folder: string, path: string): string | null {
  const names = path.startsWith('/') || folder === '' ? [] : folder.split('/')
  for (const name of path.split('/')) {
    if (name === '' || name === '.') continue
    if (name !== '..') names.push(name)
    else if (names.pop() === undefined) return null
  }
  return names.length === 0 ? null : names.join('/')
}

/** An index of the files, for resolving links. */
export class FileNames {
  readonly #byPath = new Map<string, FileRecord>()
  readonly #byName = new Map<string, FileRecord[]>()

  constructor(records: Iterable<FileRecord>) {
    for (const record of records) {
      if (record.state === 'purged') continue
      this.#byPath.set(placed(record), record)
      const name = alike(record.path.slice(record.path.lastIndexOf('/') + 1))
      const others = this.#byName.get(name)
      if (others === undefined) this.#byName.set(name, [record])
      else others.push(record)
    }
  }

  /**
   * Resolves a link relative to the note's folder, then to the root, then by file name in any folder. Files from the note's
   * import source are tried before files added in the app.
   */
  find(link: string, { source, folder }: LinkHome): FileRecord | null {
    const path = pathIn(link)
    if (path === null) return null
    const found = this.#findPath(path, { source, folder })
    const mark = path.indexOf('#')
    return found ?? (mark > 0 ? this.#findPath(path.slice(0, mark), { source, folder }) : null)
  }

  #findPath(path: string, { source, folder }: LinkHome): FileRecord | null {
    for (const from of source === '' ? [''] : [source, '']) {
      for (const start of [folder, '']) {
        const whole = joinedPath(start, path)
        const found =
          whole === null ? undefined : this.#byPath.get(placed({ source: from, path: whole }))
        if (found !== undefined) return found
      }
      const named = this.#named(path, from)
      if (named !== null) return named
    }
    return null
  }

  /** Among files whose path ends with `path`, the shortest path wins; ties go by sort order. */
  #named(path: string, source: string): FileRecord | null {
    const end = joinedPath('', path.replace(/^(?:\.\.?\/)+/, ''))
    if (end === null) return null
    const name = alike(end.slice(end.lastIndexOf('/') + 1))
    const fits = (this.#byName.get(name) ?? []).filter(
      (record) => record.source === source && `/${alike(record.path)}`.endsWith(`/${alike(end)}`),
    )
    const [first] = fits.sort((a, b) => a.path.length - b.path.length || (a.path < b.path ? -1 : 1))
    return first ?? null
  }
}

function placed({ source, path }: Pick<NamedFile, 'source' | 'path'>): string {
  return `${alike(source)}\n${alike(path)}`
}

/** Programs differ in case and Unicode normalisation when they name the same file. */
function alike(name: string): string {
  return folded(name.normalize())
}
