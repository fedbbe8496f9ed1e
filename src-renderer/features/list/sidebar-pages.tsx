import { CalendarCheck, CalendarDays, ListChecks, Paperclip, Waypoints } from 'lucide-react'
import { useEffect, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useCommands } from '../../commands/commands.ts'
import { sidebarCountsOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { SidebarRow } from '../../notes/sidebar-row.tsx'
import { useSelected } from '../../ui/store.ts'
import { useToday } from '../../ui/time.ts'
import { activePage, isSamePage, type Tabs } from '../../workspace/tabs.ts'
import { useWorkspace } from '../../workspace/workspace.ts'

/** The entries that open something in the main pane. The command also names a hidden entry in storage. */
export const pageRows = [
  { label: t('Today'), icon: CalendarCheck, command: 'go.today', page: null },
  { label: t('Calendar'), icon: CalendarDays, command: 'go.calendar', page: { kind: 'calendar' } },
  { label: t('Tasks'), icon: ListChecks, command: 'go.tasks', page: { kind: 'tasks' } },
  {
    label: t('Graph'),
    icon: Waypoints,
    command: 'go.graph',
    page: { kind: 'graph', around: null },
  },
  { label: t('Attachments'), icon: Paperclip, command: 'files.list', page: { kind: 'files' } },
] as const

type PageRow = (typeof pageRows)[number]

interface SidebarPagesProps {
  readonly current: PageRow | undefined
  readonly hidden: readonly string[]
  readonly onMenu: (id: string, x: number, y: number) => void
}

export function SidebarPages({ current, hidden, onMenu }: SidebarPagesProps) {
  const { run } = useCommands()
  const shown = pageRows.filter(({ command }) => !hidden.includes(command))
  const due = useDueCount(!hidden.includes('go.tasks'))
  return (
    <>
      {shown.map((row) => (
        <SidebarRow
          key={row.command}
          label={row.label}
          icon={row.icon}
          number={row.command === 'go.tasks' ? due : 0}
          isCurrent={row === current}
          onShow={() => run(row.command)}
          onMenu={(x, y) => onMenu(row.command, x, y)}
        />
      ))}
    </>
  )
}

/** The count is always on screen, so it follows typing at a distance. In ms. */
const countGapMs = 2_000

/** How many tasks the agenda lists under Overdue and Today. */
function useDueCount(isShown: boolean): number {
  // The call makes the device load its index, which must not delay the first screen.
  const enabled = useSelected(useNoteStore(), ({ phase }) => phase === 'ready') && isShown
  const days = { first: '0001-01-01', last: useToday() }
  // Archiving changes no text, so no event for links tells of it.
  const version = useSelected(useNoteStore(), ({ byId }) => sidebarCountsOf(byId).archive)
  const { data } = useCall(
    'tasks/list',
    { by: 'note', limit: 1, days, agenda: true, withoutArchived: true, dataNotes: true },
    { follows: { event: 'links', onlyDays: true, gapMs: countGapMs }, version, enabled },
  )
  return data?.total ?? 0
}

/** The sidebar row of the open page. None if the user has chosen a list since, because that list's row is highlighted instead. */
export function useCurrentPageRow(): PageRow | undefined {
  const workspace = useWorkspace()
  const browse = useBrowse()
  const [row, setRow] = useState(() => rowOf(workspace.get()))
  useEffect(() => {
    const followPage = (): void => setRow(rowOf(workspace.get()))
    followPage()
    return workspace.subscribe(followPage)
  }, [workspace])
  useEffect(() => {
    let { filter } = browse.get()
    return browse.subscribe(() => {
      if (browse.get().filter !== filter) setRow(undefined)
      filter = browse.get().filter
    })
  }, [browse])
  return row
}

function rowOf(tabs: Tabs): PageRow | undefined {
  return pageRows.find(({ page }) => page !== null && isSamePage(page, activePage(tabs)))
}
