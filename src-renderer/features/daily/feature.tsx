import { flushSync } from 'react-dom'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { defer } from '../../ui/deferred.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { openNeighborDay, openToday } from './daily-actions.ts'
import { openDailyTemplate, openTodayIfEnabled } from './daily-settings.ts'

const DailySection = defer(async () => (await import('./daily-section.tsx')).DailySection)
const VaultOffer = defer(async () => (await import('./vault-offer.tsx')).VaultOffer)

export function dailyFeature(services: Services): Feature {
  const editTemplate =
    (leave: () => void) =>
    (period: Period): void => {
      flushSync(leave)
      keysWaitFor(
        openDailyTemplate(services, period).catch((error) =>
          services.notices.report(errorMessage(error)),
        ),
      )
    }
  const openCurrent = (period: Period) => (): void => {
    services.layout.showNotes('main')
    openToday(services, period)
  }
  return {
    commands: {
      'go.day-before': () => openNeighborDay(services, 'before'),
      'go.day-after': () => openNeighborDay(services, 'after'),
      'go.today': openCurrent('day'),
      'go.week': openCurrent('week'),
    },
    slots: {
      vaultOffer: VaultOffer,
      editorSettings: ({ onLeave }) => <DailySection onEditTemplate={editTemplate(onLeave)} />,
    },
    start: () => openTodayIfEnabled(services),
  }
}
