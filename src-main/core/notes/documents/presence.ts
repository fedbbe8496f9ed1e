/**
 * Presence: which notes the other devices have open, and where their cursors are. Each device's text includes its own pending edits,
 * so cursors travel as positions in the committed text, and the receiver maps them to its screen. If a note has parcels (uncommitted
 * edits that devices have passed to each other), `carried` also gives the positions in the text that includes those.
 */
import { z } from 'zod'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import {
  type DeviceId,
  isDeviceId,
  isNoteId,
  type NoteId,
} from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { Present, WindowId } from '../../../../src-shared/ipc/contract.ts'
import { type Cursor, scriptAuthor, unknownAuthor } from '../../../../src-shared/ipc/steps.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import {
  type CarriedCursors,
  fromCarried,
  sharedHashLength,
  toCarried,
} from '../../../logic/edits/carried-cursors.ts'
import {
  advanceCursors,
  type CommittedCursors,
  type ScreenCursors,
  toCommitted,
  toScreen,
} from '../../../logic/edits/cursors.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { Coalesced } from '../../../logic/scheduling/coalesce.ts'
import type { PeerReply, Peers } from '../../../network/transport/peer-requests.ts'

export const presenceRequest = 'presence'
/** The presence request for a note that has parcels. */
export const carriedPresenceRequest = 'presence/carried'
/** Limits per message: windows, and cursors per window. */
export const presentNotesMax = 4
export const cursorsMax = 8
/** At most ten messages a second to each member. */
export const presenceGapMs = 100
/** Presence expires unless its sender renews it. */
export const presenceRenewMs = 5_000
export const presenceExpireMs = 12_000
/** The interval of updates to windows after text changes. It can be long, because a window maps remote cursors by itself. */
export const presenceMovedMs = 250
const responseTimeoutMs = 5_000

const at = z.int().min(0).max(mergedBodyBytesMax)
const ends = z.array(z.tuple([at, at])).max(cursorsMax)
const entry = z.strictObject({
  note: z.string().refine(isNoteId),
  rev: z.int().min(0),
  cursors: ends,
})
const carriedEntry = entry.extend({
  carried: z.strictObject({ hash: z.string().length(sharedHashLength), cursors: ends }).optional(),
})
const schema = z.strictObject({ places: z.array(entry).max(presentNotesMax) })
const carriedSchema = z.strictObject({ places: z.array(carriedEntry).max(presentNotesMax) })

export interface PresencePorts {
  readonly clock: Clock
  isOn(): boolean
  readonly peers: Peers
  document(id: NoteId): Document | undefined
  /** Another device's open notes or cursors changed. */
  changed(): void
}

/** Where a window of this device is: its note, and its cursors in the text at its version. */
export interface WindowPresence extends ScreenCursors {
  readonly id: NoteId
}

interface NotePresence extends CommittedCursors {
  readonly note: NoteId
  /** Null: the sender has no parcels of the note. */
  readonly carried: CarriedCursors | null
}

interface LocalPresence extends NotePresence {
  readonly screen: ScreenCursors
}

interface RemotePresence extends NotePresence {
  /** Where the cursors were last drawn. They stay there while the two devices hold different parcels. */
  drawn: ScreenCursors | null
}

interface PeerPresence {
  readonly places: readonly RemotePresence[]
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
  readonly #local = new Map<WindowId, LocalPresence>()
  readonly #peerPresence = new Map<DeviceId, PeerPresence>()
  readonly #inFlight = new Set<DeviceId>()
  readonly #unsent = new Set<DeviceId>()
  readonly #stopClock: () => void
  readonly #sending: Coalesced
  readonly #redrawing: Coalesced
  #sentAt = Number.NEGATIVE_INFINITY
  #isClosed = false

  constructor(ports: PresencePorts) {
    this.#ports = ports
    ports.peers.on(presenceRequest, schema, (report, from) => this.#onPeerPresence(from, report))
    ports.peers.on(carriedPresenceRequest, carriedSchema, (report, from) =>
      this.#onPeerPresence(from, report),
    )
    this.#stopClock = ports.clock.every(1_000, () => this.#expireAndRenew())
    this.#sending = new Coalesced(ports.clock, presenceGapMs, () => this.#send())
    this.#redrawing = new Coalesced(ports.clock, presenceMovedMs, () => ports.changed())
  }

  /** Sets a window's note and cursors; null: it has no note open. */
  report(window: WindowId, where: WindowPresence | null): void {
    const entry =
      where && this.#presenceOf(where.id, { ...where, cursors: where.cursors.slice(0, cursorsMax) })
    const wasThere = this.#local.delete(window)
    if (entry !== null) this.#local.set(window, entry)
    else if (!wasThere) return
    this.#sendSoon()
  }

  /** Null: the note is not open, or that version is no longer known. */
  #presenceOf(note: NoteId, reported: ScreenCursors): LocalPresence | null {
    const document = this.#ports.document(note)
    if (document === undefined) return null
    const committed = toCommitted(document, reported.version, reported.cursors)
    const screen = advanceCursors(document, reported, isEditor)
    if (committed === null || screen === null) return null
    return { note, ...committed, carried: toCarried(document, screen.cursors), screen }
  }

