import { CalendarDays, ListChecks, Waypoints } from 'lucide-react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { Place } from '../notes/list/place.tsx'

/** The sidebar's rows that open something in the active pane, and leave the list as it is. */
export function PagePlaces({ run }: { readonly run: (command: CommandId) => void }) {
  return (
    <>
      <Place label={t('Today')} icon={CalendarDays} onShow={() => run('go.today')} />
      <Place label={t('Tasks')} icon={ListChecks} onShow={() => run('go.tasks')} />
      <Place label={t('Graph')} icon={Waypoints} onShow={() => run('go.graph')} />
    </>
  )
}
