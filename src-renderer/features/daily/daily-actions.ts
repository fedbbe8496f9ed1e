/** Opens daily notes, and applies templates. */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fillTemplate } from '../../../src-shared/daily/templates.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isDate, localTimeOf } from '../../../src-shared/time/local-time.ts'
import { errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import { whenOpened } from '../../session/when-opened.ts'
import type { Notices } from '../../ui/announce.ts'
import { when } from '../../ui/store.ts'
import type { Services } from '../../workspace/services.ts'
import { neighborDay } from './neighbor-day.ts'
import { templateInsertion } from './template-insertion.ts'
import { keepTyping, type TypedAhead, typedInto } from './typed-ahead.ts'

export type DailyPorts = Pick<Services, 'bridge' | 'notices' | 'store' | 'router' | 'workspace'>

/** The offset is cut down to the length of the text. */
const atEnd = { offset: Number.MAX_SAFE_INTEGER, startsLine: true }

/** Takes the keys while today's note opens. */
let waiting: TypedAhead | null = null

export async function openToday(ports: DailyPorts): Promise<void> {
  if (waiting !== null) return waiting.focus()
  const before = document.activeElement
  const typed = keepTyping()
  waiting = typed
  await reporting(ports.notices, () => showToday(ports, typed))
  waiting = null
  // If the note could not be opened, a draft keeps the text.
  const hasFocus = typed.hasFocus()
  const text = typed.take()
  if (text !== '') ports.router.newNote(text)
  else if (hasFocus && before instanceof HTMLElement) before.focus()
}

async function showToday(
  { bridge, notices, router, workspace }: DailyPorts,
  typed: TypedAhead,
): Promise<void> {
  const { editors } = workspace
  const current = editors.session.get()?.id
  const opened = await bridge.call('daily/open', localTimeOf(new Date()))
  if (!opened.ok) return notices.notify(errorText(opened.error))
  const { id, state } = opened.value
  router.openAt(id, { at: id === current ? undefined : atEnd, focus: false })
  if (state === 'restored') notices.notify(t('Restored today’s note from Trash.'))
  const session = editors.session.get()
  if (session === null) return
  const isLeft = (): boolean => editors.session.get() !== session
  await new Promise<void>((resolve) => {
    when(editors.session, isLeft, resolve)
    void whenOpened(session).then(() => {
      if (isLeft() || session.status.get().phase !== 'open') resolve()
      else editors.whenVisible(workspace.get().active, () => resolve())
    })
  })
  const { phase, isEarly } = session.status.get()
  if (!isLeft()) router.focusText()
  if (phase !== 'open' || isEarly) return
  const text = typed.take()
  const isAtEnd = id !== current || isLeft()
  if (text !== '') await workspace.sessions.change(session, (now) => typedInto(now, text, isAtEnd))
}

/** Counts from the open daily note, or else from today. It creates no note. */
export function openNeighborDay(
  { layout, notices, router, store }: Services,
  side: 'before' | 'after',
): void {
  const title = router.current()?.title ?? ''
  const date = isDate(title) ? title : localTimeOf(new Date()).date
  const note = neighborDay(store.get().byId.values(), date, side)
  if (note === null) {
    notices.notify(
      side === 'before' ? t('There is no earlier daily note.') : t('There is no later daily note.'),
    )
    return
  }
  layout.showNotes('main')
  router.openAt(note.id)
}

/** Inserts the template at the cursor of the open note. */
export function applyTemplate(
  { bridge, notices, store, router, workspace }: DailyPorts,
  template: NoteId,
): Promise<void> {
  const session = workspace.editors.session.get()
  return reporting(notices, async () => {
    const { byId } = store.get()
    const text = await filled(bridge, template, byId.get(session?.id ?? '')?.title ?? '')
    if (session === null) return
    session.change((state) => templateInsertion(state, text))
    router.focusText()
    const add = byId.get(template)?.tags ?? []
    if (add.length === 0) return
    const id = await session.ensureNote()
    notices.report(await store.edit({ id, tags: { add, remove: [] } }))
  })
}

export function createFromTemplate(
  { bridge, notices, store, router }: DailyPorts,
  template: NoteId,
  location: { readonly title: string; readonly notebook: string | null },
): Promise<void> {
  return reporting(notices, async () => {
    const body = await filled(bridge, template, location.title)
    const tags = store.get().byId.get(template)?.tags ?? []
    const created = await bridge.call('notes/create', { ...location, body, tags })
    if (created.ok) router.openAt(created.value.id, { at: atEnd })
    else notices.notify(errorText(created.error))
  })
}

async function filled(bridge: WindowBridge, id: NoteId, title: string): Promise<string> {
  const text = await bridge.call('links/text', { id })
  if (text === null) throw new Error(t('This template was deleted.'))
  return fillTemplate(text, { ...localTimeOf(new Date()), title })
}

async function reporting(notices: Notices, action: () => Promise<void>): Promise<void> {
  try {
    await action()
  } catch (error) {
    notices.notify(errorMessage(error))
  }
}
