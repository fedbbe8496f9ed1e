/** The token with which a browser's tab reaches its device: where it comes from, and where it is kept. */

import { tryToStore } from '../ui/storage.ts'

const tokenKey = 'quire.token'

/**
 * The printed address has the token in its fragment, which browsers never send. This moves the token to the tab's sessionStorage
 * at once, so that it appears neither in the history nor in a copied address.
 */
export function consumeToken(): string | null {
  const found = tokenIn(location.hash)
  if (found === null) return sessionStorage.getItem(tokenKey)
  saveToken(found)
  history.replaceState(null, '', location.pathname + location.search)
  return found
}

export function saveToken(token: string): void {
  tryToStore(sessionStorage, tokenKey, token)
}

/** From `http://127.0.0.1:4810/#token=…`, `#token=…` or the bare token. */
export function tokenIn(text: string): string | null {
  const inAddress = /#(?:.*&)?token=([A-Za-z0-9_-]+)/.exec(text)
  const bare = /^\s*([A-Za-z0-9_-]{16,})\s*$/.exec(text)
  return inAddress?.[1] ?? bare?.[1] ?? null
}

/** Null if the text is not a URL. */
export function originIn(text: string): string | null {
  return URL.canParse(text.trim()) ? new URL(text.trim()).origin : null
}
