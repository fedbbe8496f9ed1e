/** A copy of a checkout as it is now, with its uncommitted changes. Edits, commits and installs in the original leave it alone. */
import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  symlinkSync,
} from 'node:fs'
import { dirname, join } from 'node:path'

/** Returns the copy's folder, which is in `parent`. */
export function copyCheckout(original: string, files: readonly string[], parent: string): string {
  const copy = join(parent, 'quire')
  // Tests build releases from the history. A source archive has none, and they are skipped.
  const git = (cwd: string, ...args: string[]) => spawnSync('git', args, { cwd }).status === 0
  if (git(parent, 'clone', '--shared', '--no-checkout', original, copy)) git(copy, 'reset')
  for (const file of files) {
    mkdirSync(dirname(join(copy, file)), { recursive: true })
    copyFileSync(join(original, file), join(copy, file))
  }
  linkFolder(join(original, 'node_modules'), join(copy, 'node_modules'))
  // Third-party data may lie beside the checkout.
  const shared = join(original, '../shared')
  if (existsSync(shared)) symlinkSync(realpathSync(shared), join(parent, 'shared'), 'junction')
  return copy
}

/** Hard links take no room, and npm replaces files rather than writing into them. */
function linkFolder(from: string, to: string): void {
  mkdirSync(to)
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const source = join(from, entry.name)
    const target = join(to, entry.name)
    if (entry.isDirectory()) linkFolder(source, target)
    else if (entry.isSymbolicLink()) symlinkSync(readlinkSync(source), target)
    else linkOrCopy(source, target)
  }
}

/** Not every file system has hard links. */
function linkOrCopy(source: string, target: string): void {
  try {
    linkSync(source, target)
  } catch {
    copyFileSync(source, target)
  }
}
