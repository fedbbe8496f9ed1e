/** Detects that git has checked out something other than a branch's latest commit. The files are then not treated as edits. */
import { dirname, join, resolve } from 'node:path'
import type { FileSystem } from './file-system.ts'

const operationFiles = ['rebase-merge', 'rebase-apply', 'BISECT_LOG']

/** Whether the nearest repository around the folder has a detached HEAD, or a rebase or bisect under way. */
export async function isGitBusy(files: FileSystem, folder: string): Promise<boolean> {
  const textOf = (file: string) => files.read(file).then(String, () => '')
  const dotGit = join(folder, '.git')
  // In a linked work tree or a submodule, `.git` is a file that names the real folder.
  const linked = /^gitdir: (.+)/.exec(await textOf(dotGit))?.[1]
  const gitDir = linked === undefined ? dotGit : resolve(folder, linked)
  const head = await textOf(join(gitDir, 'HEAD'))
  if (head === '') return dirname(folder) !== folder && isGitBusy(files, dirname(folder))
  const entries = await files.list(gitDir).catch(() => [])
  return !head.startsWith('ref:') || entries.some(({ name }) => operationFiles.includes(name))
}
