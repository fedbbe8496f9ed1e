/** The requests with which peers read contents from each other, and this device's responses. */
import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileBytesMax, isHash } from '../../../src-shared/files/file.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import { chunkBytes } from '../../storage/contents/content-file.ts'
import type { Contents } from '../../storage/contents/contents.ts'

export interface ServingPorts {
  readonly contents: Pick<Contents, 'read'>
  readonly peers: Pick<Peers, 'on'>
  readonly pipes: Pick<PeerNetwork, 'pipeTo'>
}

/** Its response is one chunk, or the part of it before `to`, over the regular link. Release 0.8.0 refuses `to`. */
export const chunkRequest = 'files/read'
/** Its bytes go over a dedicated connection (a pipe). */
export const rangeRequest = 'files/range'

const rangeSchema = z.strictObject({
  hash: z.string().refine(isHash),
  from: z.int().min(0).max(fileBytesMax),
  to: z.int().min(0).max(fileBytesMax),
})
const chunkSchema = rangeSchema.partial({ to: true })

const cannotSend: PeerError = { kind: 'not-given', message: 'This file can’t be sent this way.' }

export function serveContents(
  { contents, peers, pipes }: ServingPorts,
  beforeChunk?: (hash: string, peer: DeviceId) => Promise<void>,
): void {
  peers.on(chunkRequest, chunkSchema, async ({ hash, from, to = fileBytesMax }, peer) => {
    await beforeChunk?.(hash, peer)
    return ok(await contents.read(hash, from, Math.min(to, from + chunkBytes)))
  })
  /** Kept between requests: a new buffer for each would cause garbage collections. */
  const buffers: Uint8Array[] = []
  peers.on(rangeRequest, rangeSchema, async ({ hash, from, to }, member) => {
    const pipe = pipes.pipeTo(member)
    const into = buffers.pop() ?? new Uint8Array(chunkBytes)
    for (let at = from; at < to; at += chunkBytes) {
      const chunk = await contents.read(hash, at, Math.min(to, at + chunkBytes), into)
      if (chunk === null || !(await pipe?.(chunk))) return fail(cannotSend)
    }
    buffers[0] = into
    return ok(null)
  })
}
