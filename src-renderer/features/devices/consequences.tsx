/** What removing, recovering or erasing would do, as the device explains it. */

import { translateText } from '../../../src-shared/i18n/fields.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Consequences } from '../../../src-shared/ipc/devices.ts'
import type { Response } from '../../bridge/use-call.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'

type Explained = Consequences & { readonly confirm?: string }

/** Translates the lines. If the call fails, the action is not allowed, and the only line says why. */
export function consequencesOf({ data, error }: Response<Consequences>): Explained | null {
  if (error !== null) return { allowed: false, lines: [error] }
  return data && { ...data, lines: (data.linesI18n ?? data.lines).map(translateText) }
}

export function ConsequenceList({ of }: { readonly of: Consequences | null }) {
  if (of === null) return <p>{t('Checking…')}</p>
  return (
    <ul className="consequences">
      {of.lines.map((line, at) => (
        <li key={line}>
          {line} <ManualLink section={remedyOf(of.linesI18n?.[at])} />
        </li>
      ))}
    </ul>
  )
}

/** Why the action cannot be confirmed; null if it can. */
export function notAllowedReason(consequences: Consequences | null): string | null {
  if (consequences === null) return t('Please wait.')
  return consequences.allowed
    ? null
    : (consequences.lines.at(-1) ?? t('This isn’t possible right now.'))
}
