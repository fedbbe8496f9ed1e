import { z } from 'zod'
import type { Clock } from '../../../../src-shared/base/clock.ts'
import { Coalesced } from '../../../../src-shared/base/coalesce.ts'
import { type DeviceId, isNoteId, type NoteId } from '../../../../src-shared/base/ids.ts'
import { ok } from '../../../../src-shared/base/outcome.ts'
import type { Present, WindowId } from '../../../../src-shared/ipc/contract.ts'
import {
  type CommittedCursors,
  type Cursor,
  toCommitted,
  toScreen,
} from '../../../../src-shared/notes/editing/cursors.ts'
import type { Document } from '../../../../src-shared/notes/editing/document.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { PeerReply, Peers } from '../../../network/net/peer-requests.ts'

export const presenceRequest = 'presence'
/** Limits per message: windows, and cursors per window. */
export const presentNotesMax = 4
export const cursorsMax = 8
/** At most ten messages a second to each member. */
export const presenceGapMs = 100
/** Presence expires unless its sender renews it. */
export const presenceRenewMs = 5_000
export const presenceExpireMs = 12_000
/** Can be slow: a window maps remote cursors through edits by itself, so this update is only a correction. */
export const presenceMovedMs = 250
const responseTimeoutMs = 5_000

const at = z.int().min(0).max(mergedBodyBytesMax)
const schema = z.strictObject({
  places: z
    .array(
      z.strictObject({
        note: z.string().refine(isNoteId),
        rev: z.int().min(0),
        cursors: z.array(z.tuple([at, at])).max(cursorsMax),
      }),
    )
    .max(presentNotesMax),
})

export interface PresencePorts {
  readonly clock: Clock
  isOn(): boolean
  readonly peers: Peers
  document(id: NoteId): Document | undefined
  /** Another device's open notes or cursors changed. */
  changed(): void
}

/** Where a window of this device is: its note, and its cursors in the text at its version. */
export interface WindowPresence {
  readonly id: NoteId
  readonly version: number
  readonly cursors: readonly Cursor[]
}

interface NotePresence extends CommittedCursors {
  readonly note: NoteId
}

interface PeerPresence {
  readonly places: readonly NotePresence[]
  readonly at: number
}

/**
 * Exchanges open notes and cursors. Presence is ephemeral: it is never stored or replicated through raft, expires by itself, and
 * has low priority. At most one message is in flight to each member, and the next carries only the newest state, so no queue
 * grows on a slow link.
 */
export class PresenceExchange {
  readonly #ports: PresencePorts
  /** In order of last update. */
  readonly #local = new Map<WindowId, NotePresence>()
  readonly #peerPresence = new Map<DeviceId, PeerPresence>()
  readonly #inFlight = new Set<DeviceId>()
  readonly #unsent = new Set<DeviceId>()
  readonly #stopClock: () => void
  readonly #sending: Coalesced
  readonly #moved: Coalesced
  #sentAt = Number.NEGATIVE_INFINITY
  #isClosed = false

  constructor(ports: PresencePorts) {
    this.#ports = ports
    ports.peers.on(presenceRequest, schema, (report, from) => this.#onPeerPresence(from, report))
    this.#stopClock = ports.clock.every(1_000, () => this.#expire())
    this.#sending = new Coalesced(ports.clock, presenceGapMs, () => this.#send())
    this.#moved = new Coalesced(ports.clock, presenceMovedMs, () => ports.changed())
  }

  /** Sets a window's note and cursors; null: it has no note open. */
  report(window: WindowId, where: WindowPresence | null): void {
    const document = where === null ? undefined : this.#ports.document(where.id)
    const committed =
      where === null || document === undefined
        ? null
        : toCommitted(document, where.version, where.cursors.slice(0, cursorsMax))
    const wasThere = this.#local.delete(window)
    if (where !== null && committed !== null)
      this.#local.set(window, { note: where.id, ...committed })
    else if (!wasThere) return
    this.#sendSoon()
  }

  #onPeerPresence(from: DeviceId, report: z.infer<typeof schema>): PeerReply {
    if (!this.#ports.isOn() || this.#isClosed) return ok(null)
    const positions = report.places.map(({ note, rev, cursors }) => ({
      note,
      rev,
      cursors: cursors.map(([anchor, head]) => ({ anchor, head })),
    }))
    if (positions.length === 0) this.#peerPresence.delete(from)
    else this.#peerPresence.set(from, { places: positions, at: this.#ports.clock.now() })
    this.#ports.changed()
    return ok(null)
  }

  /** The notes that other devices have open. Cursors are given only for notes open here, and refer to `version`. */
  present(): readonly Omit<Present, 'name'>[] {
    const all: Omit<Present, 'name'>[] = []
    for (const [id, { places }] of this.#peerPresence) {
      for (const { note, ...committed } of places) {
        const document = this.#ports.document(note)
        const cursors = document === undefined ? null : toScreen(document, id, committed)
        const version = cursors === null ? null : (document?.version ?? null)
        all.push({ id, note, cursors: cursors ?? [], version })
      }
    }
    return all
  }

  /** The note's text changed: a cursor at a revision that was missing here may be placeable now. */
  moved(note: NoteId): void {
    const isIn = (presence: NotePresence): boolean =>
      presence.note === note && presence.cursors.length > 0
    if ([...this.#peerPresence.values()].some(({ places }) => places.some(isIn)))
      this.#moved.request()
  }

  /** A member that connects gets our presence at once; one that disconnects has its presence dropped. */
  onConnectionChange(id: DeviceId, online: boolean): void {
    if (online) {
      if (this.#local.size > 0) this.#sendSoon()
    } else if (this.#peerPresence.delete(id)) this.#ports.changed()
  }

  /** The setting changed. Turning it off sends an empty presence and drops the presence received. */
  turned(): void {
    if (!this.#ports.isOn()) this.#peerPresence.clear()
    this.#sendSoon()
    this.#ports.changed()
  }

  close(): void {
    this.#isClosed = true
    this.#stopClock()
    this.#sending.close()
    this.#moved.close()
  }

  #expire(): void {
    const now = this.#ports.clock.now()
    let hasExpired = false
    for (const [id, { at }] of this.#peerPresence) {
      if (now - at >= presenceExpireMs) hasExpired = this.#peerPresence.delete(id) || hasExpired
    }
    if (hasExpired) this.#ports.changed()
    const isDue = now - this.#sentAt >= presenceRenewMs
    if (isDue && this.#local.size > 0 && this.#ports.isOn()) this.#sendSoon()
  }

  #sendSoon(): void {
    for (const id of this.#ports.peers.online()) this.#unsent.add(id)
    this.#sending.request()
  }

  #send(): void {
    const due = [...this.#unsent].filter((id) => !this.#inFlight.has(id))
    if (due.length === 0) return
    this.#sentAt = this.#ports.clock.now()
    const body = { places: this.#ports.isOn() ? this.#localPresence() : [] }
    for (const id of due) {
      this.#unsent.delete(id)
      this.#inFlight.add(id)
      // A failure needs no retry: the renewal repeats the message before it expires.
      void this.#ports.peers.request(id, presenceRequest, body, responseTimeoutMs).then(() => {
        this.#inFlight.delete(id)
        if (this.#unsent.has(id)) this.#sending.request()
      })
    }
  }

  #localPresence() {
    const newest = [...this.#local.values()].slice(-presentNotesMax)
    return newest.map(({ note, rev, cursors }) => ({
      note,
      rev,
      cursors: cursors.map(({ anchor, head }) => [anchor, head]),
    }))
  }
}
