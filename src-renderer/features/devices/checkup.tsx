import { CircleAlert, CircleCheck, CircleX } from 'lucide-react'
import { useState } from 'react'
import { fieldText, readField } from '../../../src-shared/i18n/fields.ts'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { DoctorReport, Finding } from '../../../src-shared/ipc/devices.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { relativeTimePhrase, useNow } from '../../ui/time.ts'
import { Explained } from '../../workspace/manual-link.tsx'

const results = {
  good: { Icon: CircleCheck, label: tIn('result', 'OK') },
  warn: { Icon: CircleAlert, label: t('Warning') },
  bad: { Icon: CircleX, label: t('Problem') },
} as const

/** Diagnoses connection problems between this device and the others, on request. */
export function Checkup() {
  const { call } = useBridge()
  const now = useNow()
  const [report, setReport] = useState<DoctorReport | string | null>(null)
  const [isBusy, setBusy] = useState(false)
  const check = async (): Promise<void> => {
    setBusy(true)
    setReport(await call('devices/doctor', null).catch(errorMessage))
    setBusy(false)
  }
  return (
    <section className="devices-section">
      <h3>{t('Troubleshoot connection')}</h3>
      <p>{t('Find out why a device doesn’t appear or is shown as offline.')}</p>
      <div role="status" aria-live="polite">
        {typeof report === 'string' ? <p className="problem">{report}</p> : null}
        {report === null || typeof report === 'string' ? null : (
          <>
            <ul className="findings">
              {report.findings.map((finding) => (
                <FindingLine key={finding.what} finding={finding} />
              ))}
            </ul>
            <p className="findings-at">
              {t('Checked {time}', { time: relativeTimePhrase(report.at, now) })}
            </p>
          </>
        )}
      </div>
      <Button blocked={isBusy ? t('Checking…') : null} onClick={() => void check()}>
        {isBusy ? t('Checking…') : report === null ? t('Check connection') : t('Check again')}
      </Button>
    </section>
  )
}

function FindingLine({ finding }: { readonly finding: Finding }) {
  const { state } = finding
  const { Icon, label } = results[state]
  return (
    <li className="finding">
      <Icon size={17} aria-hidden className={`finding-icon is-${state}`} />
      <span>
        <span className="finding-title">{fieldText(finding, 'what')}</span>
        <span className="visually-hidden">{label}: </span>
        <span className="finding-detail">
          {state === 'good' ? (
            fieldText(finding, 'detail')
          ) : (
            <Explained text={readField(finding, 'detail')} />
          )}
        </span>
      </span>
    </li>
  )
}
