/** The files of other projects, which the repository does not hold. ../README.md says where they come from. */
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve, sep } from 'node:path'
import { sources } from '../data/sources.ts'

/** Where `npm run test:data` writes. */
export function downloadFolder(): string {
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
  return resolve(process.env.QUIRE_TEST_DATA || join(cache, 'quire-test-data'))
}

export function thirdParty(path: string): string {
  const beside = resolve(import.meta.dirname, '../../../shared', path)
  return !process.env.QUIRE_TEST_DATA && existsSync(beside) ? beside : join(downloadFolder(), path)
}

/** Whether `npm run test:data` brings this result of `thirdParty`, or a part of it. */
export function isDownloadable(path: string): boolean {
  return sources
    .flatMap(({ folders }) => Object.keys(folders))
    .map((folder) => join(downloadFolder(), folder) + sep)
    .some((folder) => folder.startsWith(path + sep) || path.startsWith(folder))
}
