import { useEffect, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Unsent } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { escapeBidi } from '../ui/number-format.ts'
import { DestructiveDialog } from './destructive-dialog.tsx'
import { useDevices } from './devices-store.ts'
import { JoinerCode } from './joiner-code.tsx'

/** Shown on a removed device: lists its unsent edits, and offers to rejoin or erase. */
export function RemovedPart({ sentence }: { readonly sentence: string }) {
  const devices = useDevices()
  const [unsent, setUnsent] = useState<readonly Unsent[]>([])
  const [isErasing, setErasing] = useState(false)
  useEffect(() => {
    let isCurrent = true
    void devices.unsent().then((notes) => {
      if (isCurrent) setUnsent(notes)
    })
    return () => {
      isCurrent = false
    }
  }, [devices])
  return (
    <>
      <p className="devices-lead">{sentence}</p>
      {unsent.length === 0 ? null : (
        <section className="devices-part">
          <h3>{t('Unsynced edits')}</h3>
          <p>
            {t('They will sync when you add this device again. You can also read or export them.')}
          </p>
          <ul className="unsent">
            {unsent.map(({ id, title, pending }) => (
              <li key={id} className="unsent-line">
                <span className="unsent-title">
                  {title === '' ? t('Untitled') : escapeBidi(title)}
                </span>
                <span className="unsent-count">
                  {t('{count, plural, one {# edit} other {# edits}}', { count: pending })}
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      <JoinerCode reason="removed" />
      <section className="devices-part">
        <h3>{t('Erase this device')}</h3>
        <p>{t('Delete all notes from this device, for example before you give it away.')}</p>
        <Button onClick={() => setErasing(true)}>{t('Erase this device…')}</Button>
      </section>
      {isErasing ? (
        <DestructiveDialog
          title={t('Erase this device?')}
          confirmLabel={t('Erase')}
          busy={t('Erasing…')}
          loadConsequences={devices.erasing}
          run={devices.erase}
          onClose={() => setErasing(false)}
        />
      ) : null}
    </>
  )
}
