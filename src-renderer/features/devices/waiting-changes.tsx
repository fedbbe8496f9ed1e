import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useStatus } from '../../bridge/status.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'

/** The changes that wait for a majority: a list for this device, and a line for each other one. */
export function WaitingChangesPart() {
  const all = useStatus()?.waitingChanges ?? []
  if (all.length === 0) return null
  return (
    <section className="devices-section">
      <h3>{t('Waiting changes')}</h3>
      {all.map((waiting) => {
        const { id, count, changes } = waiting
        const lines = changes.map((change) => fieldText(change, 'detail'))
        const more = count - changes.length
        if (changes.length > 0 && more > 0) lines.push(t('and {count} more', { count: more }))
        return (
          <div key={id}>
            <p>{fieldText(waiting, 'detail')}</p>
            {lines.length === 0 ? null : (
              <ul className="unsent">
                {lines.map((line, at) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: two notes may have one title.
                  <li key={at} className="unsent-line">
                    <span className="unsent-title">{line}</span>
                  </li>
                ))}
              </ul>
            )}
          </div>
        )
      })}
      <ManualLink section="waiting" />
    </section>
  )
}
