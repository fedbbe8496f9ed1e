/** Opens daily notes, and applies templates. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { dateAt, PeriodicNames } from '../../../src-shared/daily/periodic-names.ts'
import type { TemplateValues } from '../../../src-shared/daily/templater.ts'
import { type Filled, fillTemplate } from '../../../src-shared/daily/templates.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { type LocalTime, localTimeOf } from '../../../src-shared/time/local-time.ts'
import { weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import { type ErrorMessage, errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import { startLineBelowTitle } from '../../editor/fresh-line.ts'
import type { Notices } from '../../ui/announce.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { isTouch } from '../../ui/touch.ts'
import type { Where } from '../../workspace/open-options.ts'
import type { Services } from '../../workspace/services.ts'
import { templateInsertion } from './template-insertion.ts'

export type DailyPorts = Pick<Services, 'bridge' | 'notices' | 'store' | 'router' | 'workspace'>

/** The offset is cut down to the length of the text. */
const atEnd = { offset: Number.MAX_SAFE_INTEGER, startsLine: true }

export function openToday(ports: DailyPorts, period: Period = 'day'): void {
  openDay(ports, localTimeOf(new Date()).date, 'here', period)
}

/** Creates the note of the day, or of its week, if there is none. */
export function openDay(
  { bridge, notices, router, workspace }: DailyPorts,
  date: string,
  where: Where,
  period: Period = 'day',
): void {
  opening(notices, async () => {
    const now = localTimeOf(new Date())
    const current = workspace.editors.session.get()?.id
    const region = weeksOfRegion(userRegion())
    const opened = await bridge.call('daily/open', { date, time: now.time, period, region })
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
  })
}

/** Counts from the open daily or weekly note, or else from today. It creates no note. */
export function openNeighborDay(
  { bridge, layout, notices, router }: Services,
  side: 'before' | 'after',
): void {
  opening(notices, async () => {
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
export function applyTemplate(
  { bridge, notices, store, router, workspace }: DailyPorts,
  template: NoteId,
): void {
  const session = workspace.editors.session.get()
  opening(notices, async () => {
    const { byId } = store.get()
    const note = byId.get(session?.id ?? '')
    const { text, cursor, skipped } = await loadAndFillTemplate(bridge, template, {
      title: note?.title ?? '',
      notebook: note?.notebook ?? null,
      created: localTimeOf(new Date(note?.createdAt ?? Date.now())),
      modified: localTimeOf(new Date(note?.updatedAt ?? Date.now())),
    })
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
  { bridge, notices, store, router }: DailyPorts,
  template: NoteId,
  location: { readonly title: string; readonly notebook: string | null },
): void {
  opening(notices, async () => {
    const made = await loadAndFillTemplate(bridge, template, location)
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

async function loadAndFillTemplate(
  bridge: WindowBridge,
  id: NoteId,
  note: Omit<TemplateValues, keyof LocalTime>,
): Promise<Filled> {
  const [text, { day }] = await Promise.all([
    bridge.call('links/text', { id }),
    bridge.call('daily/settings', null),
  ])
  if (text === null) throw new Error(t('This template was deleted.'))
  const titleOfDay = (ms: number): string => new PeriodicNames(day).titleOf(dateAt(ms))
  return fillTemplate(text, { ...localTimeOf(new Date()), ...note, weeks: day.weeks, titleOfDay })
}

/** Keys wait for the note that `open` opens. If it fails, the user is told why. */
function opening(notices: Notices, open: () => Promise<ErrorMessage>): void {
  keysWaitFor(open().catch(errorMessage).then(notices.report))
}
