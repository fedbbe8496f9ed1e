/** Notes in and out of a real device, through its local API. */
import { buffer } from 'node:stream/consumers'
import { fromBuffer } from 'yauzl'
import { ZipFile } from 'yazl'
import type { HeadlessDevice } from '../../support/headless-device.ts'

export type Vault = Record<string, string>

export async function importVault(device: HeadlessDevice, vault: Vault | Buffer, source = 'Vault') {
  const zip = new ZipFile()
  if (!Buffer.isBuffer(vault)) {
    for (const [path, text] of Object.entries(vault)) zip.addBuffer(Buffer.from(text), path)
  }
  zip.end()
  const body = Buffer.isBuffer(vault) ? vault : await buffer(zip.outputStream)
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/zip',
  }
  const path = `/v1/import?source=${encodeURIComponent(source)}`
  const response = await device.call('POST', path, undefined, { body, headers })
  if (response.status >= 300) throw new Error(`import: ${JSON.stringify(response)}`)
  return response.body
}

/** The exported notes by path. */
export async function exportVault(device: HeadlessDevice): Promise<Vault> {
  const bytes = await device.bytes('/v1/export')
  return new Promise((resolve, reject) => {
    fromBuffer(bytes, { lazyEntries: true }, (error, zip) => {
      if (error) return reject(error)
      const vault: Vault = {}
      zip.on('end', () => resolve(vault))
      zip.on('entry', (entry) => {
        if (!entry.fileName.endsWith('.md')) return zip.readEntry()
        zip.openReadStream(entry, async (_error, stream) => {
          vault[entry.fileName] = (await buffer(stream)).toString()
          zip.readEntry()
        })
      })
      zip.readEntry()
    })
  })
}

export async function linksOf(device: HeadlessDevice, id: string) {
  const { status, body } = await device.call('GET', `/v1/notes/${id}/links`)
  if (status !== 200) throw new Error(`links: ${JSON.stringify(body)}`)
  return body as {
    path: string
    links: { text: string; target: string | null; noteId: string | null }[]
    backlinks: { id: string; title: string; context: string }[]
  }
}

export async function listNotes(device: HeadlessDevice, query = '') {
  const { body } = await device.call('GET', `/v1/notes?${query}`)
  return body.notes as { id: string; title: string; tags: string[]; inlineTags: string[] }[]
}

export async function idsByPath(device: HeadlessDevice): Promise<Record<string, string>> {
  const ids: Record<string, string> = {}
  for (const { id } of await listNotes(device)) ids[(await linksOf(device, id)).path] = id
  return ids
}

export async function createNote(device: HeadlessDevice, note: object): Promise<string> {
  return (await device.call<{ id: string }>('POST', '/v1/notes', note)).body.id
}

/** With the edits that the group does not have yet. */
export async function textOf(device: HeadlessDevice, id: string): Promise<string> {
  const { body } = await device.call<{ body: string; draft?: string }>('GET', `/v1/notes/${id}`)
  return body.draft ?? body.body
}
