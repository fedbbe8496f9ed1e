import { escapeBidi } from '../ui/number-format.ts'
import type { Services } from './services.ts'

/** Keeps the open note's title in the window or tab title. */
export function followTitle({ store, browse }: Pick<Services, 'store' | 'browse'>): void {
  let displayed: string | null = null
  const show = (): void => {
    const title = store.get().byId.get(browse.get().current ?? '')?.title ?? ''
    if (title === displayed) return // even an unchanged title costs a message to the browser process
    displayed = title
    document.title = title === '' ? 'Quire' : `${escapeBidi(title)} · Quire`
  }
  store.subscribe(show)
  browse.subscribe(show)
  show()
}
