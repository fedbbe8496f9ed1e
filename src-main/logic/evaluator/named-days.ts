/** The day that a note, a link or a text names in the user's format for daily notes. */

import { pathLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { readDate } from './dates.ts'
import type { DateValue, Link, Vault, VaultFile } from './values.ts'

/** Reading a name takes as long as this many steps. */
export const namedDaySteps = 100

export function namedDay(value: VaultFile | Link | string, vault: Vault): DateValue | null {
  const { days } = vault
  if (!days) return null
  if (typeof value === 'string')
    return value.length > pathLengthMax
      ? null
      : readDate(days.keyIn(value.replace(/\.md$/, '')) ?? '')
  const file = value.kind === 'link' ? vault.resolve(value) : value
  if (file?.target.kind !== 'note') return namedDay(value.name, vault)
  return readDate(days.keyIn(`${file.folder}/${file.name}`, file.target.id) ?? '')
}
