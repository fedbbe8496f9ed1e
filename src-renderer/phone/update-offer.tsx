import { t } from '../../src-shared/i18n/translate.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import type { Updates } from './updates.ts'

interface UpdateOfferProps {
  readonly updates: Updates
  /** This version cannot read what the host sends. */
  readonly isNeeded?: boolean
}

export function UpdateOffer({ updates, isNeeded = false }: UpdateOfferProps) {
  const isReady = useStore(updates.isReady)
  if (!isReady && !isNeeded) return null
  return (
    <div className="phone-advice">
      <p>
        {isReady
          ? t('A new version of Quire is ready.')
          : t(
              'This phone needs a newer version of Quire to sync, and gets it from your computer. Your edits are saved here meanwhile.',
            )}
      </p>
      {isReady ? <Button onClick={updates.apply}>{t('Reload')}</Button> : null}
    </div>
  )
}
