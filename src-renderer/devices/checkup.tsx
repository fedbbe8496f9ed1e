import { CircleAlert, CircleCheck, CircleX } from 'lucide-react'
import { useState } from 'react'
import type { DoctorReport, Finding } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { relativeTimeInWords, useNow } from '../ui/time.ts'
import { useDevices } from './devices-store.ts'

const signs = {
  good: { Sign: CircleCheck, word: 'Fine' },
  warn: { Sign: CircleAlert, word: 'Look at this' },
  bad: { Sign: CircleX, word: 'Does not work' },
} as const

/** Diagnoses connection problems between this device and the others, on request. */
export function Checkup() {
  const devices = useDevices()
  const now = useNow()
  const [report, setReport] = useState<DoctorReport | string | null>(null)
  const [isBusy, setBusy] = useState(false)
  const look = async (): Promise<void> => {
    setBusy(true)
    setReport(await devices.doctor())
    setBusy(false)
  }
  return (
    <section className="devices-part">
      <h3>Do they find each other?</h3>
      <p>When a device does not appear, or seems asleep and is not, this looks for the reason.</p>
      <div role="status" aria-live="polite">
        {typeof report === 'string' ? <p className="problem">{report}</p> : null}
        {report === null || typeof report === 'string' ? null : (
          <>
            <ul className="findings">
              {report.findings.map((finding) => (
                <FindingLine key={finding.what} finding={finding} />
              ))}
            </ul>
            <p className="findings-at">Checked {relativeTimeInWords(report.at, now)}</p>
          </>
        )}
      </div>
      <Button blocked={isBusy ? 'Looking…' : null} onClick={() => void look()}>
        {isBusy ? 'Looking…' : report === null ? 'Check the connections' : 'Check again'}
      </Button>
    </section>
  )
}

function FindingLine({ finding: { what, state, detail } }: { readonly finding: Finding }) {
  const { Sign, word } = signs[state]
  return (
    <li className="finding">
      <Sign size={17} aria-hidden className={`finding-sign is-${state}`} />
      <span>
        <span className="finding-what">{what}</span>
        <span className="unseen">{word}: </span>
        <span className="finding-detail">{detail}</span>
      </span>
    </li>
  )
}
