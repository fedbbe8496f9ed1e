/** Moves the listener for phones to another port. It is loaded on first use. */

import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PhonePort } from '../../../../src-shared/ipc/phones.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { ConfirmActions, Dialog, type DialogProps, DoneActions } from '../../../ui/dialog.tsx'
import { Form } from '../../../ui/form.tsx'
import { Problem } from '../parts.tsx'
import { StepBody, useStepAction } from './step.tsx'
import { usePhonePort, usePhones } from './use-phones.ts'

/** Lower ones need an administrator's rights on some systems. */
const portMin = 1_024
const portMax = 65_535

export function PortDialog({ onClose }: DialogProps) {
  const stored = usePhonePort()
  const [newPort, setNewPort] = useState<number | null>(null)
  const isChanged = newPort !== null
  return (
    <Dialog
      title={isChanged ? t('The port was changed') : t('Change the port for phones')}
      onClose={onClose}
    >
      {stored === null ? null : isChanged ? (
        <NextSteps stored={{ ...stored, port: newPort }} onClose={onClose} />
      ) : (
        <PortForm stored={stored} onDone={setNewPort} onClose={onClose} />
      )}
    </Dialog>
  )
}

interface PortFormProps extends DialogProps {
  readonly stored: PhonePort
  readonly onDone: (port: number) => void
}

function PortForm({ stored, onDone, onClose }: PortFormProps) {
  const bridge = useBridge()
  const [typed, setTyped] = useState(String(stored.suggested))
  const port = /^\d+$/.test(typed.trim()) ? Number(typed) : 0
  const { failure, run } = useStepAction(() => onDone(port))
  const submit = () =>
    run(
      async () =>
        refusalOf(port, stored) ?? errorMessageOf(bridge.call('phones/set-port', { port })),
    )
  return (
    <Form className="add-phone-form" onSubmit={submit}>
      <StepBody>
        {stored.hasProxy ? (
          <p>
            {t('Phones keep their address. They sync again once your proxy uses the new port.')}
          </p>
        ) : (
          <Steps stored={stored} />
        )}
        <label className="add-phone-check">
          {t('New port')}
          <input
            className="add-phone-proxy phone-port"
            inputMode="numeric"
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
        </label>
        <Problem text={failure} />
      </StepBody>
      <ConfirmActions label={t('Change port')} onCancel={onClose} />
    </Form>
  )
}

function Steps({ stored: { port, others } }: { readonly stored: PhonePort }) {
  const state = usePhones()
  const isOff = state?.listener === null && state.problem === null
  return (
    <>
      <p className="add-phone-caution">
        {t('The app’s address changes with the port, so each phone must install the app again.')}
      </p>
      <ol className="phone-port-steps">
        {others.includes(port) ? (
          <li>
            {t('Quit the other collection that uses port {port}, so that this one can sync.', {
              port: String(port),
            })}
          </li>
        ) : null}
        {isOff ? <li>{t('Turn on phone access.')}</li> : null}
        <li>
          {t(
            'Open this collection’s app on each phone. Wait until it is connected and says “No unsent notes”.',
          )}
        </li>
        <li>{t('Change the port here, and add each phone again.')}</li>
        <li>{t('Remove the old app only once its notes show on a computer.')}</li>
      </ol>
    </>
  )
}

function NextSteps({ stored, onClose }: Omit<PortFormProps, 'onDone'>) {
  const listener = usePhones()?.listener
  const port = String(stored.port)
  return (
    <>
      <StepBody>
        {stored.hasProxy ? (
          <p>{t('Have your proxy forward to port {port}.', { port })}</p>
        ) : (
          <>
            <p>
              {listener
                ? t('Phones now connect on port {port}. Add each phone again.', { port })
                : t(
                    'The port is now {port}. Phone access stays off until you add a phone or turn it on.',
                    { port },
                  )}
            </p>
            <p className="add-phone-caution">
              {t('Remove the old app only once its notes show on a computer.')}
            </p>
            {listener ? (
              <p>
                {t(
                  'If it still has unsent notes, tap the line below its list, and enter {address} there.',
                  { address: new URL(listener.appUrl).host },
                )}
              </p>
            ) : null}
          </>
        )}
      </StepBody>
      <DoneActions onClick={onClose} />
    </>
  )
}

/** Null: the port may be tried. */
function refusalOf(port: number, stored: PhonePort): string | null {
  if (port < portMin || port > portMax) {
    return t('Enter a number from {min} to {max}.', { min: String(portMin), max: String(portMax) })
  }
  if (port === stored.port) return t('That is the present port. Choose another.')
  return stored.others.includes(port)
    ? t('Another collection has that port. Choose another.')
    : null
}
