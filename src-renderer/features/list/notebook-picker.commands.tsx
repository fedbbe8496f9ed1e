import type { CommandTable } from '../../commands/commands.ts'
import { NotebookPicker } from '../../notes/notebook-picker.tsx'
import type { Services } from '../../workspace/services.ts'

export function commands({ layout, dialogs, selection }: Services): CommandTable {
  return {
    'note.notebook': () => {
      layout.showNotes('main')
      dialogs.open((props) => <NotebookPicker {...props} ids={selection.chosen()} />)
    },
  }
}
