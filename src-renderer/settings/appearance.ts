import { tryToStore } from '../ui/storage.ts'
import { createStore, type Readable } from '../ui/store.ts'

export interface Appearance {
  readonly theme: 'system' | 'light' | 'dark'
  readonly face: 'serif' | 'sans' | 'mono'
  /** Font size of the note's text. */
  readonly size: 'small' | 'usual' | 'large' | 'larger'
}

export interface AppearanceStore extends Readable<Appearance> {
  choose(part: Partial<Appearance>): void
}

const key = 'quire.look'
const themes: readonly string[] = ['system', 'light', 'dark']
const faces: readonly string[] = ['serif', 'sans', 'mono']
const sizes: readonly string[] = ['small', 'usual', 'large', 'larger']

/** How this window looks: kept on this device, never replicated. */
export function createAppearanceStore(): AppearanceStore {
  const store = createStore<Appearance>({
    theme: 'system',
    face: 'serif',
    size: 'usual',
    ...remembered(),
  })
  const dark = matchMedia('(prefers-color-scheme: dark)')
  const apply = (): void => {
    const { theme, face, size } = store.get()
    const isDark = theme === 'dark' || (theme === 'system' && dark.matches)
    document.documentElement.dataset.theme = isDark ? 'dark' : 'light'
    document.documentElement.dataset.face = face
    document.documentElement.dataset.size = size
  }
  store.subscribe(apply)
  dark.addEventListener('change', apply)
  addEventListener('storage', (event) => {
    if (event.key === key) store.merge(remembered()) // changed in another window
  })
  apply()
  return {
    get: store.get,
    subscribe: store.subscribe,
    choose: (part) => {
      store.merge(part)
      tryToStore(localStorage, key, JSON.stringify(store.get()))
    },
  }
}

function remembered(): Partial<Appearance> {
  try {
    const stored = JSON.parse(localStorage.getItem(key) ?? '{}') as Partial<Appearance>
    return {
      ...(themes.includes(stored.theme ?? '') ? { theme: stored.theme } : {}),
      ...(faces.includes(stored.face ?? '') ? { face: stored.face } : {}),
      ...(sizes.includes(stored.size ?? '') ? { size: stored.size } : {}),
    } as Partial<Appearance>
  } catch {
    return {} // corrupt value: use the defaults
  }
}
