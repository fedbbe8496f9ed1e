/** Which test files generate their cases, so that another seed or scale tries something else. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { root } from './programs.ts'

const generators = ['fast-check', 'test/support/volume.ts']
const knownImports = new Map<string, string[]>()

/** Whether the file imports a generator, directly or through other files of `test/`. */
export function isGenerated(file: string): boolean {
  const reached = new Set([file])
  for (const each of reached) for (const imported of importsOf(each)) reached.add(imported)
  return generators.some((generator) => reached.has(generator))
}

/** Packages by their name, and files by their path in the project. */
function importsOf(file: string): string[] {
  if (!knownImports.has(file)) {
    const isRead = file.startsWith('test/') && existsSync(join(root, file))
    const text = isRead ? readFileSync(join(root, file), 'utf8') : ''
    const names = [...text.matchAll(/^import (?!type )[^']*'([^']+)'/gm)].map(([, name]) => name)
    knownImports.set(
      file,
      names.map((name) => (name.startsWith('.') ? posix.join(posix.dirname(file), name) : name)),
    )
  }
  return knownImports.get(file)
}
