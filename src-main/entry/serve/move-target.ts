import { Readable } from 'node:stream'
import type { MoveTarget } from '../../features/moving/move.ts'
import type { ApiClient } from './api-client.ts'

/** Another collection, reached through its local API. Nothing is stored on the way. */
export function moveTargetOf(client: ApiClient): MoveTarget {
  return {
    addFile: (name, bytes) =>
      client.call('POST /v1/arrivals/files', { name }, Readable.from(bytes)),
    addNotes: (notes) => client.call('POST /v1/arrivals', {}, { notes }),
    read: async (id) => {
      const { body, draft, files } = await client.call('GET /v1/notes/{id}', { id })
      return {
        text: draft ?? body,
        hashes: files.filter(({ here }) => here).map(({ hash }) => hash),
      }
    },
  }
}
