import { collectionName, collectionsState } from '../bridge/collections-state.ts'
import { escapeBidi } from '../ui/bidi.ts'
import type { Services } from './services.ts'

/** Keeps the open note's title and the collection's name in the window or tab title. */
export function followTitle({
  bridge,
  store,
  browse,
}: Pick<Services, 'bridge' | 'store' | 'browse'>): void {
  let displayed: string | null = null
  const show = (): void => {
    const isLocked = bridge.lock?.get()?.isLocked === true
    const note = isLocked ? '' : (store.get().byId.get(browse.get().current ?? '')?.title ?? '')
    const parts = [escapeBidi(note), collectionName(collectionsState.get()), 'Quire']
    const title = parts.filter(Boolean).join(' · ')
    if (title === displayed) return // even an unchanged title costs a message to the browser process
    displayed = title
    document.title = title
  }
  store.subscribe(show)
  bridge.lock?.subscribe(show)
  browse.subscribe(show)
  collectionsState.subscribe(show)
  show()
}
