import { flushSync } from 'react-dom'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge-service.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Toggle } from '../../ui/setting-controls.tsx'
import { useStore } from '../../ui/store.ts'
import { useRouter } from '../../workspace/router.ts'
import { openDailyTemplate, opensTodayAtStart } from './daily-settings.ts'

/** The section for daily notes in Settings. */
export function DailySection({ onLeave }: { readonly onLeave: () => void }) {
  const bridge = useBridge()
  const notices = useNotices()
  const store = useNoteStore()
  const router = useRouter()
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
        <Button
          onClick={() => {
            flushSync(onLeave)
            void openDailyTemplate({ bridge, notices, store, router })
          }}
        >
          {t('Edit template')}
        </Button>
      </div>
    </>
  )
}
