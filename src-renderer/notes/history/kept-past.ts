/** Messages about which versions of a note are kept, and which would be lost. */

import type { KeptPast, NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { count, plainly } from '../../ui/number-format.ts'
import { relativeTimeInWords } from '../../ui/time.ts'
import type { Sitting } from './sittings.ts'

/** Says which versions are kept; empty while that is unknown. */
export function keptSentence(kept: KeptPast | null, now: number): string {
  if (kept === null) return ''
  if (kept.policy === 'everything') return 'Every version is kept, on all of your devices.'
  if (kept.at === null) return 'Older versions were forgotten, on all of your devices.'
  return `Every version since ${moment(kept.at, now)} is kept, on all of your devices.`
}

/** Why the versions before the chosen ones cannot be forgotten now; null: they can. */
export function forgettingBlocked(
  sitting: Sitting | undefined,
  kept: KeptPast | null,
  closed: string | null,
): string | null {
  if (closed !== null) return closed
  if (sitting === undefined || kept === null) return 'No version is chosen.'
  return sitting.oldest.rev <= kept.from ? 'No version is older than the chosen one.' : null
}

/** The confirmation text: which versions will be deleted. */
export function lossSentence(
  note: Pick<NoteSummary, 'title'>,
  {
    sitting,
    kept,
    now,
  }: { readonly sitting: Sitting; readonly kept: KeptPast; readonly now: number },
): string {
  const lost = count(sitting.oldest.rev - kept.from, 'version')
  const title = note.title === '' ? 'Empty note' : plainly(note.title)
  const since = kept.at === null ? '' : `, the oldest from ${moment(kept.at, now)}`
  const before = `all before the one from ${moment(sitting.oldest.at, now)}`
  return `${lost} of “${title}” will be gone from all of your devices: ${before}${since}.`
}

export function forgottenSentence({ oldest }: Sitting, now: number): string {
  const at = moment(oldest.at, now)
  return `Versions older than the one from ${at} are forgotten, on each device as soon as it hears of it.`
}

function moment(at: string, now: number): string {
  const words = relativeTimeInWords(at, now)
  return words === 'just now' ? 'a moment ago' : words.replace(/^on /, '')
}
