import { isApple } from '../../ui/keys.ts'
import { fieldsOf, parseJson } from '../../ui/storage.ts'
import type { Store } from '../../ui/store.ts'
import { createStored, oneOf } from '../../ui/stored.ts'
import { applyNamedFont } from './named-font.ts'

/** The first value of each is the default. */
const themes = ['system', 'light', 'dark'] as const
const faces = ['serif', 'sans', 'mono', 'named'] as const
const sizes = ['usual', 'small', 'large', 'larger'] as const
const widths = ['usual', 'narrow', 'wide', 'full'] as const
const accents = ['green', 'blue', 'purple', 'pink', 'graphite'] as const

export interface Appearance {
  readonly theme: (typeof themes)[number]
  readonly face: (typeof faces)[number]
  /** The installed font that the face `named` stands for, as the user typed it. */
  readonly fontName: string
  /** Font size of the note's text. */
  readonly size: (typeof sizes)[number]
  /** The longest line of the note's text. */
  readonly width: (typeof widths)[number]
  readonly accent: (typeof accents)[number]
}

const key = 'quire.look'

function read(): Appearance {
  const { theme, face, fontName, size, width, accent } = fieldsOf(
    parseJson(localStorage.getItem(key)),
  )
  return {
    theme: oneOf(themes, theme),
    face: oneOf(faces, face),
    fontName: typeof fontName === 'string' ? fontName : '',
    size: oneOf(sizes, size),
    width: oneOf(widths, width),
    accent: oneOf(accents, accent),
  }
}

export const appearance: Store<Appearance> = createStored(key, { read, isShared: true })

/** Until the user has chosen a look, each further collection gets the next accent. */
export function suggestAccent(place: number): void {
  const accent = accents[place % accents.length]
  if (accent !== undefined && localStorage.getItem(key) === null) appearance.merge({ accent })
}

/** On Linux, the desktop app's menu bar keeps the colors that it started with. */
export const wasDarkAtStart = appearance.get().theme === 'dark'

/** Keeps the page's appearance as the user chose it. */
export function applyAppearance(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)')
  const apply = (): void => {
    const { theme, fontName, ...others } = appearance.get()
    const isDark = theme === 'dark' || (theme === 'system' && dark.matches)
    Object.assign(document.documentElement.dataset, {
      theme: isDark ? 'dark' : 'light',
      // Apple's own fade by themselves.
      scrollbars: isApple() ? 'system' : 'drawn',
      ...others,
    })
    if (others.face === 'named') applyNamedFont(fontName)
  }
  appearance.subscribe(apply)
  dark.addEventListener('change', apply)
  apply()
}
