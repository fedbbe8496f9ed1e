import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, resolve } from 'node:path'

const root = resolve(import.meta.dirname, '../..')
/** `.gitignore` has plain names only. */
const ignored = new Set([
  '.git',
  ...readFileSync(join(root, '.gitignore'), 'utf8').split(/\/?\r?\n/),
])

/** The project's files, relative to its root. It needs no git, which a source archive lacks. */
export function projectFiles(dir = ''): string[] {
  return readdirSync(join(root, dir), { withFileTypes: true })
    .filter(({ name }) => !ignored.has(name))
    .flatMap((entry) => {
      const path = posix.join(dir, entry.name)
      return entry.isDirectory() ? projectFiles(path) : entry.isFile() ? [path] : []
    })
    .sort()
}
