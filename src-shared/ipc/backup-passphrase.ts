import { type Message, message } from '../i18n/message.ts'

export const passphraseLengthMin = 8
export const passphraseLengthMax = 1024

/** For a new passphrase, which must also be one that can be typed at the prompt of `age`. */
export function validatePassphrase(text: string): Message | null {
  const min = passphraseLengthMin
  const max = passphraseLengthMax
  if (text.length >= min && text.length <= max && !/[\p{Cc}\p{Cs}]/u.test(text)) return null
  return message(
    'backup.passphrase-invalid',
    'A passphrase is one line of {min, number} to {max, number} characters.',
    { min, max },
  )
}

export function plainWarning(count: number): Message {
  return message(
    'backup.plain-left',
    '{count, plural, one {# older backup isn’t} other {# older backups aren’t}} encrypted. Anyone who has the disk can read those notes and attachments.',
    { count },
  )
}
