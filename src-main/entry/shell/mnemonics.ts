/** Gives each row of a menu a key of its own, in any language. Electron underlines the character behind `&`. */
import type { MenuItemConstructorOptions } from 'electron'
import { currentLocale } from '../../../src-shared/i18n/translate.ts'

type Item = MenuItemConstructorOptions

/** What other apps use in English, and add to labels that have no Latin letters. */
const customary: Readonly<Record<string, string>> = {
  'menu.format': 'o',
  'note.new': 'n',
  'note.print': 'p',
  quit: 'q',
  cut: 't',
  copy: 'c',
  paste: 'p',
  'select-all': 'a',
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz'

/** Rows without an id, such as spelling suggestions, get no key. macOS has no mnemonics. */
export function withMnemonics(items: readonly Item[], platform: string): Item[] {
  const keys = platform === 'darwin' ? new Map<Item, string>() : chooseKeys(items)
  return items.map((item) => ({
    ...item,
    ...(item.label === undefined ? {} : { label: markMnemonic(item.label, keys.get(item)) }),
    ...(Array.isArray(item.submenu) ? { submenu: withMnemonics(item.submenu, platform) } : {}),
  }))
}

/** Each pass serves all rows before the next offers worse keys. */
function chooseKeys(items: readonly Item[]): ReadonlyMap<Item, string> {
  const rows = items.filter(({ id, visible }) => id !== undefined && visible !== false)
  const keys = new Map<Item, string>()
  const serve = (pass: (item: Item) => string) => {
    for (const row of rows.filter((each) => !keys.has(each))) {
      const key = freeKeyIn(pass(row), keys)
      if (key !== undefined) keys.set(row, key)
    }
  }
  passes.forEach(serve)
  for (const row of rows) if (!keys.has(row) && !isHan(row.label ?? '')) takeOver(row, keys)
  serve(() => alphabet)
  return keys
}

function freeKeyIn(text: string, keys: ReadonlyMap<Item, string>): string | undefined {
  const taken = [...keys.values()]
  return text
    .toLowerCase()
    .match(/[a-z\d]/g)
    ?.find((each) => !taken.includes(each))
}

/** All letters of the row are taken. It gets one from the row that was served last and has another. */
function takeOver(row: Item, keys: Map<Item, string>): void {
  for (const [other, key] of [...keys].reverse()) {
    const spare = freeKeyIn(wordsOf(other), keys)
    if (spare === undefined || !wordsOf(row).toLowerCase().includes(key)) continue
    keys.set(other, spare).set(row, key)
    return
  }
}

const passes: readonly ((item: Item) => string)[] = [
  ({ id = '', label = '' }) =>
    currentLocale() === 'en' || isHan(label) ? (customary[id] ?? '') : '',
  ({ label = '' }) => /\d$/.exec(label)?.[0] ?? '',
  (item) => wordsOf(item).charAt(0),
  (item) => wordsOf(item).replace(/(\S)\S*/g, '$1'),
  wordsOf,
]

/** A Chinese label takes its key from the English words of its id. */
function wordsOf({ id = '', label = '' }: Item): string {
  return isHan(label) ? id.replace(/^.*\./, '').replaceAll('-', ' ') : label
}

function isHan(label: string): boolean {
  return /\p{Script=Han}/u.test(label)
}

function markMnemonic(label: string, key: string | undefined): string {
  const text = label.replaceAll('&', '&&')
  if (key === undefined) return text
  const atWord = text.search(new RegExp(`(?<!\\S)${key}`, 'i'))
  const at = atWord < 0 ? text.search(new RegExp(key, 'i')) : atWord
  if (at < 0 || isHan(label)) return text.replace(/…?$/, `(&${key.toUpperCase()})$&`)
  return `${text.slice(0, at)}&${text.slice(at)}`
}
