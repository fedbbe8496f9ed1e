import { createHash, timingSafeEqual } from 'node:crypto'

/** Prefix of the WebSocket subprotocol in which a page sends its key. */
export const keyProtocolPrefix = 'quire.files.'

/**
 * Media URLs must not carry the token, because URLs are easily copied and logged. So each page generates its own key, which only
 * allows reading files and expires when the page disconnects.
 */
export class PageKeys {
  readonly #keys = new Map<object, Buffer>()

  /** Ignores a key that is not 128 bits in hexadecimal; that page cannot load files. */
  open(page: object, key: string | undefined): void {
    if (key !== undefined && /^[0-9a-f]{32}$/.test(key)) this.#keys.set(page, digest(key))
  }

  close(page: object): void {
    this.#keys.delete(page)
  }

  has(given: string): boolean {
    const digested = digest(given)
    return [...this.#keys.values()].some((key) => timingSafeEqual(key, digested))
  }
}

function digest(key: string): Buffer {
  return createHash('sha256').update(key).digest()
}
