import { resolve } from 'node:path'

/** A path among the files of other projects, which the repository does not hold. ../README.md says where they come from. */
export function thirdParty(path: string): string {
  return resolve(
    process.env.QUIRE_TEST_DATA ?? resolve(import.meta.dirname, '../../../shared'),
    path,
  )
}
