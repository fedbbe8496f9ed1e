import type { CommandTable } from '../../../commands/commands.ts'
import { defer } from '../../../ui/deferred.tsx'
import type { Services } from '../../../workspace/services.ts'

const TimeTravel = defer(async () => (await import('./time-travel.tsx')).TimeTravel)

export function commands({ dialogs }: Pick<Services, 'dialogs'>): CommandTable {
  /** The picker opens with the time that was entered last. */
  let lastTime: string | null = null
  const remember = (time: string): void => {
    lastTime = time
  }
  return {
    'go.past': () =>
      dialogs.open((props) => <TimeTravel {...props} time={lastTime} onTime={remember} />),
  }
}
