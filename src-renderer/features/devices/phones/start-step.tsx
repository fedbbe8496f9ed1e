import { useState } from 'react'
import { readField } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PhonesState } from '../../../../src-shared/ipc/phones.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { ConfirmActions, type DialogProps } from '../../../ui/dialog.tsx'
import { Checkbox, Form } from '../../../ui/form.tsx'
import { Problem } from '../parts.tsx'
import { StepBody, useStepAction } from './step.tsx'
import { turnPhonesOn } from './use-phones.ts'

interface StartStepProps extends DialogProps {
  readonly state: PhonesState
  readonly onDone: () => void
}

/** Says what is about to happen, before a port is opened. */
export function StartStep({ state, onDone, onClose }: StartStepProps) {
  const bridge = useBridge()
  const present = state.listener?.proxy ?? null
  const [hasProxy, setHasProxy] = useState(present !== null)
  const [typed, setTyped] = useState(present ?? '')
  const { failure, run } = useStepAction(onDone)
  const proxy = hasProxy ? originOf(typed) : null
  const isChanged = hasProxy !== (present !== null) || proxy !== present
  const submit = () =>
    run(async () => {
      if (hasProxy && proxy === null) {
        return t('Enter an address like https://notes.example.org, without a path.')
      }
      // While phone access is off, the window does not know of a proxy that its phones still use.
      return turnPhonesOn(bridge, isChanged || state.phones.length === 0 ? { proxy } : {})
    })
  return (
    <Form className="add-phone-form" onSubmit={submit}>
      <StepBody>
        <p>
          {t(
            'Your phone installs Quire from this device, and syncs with it on your network. No cloud or app store is involved.',
          )}
        </p>
        <p>
          {hasProxy
            ? t('Behind your own proxy, the phone needs no certificate from Quire.')
            : t(
                'This device will listen for phones on a port of its own. The phone must install a root certificate, which is valid only for this device’s name and private network addresses.',
              )}
        </p>
        <Checkbox
          className="add-phone-check"
          checked={hasProxy}
          onChange={() => setHasProxy(!hasProxy)}
        >
          {t('Use my own HTTPS proxy')}
        </Checkbox>
        {hasProxy ? (
          <input
            className="add-phone-proxy"
            aria-label={t('Address of the proxy')}
            placeholder="https://notes.example.org"
            spellCheck={false}
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
        ) : null}
        {isChanged && state.phones.length > 0 ? (
          <p className="add-phone-caution">
            {t('Phones that were added under another address will stop syncing. Sync them first.')}
          </p>
        ) : null}
        <Problem text={failure ?? readField(state, 'problem')} />
      </StepBody>
      <ConfirmActions label={t('Continue')} onCancel={onClose} />
    </Form>
  )
}

/** Null unless it is an HTTPS address without a path. The scheme may be left out. */
function originOf(typed: string): string | null {
  const url = URL.parse(typed.includes('://') ? typed : `https://${typed.trim()}`)
  return url?.protocol === 'https:' && url.href === `${url.origin}/` ? url.origin : null
}
