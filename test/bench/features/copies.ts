/** A vault on the disk, several times over. Each copy has a folder and names of its own, and links only to itself. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, parse } from 'node:path'
import { rawZip } from '../../features/export/raw-zip.ts'

/** Larger attachments would only lengthen the import. */
const attachmentBytesMax = 50_000
const wikiLink = /\[\[([^\]|#\\]+)/g
const markdownLink = /\]\(([^):#\s]+)/g

export const firstFolder = 'Copy 1'

export interface VaultFile {
  readonly path: string
  readonly data: Buffer
}

export const isNote = ({ path }: VaultFile): boolean => path.endsWith('.md')

export function readVault(dir: string): readonly VaultFile[] {
  return readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((path) => !/(^|\/)\./.test(path) && statSync(join(dir, path)).isFile())
    .sort()
    .map((path) => ({ path, data: readFileSync(join(dir, path)) }))
    .filter((file) => isNote(file) || file.data.length <= attachmentBytesMax)
}

/** The titles that only one note has, the most linked first. */
export function mostLinked(files: readonly VaultFile[]): readonly string[] {
  const notes = files.filter(isNote)
  const links = notes.flatMap(({ data }) => [...String(data).matchAll(wikiLink)])
  const linked = Map.groupBy(links, ([, name]) => name)
  const count = (title: string) => linked.get(title)?.length ?? 0
  return [...Map.groupBy(notes, ({ path }) => parse(path).name)]
    .flatMap(([title, namesakes]) => (namesakes.length === 1 ? [title] : []))
    .sort((a, b) => count(b) - count(a))
}

/** The first copy keeps its names. */
export function zipOfCopies(files: readonly VaultFile[], copies: number): Buffer {
  const endings = new Set(files.map(({ path }) => parse(path).ext))
  const entries = Array.from({ length: copies }, (_, at) => at + 1).flatMap((copy) => {
    const renamed = (name: string): string => {
      if (copy === 1) return name
      const ending = endings.has(parse(name).ext) ? parse(name).ext : ''
      return `${name.slice(0, name.length - ending.length)}-${copy}${ending}`
    }
    const relinked = (text: string) =>
      text
        .replace(wikiLink, (_, name) => `[[${renamed(name)}`)
        .replace(markdownLink, (_, name) => `](${renamed(name)}`)
    return files.map((file) => ({
      name: `Copy ${copy}/${renamed(file.path)}`,
      data: isNote(file) ? relinked(String(file.data)) : file.data,
    }))
  })
  return Buffer.from(rawZip(entries))
}
