import { deferred } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import type { CalendarPageProps } from './calendar-page.tsx'
import { TasksPage } from './tasks-page.tsx'

const CalendarPage = deferred(async () => (await import('./calendar-page.tsx')).CalendarPage)

export function tasksFeature(openDay: CalendarPageProps['openDay']): Feature {
  return {
    pages: {
      tasks: TasksPage,
      calendar: ({ before }) => <CalendarPage before={before} openDay={openDay} />,
    },
  }
}
