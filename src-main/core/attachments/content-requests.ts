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

/** Its response is one chunk, over the regular link. */
export const chunkRequest = 'files/read'
/** Its bytes go over a dedicated connection (a pipe). */
export const rangeRequest = 'files/range'

const requestSchema = z.strictObject({
  hash: z.string().refine(isHash),
  from: z.int().min(0).max(fileBytesMax),
})

const rangeSchema = requestSchema.extend({ to: z.int().min(0).max(fileBytesMax) })

const cannotSend: PeerError = { kind: 'not-given', message: 'This file can’t be sent this way.' }

export function serveContents(
  { contents, peers, pipes }: ServingPorts,
  beforeChunk?: (hash: string, peer: DeviceId) => Promise<void>,
): void {
  peers.on(chunkRequest, requestSchema, async ({ hash, from }, peer) => {
    await beforeChunk?.(hash, peer)
    return ok(await contents.read(hash, from, from + chunkBytes))
  })
  peers.on(rangeRequest, rangeSchema, async ({ hash, from, to }, member) => {
    const pipe = pipes.pipeTo(member)
    const into = new Uint8Array(chunkBytes)
    for (let at = from; at < to; at += chunkBytes) {
      const chunk = await contents.read(hash, at, Math.min(to, at + chunkBytes), into)
      if (chunk === null || !(await pipe?.(chunk))) return fail(cannotSend)
    }
    return ok(null)
  })
}
