/** Notices when an edit changes the days of a note's open tasks, so that no other key makes a window count the agenda anew. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import type { TextFacts } from '../derived/derive-text.ts'

export class AgendaDays {
  /** Only of the notes with a dated task. */
  readonly #days = new Map<NoteId, string>()
  #hasChanged = false

  /** Null: the note is gone. */
  update(id: NoteId, facts: Pick<TextFacts, 'tasks'> | null): void {
    const days = facts?.tasks.flatMap((task) => agendaScheduleOf(task).day ?? []).join() ?? ''
    this.#hasChanged ||= days !== (this.#days.get(id) ?? '')
    if (days === '') this.#days.delete(id)
    else this.#days.set(id, days)
  }

  /** Whether any days have changed since the last call. */
  takeChange(): boolean {
    const hasChanged = this.#hasChanged
    this.#hasChanged = false
    return hasChanged
  }
}
