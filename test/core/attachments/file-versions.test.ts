import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  commonVersions,
  versionOfText,
} from '../../../src-main/core/attachments/data-notes/file-versions.ts'

/** Few different texts, so that changes are repeated and taken back. */
const saves = (...texts: string[]) => fc.array(fc.constantFrom(...texts), { maxLength: 8 })

async function baseOf(ours: string[], theirs: string[]): Promise<string | undefined> {
  return commonVersions(ours.map(versionOfText), theirs.map(versionOfText)).at(-1)?.text()
}

test('[P9] the base is the version at which two sides have parted', async () => {
  const parted = fc.property(
    saves('5 mg', '50 mg', '15 mg'),
    saves('5 mg', '50 mg', '15 mg', '20 mg'),
    saves('25 mg', '30 mg'),
    async (shared, anyEdits, newEdits) => {
      const one = [...shared, ...anyEdits]
      const other = [...shared, ...newEdits]
      expect(await baseOf(one, other)).toBe(shared.at(-1))
      expect(await baseOf(other, one)).toBe(shared.at(-1))
    },
  )
  await fc.assert(parted)
})
