/** A plain folder, as another editor sees it: a link means a file by its path, or by a name that only that file has. */
import { posix } from 'node:path'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { hashOf } from '../alone/desk.ts'
import type { Computer } from './computer.ts'
import type { Draw } from './draw.ts'
import { labelIn, type Target } from './screen.ts'
import { rootOf } from './world.ts'

/** Each file's text by its path. */
export type Folder = Map<string, string>

export const isPicture = (path: string): boolean => path.endsWith('.png')

export function mirrorOf({ world, machine }: Computer): Folder {
  const root = rootOf(machine)
  return new Map(world.files.paths(root).map((path) => [path, world.files.text(`${root}/${path}`)]))
}

export function targetAt(folder: Folder, path: string): Target | undefined {
  return isPicture(path) ? hashOf(folder.get(path)) : labelIn(folder.get(path))
}

/** The files that any editor might open for the link. */
export function filesMeantBy(folder: Folder, from: string, source: string): string[] {
  const written = linksOf(source)[0]?.path ?? ''
  const name = /\.(?:md|png|canvas)$/.test(written) ? written : `${written}.md`
  const exact = [posix.join('.', name), posix.join(posix.dirname(from), name)]
  const found = [...new Set(exact)].filter((path) => folder.has(path))
  return found.length > 0 ? found : [...folder.keys()].filter((path) => path.endsWith(`/${name}`))
}

/** A link that means only that file. */
export function spellLink(draw: Draw, folder: Folder, from: string, to: string): string {
  const mark = isPicture(to) ? '!' : ''
  const wiki = (path: string) => `${mark}[[${path.replace(/\.md$/, '')}]]`
  const relative = encodeURI(posix.relative(posix.dirname(`/${from}`), `/${to}`))
  const markdown = (path: string) => `${mark}[there](${path})`
  const spelled = draw.pick([wiki(posix.basename(to)), wiki(to), markdown(relative)])
  const meant = filesMeantBy(folder, from, spelled)
  return meant.length === 1 && meant[0] === to ? spelled : markdown(`./${relative}`)
}
