/** Adding and managing the phones that this device serves. */

import { z } from 'zod'
import {
  boolean,
  int,
  namedObject,
  object,
  type Public,
  string,
  stringOrNull,
  strings,
  translation,
} from './public-schema.ts'

export type PhoneListenerState = Public<typeof listener>
const listener = object(() => ({
  /** Where the app is installed from: under the device's name, or the proxy. */
  appUrl: string,
  /** The app under each private address, for a phone that cannot resolve the name. Empty behind a proxy. */
  addressUrls: strings,
  /** This device's addresses that only a new certificate would permit. */
  uncoveredAddresses: strings,
  /** What the QR code holds: the guide and the root certificate, over plain HTTP. Behind a proxy it is `appUrl`. */
  setupUrl: string,
  /** The root certificate's SHA-256. Null behind a proxy. */
  fingerprint: stringOrNull,
  proxy: stringOrNull,
  port: int,
}))

export type Phone = Public<typeof phone>
const phone = object(() => ({
  id: string,
  name: string,
  /** ISO 8601 UTC. Null: it has never connected. */
  lastContact: stringOrNull,
  isConnected: boolean,
  /** Its version of Quire is too old to sync with this one. */
  needsUpdate: boolean.optional(),
}))

export type PhonesState = Public<typeof phonesState>
export const phonesState = namedObject('Phones', () => ({
  /** Null: it is off, or cannot listen. */
  listener: listener.nullable(),
  /** Why the listener does not run although it is turned on. */
  problem: stringOrNull,
  problemI18n: translation,
  /** `expiresAt` is ISO 8601 UTC. */
  invitation: object(() => ({ code: string, expiresAt: string })).nullable(),
  /** A phone has sent the right code, and waits for the user's answer. `collection`: the one it would get, if that has a name. */
  asking: object(() => ({ name: string, collection: string.optional() })).nullable(),
  /** How the last invitation ended. Null: there was none, it is still open, or the user canceled it. */
  outcome: z.enum(['paired', 'declined', 'expired', 'burnt', 'failed']).nullable(),
  /** The outcome in plain words, or a warning about wrong codes. */
  detail: stringOrNull,
  detailI18n: translation,
  phones: z.array(phone),
}))

/** The stored port, also while nothing listens on it. */
export interface PhonePort {
  readonly port: number
  /** Phones have the proxy's address, which does not change with the port. */
  readonly hasProxy: boolean
  /** The ports that this user's other collections have stored. */
  readonly others: readonly number[]
  /** One that no collection has stored. */
  readonly suggested: number
}

/** An absent field keeps its stored value. */
export interface PhoneListenerOptions {
  /** The origin of the user's own HTTPS proxy. Null: none. */
  readonly proxy?: string | null | undefined
  /** 0: any free port, which is then kept. */
  readonly port?: number | undefined
  /** The address to listen on. Null: that of the peer listener, or loopback behind a proxy. */
  readonly host?: string | null | undefined
}
