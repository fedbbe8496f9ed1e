import { freshPage, noteHash, noteInHash, offsetInHash } from '../../src-shared/ipc/note-address.ts'
import { isOwnEntry } from '../ui/history-depth.ts'
import { isTouch } from '../ui/touch.ts'
import { isHandheld } from './layout-store.ts'
import type { Services } from './services.ts'

/**
 * Keeps the URL fragment and the open note in sync, in both directions, so that a reload after a crash or restart opens the same
 * note.
 */
export function followAddress({ router, workspace, browse, layout }: Services): void {
  const go = (focus?: 'text'): void => {
    const isFresh = location.hash === freshPage
    const id = noteInHash(location.hash)
    const offset = offsetInHash(location.hash)
    if (id === null && !isFresh) return
    layout.showNotes('main')
    if (id === null) router.newNote()
    else if (offset === null) router.open(id, focus)
    else {
      router.openAt(id, { at: { offset } })
      write() // a reload must not move the cursor again
    }
    layout.setListKept(false)
  }
  const write = (): void => {
    const isInList = isHandheld(layout.get()) && layout.get().pane !== 'main'
    const hash = noteHash(isInList ? null : browse.get().current)
    if (hash === location.hash) return // even an unchanged URL costs a message to the browser process
    history.replaceState(history.state, '', `${location.pathname}${location.search}${hash}`)
  }
  // The system's Back arrives at an entry with an outdated address.
  addEventListener('hashchange', () => (isOwnEntry() ? write() : go('text')))
  const { avoided } = workspace
  if (avoided === null || noteInHash(location.hash) !== avoided) go()
  browse.subscribe(write)
  if (isTouch()) layout.subscribe(write)
}
