import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { destination, safeLink } from '../../markdown/safe-link.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import type { Dialogs } from '../../ui/dialogs.tsx'

/** Asks before an address is opened in another program. */
export function confirmAddress(dialogs: Dialogs, address: string): void {
  dialogs.open((props) => <LinkDialog {...props} address={address} />)
}

function LinkDialog({ address, onClose }: DialogProps & { readonly address: string }) {
  const bridge = useBridge()
  const url = safeLink(address)
  if (url === null) {
    return (
      <Confirm
        title={t('Can’t open this link')}
        confirmLabel={t('Open')}
        blocked={t('Only web and email links can be opened.')}
        onClose={onClose}
        onConfirm={onClose}
      >
        <p>{t('Quire opens only web and email links. This link points to:')}</p>
        <p className="link-address">{escapeBidi(address)}</p>
      </Confirm>
    )
  }
  return (
    <Confirm
      title={
        url.protocol === 'mailto:' ? t('Send an email to this address?') : t('Open this link?')
      }
      confirmLabel={t('Open')}
      onClose={onClose}
      onConfirm={() => bridge.openLink(url)}
    >
      <p className="link-host">{escapeBidi(destination(url))}</p>
      <p className="link-address">{url.href}</p>
    </Confirm>
  )
}
