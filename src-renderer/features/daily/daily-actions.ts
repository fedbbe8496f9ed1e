/** Opens daily notes, and applies templates. */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import { localTimeOf } from '../../../src-shared/daily/local-time.ts'
import { fillTemplate } from '../../../src-shared/daily/templates.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import type { Notes } from '../../notes/notes.ts'
import { templateInsertion } from './template-insertion.ts'

/** The offset is cut down to the length of the text. */
const atEnd = { offset: Number.MAX_SAFE_INTEGER }

export function openToday(notes: Notes): Promise<void> {
  return reporting(notes, async () => {
    // Until the note is open, keys must not go into the previous one.
    const { current } = notes.browse.get()
    const left = notes.editor.get()?.hasFocus === true ? notes.editor.get() : null
    left?.contentDOM.blur()
    const opened = await notes.device
      .call('daily/open', localTimeOf(new Date()))
      .finally(() => left?.focus())
    if (!opened.ok) return notes.notices.notify(errorText(opened.error))
    const { id, state } = opened.value
    notes.openAt(id, id === current ? {} : { at: atEnd })
    if (state === 'restored') notes.notices.notify(t('Restored today’s note from Trash.'))
  })
}

/** Inserts the template at the cursor of the open note. */
export function applyTemplate(notes: Notes, template: NoteId): Promise<void> {
  const session = notes.session.get()
  return reporting(notes, async () => {
    const { byId } = notes.store.get()
    const text = await filled(notes, template, byId.get(session?.id ?? '')?.title ?? '')
    if (session === null) return
    session.change((state) => templateInsertion(state, text))
    notes.focusText()
    const add = byId.get(template)?.tags ?? []
    if (add.length === 0) return
    const id = await session.ensureNote()
    notes.notices.report(await notes.store.edit({ id, tags: { add, remove: [] } }))
  })
}

export function createFromTemplate(
  notes: Notes,
  template: NoteId,
  location: { readonly title: string; readonly notebook: string | null },
): Promise<void> {
  return reporting(notes, async () => {
    const body = await filled(notes, template, location.title)
    const tags = notes.store.get().byId.get(template)?.tags ?? []
    const created = await notes.device.call('notes/create', { ...location, body, tags })
    if (created.ok) notes.openAt(created.value.id, { at: atEnd })
    else notes.notices.notify(errorText(created.error))
  })
}

async function filled({ device }: Notes, id: NoteId, title: string): Promise<string> {
  const text = await device.call('links/text', { id })
  if (text === null) throw new Error(t('This template was deleted.'))
  return fillTemplate(text, { ...localTimeOf(new Date()), title })
}

async function reporting({ notices }: Notes, action: () => Promise<void>): Promise<void> {
  try {
    await action()
  } catch (error) {
    notices.notify(errorMessage(error))
  }
}
