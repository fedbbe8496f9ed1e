import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../../', import.meta.url))
const copied = [
  'src-main',
  'src-shared',
  'src-renderer',
  'test',
  '.gitignore',
  'package.json',
  'tsconfig.json',
  'vitest.config.ts',
]

export interface PrivateCopy {
  readonly directory: string
  remove(): void
}

/** The source and its tests in a directory of their own, where bugs may be planted. */
export function privateCopy(): PrivateCopy {
  const directory = mkdtempSync(join(tmpdir(), 'quire-mutants-'))
  for (const name of copied) cpSync(join(root, name), join(directory, name), { recursive: true })
  symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'))
  return { directory, remove: () => rmSync(directory, { recursive: true, force: true }) }
}
