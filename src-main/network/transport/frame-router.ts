import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Message } from '../../consensus/raft/message.ts'
import { describeWireError } from '../../consensus/raft/wire/errors.ts'
import { decodeMessage } from '../../consensus/raft/wire/message.ts'
import { encodeFrame, type PeerResponse, type WholeFrame } from './frame.ts'
import { judgeMessage } from './hello-verdict.ts'
import { frameBytesMax, requestsInFlightMax } from './limits.ts'
import type { PeerNetworkOptions } from './network.ts'
import type { PeerMember } from './peer.ts'
import type { SnapshotTraffic } from './snapshot-traffic.ts'

type RouterOptions = Pick<PeerNetworkOptions, 'self' | 'term' | 'events'>

const busy = { kind: 'busy', message: 'This device is busy.' }
const tooLarge = { kind: 'too-large', message: 'The answer is too large.' }

/** Checks the frames that members send after their hello [N2], passes them on, and responds to requests. */
export class FrameRouter {
  readonly #options: RouterOptions
  readonly #snapshots: SnapshotTraffic
  /** Number of requests from each member that we have not answered yet. */
  readonly #openRequests = new Map<DeviceId, number>()

  constructor(options: RouterOptions, snapshots: SnapshotTraffic) {
    this.#options = options
    this.#snapshots = snapshots
  }

  /** Returns the reason to close the link, or null. */
  route(peer: PeerMember, frame: Exclude<WholeFrame, { kind: 'bye' }>): string | null {
    const { events } = this.#options
    switch (frame.kind) {
      case 'hello':
        return 'a second hello'
      case 'raft': {
        const message = this.#decodeAndCheck(peer, frame.message)
        if (!message.ok) return message.error
        if (message.value.type === 'MsgSnap') return 'a MsgSnap without its snapshot'
        events.onMessage(message.value)
        return null
      }
      case 'offer': {
        const message = this.#decodeAndCheck(peer, frame.message)
        if (!message.ok) return message.error
        if (message.value.type !== 'MsgSnap') return `a snapshot with a ${message.value.type}`
        const { stream, size } = frame
        this.#snapshots.onOffer(peer.id, { stream, size, message: message.value })
        return null
      }
      case 'status':
        events.onStatus(peer.id, frame.table)
        return null
      case 'request':
        this.#onRequest(peer, frame)
        return null
      case 'response':
        peer.requests.resolve(frame.id, frame.response)
        return null
      default:
        return this.#snapshots.receive(peer.id, frame)
    }
  }

  #decodeAndCheck(peer: PeerMember, bytes: Uint8Array): Outcome<Message, string> {
    const { self, term } = this.#options
    const decoded = decodeMessage(bytes)
    if (!decoded.ok) return fail(describeWireError(decoded.error))
    const between = { self: BigInt(self.nodeId), peer: BigInt(peer.id), term: term() }
    const error = judgeMessage(decoded.value, between)
    return error === null ? decoded : fail(error)
  }

  #onRequest(peer: PeerMember, request: Extract<WholeFrame, { kind: 'request' }>): void {
    const { events } = this.#options
    const open = this.#openRequests.get(peer.id) ?? 0
    if (open >= requestsInFlightMax) return sendResponse(peer, request.id, fail(busy))
    this.#openRequests.set(peer.id, open + 1)
    events
      .onRequest(peer.id, request.name, request.body)
      .then((response) => sendResponse(peer, request.id, response))
      .catch((error: unknown) => events.onBroken(error))
      .finally(() => this.#openRequests.set(peer.id, (this.#openRequests.get(peer.id) ?? 1) - 1))
  }
}

function sendResponse(peer: PeerMember, id: number, response: PeerResponse): void {
  const frame = encodeFrame({ kind: 'response', id, response })
  // Binary responses are bulk data and get the lowest priority.
  const isChunk = response.ok && response.value instanceof Uint8Array
  if (frame.length <= frameBytesMax) peer.send(isChunk ? 'chunk' : 'append', frame)
  else peer.sendFrame('append', { kind: 'response', id, response: fail(tooLarge) })
}
