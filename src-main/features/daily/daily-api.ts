import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome } from '../../../src-shared/base/outcome.ts'
import { type LocalTime, localTimeOf } from '../../../src-shared/daily/local-time.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { TaskPage, TasksRequest } from '../../../src-shared/ipc/daily-calls.ts'
import { withTextEdits } from '../../core/notes/writes/replacements.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import { type ApiError, notNow } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { notesWithOpenTasks } from '../links/link-queries.ts'
import { tickEdits } from '../tasks/note-tasks.ts'
import { TaskList } from '../tasks/task-list.ts'
import { type DailyPorts, type OpenedDay, openDailyNote } from './daily-note.ts'

/** What daily notes and tasks need of the current membership. */
export interface DailyParts extends DailyPorts {
  readonly clock: Clock
}

/** The API for daily notes and tasks. */
export class DailyApi {
  readonly #parts: () => Promise<DailyParts>
  /** One for each membership, because log indexes start again in another group. */
  readonly #lists = new WeakMap<object, TaskList>()

  constructor(parts: () => Promise<DailyParts>) {
    this.#parts = parts
  }

  /** What is absent is taken from the device's clock and time zone. */
  async open(day: Partial<LocalTime>, wait: Wait): Promise<Outcome<OpenedDay, ApiError>> {
    const member = await this.#parts()
    const now = localTimeOf(new Date(member.clock.wall()))
    return openDailyNote(member, { date: day.date ?? now.date, time: day.time ?? now.time }, wait)
  }

  async tasks(request: TasksRequest): Promise<TaskPage> {
    const member = await this.#parts()
    const { view, links } = member
    const list = this.#lists.get(member) ?? new TaskList()
    this.#lists.set(member, list)
    const ports = {
      candidates: () => notesWithOpenTasks(links.index),
      note: (id: NoteId) => view.summary(id),
      text: async (id: NoteId) => links.notes.text(id),
      pause: links.slices(),
    }
    return list.page(ports, request)
  }

  async tick(
    id: NoteId,
    key: string,
    done: boolean,
    wait: Wait,
  ): Promise<Outcome<Written, ApiError>> {
    const writes = (await this.#parts()).writes()
    return writes.change(
      id,
      (document, at) => {
        const edits = tickEdits(document.text, key, done)
        return edits === null ? fail(taskChanged) : withTextEdits(document, edits, at)
      },
      wait,
    )
  }
}

const taskChanged = notNow(
  message('task.changed', 'This task was changed or removed, so it wasn’t updated.'),
)
