import { useState } from 'react'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { QueuedAddition } from '../../../src-shared/ipc/status.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { calendarDate } from '../../ui/time.ts'
import { useScrollIntoView } from '../../ui/use-scroll-into-view.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { Problem } from './parts.tsx'

/** The additions that wait for a majority, on the member and on the new device alike. */
export function QueuedAdditions() {
  const additions = useStatus()?.queuedAdditions ?? []
  return additions.map((addition) => <QueuedLine key={addition.id} addition={addition} />)
}

function QueuedLine({ addition }: { readonly addition: QueuedAddition }) {
  const { id, name, state, expiresAt } = addition
  const { call } = useBridge()
  const [problem, setProblem] = useState<string | null>(null)
  const box = useScrollIntoView<HTMLElement>(true)
  const cancel = async (): Promise<void> =>
    setProblem(await errorMessageOf(call('pairing/cancel-queued', { id })))
  return (
    <section className="queued-addition" aria-label={t('Pairing with {name}', { name })} ref={box}>
      <div>
        <p role="status">{fieldText(addition, 'detail')}</p>
        {state === 'waiting' ? (
          <ManualLink section={remedyOf(addition.detailI18n) ?? 'rarelyTogether'} />
        ) : null}
        {expiresAt === null ? null : (
          <p className="pairing-code-meta">
            {t('Waits until {date}', { date: calendarDate(expiresAt) })}
          </p>
        )}
        <Problem text={problem} />
      </div>
      {state === 'added' ? null : (
        <Button onClick={() => void cancel()}>
          {state === 'waiting' ? t('Cancel pairing') : t('OK')}
        </Button>
      )}
    </section>
  )
}
