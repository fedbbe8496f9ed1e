import { useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { VaultSetting } from '../../../src-shared/ipc/periodic.ts'
import { type ErrorMessage, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { DialogOffer } from '../../ui/dialog-offer.tsx'
import { exampleOf } from './setting-form.tsx'

interface VaultOfferProps {
  readonly vault: VaultSetting
  readonly into: string
}

/** Offers an imported vault's settings for daily or weekly notes. */
export function VaultOffer({ vault, into }: VaultOfferProps) {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const { data } = useCall('daily/offer', { vault, into })
  const [error, setError] = useState<ErrorMessage>(null)
  if (data === null) return null
  const title =
    vault.period === 'day' ? t('This vault’s daily notes') : t('This vault’s weekly notes')
  if (!data.ok)
    return (
      <DialogOffer title={title}>
        <p>
          {t('Quire can’t use the format {format}. {reason}', {
            format: escapeBidi(vault.format),
            reason: errorText(data.error),
          })}
        </p>
      </DialogOffer>
    )
  const { setting, found, isCurrent } = data.value
  const accept = async (): Promise<void> => {
    setError(await errorMessageOf(bridge.call('daily/configure', setting)))
    await refresh('daily/offer')
  }
  const path = escapeBidi(vault.template.replace(/\.md$/i, ''))
  const template =
    setting.template === null
      ? t('The template {path} wasn’t found.', { path })
      : t('Template: {path}', { path })
  const action = (
    <Button blocked={isCurrent ? t('Settings in use') : null} onClick={() => void accept()}>
      {isCurrent ? t('Settings in use') : t('Use these settings')}
    </Button>
  )
  return (
    <DialogOffer title={title} error={error} action={action}>
      <p>{exampleOf(setting)}</p>
      {path === '' ? null : <p>{template}</p>}
      <p>
        {t('{count, plural, one {# existing note} other {# existing notes}} found', {
          count: found,
        })}
      </p>
    </DialogOffer>
  )
}
