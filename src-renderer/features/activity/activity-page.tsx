import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { activityEventsMax, activityPageSize } from '../../../src-shared/ipc/activity.ts'
import { useCall } from '../../bridge/use-call.ts'
import { ShowMore } from '../../ui/button.tsx'
import { calendarDate, sameDay, useNow } from '../../ui/time.ts'
import type { PageProps } from '../../workspace/feature.tsx'
import { ActivityRow } from './activity-row.tsx'
import './activity.css'

/** What happened on this device and in its group, newest first, by day. */
export function ActivityPage({ before }: Pick<PageProps, 'before'>) {
  const [limit, setLimit] = useState(activityPageSize)
  const { data, error } = useCall('activity/list', { limit }, { follows: { event: 'activity' } })
  const now = useNow()
  const byDay = Map.groupBy(data?.events ?? [], ({ at }) => new Date(at).toDateString())
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <div className="page-title">
          <h2>{t('Activity')}</h2>
          <span>{t('As seen from this device')}</span>
        </div>
      </header>
      <section
        className="page-scroll activity"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
        tabIndex={0}
        aria-label={t('Activity')}
        data-page-focus
      >
        {data === null && error !== null ? <p className="page-empty">{error}</p> : null}
        {data?.total === 0 ? (
          <div className="page-empty">
            <p>{t('No activity yet.')}</p>
            <p>{t('Changes from your other devices, backups and problems will be listed here.')}</p>
          </div>
        ) : null}
        {[...byDay].map(([day, events]) => (
          <div key={day} className="activity-day">
            <h3>{dayLabel(events[0]?.at ?? '', now)}</h3>
            <ul>
              {events.map((event) => (
                <ActivityRow key={event.id} event={event} />
              ))}
            </ul>
          </div>
        ))}
        <ShowMore
          count={data === null ? 0 : data.total - data.events.length}
          onClick={() => setLimit(Math.min(limit + activityPageSize, activityEventsMax))}
        />
      </section>
    </>
  )
}

function dayLabel(iso: string, now: number): string {
  const at = Date.parse(iso)
  if (sameDay(at, now)) return t('Today')
  const yesterday = new Date(now).setDate(new Date(now).getDate() - 1)
  return sameDay(at, yesterday) ? t('Yesterday') : calendarDate(iso)
}