  #onPeerPresence(from: DeviceId, report: z.infer<typeof carriedSchema>): PeerReply {
    if (!this.#ports.isOn() || this.#isClosed) return ok(null)
    const before = this.#peerPresence.get(from)?.places ?? []
    const positions = report.places.map(({ note, rev, cursors, carried }) => ({
      note,
      rev,
      cursors: fromWire(cursors),
      carried: carried ? { hash: carried.hash, cursors: fromWire(carried.cursors) } : null,
      drawn: before.find((each) => each.note === note)?.drawn ?? null,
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
      for (const entry of places) {
        const { note } = entry
        const document = this.#ports.document(note)
        entry.drawn = document === undefined ? null : screenCursorsOf(document, id, entry)
        all.push({
          id,
          note,
          cursors: entry.drawn?.cursors ?? [],
          version: entry.drawn?.version ?? null,
        })
      }
    }
    return all
  }

  /** The note's text changed: a cursor at a revision that was missing here may be placeable now. */
  onTextChanged(note: NoteId): void {
    this.#followParcels(note)
    const isIn = (presence: NotePresence): boolean =>
      presence.note === note && presence.cursors.length > 0
    if ([...this.#peerPresence.values()].some(({ places }) => places.some(isIn)))
      this.#redrawing.request()
  }

  /** Sealing or receiving parcels changes the text that our cursors refer to. No window reports that, so they are recomputed here. */
  #followParcels(note: NoteId): void {
    const hasParcels = this.#ports.document(note)?.pending.carried !== undefined
    for (const [window, before] of this.#local) {
      if (before.note !== note || (!hasParcels && before.carried === null)) continue
      const entry = this.#presenceOf(note, before.screen)
      if (entry === null) continue
      this.#local.set(window, entry)
      if (entry.carried?.hash !== before.carried?.hash) this.#sendSoon()
    }
  }

  /** A member that connects gets our presence at once; one that disconnects has its presence dropped. */
  onConnectionChange(id: DeviceId, online: boolean): void {
    if (online) {
      if (this.#local.size > 0) this.#sendSoon()
    } else if (this.#peerPresence.delete(id)) this.#ports.changed()
  }

  /** The setting changed. Turning it off sends an empty presence and drops the presence received. */
  onSettingChanged(): void {
    if (!this.#ports.isOn()) this.#peerPresence.clear()
    this.#sendSoon()
    this.#ports.changed()
  }

  close(): void {
    this.#isClosed = true
    this.#stopClock()
    this.#sending.close()
    this.#redrawing.close()
  }

  #expireAndRenew(): void {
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
    const places = this.#ports.isOn() ? [...this.#local.values()].slice(-presentNotesMax) : []
    const isCarried = places.some(({ carried }) => carried !== null)
    const name = isCarried ? carriedPresenceRequest : presenceRequest
    const body = { places: places.map(presenceOnWire) }
    for (const id of due) {
      this.#unsent.delete(id)
      this.#inFlight.add(id)
      // A failure needs no retry: the renewal repeats the message before it expires.
      void this.#ports.peers.request(id, name, body, responseTimeoutMs).then(() => {
        this.#inFlight.delete(id)
        if (this.#unsent.has(id)) this.#sending.request()
      })
    }
  }
}

/** Whether a step was typed in a window of this device. A window reports seldom during typing, so its cursor follows such steps. */
function isEditor(author: string): boolean {
  return !isDeviceId(author) && author !== unknownAuthor && author !== scriptAuthor
}

function screenCursorsOf(
  document: Document,
  peer: DeviceId,
  entry: RemotePresence,
): ScreenCursors | null {
  const { carried, drawn } = entry
  const cursors =
    carried === null ? toScreen(document, peer, entry) : fromCarried(document, carried)
  if (cursors !== null) return { version: document.version, cursors }
  if (carried === null || drawn === null) return null
  return advanceCursors(document, drawn, (author) => author === peer)
}

function presenceOnWire({ note, rev, cursors, carried }: NotePresence) {
  const plain = { note, rev, cursors: toWire(cursors) }
  if (carried === null) return plain
  return { ...plain, carried: { hash: carried.hash, cursors: toWire(carried.cursors) } }
}

function toWire(cursors: readonly Cursor[]): z.infer<typeof ends> {
  return cursors.map(({ anchor, head }) => [anchor, head])
}

function fromWire(cursors: z.infer<typeof ends>): readonly Cursor[] {
  return cursors.map(([anchor, head]) => ({ anchor, head }))
}
