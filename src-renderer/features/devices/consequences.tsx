/** What removing, recovering or erasing would do, as the device explains it. */

import { type Text, translateText } from '../../../src-shared/i18n/fields.ts'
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

interface ConsequenceListProps {
  readonly of: Consequences | null
}

export function ConsequenceList({ of }: ConsequenceListProps) {
  if (of === null) return <p>{t('Checking…')}</p>
  return <LineList lines={of.linesI18n ?? of.lines} />
}

/** Sentences of the device. A section of the manual is linked once, after the last that it explains. */
export function LineList({ lines }: { readonly lines: readonly Text[] }) {
  if (lines.length === 0) return null
  const sections = lines.map((line) => remedyOf(line))
  return (
    <ul className="consequences">
      {lines.map((line, at) => {
        const section = sections[at] ?? null
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: two devices of one name can have the same line.
          <li key={at}>
            {translateText(line)}{' '}
            <ManualLink section={sections.lastIndexOf(section) === at ? section : null} />
          </li>
        )
      })}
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
