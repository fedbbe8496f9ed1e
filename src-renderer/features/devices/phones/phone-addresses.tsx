import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import { Button } from '../../../ui/button.tsx'
import { deferred } from '../../../ui/deferred.tsx'
import { useDialogs } from '../../../ui/dialogs.tsx'

/** What a user types on a phone that does not find this device. */
export function PhoneAddresses({ listener }: { readonly listener: PhoneListenerState }) {
  const dialogs = useDialogs()
  const { appUrl, addressUrls, uncoveredAddresses, fingerprint } = listener
  const [address] = uncoveredAddresses
  const open = (): void =>
    dialogs.open(deferred(async () => (await import('./certificate-dialog.tsx')).CertificateDialog))
  return (
    <details className="phones-addresses">
      <summary>{t('Addresses for phones')}</summary>
      <ul>
        {[appUrl, ...addressUrls].map((url) => (
          <li key={url}>{new URL(url).host}</li>
        ))}
      </ul>
      {address === undefined ? null : (
        <p>{t('Phones can use {address} only once you replace the certificate.', { address })}</p>
      )}
      {fingerprint === null ? null : <Button onClick={open}>{t('Replace certificate…')}</Button>}
    </details>
  )
}
