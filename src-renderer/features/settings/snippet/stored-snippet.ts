import { fieldsOf, parseJson } from '../../../ui/storage.ts'
import { createStore, type Store } from '../../../ui/store.ts'
import { createStored } from '../../../ui/stored.ts'

/** The user's own CSS, for this device. */
export interface Snippet {
  readonly css: string
  readonly isOn: boolean
}

/** In UTF-16 units. The storage is small, and also holds unconfirmed edits. */
export const snippetLengthMax = 100_000

const key = 'quire.css-snippet'

function read(): Snippet {
  const { css, isOn } = fieldsOf(parseJson(localStorage.getItem(key)))
  return { css: typeof css === 'string' ? css : '', isOn: isOn !== false }
}

export const snippet: Store<Snippet> = createStored(key, { read, isShared: true })

/** True while this window shows Settings, which a snippet must not be able to hide. */
export const isSnippetPaused: Store<boolean> = createStore(false)
