import { useState } from 'react'
import { encode } from 'uqr'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { fingerprintRows } from '../../../../src-shared/ipc/fingerprint.ts'
import type { PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { ConfirmActions, type DialogProps } from '../../../ui/dialog.tsx'
import { Checkbox } from '../../../ui/form.tsx'
import { ManualLink } from '../../../workspace/manual-link.tsx'
import { Problem } from '../parts.tsx'
import { StepBody, useStepAction } from './step.tsx'

interface InstallStepProps extends DialogProps {
  readonly listener: PhoneListenerState
  readonly onDone: () => void
}

export function InstallStep({ listener, onDone, onClose }: InstallStepProps) {
  const { call } = useBridge()
  const { fingerprint } = listener
  const [compared, setCompared] = useState<string | null>(null)
  const { failure, run } = useStepAction(onDone)
  const isTrusted = fingerprint === null || compared === fingerprint
  return (
    <>
      <StepBody>
        <SetupAddress listener={listener} />
        {fingerprint === null ? (
          <p>{t('Add Quire to the home screen first, and open it from there.')}</p>
        ) : (
          <>
            <Fingerprint fingerprint={fingerprint} />
            <Checkbox
              className="add-phone-check"
              checked={isTrusted}
              onChange={() => setCompared(isTrusted ? null : fingerprint)}
            >
              {t('The phone’s settings show the same fingerprint')}
            </Checkbox>
          </>
        )}
        <Problem text={failure} />
      </StepBody>
      <ConfirmActions
        label={t('Show code')}
        blocked={isTrusted ? null : t('Compare the fingerprint first.')}
        onClick={() => run(() => errorMessageOf(call('phones/invite', {})))}
        onCancel={onClose}
      />
    </>
  )
}

export function SetupAddress({ listener }: Pick<InstallStepProps, 'listener'>) {
  const { setupUrl, fingerprint } = listener
  const port = String(listener.port)
  const isLoopback = new URL(setupUrl).hostname === '127.0.0.1'
  return (
    <>
      {isLoopback ? (
        <p className="add-phone-caution">
          {t('No phone can reach this address. Connect this device to your network.')}
        </p>
      ) : null}
      <div className="add-phone-scan">
        <QrCode text={setupUrl} />
        <div>
          <h3>{t('Scan this with the phone')}</h3>
          <p className="add-phone-address">{setupUrl}</p>
          <p>
            {fingerprint === null
              ? t('Have your proxy forward to port {port} of this device, with WebSockets.', {
                  port,
                })
              : t(
                  'Follow the guide that opens. If none does, check that the phone is on this network and that no firewall blocks port {port}.',
                  { port },
                )}{' '}
            <ManualLink section="phoneConnection" />
          </p>
        </div>
      </div>
    </>
  )
}

/** The phone's guide comes over plain HTTP and may be forged, so this says by itself where to find the fingerprint. */
export function Fingerprint({ fingerprint }: { readonly fingerprint: string }) {
  return (
    <>
      <h3>{t('Compare the fingerprint')}</h3>
      <p>
        {t(
          'Look in the phone’s own settings, never on a web page. iPhone: the profile’s More Details, which must hold just one certificate. Android: Trusted credentials → User. If the SHA-256 differs, remove the certificate.',
        )}
      </p>
      <code className="fingerprint">{fingerprintRows(fingerprint).join('\n')}</code>
    </>
  )
}

/** Black on white in every theme, with the margin that scanners need. */
function QrCode({ text }: { readonly text: string }) {
  const { size, data } = encode(text, { ecc: 'M', border: 4 })
  const squares = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  )
  return (
    <svg
      className="qr-code"
      role="img"
      aria-label={t('QR code for {address}', { address: text })}
      viewBox={`0 0 ${size} ${size}`}
      shapeRendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={squares.join('')} fill="#000" />
    </svg>
  )
}
