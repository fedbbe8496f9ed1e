import { useRef, useState } from 'react'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Period, PeriodicSetting } from '../../../src-shared/ipc/periodic.ts'
import { weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useCall } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { Toggle } from '../../ui/setting-controls.tsx'
import { useStore } from '../../ui/store.ts'
import { opensTodayAtStart } from './daily-settings.ts'
import { exampleOf, SettingForm } from './setting-form.tsx'

/** The sections for daily and weekly notes in Settings. */
export function DailySection({
  onEditTemplate,
}: {
  readonly onEditTemplate: (period: Period) => void
}) {
  const { data } = useCall('daily/settings', null, {
    follows: { event: 'links', gapMs: linksGapMs },
  })
  const weeks = data?.weeks ?? weeksOfRegion(userRegion())
  return (
    <>
      <h3>{t('Daily notes')}</h3>
      <Toggle
        label={t('Open today’s note at startup')}
        isOn={useStore(opensTodayAtStart)}
        onChange={opensTodayAtStart.set}
      />
      <NameSetting label={t('Set up daily notes')} setting={data && { ...data.day, weeks }} />
      <div className="setting">
        <div>
          {t('Daily note template')}
          <p>{t('Each new daily note starts with this text.')}</p>
        </div>
        <Button onClick={() => onEditTemplate('day')}>{t('Edit template')}</Button>
      </div>
      <h3>{t('Weekly notes')}</h3>
      <NameSetting label={t('Set up weekly notes')} setting={data && { ...data.week, weeks }} />
      <div className="setting">
        <div>
          {t('Weekly note template')}
          <p>{t('Each new weekly note starts with this text.')}</p>
        </div>
        <Button onClick={() => onEditTemplate('week')}>{t('Edit weekly template')}</Button>
      </div>
    </>
  )
}

interface NameSettingProps {
  readonly label: string
  /** Null while loading. */
  readonly setting: PeriodicSetting | null
}

function NameSetting({ label, setting }: NameSettingProps) {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const close = (): void => {
    setOpen(false)
    button.current?.focus()
  }
  return (
    <>
      <div className="setting">
        <div>
          {t('Name and notebook')}
          <p className="periodic-example">{setting && exampleOf(setting)}</p>
        </div>
        <Button ref={button} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {label}
        </Button>
      </div>
      {isOpen && setting !== null ? (
        <SettingForm label={label} saved={setting} onClose={close} />
      ) : null}
    </>
  )
}
