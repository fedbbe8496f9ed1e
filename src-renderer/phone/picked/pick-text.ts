/** What the phone says of picked files that have not reached their note. */
import { causesIn } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { escapeBidi } from '../../ui/bidi.ts'

type Named = readonly { readonly name: string }[]

export const fullText = t('This phone’s storage is full. Free up some space.')

/** The engine's errors that end in “add it again”, which would add a kept file twice. */
const reasons: Readonly<Record<string, string>> = {
  'attachment.disk-full': fullText,
  'attachment.disk-failed': t('This phone’s storage failed.'),
  'attachment.interrupted': t('Adding was interrupted.'),
}

/** An error of the engine, without its advice. */
export function reasonOf(error: string): string {
  const codes = causesIn(error).flatMap((cause) => (typeof cause === 'string' ? [] : cause.code))
  return codes.map((code) => reasons[code]).find(Boolean) ?? error
}

export function namesOf(files: Named): string {
  return files.map(({ name }) => `“${escapeBidi(name)}”`).join(', ')
}

export function lostText(files: Named): string {
  return t('Not saved: {names}. Pick {count, plural, one {it} other {them}} again.', {
    names: namesOf(files),
    count: files.length,
  })
}

interface LeftOver {
  readonly problem: string | null
  readonly waiting: Named
  readonly lost: Named
}

/** The cause, what is kept, and what is not. */
export function leftOverText({ problem, waiting, lost }: LeftOver): string {
  const kept = t(
    'Kept on this phone, but not added yet: {names}. Don’t pick {count, plural, one {it} other {them}} again.',
    { names: namesOf(waiting), count: waiting.length },
  )
  return [problem, waiting.length > 0 && kept, lost.length > 0 && lostText(lost)]
    .filter(Boolean)
    .join(' ')
}
