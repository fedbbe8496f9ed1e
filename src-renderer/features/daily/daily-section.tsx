import { t } from '../../../src-shared/i18n/translate.ts'
import { Button } from '../../ui/button.tsx'
import { Toggle } from '../../ui/setting-controls.tsx'
import { useStore } from '../../ui/store.ts'
import { opensTodayAtStart } from './daily-settings.ts'

/** The section for daily notes in Settings. */
export function DailySection({ onEditTemplate }: { readonly onEditTemplate: () => void }) {
  return (
    <>
      <h3>{t('Daily notes')}</h3>
      <Toggle
        label={t('Open today’s note at startup')}
        isOn={useStore(opensTodayAtStart)}
        onChange={opensTodayAtStart.set}
      />
      <div className="setting">
        <div>
          {t('Daily note template')}
          <p>{t('Each new daily note starts with this text.')}</p>
        </div>
        <Button onClick={onEditTemplate}>{t('Edit template')}</Button>
      </div>
    </>
  )
}
