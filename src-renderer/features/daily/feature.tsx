import { flushSync } from 'react-dom'
import { deferred } from '../../ui/deferred.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { openNeighborDay, openToday } from './daily-actions.ts'
import { openDailyTemplate, openTodayIfEnabled } from './daily-settings.ts'

const DailySection = deferred(async () => (await import('./daily-section.tsx')).DailySection)

export function dailyFeature(services: Services): Feature {
  const editTemplate = (leave: () => void) => (): void => {
    flushSync(leave)
    keysWaitFor(openDailyTemplate(services))
  }
  return {
    commands: {
      'go.day-before': () => openNeighborDay(services, 'before'),
      'go.day-after': () => openNeighborDay(services, 'after'),
      'go.today': () => {
        services.layout.showNotes('main')
        openToday(services)
      },
    },
    slots: {
      editorSettings: ({ onLeave }) => <DailySection onEditTemplate={editTemplate(onLeave)} />,
    },
    start: () => openTodayIfEnabled(services),
  }
}
