/** Two headless devices, asked over the local API. */
import { on, once } from 'node:events'
import { createReadStream, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { type IncomingMessage, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { type DeviceHost, HeadlessDevice, pair } from '../../support/headless-device.ts'
import { inBatches, statusOf } from '../alone/groups.ts'
import { importVault, vaultZip } from '../speed/vault.ts'
import { type Collection, type Pair, poll } from './pair.ts'

interface Note {
  readonly id: string
  readonly rev: number
  readonly body: string
}

export async function quirePair(host: DeviceHost, { notes, files }: Collection): Promise<Pair> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const first = new HeadlessDevice('Laptop', join(folder, 'first'), [], host)
  const second = new HeadlessDevice('Desktop', join(folder, 'second'), [], host)
  const close = async (): Promise<void> => {
    await Promise.all([first.end('SIGKILL'), second.end('SIGKILL')])
    rmSync(folder, { recursive: true, force: true })
  }
  const ids: string[] = []
  try {
    await first.start()
    await importVault(first, vaultZip(notes), notes.length)
    await inBatches([...files.entries()], ([n, bytes]) => upload(first, `${n}.bin`, bytes))
    ids.push(...(await idsOf(first)))
  } catch (error) {
    await close()
    throw error
  }
  /** The revisions that the second device had when it stopped. */
  const revs = new Map<string, number>()
  /** A reader follows these, because polling would slow the device that it waits for. */
  let events: IncomingMessage | null = null
  const isChanged = ({ id, rev }: Note): boolean => rev > (revs.get(id) ?? rev)

  return {
    pids: () => [first.pid, second.pid],
    join: async () => {
      const { commitIndex } = (await statusOf(first)).cluster
      await second.start()
      await pair(first, second)
      await poll('all files', 20, () => contentsOf(second) === files.length)
      const hasNotes = async () => (await statusOf(second)).cluster.appliedIndex > commitIndex
      await poll('all notes', 20, hasNotes)
    },
    edit: async (note, text) => {
      const id = ids[note]
      events ??= await eventsOf(second)
      const isRead = async (): Promise<void> => {
        for await (const [data] of on(events, 'data'))
          if (data.includes(id) && (await noteOf(second, id)).body.includes(text)) return
      }
      await Promise.all([isRead(), ask(first, 'POST', `/v1/notes/${id}/append`, { text })])
    },
    editWhileAway: async (changed, text) => {
      events?.destroy()
      events = null
      revs.clear()
      for (const note of changed) revs.set(ids[note], (await noteOf(second, ids[note])).rev)
      await second.end('SIGTERM')
      await poll('no leader', 50, async () => (await statusOf(first)).cluster.leaderId === null)
      for (const id of revs.keys())
        await first.call('POST', `/v1/notes/${id}/append?wait=0`, { text })
    },
    catchUp: async () => {
      await second.start()
      const last = [...revs.keys()].at(-1) ?? ''
      await poll('the last edit', 10, async () => isChanged(await noteOf(second, last)))
      await poll('all edits', 10, async () => {
        const { body } = await second.call<{ notes: Note[] }>('GET', `/v1/notes?limit=${revs.size}`)
        return body.notes.every(isChanged)
      })
    },
    addFile: async (name, source) => {
      await upload(first, name, source)
      await poll('the file', 10, () => contentsOf(second) > files.length)
      await poll('its first byte', 1, () => hasFile(second, name))
    },
    removeFile: async (name) => {
      await first.call('DELETE', `/v1/files/${name}?purge=true`)
      await poll('the file to go', 50, () => contentsOf(second) === files.length)
    },
    close,
  }
}

async function idsOf(device: HeadlessDevice): Promise<string[]> {
  type Page = { notes: Note[]; cursor: string | null }
  const ids: string[] = []
  for (let query = ''; ;) {
    const { body } = await device.call<Page>('GET', `/v1/notes?limit=500${query}`)
    ids.push(...body.notes.map(({ id }) => id))
    if (body.cursor === null) return ids
    query = `&cursor=${encodeURIComponent(body.cursor)}`
  }
}

async function noteOf(device: HeadlessDevice, id: string): Promise<Note> {
  return (await ask(device, 'GET', `/v1/notes/${id}`)) as Note
}

async function eventsOf(device: HeadlessDevice): Promise<IncomingMessage> {
  const [response] = await once(send(device, 'GET', '/v1/events').end(), 'response')
  return response.on('error', () => undefined) // the device is killed in the end
}

async function ask(device: HeadlessDevice, method: string, path: string, body?: object) {
  const sent = send(device, method, path).setHeader('content-type', 'application/json')
  const [response] = await once(sent.end(body && JSON.stringify(body)), 'response')
  return json(response)
}

/** `fetch` would cost more than the device that answers. */
function send(device: HeadlessDevice, method: string, path: string) {
  const { api, token } = device.apiFile()
  return request(api + path, { method, headers: { authorization: `Bearer ${token}` } })
}

/** A content gets its name in this folder once it is whole and verified. */
function contentsOf({ dataDir }: HeadlessDevice): number {
  const dir = join(dataDir, 'files')
  return existsSync(dir) ? readdirSync(dir).filter((name) => name.length >= 64).length : 0
}

async function hasFile(device: HeadlessDevice, name: string): Promise<boolean> {
  const sent = send(device, 'GET', `/v1/files/${name}`).setHeader('range', 'bytes=0-0')
  const [response] = await once(sent.end(), 'response')
  return response.resume().statusCode === 206
}

/** `source`: the bytes, or the path of a file. */
export async function upload(
  device: HeadlessDevice,
  name: string,
  source: Buffer | string,
): Promise<void> {
  const sent = send(device, 'PUT', `/v1/files/${name}`)
  if (typeof source !== 'string') sent.end(source)
  else createReadStream(source, { highWaterMark: 1024 * 1024 }).pipe(sent)
  const [response] = await once(sent, 'response')
  const { statusCode } = response.resume()
  if (statusCode !== 201 && statusCode !== 202)
    throw new Error(`${name} was not taken: ${statusCode}`)
}
