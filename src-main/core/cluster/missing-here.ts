import { listOf, quoteName } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { filesNamedMax } from './removal.ts'

export interface Missing {
  /** The names of the attachments whose bytes are not on this device. */
  readonly files: readonly string[]
  readonly others: readonly {
    readonly name: string
    /** The log entries that it is known to hold beyond this device's. */
    readonly ahead: number
    /** Its changes that wait for a majority, by its last report. */
    readonly waiting: number
  }[]
}

/** What other devices are known to have, and this one lacks. */
export function missingLines({ files, others }: Missing): readonly Message[] {
  const lines = others.flatMap(({ name, ahead, waiting }) => {
    const count = ahead + waiting
    if (count === 0) return []
    return message(
      'lost.missing-changes',
      '{name} has at least {count, plural, one {# change} other {# changes}} that this device lacks.',
      { name, count },
    )
  })
  if (files.length === 0) return lines
  const filesLine = message(
    'lost.missing-files',
    '{count, plural, one {# attachment is} other {# attachments are}} not on this device: {files}.',
    { count: files.length, files: listOf(files.map(quoteName), filesNamedMax) },
  )
  return [...lines, filesLine]
}
