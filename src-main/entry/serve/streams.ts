/** The routes whose responses are streams or no JSON, and are written by hand. */

import { randomUUID } from 'node:crypto'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { object, string } from '../../../src-shared/ipc/public-schema.ts'
import { chosenNotesSchema } from '../../../src-shared/ipc/schemas.ts'
import { countNotes } from '../../../src-shared/ipc/status-counts.ts'
import type { Device } from '../../app/device/open-device.ts'
import { type Operation, route, stream } from '../operations/operation.ts'
import { filePath, flag, segment, text } from '../operations/parameters.ts'
import { ProblemError, unwrap } from '../operations/problem.ts'
import type { Connections } from './connections.ts'
import { eventStream } from './event-stream.ts'
import { fileResponse, serveInlineFile } from './file-response.ts'
import { metricsText, metricsType } from './metrics.ts'
import type { PageKeys } from './page-keys.ts'
import { respondUncached, toBodyStream } from './responses.ts'

export interface StreamPorts {
  readonly keys: PageKeys
  readonly connections: Connections
}

/** How long the address of a download waits for its one use, in ms. */
const downloadMs = 60_000
const microsecondsPerSecond = 1_000_000
const zip = 'application/zip'
const fileBytes = { produces: '*/*', otherStatuses: [206, 304, 416] }

export function streams({ keys, connections }: StreamPorts): readonly Operation[] {
  const downloads = new Map<string, readonly NoteId[] | null>()
  return [
    stream('GET /v1/export', 'Export all notes as a zip of Markdown', {
      produces: zip,
      run: (_, device) => zipOf(device, null),
    }),
    stream('POST /v1/export', 'Export some notes as a zip of Markdown', {
      body: chosenNotesSchema,
      produces: zip,
      run: async ({ ids }, device) => {
        await requireNotes(device, ids)
        return zipOf(device, ids)
      },
    }),
    // A browser streams to its disk only from a plain address, which must not carry the token.
    route('POST /v1/downloads', 'Get an address that serves an export once, without the token', {
      body: chosenNotesSchema.partial(),
      output: object(() => ({ address: string, name: string })),
      run: async ({ ids = null }, device) => {
        await requireNotes(device, ids ?? [])
        const key = randomUUID()
        downloads.set(key, ids)
        setTimeout(() => downloads.delete(key), downloadMs).unref()
        return { address: `/downloads/${key}`, name: zipName() }
      },
    }),
    stream('GET /downloads/{key}', 'Download an export', {
      params: { key: segment },
      produces: zip,
      run: ({ key }, device, { http }) => {
        const ids = downloads.get(key)
        if (ids === undefined) throw new ProblemError('no-such-call', 'unknown download key')
        downloads.delete(key)
        connections.proven(http.env.incoming.socket)
        return zipOf(device, ids)
      },
    }),
    stream('GET /v1/files/{+path}', 'Download an attachment', {
      params: { path: filePath },
      ...fileBytes,
      run: async ({ path }, { files, encryption }, { http }) => {
        const response = fileResponse(
          unwrap(await files.open(path)),
          http.req.raw.headers,
          'download',
        )
        // A client's cache would be a plain copy [LK7].
        if (encryption.isEncrypted) response.headers.set('cache-control', 'no-store')
        return response
      },
    }),
    stream('GET /files/{key}/{name}', 'Load an attachment or a web image into a connected page', {
      params: { key: segment, name: segment, address: text },
      ...fileBytes,
      run: ({ key }, { files }, { http }) => {
        if (!keys.has(key)) throw new ProblemError('no-such-call', 'unknown page key')
        connections.proven(http.env.incoming.socket)
        return serveInlineFile(files, http.req.raw)
      },
    }),
    stream('GET /v1/events', 'Follow the events `note`, `status` and `member`', {
      params: { dataNotes: flag },
      produces: 'text/event-stream',
      run: (option, device) => respondUncached(eventStream(device, option), 'text/event-stream'),
    }),
    stream('GET /v1/metrics', 'Read metrics for Prometheus', {
      params: { dataNotes: flag },
      produces: 'text/plain',
      run: async (option, device) => {
        const { user, system } = process.cpuUsage()
        const cpuSeconds = (user + system) / microsecondsPerSecond
        const stats = { residentBytes: process.memoryUsage.rss(), cpuSeconds }
        const status = countNotes(await device.status(), option)
        return respondUncached(metricsText(status, stats), metricsType)
      },
    }),
  ]
}

async function requireNotes(device: Device, ids: readonly NoteId[]): Promise<void> {
  const known = new Set(await device.notes.ids({ dataNotes: true }))
  const missing = ids.find((id) => !known.has(id))
  if (missing !== undefined) throw new ProblemError('not-found', `there is no note ${missing}`)
}

function zipName(): string {
  return `Quire ${new Date().toISOString().slice(0, 10)}.zip`
}

function zipOf({ transfer }: Device, ids: readonly NoteId[] | null): Response {
  const headers = { 'content-disposition': `attachment; filename="${zipName()}"` }
  return respondUncached(toBodyStream(transfer.exportZip(ids)), zip, { headers })
}
