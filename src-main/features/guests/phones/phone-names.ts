/** A host keeps the names of its phones distinct, so that the user revokes the right one. */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { isSameName, type NamedDevice } from '../../../../src-shared/members/distinct-names.ts'
import type { ApiError } from '../../../core/requests/errors.ts'
import { cleanName, nameLengthMax } from '../../../network/identity/name.ts'

function isTaken(name: string, others: readonly NamedDevice[]): boolean {
  return others.some((other) => isSameName(other.name, name))
}

/** For a new phone: "Phone", "Phone 2", "Phone 3". */
export function freeName(wanted: string, others: readonly NamedDevice[]): string {
  let name = wanted
  for (let count = 2; isTaken(name, others); count++) {
    const suffix = ` ${count}`
    name = cleanName(wanted.slice(0, nameLengthMax - suffix.length)) + suffix
  }
  return name
}

/** For a name that the user typed. */
export function checkName(
  typed: string,
  others: readonly NamedDevice[],
): Outcome<string, ApiError> {
  const name = cleanName(typed)
  if (name === '') return fail(userError('malformed', message('phones.no-name', 'Enter a name.')))
  if (!isTaken(name, others)) return ok(name)
  const taken = message('phones.name-taken', 'Another phone is already named “{name}”.', { name })
  return fail(userError('name-taken', taken))
}
