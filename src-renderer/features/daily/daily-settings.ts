/** What Settings offers for daily notes. */

import { usualNames } from '../../../src-shared/daily/templates.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { attempt } from '../../bridge/bridge.ts'
import { keysWaitUntil } from '../../ui/held-keys/held-keys.ts'
import { when } from '../../ui/store.ts'
import { createStoredFlag } from '../../ui/stored.ts'
import { isPlainStart } from '../../workspace/stored-tabs.ts'
import { type DailyPorts, openToday } from './daily-actions.ts'

export const opensTodayAtStart = createStoredFlag('quire.today-at-start')

/** Waits for the list of notes. Does nothing after a reload, or in a window that was opened for a certain note. */
export function openTodayIfEnabled(ports: DailyPorts): void {
  if (!opensTodayAtStart.get() || !isPlainStart()) return
  const isLoaded = () => ports.store.get().phase !== 'loading'
  when(ports.store, isLoaded, () => openToday(ports))
  // The note of last time is shown meanwhile, and must not get the keys.
  keysWaitUntil(() => (isLoaded() ? 'over' : 'waiting'))
}

/** Creates the template if there is none. It is found by its title and notebook, so they are not translated. */
export async function openDailyTemplate(ports: DailyPorts, period: Period): Promise<boolean> {
  const { bridge, notices, router } = ports
  const id = await bridge.call('daily/template', { period })
  if (id !== null) {
    router.openAt(id)
    return true
  }
  const body = period === 'day' ? '# {{date}}\n\n' : '# {{title}}\n\n'
  const template = { title: usualNames[period], notebook: 'Templates', body }
  const created = await attempt(bridge.call('notes/create', template))
  if (created.ok) router.openAt(created.value.id, { at: { offset: template.body.length } })
  else notices.notify(created.error)
  return created.ok
}
