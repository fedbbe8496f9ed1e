/** Opens daily notes, and applies templates. */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import { isDate, localTimeOf } from '../../../src-shared/daily/local-time.ts'
import { fillTemplate } from '../../../src-shared/daily/templates.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import type { Notices } from '../../ui/announce.ts'
import type { Services } from '../../workspace/services.ts'
import { neighborDay } from './neighbor-day.ts'
import { templateInsertion } from './template-insertion.ts'

export type DailyPorts = Pick<Services, 'bridge' | 'notices' | 'store' | 'router' | 'workspace'>

/** The offset is cut down to the length of the text. */
const atEnd = { offset: Number.MAX_SAFE_INTEGER, startsLine: true }

export function openToday({ bridge, notices, router, workspace }: DailyPorts): Promise<void> {
  return reporting(notices, async () => {
    // Until the note is open, keys must not go into the previous one.
    const { session, editor } = workspace.editors
    const current = session.get()?.id
    const left = editor.get()?.hasFocus === true ? editor.get() : null
    left?.contentDOM.blur()
    const opened = await bridge
      .call('daily/open', localTimeOf(new Date()))
      .finally(() => left?.focus())
    if (!opened.ok) return notices.notify(errorText(opened.error))
    const { id, state } = opened.value
    router.openAt(id, id === current ? {} : { at: atEnd })
    if (state === 'restored') notices.notify(t('Restored today’s note from Trash.'))
  })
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
