/** Beyond this, the oldest address is forgotten. A window asks again each time that it shows a picture. */
const requestedMax = 1024

/** The web pictures that a window has asked for. The key that reads files must not make the device fetch anything else. */
export class RequestedImages {
  readonly #addresses = new Set<string>()

  add(address: string): void {
    this.#addresses.delete(address)
    this.#addresses.add(address)
    const [oldest = ''] = this.#addresses
    if (this.#addresses.size > requestedMax) this.#addresses.delete(oldest)
  }

  has(address: string): boolean {
    return this.#addresses.has(address)
  }
}
