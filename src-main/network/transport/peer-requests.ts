import type { z } from 'zod'
import { assert } from '../../../src-shared/basics/assert.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import type { PeerError } from './member-messages.ts'
import type { RequestResult } from './network.ts'

export interface PeersPorts {
  /** The other members that are connected. */
  online(): readonly DeviceId[]
  request(to: DeviceId, name: string, body: unknown, ms: number): Promise<RequestResult>
}

export type PeerReply = Outcome<unknown, PeerError>
type Handler<Body> = (body: Body, from: DeviceId) => PeerReply | Promise<PeerReply>

/** Requests and responses between members, outside the log. Each module registers its own handlers by name. */
export class Peers {
  readonly online: PeersPorts['online']
  readonly request: PeersPorts['request']
  #handlers = new Map<string, Handler<unknown>>()

  constructor({ online, request }: PeersPorts) {
    this.online = online
    this.request = request
  }

  /** These peers and some more, with the same handlers. */
  including(more: PeersPorts): Peers {
    const all = new Peers({
      online: () => [...this.online(), ...more.online()],
      request: (to, ...rest) => (more.online().includes(to) ? more : this).request(to, ...rest),
    })
    all.#handlers = this.#handlers
    return all
  }

  /** Registers a handler. A request that does not match `schema` is refused before the handler runs. */
  on<Body>(name: string, schema: z.ZodType<Body>, handler: Handler<Body>): void {
    assert(!this.#handlers.has(name), 'a question is answered by one module')
    this.#handlers.set(name, (body, from) => {
      const parsed = schema.safeParse(body)
      return parsed.success ? handler(parsed.data, from) : fail(malformed)
    })
  }

  /** Handles a request from another member, or from this one. */
  async handle(from: DeviceId, name: string, body: unknown): Promise<PeerReply> {
    const handler = this.#handlers.get(name)
    if (handler !== undefined) return handler(body, from)
    return fail({ kind: 'unknown-ask', message: `This device does not know ${name}.` })
  }

  /** As `handle`, for the network: an error travels as its kind and its English only. */
  async handleFromPeer(from: DeviceId, name: string, body: unknown): Promise<PeerReply> {
    const response = await this.handle(from, name, body)
    return response.ok
      ? response
      : fail({ kind: response.error.kind, message: response.error.message })
  }
}

const malformed: PeerError = { kind: 'malformed', message: 'The request is malformed.' }
