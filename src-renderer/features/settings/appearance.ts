import { fieldsOf, parseJson } from '../../ui/storage.ts'
import type { Store } from '../../ui/store.ts'
import { createStored, oneOf } from '../../ui/stored.ts'

/** The first value of each is the default. */
const themes = ['system', 'light', 'dark'] as const
const faces = ['serif', 'sans', 'mono'] as const
const sizes = ['usual', 'small', 'large', 'larger'] as const

export interface Appearance {
  readonly theme: (typeof themes)[number]
  readonly face: (typeof faces)[number]
  /** Font size of the note's text. */
  readonly size: (typeof sizes)[number]
}

const key = 'quire.look'

function read(): Appearance {
  const { theme, face, size } = fieldsOf(parseJson(localStorage.getItem(key)))
  return { theme: oneOf(themes, theme), face: oneOf(faces, face), size: oneOf(sizes, size) }
}

export const appearance: Store<Appearance> = createStored(key, { read, isShared: true })

/** Keeps the page's theme, font and text size as the user chose them. */
export function applyAppearance(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)')
  const apply = (): void => {
    const { theme, face, size } = appearance.get()
    const isDark = theme === 'dark' || (theme === 'system' && dark.matches)
    Object.assign(document.documentElement.dataset, {
      theme: isDark ? 'dark' : 'light',
      face,
      size,
    })
  }
  appearance.subscribe(apply)
  dark.addEventListener('change', apply)
  apply()
}
