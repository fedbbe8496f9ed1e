/** What Settings offers for daily notes. */
import { isDailyTemplate } from '../../../src-shared/daily/templates.ts'
import { attempt } from '../../bridge/bridge.ts'
import type { Notes } from '../../notes/notes.ts'
import { when } from '../../ui/store.ts'
import { createStoredFlag } from '../../ui/stored.ts'
import { isPlainStart } from '../../workspace/stored-tabs.ts'
import { openToday } from './daily-actions.ts'

export const opensTodayAtStart = createStoredFlag('quire.today-at-start')

/** Waits for the list of notes. Does nothing after a reload, or in a window that was opened for a certain note. */
export function openTodayIfEnabled(notes: Notes): void {
  if (!opensTodayAtStart.get() || !isPlainStart()) return
  const isLoaded = () => notes.store.get().phase !== 'loading'
  when(notes.store, isLoaded, () => void openToday(notes))
}

/** Creates the template if there is none. It is found by its title and notebook, so they are not translated. */
export async function openDailyTemplate(notes: Notes): Promise<void> {
  // Of several, the device uses the one with the lowest id.
  const [id] = [...notes.store.get().byId.values()]
    .filter(isDailyTemplate)
    .map((note) => note.id)
    .sort()
  if (id !== undefined) return notes.openAt(id)
  const template = { title: 'Daily', notebook: 'Templates', body: '# {{date}}\n\n' }
  const created = await attempt(notes.device.call('notes/create', template))
  if (created.ok) notes.openAt(created.value.id, { at: { offset: template.body.length } })
  else notes.notices.notify(created.error)
}
