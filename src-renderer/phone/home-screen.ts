/** Whether the app is where the user wants to keep it. Until then a page takes no lock: on Android it would lock the installed app out. */
import { tryToStore } from '../ui/storage.ts'

const key = 'quire.stays-in-browser'

/** Android may turn the tab itself into the installed app. An installed app on iOS may report `fullscreen` (WebKit bug 264218). */
export const standalone = matchMedia('(display-mode: standalone), (display-mode: fullscreen)')

export function isPlaced(): boolean {
  const isOnIosHomeScreen = 'standalone' in navigator && navigator.standalone === true
  return isOnIosHomeScreen || standalone.matches || localStorage.getItem(key) !== null
}

export function stayInBrowser(): void {
  tryToStore(localStorage, key, 'true')
}
