/** What the versions of a note say about its tasks: on which day each was done, and whether a reminder was set in time. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { doneDaysMax } from '../../../src-shared/ipc/daily.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import { invert, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import { dueIn } from '../../../src-shared/tasks/due.ts'
import { fieldsIn } from '../../../src-shared/tasks/fields.ts'
import { addDays, localMinuteOf, localTimeOf } from '../../../src-shared/time/local-time.ts'
import { wordsOf } from '../../core/derived/note-tasks.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { type NoteHistory, textAt } from '../../storage/history-files/note-history.ts'
import { type BoxTrace, boxesIn, traceVersion } from './box-trace.ts'

export interface TaskHistoryPorts extends Pick<IndexedNotes, 'notes' | 'slices'> {
  readonly view: Pick<NotesView, 'summary'>
  /** With the pending versions. Null: there is no such note. */
  history(id: NoteId): Promise<NoteHistory | null>
  /** ISO 8601. */
  now(): string
}

export interface DatedTask extends ReturnType<typeof wordsOf> {
  readonly key: string
  /** Its key in the text without comments, from which a printed query is made. */
  readonly uncommentedKey: string
  readonly offset: number
  /** YYYY-MM-DD. */
  readonly doneOn: string
}

/** The boxes at a committed revision, from which a later reading goes on. */
interface Traced extends BoxTrace {
  readonly rev: number
  /** The oldest revision that was kept then. */
  readonly oldest: number
}

interface Reading {
  readonly tasks: readonly DatedTask[]
  readonly traced?: Traced | undefined
  /** Versions were missing, which another device may bring. */
  readonly isPartial?: boolean
}

/** A note's history is read only if it has changed lately and has a checked task without a date, and then once for each change. */
export class TaskHistory {
  readonly #ports: TaskHistoryPorts
  readonly #known = new Map<NoteId, Reading & { readonly stamp: string; readonly at: string }>()

  constructor(ports: TaskHistoryPorts) {
    this.#ports = ports
  }

  /** The tasks that were done in the last `doneDaysMax` days: by their written date, or else by the version that checked them. */
  async doneIn(id: NoteId): Promise<readonly DatedTask[]> {
    const { notes, view, now } = this.#ports
    const { date: today, time } = localTimeOf(new Date(now()))
    const first = addDays(today, 1 - doneDaysMax)
    const note = notes.note(id)
    if (note === null || dayOf(note.updatedAt) < first) {
      this.#known.delete(id)
      return []
    }
    const { index, pending } = view.summary(id) ?? {}
    const stamp = [note.stamp, index, pending, today].join()
    let known = this.#known.get(id)
    if (known?.stamp !== stamp || (known.isPartial && known.at !== time)) {
      known = { ...(await this.#read(id, first, known?.traced)), stamp, at: time }
      this.#known.set(id, known)
    }
    // It may be tomorrow already where the task was checked.
    const last = addDays(today, 1)
    return known.tasks.filter(({ doneOn }) => doneOn >= first && doneOn <= last)
  }

  /** False if the task was overdue already when it was typed, imported or unchecked. */
  async wasSetInTime(id: NoteId, remindAt: string): Promise<boolean> {
    const history = await this.#ports.history(id)
    if (history === null) return false
    const slice = this.#ports.slices()
    let setAt = history.note.createdAt
    for (let { rev, body: text } = history.note; ; rev--) {
      const open = boxesIn(markdownOf(history, text)).filter(({ isChecked }) => !isChecked)
      if (!open.some(({ words }) => dueIn(words).remindAt === remindAt)) break
      const step = history.known.get(rev)
      setAt = step?.version.at ?? history.note.createdAt
      if (!step?.changes) break
      text = splice(text, invert(step.changes, step.removed))
      await slice()
    }
    return localMinuteOf(new Date(setAt)) <= remindAt
  }

  async #read(id: NoteId, first: string, from: Traced | undefined): Promise<Reading> {
    const { notes } = this.#ports
    const all = (await notes.facts(id))?.allTasks
    const checked = all?.filter(({ status }) => isCheck(status))
    if (checked?.length === 0) return { tasks: [] }
    const isUndated = checked?.some(({ text }) => fieldsIn(text).done === null) ?? true
    const isEdited = notes.note(id)?.stamp !== 1
    const history = isUndated && isEdited ? await this.#ports.history(id) : null
    if (history === null) return { tasks: datedTasks((await notes.markdown(id)) ?? '', null) }
    const { trace, traced } = await this.#trace(history, first, from)
    const tasks = datedTasks(markdownOf(history, history.note.body), trace)
    return history.isComplete ? { tasks, traced } : { tasks, isPartial: true }
  }

  /** Starts before the first version of the day `first` or later, or after the last one that is missing. */
  async #trace(history: NoteHistory, first: string, from: Traced | undefined) {
    const { known, note, committedRev = note.rev } = history
    const oldest = oldestRetainedRev(note)
    let traced = from?.oldest === oldest && from.rev <= committedRev ? from : undefined
    let start = note.rev
    for (let rev = note.rev; rev > (traced?.rev ?? oldest); rev--) {
      const step = known.get(rev)
      if (!step?.changes) break
      if (traced !== undefined || dayOf(step.version.at) >= first) start = rev - 1
    }
    let text = textAt(history, start) ?? ''
    let trace: BoxTrace =
      traced?.rev === start ? traced : { boxes: boxesIn(markdownOf(history, text)), removed: [] }
    const slice = this.#ports.slices()
    for (let rev = start; ; rev++) {
      if (rev === committedRev) traced = deepCopy({ ...trace, rev, oldest })
      const step = known.get(rev + 1)
      if (!step?.changes) return { trace, traced }
      const before = text
      text = splice(text, step.changes)
      const markdown = markdownOf(history, text)
      const changes = markdown === text ? step.changes : diff(markdownOf(history, before), markdown)
      trace = traceVersion(trace, changes, markdown, step.version.at)
      await slice()
    }
  }
}

function isCheck(mark: string): boolean {
  return mark === 'x' || mark === 'X'
}

function dayOf(time: string): string {
  return localTimeOf(new Date(time)).date
}

function markdownOf({ note }: NoteHistory, text: string): string {
  return asMarkdown(dataKindOf(note.fields), text)
}

function datedTasks(text: string, trace: BoxTrace | null): readonly DatedTask[] {
  const times = new Map(trace?.boxes.map(({ from, checkedAt }) => [from, checkedAt]))
  const tasks = keyedTasks(text, parseOnce())
  const clean = withoutComments(text).text
  const uncommented = clean === text ? tasks : keyedTasks(clean, parseOnce())
  const dated = tasks.flatMap(({ key, state, text: source, from, to }, at) => {
    const time = times.get(from)
    const doneOn = isCheck(state) && (fieldsIn(source).done?.date ?? (time && dayOf(time)))
    if (!doneOn) return []
    const uncommentedKey = (uncommented.length === tasks.length && uncommented[at]?.key) || key
    return { key, uncommentedKey, offset: to, doneOn, ...wordsOf(source) }
  })
  return deepCopy(dated)
}
