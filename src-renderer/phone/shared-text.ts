/** What Android's share sheet passes to the app, in the query of its address. */
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { randomHex } from '../session/sessions.ts'
import { parseJson, tryToStore } from '../ui/storage.ts'

export interface Shared {
  /** Chosen once, so that saving twice makes one note [V38]. */
  readonly id: NoteId
  readonly body: string
}

const key = 'quire.shared'

/** Apps fill the three fields as they like, and often repeat the title or the link within the text. Empty: nothing was shared. */
export function sharedBody(query: URLSearchParams): string {
  const field = (name: string): string => (query.get(name) ?? '').replaceAll(/\r\n?/g, '\n').trim()
  const text = field('text')
  const title = text.startsWith(field('title')) ? '' : field('title')
  const url = text.split(/\s+/).includes(field('url')) || title === field('url') ? '' : field('url')
  return [title, text, url].filter((part) => part !== '').join('\n\n')
}

/** Moves a shared text out of the address, so that neither a reload nor Back shares it again. */
export function keepShared(): void {
  const body = sharedBody(new URLSearchParams(location.search))
  if (body === '') return
  tryToStore(sessionStorage, key, JSON.stringify({ id: randomHex(16), body } satisfies Shared))
  history.replaceState(history.state, '', '/')
}

/** The text that the user has neither saved nor discarded yet. */
export function waitingShared(): Shared | null {
  return parseJson(sessionStorage.getItem(key)) as Shared | null
}

export function forgetShared(): void {
  sessionStorage.removeItem(key)
}
