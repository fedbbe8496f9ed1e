/** The dialog that adds a phone. It is loaded on first use. */
import { useEffect, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { unlessLost, useBridge } from '../../../bridge/bridge.ts'
import { Dialog, type DialogProps } from '../../../ui/dialog.tsx'
import { CodeStep } from './code-step.tsx'
import { InstallStep } from './install-step.tsx'
import { StartStep } from './start-step.tsx'
import { usePhones } from './use-phones.ts'

export function AddPhone({ onClose }: DialogProps) {
  const { call } = useBridge()
  const state = usePhones()
  const [step, setStep] = useState<'start' | 'install' | 'code'>('start')
  // A code that nobody sees must not stay valid.
  useEffect(() => {
    if (step === 'code') return () => void call('phones/cancel', null).catch(unlessLost)
    return undefined
  }, [step, call])
  return (
    <Dialog title={t('Add a phone')} onClose={onClose}>
      {state === null ? null : step === 'start' || state.listener === null ? (
        <StartStep state={state} onDone={() => setStep('install')} onClose={onClose} />
      ) : step === 'install' ? (
        <InstallStep listener={state.listener} onDone={() => setStep('code')} onClose={onClose} />
      ) : (
        <CodeStep state={state} onClose={onClose} />
      )}
    </Dialog>
  )
}
