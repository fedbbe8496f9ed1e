/** What a phone's page and its worker exchange, beside the calls and events of any window. */

import type { NoteId } from '../basics/ids.ts'
import type { Outcome } from '../basics/outcome.ts'
import type { UserError } from '../i18n/fields.ts'

/** Where a note's last edit is, with the attachments that it links to. `unsaved`: the disk refuses it. */
export type GuestBadge = 'unsaved' | 'only-here' | 'on-host' | 'synced'

/**
 * Why a host that answers does not sync. `removed`: from its group. `stopped`: it has a problem that it shows itself. `behind`: it
 * lacks what the phone has, and cannot ask its group. `forked`: it has lost that, and the phone is about to merge. `replaced`: it
 * was erased or restored, and knows nothing of the phone or its group.
 */
export const hostProblems = ['removed', 'stopped', 'behind', 'forked', 'replaced'] as const

export type HostProblem = (typeof hostProblems)[number]

export type GuestStatus =
  | { readonly kind: 'unpaired' }
  /** The code is sent, and the user has to confirm on the host. */
  | { readonly kind: 'confirming' }
  /** The stored notes do not open, and are left as they are. The error's kind is `newer` if an update helps. */
  | { readonly kind: 'failed'; readonly error: UserError }
  | PairedGuest

export interface HostAddress {
  /** "https://HOST:PORT" */
  readonly origin: string
  /** `refused`: something there took the socket, but not this phone's token. */
  readonly state: 'idle' | 'dialing' | 'connected' | 'unreachable' | 'refused'
  /** It was just typed, and is not stored, because the host has not answered there. */
  readonly isNew: boolean
}

export interface PairedGuest {
  readonly kind: 'paired'
  readonly hostName: string
  readonly connection: 'connected' | 'offline' | 'revoked'
  /** Where it looks for the host. The app was installed from the first. */
  readonly addresses: readonly HostAddress[]
  /** In ms since 1970. While connected, it moves on about once a minute. */
  readonly lastContact: number | null
  /** The host's notes have not all arrived yet. */
  readonly isFirstSync: boolean
  /** The log has an entry that only a later version reads. Edits are still saved. */
  readonly needsUpdate: boolean
  /** As of the last contact. */
  readonly hostProblem: HostProblem | null
  /** When the phone last merged in what its host had lost; ISO 8601 UTC. */
  readonly mergedAt: string | null
  /** Only the notes that are not `synced`. */
  readonly badges: Readonly<Record<NoteId, GuestBadge>>
}

/**
 * Beside the text frames of a window's socket, the worker posts these, also as JSON text. `ready`: it owns the storage and takes
 * calls. `waiting`: another tab owns it; `ready` follows when that one closes. `crashed`: the page must start another worker,
 * with this reason as its name.
 */
export type WorkerSignal =
  { readonly ready: true } | { readonly waiting: true } | { readonly crashed: string }

/** `Blob`, which pure code cannot name. */
type PlatformBlob = typeof globalThis extends { Blob: { prototype: infer B } } ? B : never

/** All that a phone holds, as an export. */
export interface SavedNotes {
  readonly name: string
  readonly file: PlatformBlob
  readonly notes: number
  /** The attachments that are not in it. */
  readonly lacking: readonly string[]
  /** The storage is damaged, so notes may be missing or outdated. */
  readonly isPartial: boolean
}

/** A worker of this name opens nothing. It posts the result of `guest/export` once, for a storage that makes the others crash. */
export type SalvageWorkerName = 'salvage'

/** The calls that only a phone's worker answers, also before pairing. An answer with a `Uint8Array` or a `Blob` is posted as an object. */
export interface GuestCalls {
  'guest/status': { params: null; result: GuestStatus }
  /** Answers when the host has confirmed or refused. */
  'guest/pair': {
    params: { readonly code: string; readonly name: string }
    result: Outcome<null, UserError>
  }
  /** Tries to connect now. An `address`, such as `192.168.1.7:4820` or a URL, is tried first, and kept if the host answers there. */
  'guest/reconnect': { params: { readonly address?: string }; result: Outcome<null, UserError> }
  /** The notes and attachments that may be only here, as a zip of Markdown; null if there are none. Also after `failed`. */
  'guest/unsent': {
    params: null
    result: { readonly name: string; readonly bytes: Uint8Array<ArrayBuffer> } | null
  }
  /** Null: the phone holds nothing. Also after `failed`. */
  'guest/export': { params: null; result: SavedNotes | null }
  /** An attachment, which is fetched first if need be. Null: it is unknown, or neither here nor to be had from the host now. */
  'guest/file': {
    params: { readonly hash: string }
    result: { readonly type: string; readonly bytes: Uint8Array<ArrayBuffer> } | null
  }
}
