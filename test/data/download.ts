import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import type { DataSource } from './sources.ts'

const gitMsMax = 300_000

/**
 * Puts the source's folders into `root`, byte for byte, and returns those that it wrote. A folder appears whole or not at all. The file
 * `FOLDER.commit` says that it was downloaded; a folder without that file is someone's own, and is left alone.
 */
export function download({ url, commit, folders }: DataSource, root: string): string[] {
  const markOf = (folder: string) => join(root, `${folder}.commit`)
  const isStale = (folder: string) =>
    existsSync(markOf(folder)) && readFileSync(markOf(folder), 'utf8') !== commit
  const needed = Object.keys(folders).filter(
    (folder) => !existsSync(join(root, folder)) || isStale(folder),
  )
  if (needed.length === 0) return []
  mkdirSync(root, { recursive: true })
  const work = mkdtempSync(join(root, '.download-'))
  const git = (...args: string[]) =>
    execFileSync('git', ['--git-dir', join(work, 'git'), ...args], {
      cwd: work,
      env: { ...process.env, GIT_TERMINAL_PROMPT: '0' },
      stdio: 'pipe',
      timeout: gitMsMax,
    })
  try {
    git('init', '--bare')
    // Outranks the repository's attributes and the user's settings, which may convert line ends.
    mkdirSync(join(work, 'git/info'), { recursive: true })
    writeFileSync(join(work, 'git/info/attributes'), '* -text -filter -ident\n')
    git('fetch', '--depth', '1', url, commit)
    for (const folder of needed) {
      const files = join(work, 'files')
      mkdirSync(files)
      git('read-tree', `${commit}:${folders[folder]}`)
      git('--work-tree', files, 'checkout-index', '--all')
      const target = join(root, folder)
      mkdirSync(dirname(target), { recursive: true })
      rmSync(target, { recursive: true, force: true })
      writeFileSync(markOf(folder), commit)
      renameSync(files, target)
    }
    return needed
  } catch (error) {
    const reason = String(error.stderr ?? '').trim() || error.message
    throw new Error(`Couldn’t get ${url} at ${commit}: ${reason}`)
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}
