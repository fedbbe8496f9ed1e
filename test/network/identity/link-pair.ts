import type { DialPairing, PairingLink } from '../../../src-main/network/identity/pairing.ts'
import type { PairingWindow } from '../../../src-main/network/identity/pairing-window.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'

interface End {
  ears: Parameters<PairingLink['listen']>[0] | null
  waiting: Uint8Array[]
  isOpen: boolean
}

/** Two ends of an in-memory connection. Messages arrive whole, in order and asynchronously. */
export function linkPair(): [PairingLink, PairingLink] {
  const a: End = { ears: null, waiting: [], isOpen: true }
  const b: End = { ears: null, waiting: [], isOpen: true }
  return [side(a, b, shownPin), side(b, a, typedPin)]
}

/** The pins of the member and of the joiner. */
export const typedPin = 'a'.repeat(64)
export const shownPin = 'b'.repeat(64)

function side(local: End, other: End, pin: string): PairingLink {
  return {
    address: '127.0.0.1:1',
    pin,
    exported: (_label, length) => new Uint8Array(length).fill(7),
    send: (bytes) => {
      if (!local.isOpen) return
      queueMicrotask(() => {
        if (!other.isOpen) return
        if (other.ears === null) other.waiting.push(bytes)
        else other.ears.message(bytes)
      })
    },
    listen: (ears) => {
      local.ears = ears
      for (const bytes of local.waiting.splice(0)) ears.message(bytes)
    },
    proven: () => undefined,
    close: () => {
      for (const end of [local, other]) {
        queueMicrotask(() => {
          if (!end.isOpen) return
          end.isOpen = false
          end.ears?.closed()
        })
      }
    },
  }
}

/** Every dial is a new connection to the same window. */
export function dialTo(window: PairingWindow): DialPairing {
  return async () => {
    const [near, far] = linkPair()
    window.accept(far)
    return ok(near)
  }
}

/** Runs all work that needs no timer. */
export async function settle(): Promise<void> {
  for (let turn = 0; turn < 200; turn++) await Promise.resolve()
}
