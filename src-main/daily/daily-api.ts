import type { NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome } from '../../src-shared/base/outcome.ts'
import { localTimeOf } from '../../src-shared/daily/local-time.ts'
import type { Calls } from '../../src-shared/ipc/calls.ts'
import type { TaskPage, TasksRequest } from '../../src-shared/ipc/daily-calls.ts'
import { type Access, writesOf } from '../app/api/access.ts'
import { notNow, type Refused, type Wait, type Written } from '../app/api/device-api.ts'
import { notesWithOpenTasks } from '../links/link-queries.ts'
import { withTextEdits } from '../links/text-edits.ts'
import { tickEdits } from '../tasks/note-tasks.ts'
import { TaskList } from '../tasks/task-list.ts'
import { type DailyPorts, type OpenedDay, openDailyNote } from './daily-note.ts'

/** The API for daily notes and tasks. */
export class DailyApi {
  readonly #access: Access
  /** One for each membership, because log indexes start again in another group. */
  readonly #lists = new WeakMap<object, TaskList>()

  constructor(access: Access) {
    this.#access = access
  }

  async open(day: Calls['daily/open']['ask'], wait: Wait): Promise<Outcome<OpenedDay, Refused>> {
    const { clock } = this.#access
    const member = await this.#access.member()
    const { view, documents, links } = member
    const writes = writesOf(member, clock)
    const ports: DailyPorts = {
      all: () => view.all(),
      note: (id) => view.summary(id),
      isGiven: (id) => documents.isGiven(id),
      text: async (id) => links.notes.text(id),
      create: (id, note) => writes.createOnce(note, wait, id),
      restore: (id) => writes.wish(id, { kind: 'restore' }, wait),
    }
    const now = localTimeOf(new Date(clock.wall()))
    return openDailyNote(ports, { date: day.date ?? now.date, time: day.time ?? now.time })
  }

  async tasks(request: TasksRequest): Promise<TaskPage> {
    const member = await this.#access.member()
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
    { id, key, done }: Calls['tasks/tick']['ask'],
    wait: Wait,
  ): Promise<Outcome<Written, Refused>> {
    const writes = writesOf(await this.#access.member(), this.#access.clock)
    return writes.change(
      id,
      (document, at) => {
        const edits = tickEdits(document.text, key, done)
        return edits === null ? fail(taskGone) : withTextEdits(document, edits, at)
      },
      wait,
    )
  }
}

const taskGone = notNow('This task was changed or removed meanwhile, so it was left as it is.')
