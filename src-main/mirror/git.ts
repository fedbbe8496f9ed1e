/** While git shows another state than a branch's latest, the files are not edits of the notes. */
import { readdir, readFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'

const operationFiles = ['rebase-merge', 'rebase-apply', 'BISECT_LOG']

/** Whether the nearest repository around the folder has a detached HEAD, or a rebase or bisect under way. */
export async function isGitBusy(folder: string): Promise<boolean> {
  const dotGit = join(folder, '.git')
  // In a linked work tree or a submodule, `.git` is a file that names the real folder.
  const linked = /^gitdir: (.+)/.exec(await textOf(dotGit))?.[1]
  const gitDir = linked === undefined ? dotGit : resolve(folder, linked)
  const head = await textOf(join(gitDir, 'HEAD'))
  if (head === '') return dirname(folder) !== folder && isGitBusy(dirname(folder))
  const names = await readdir(gitDir).catch((): string[] => [])
  return !head.startsWith('ref:') || operationFiles.some((name) => names.includes(name))
}

function textOf(file: string): Promise<string> {
  return readFile(file, 'utf8').catch(() => '')
}
