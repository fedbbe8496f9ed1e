import { CalendarDays, ListChecks, Waypoints } from 'lucide-react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { SidebarRow } from '../notes/list/sidebar-row.tsx'

/** The sidebar's rows that open something in the active pane, and leave the list as it is. */
export function PageRows({ run }: { readonly run: (command: CommandId) => void }) {
  return (
    <>
      <SidebarRow label={t('Today')} icon={CalendarDays} onShow={() => run('go.today')} />
      <SidebarRow label={t('Tasks')} icon={ListChecks} onShow={() => run('go.tasks')} />
      <SidebarRow label={t('Graph')} icon={Waypoints} onShow={() => run('go.graph')} />
    </>
  )
}
