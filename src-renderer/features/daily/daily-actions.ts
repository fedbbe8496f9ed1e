/** Opens daily notes, and applies templates. */

import { createElement } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { dateAt, PeriodicNames } from '../../../src-shared/daily/periodic-names.ts'
import type { Answers, Question } from '../../../src-shared/daily/questions.ts'
import type { TemplateValues } from '../../../src-shared/daily/templater.ts'
import { type Filled, fillTemplate, withoutName } from '../../../src-shared/daily/templates.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { type LocalTime, localTimeOf } from '../../../src-shared/time/local-time.ts'
import { weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import { type ErrorMessage, errorMessage } from '../../bridge/bridge.ts'
import { startLineBelowTitle } from '../../editor/fresh-line.ts'
import type { Notices } from '../../ui/announce.ts'
import { defer } from '../../ui/deferred.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { isTouch } from '../../ui/touch.ts'
import type { Where } from '../../workspace/open-options.ts'
import type { Services } from '../../workspace/services.ts'
import { templateInsertion } from './template-insertion.ts'

export type DailyPorts = Pick<
  Services,
  'bridge' | 'notices' | 'store' | 'router' | 'workspace' | 'dialogs'
>

const QuestionsDialog = defer(async () => (await import('./questions-dialog.tsx')).QuestionsDialog)

/** The offset is cut down to the length of the text. */
const atEnd = { offset: Number.MAX_SAFE_INTEGER, startsLine: true }

export function openToday(ports: DailyPorts, period: Period = 'day'): void {
  openDay(ports, localTimeOf(new Date()).date, 'here', period)
}

/** Creates the note of the day, or of its week, if there is none. */
export function openDay(
  ports: DailyPorts,
  date: string,
  where: Where,
  period: Period = 'day',
): void {
  const { bridge, notices, router, workspace } = ports
  const now = localTimeOf(new Date())
  const day = { date, time: now.time, period, region: weeksOfRegion(userRegion()) }
  const open = async (answers?: Answers): Promise<ErrorMessage> => {
    const current = workspace.editors.session.get()?.id
    const opened = await bridge.call('daily/open', { ...day, ...(answers && { answers }) })
    if (!opened.ok) return errorText(opened.error)
    const { id, state, template } = opened.value
    const focus = state === 'created' || !isTouch()
    router.openAt(id, { at: id === current ? undefined : placeIn(template), focus, where })
    notifySkipped(notices, template?.skipped ?? 0)
    if (state === 'restored' && period === 'week')
      notices.notify(t('Restored the weekly note from Trash.'))
    else if (state === 'restored')
      notices.notify(
        date === now.date
          ? t('Restored today’s note from Trash.')
          : t('Restored the daily note from Trash.'),
      )
    return null
  }
  void opening(notices, async () =>
    withAnswers(ports, await bridge.call('daily/questions', day), open),
  )
}

/** Counts from the open daily or weekly note, or else from today. It creates no note. */
export function openNeighborDay(
  { bridge, layout, notices, router }: Services,
  side: 'before' | 'after',
): void {
  void opening(notices, async () => {
    const from = router.current()?.id ?? null
    const today = localTimeOf(new Date()).date
    const { id, period } = await bridge.call('daily/neighbor', { from, today, side })
    if (id === null) notices.notify(noNeighbor[period][side])
    else {
      layout.showNotes('main')
      router.openAt(id)
    }
    return null
  })
}

const noNeighbor = {
  day: { before: t('There is no earlier daily note.'), after: t('There is no later daily note.') },
  week: {
    before: t('There is no earlier weekly note.'),
    after: t('There is no later weekly note.'),
  },
}

/** Inserts the template at the cursor of the open note. */
export function applyTemplate(ports: DailyPorts, template: NoteId): void {
  const { notices, store, router, workspace } = ports
  const session = workspace.editors.session.get()
  const { byId } = store.get()
  const note = byId.get(session?.id ?? '')
  const values = {
    title: note?.title ?? '',
    notebook: note?.notebook ?? null,
    created: localTimeOf(new Date(note?.createdAt ?? Date.now())),
    modified: localTimeOf(new Date(note?.updatedAt ?? Date.now())),
  }
  withTemplate(ports, template, values, async ({ text, cursor, skipped }) => {
    if (session === null) return null
    const view = workspace.editors.editor.get()
    if (view?.state === session.state) startLineBelowTitle(view)
    session.change((state) => templateInsertion(state, text, cursor))
    notifySkipped(notices, skipped)
    router.focusText()
    const add = byId.get(template)?.tags ?? []
    if (add.length === 0) return null
    // Typing need not wait for the tags.
    void session
      .ensureNote()
      .then((id) => store.edit({ id, tags: { add, remove: [] } }))
      .catch(errorMessage)
      .then(notices.report)
    return null
  })
}

export function createFromTemplate(
  ports: DailyPorts,
  template: NoteId,
  location: { readonly title: string; readonly notebook: string | null },
): void {
  const { bridge, notices, store, router } = ports
  withTemplate(ports, template, location, async (made) => {
    const tags = store.get().byId.get(template)?.tags ?? []
    const created = await bridge.call('notes/create', { ...location, body: made.text, tags })
    if (!created.ok) return errorText(created.error)
    router.openAt(created.value.id, { at: placeIn(made), focus: true })
    notifySkipped(notices, made.skipped)
    return null
  })
}

function placeIn(template: Pick<Filled, 'cursor'> | undefined): typeof atEnd {
  const offset = template?.cursor ?? null
  return offset === null ? atEnd : { offset, startsLine: false }
}

function notifySkipped(notices: Notices, count: number): void {
  if (count === 0) return
  notices.notify(
    t(
      'Quire runs no scripts, so {count, plural, one {# command of this template stays} other {# commands of this template stay}} as written.',
      { count },
    ),
  )
}

/** Loads the template, asks its questions, and passes on the result. */
function withTemplate(
  ports: DailyPorts,
  id: NoteId,
  note: Omit<TemplateValues, keyof LocalTime>,
  use: (filled: Filled) => Promise<ErrorMessage>,
): void {
  const { bridge, notices, store } = ports
  void opening(notices, async () => {
    const [text, { day }] = await Promise.all([
      bridge.call('links/text', { id }),
      bridge.call('daily/settings', null),
    ])
    if (text === null) return t('This template was deleted.')
    const rest = withoutName(text, store.get().byId.get(id)?.title ?? '')
    // A snippet of one line is named after that line, and would insert nothing without it.
    const source = rest === '' && note.created !== undefined ? text : rest
    const titleOfDay = (ms: number): string => new PeriodicNames(day).titleOf(dateAt(ms))
    const values = { ...localTimeOf(new Date()), ...note, weeks: day.weeks, titleOfDay }
    const fill = (answers?: Answers): Filled => fillTemplate(source, { ...values, answers })
    return withAnswers(ports, fill().questions, (answers) => use(fill(answers)))
  })
}

/** Goes on at once if there are no questions, and never if the user cancels. */
async function withAnswers(
  { dialogs, notices }: DailyPorts,
  questions: readonly Question[],
  goOn: (answers?: Answers) => Promise<ErrorMessage>,
): Promise<ErrorMessage> {
  if (questions.length === 0) return goOn()
  const done = (answers: Answers) => opening(notices, () => goOn(answers))
  dialogs.open((props) => createElement(QuestionsDialog, { ...props, questions, done }))
  return null
}

/** Keys wait for the note that `open` opens. If it fails, the user is told why. */
function opening(notices: Notices, open: () => Promise<ErrorMessage>): Promise<ErrorMessage> {
  const opened = open().catch(errorMessage)
  keysWaitFor(opened.then(notices.report))
  return opened
}
