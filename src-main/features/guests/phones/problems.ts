/** What `Phones` tells the user when it cannot do something. */
import type { Text } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { guestsMax } from '../guest-host.ts'
import { phonesFile, type StoredPhones } from './phones-file.ts'

/** A function, because the first formatted number takes too long for a start. */
export const full = (): Text =>
  message('phones.full', 'A device serves at most {count, number} phones. Remove one first.', {
    count: guestsMax,
  })
export const busy = message(
  'phones.busy',
  'This device is changing its group. Try again in a moment.',
)

export function describeSaveFailure(cause: Text): Text {
  return message(
    'phones.unsaved',
    'The list of phones couldn’t be saved, so a restart may undo this change: {cause}',
    { cause },
  )
}

export function fileProblem({ error }: StoredPhones): Text | null {
  if (error === null) return null
  const file = phonesFile.path
  return error.kind === 'newer'
    ? message(
        'phones.newer',
        'The list of phones ({file}) is from a newer version of Quire. Update Quire on this device.',
        { file },
      )
    : message(
        'phones.damaged',
        'The list of phones ({file}) is damaged. On each phone, save its unsent notes. Then add it again.',
        { file },
      )
}

export const noSuchPhone = message('phones.unknown', 'There is no such phone.')

export const neverOn = message('phones.never-on', 'Add a phone first.')

export const noCertificate = message(
  'phones.no-certificate',
  'No certificate is in use: phone access is off, or goes through your own proxy.',
)

export function notReplaced(cause: Text): Text {
  return message('phones.not-replaced', 'The certificate couldn’t be replaced: {cause}', { cause })
}
