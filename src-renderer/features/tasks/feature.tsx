import type { EditorView } from '@codemirror/view'
import { CalendarClock } from 'lucide-react'
import { msg } from '../../../src-shared/i18n/translate.ts'
import { slashEntries } from '../../editor/formatting/slash-menu.ts'
import { startLineBelowTitle } from '../../editor/fresh-line.ts'
import { defer } from '../../ui/deferred.tsx'
import { runWhen } from '../../ui/held-keys/held-keys.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import type { CalendarPageProps } from './calendar-page.tsx'
import { dateChips } from './dates/chips.ts'
import { dateCompletion } from './dates/completion.ts'
import { changesWhilePicking, pickInEditor } from './dates/pick-in-editor.ts'
import { TasksPage } from './tasks-page.tsx'

const CalendarPage = defer(async () => (await import('./calendar-page.tsx')).CalendarPage)
const AddTaskDialog = defer(async () => (await import('./add-task-dialog.tsx')).AddTaskDialog, {
  isPreloaded: false,
})

export function tasksFeature(
  services: Pick<Services, 'dialogs' | 'notices' | 'workspace'>,
  openDay: CalendarPageProps['openDay'],
): Feature {
  const pickAtCursor = (view: EditorView | null): boolean => {
    if (view === null) return true
    view.focus()
    startLineBelowTitle(view)
    pickInEditor(services, view, view.state.selection.main.head)
    return true
  }
  return {
    commands: {
      'task.add': () => services.dialogs.open(AddTaskDialog),
      'task.date': () => {
        const { editor, session } = services.workspace.editors
        runWhen(
          () => editor.get() !== null || session.get()?.status.get().phase !== 'opening',
          () => pickAtCursor(editor.get()),
        )
      },
    },
    editor: [
      dateChips((view, at, field) => pickInEditor(services, view, at, field)),
      dateCompletion,
      changesWhilePicking,
      slashEntries.of([
        { label: msg('Due date'), icon: CalendarClock, run: pickAtCursor, also: 'reminder repeat' },
      ]),
    ],
    pages: {
      tasks: TasksPage,
      calendar: ({ before }) => <CalendarPage before={before} openDay={openDay} />,
    },
  }
}
