/** Whether the app is where the user wants to keep it. Until then a page takes no lock: on Android it would lock the installed app out. */
import { tryToStore } from '../ui/storage.ts'

const key = 'quire.stays-in-browser'

/** Android may turn the tab itself into the installed app. */
export const standalone = matchMedia('(display-mode: standalone)')

export function isPlaced(): boolean {
  return standalone.matches || localStorage.getItem(key) !== null
}

export function stayInBrowser(): void {
  tryToStore(localStorage, key, 'true')
}
