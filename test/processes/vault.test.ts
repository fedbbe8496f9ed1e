import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { fromBufferPromise } from 'yauzl'
import { rawZip } from '../features/export/raw-zip.ts'
import { HeadlessDevice } from '../support/headless-device.ts'

const notes = 5_000
const folder = mkdtempSync(join(tmpdir(), 'quire-vault-'))
const device = new HeadlessDevice('Laptop', join(folder, 'laptop'))

beforeAll(async () => {
  await device.start()
})

afterAll(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

function vault(): ReadonlyMap<string, string> {
  const ends = ['\n', '\r\n']
  return new Map(
    Array.from({ length: notes }, (_, n) => {
      const end = ends[n % 2] as string
      const matter = n % 3 === 0 ? ['---', `title: "Note ${n}"`, 'tags: [a, b]', '---'] : []
      const words = Array.from({ length: 40 }, (_, word) => `word${(n * 7 + word) % 997}`)
      const text = [...matter, `# ${n}`, '', words.join(' '), n % 5 === 0 ? '' : 'end'].join(end)
      const path = `Folder ${n % 37}/Täg ${n % 5}/${n}.md`
      return [path, n % 11 === 0 ? `\ufeff${text}` : text]
    }),
  )
}

async function filesIn(zip: Buffer): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>()
  const opened = await fromBufferPromise(zip)
  for await (const entry of opened.eachEntry()) {
    const bytes = await buffer(await opened.openReadStreamPromise(entry))
    files.set(entry.fileName, bytes.toString('latin1'))
  }
  return files
}

test(`${notes} notes go in and come out byte for byte, and in again changes nothing`, async () => {
  const files = vault()
  const zip = rawZip([...files].map(([name, data]) => ({ name, data, isPacked: true })))
  const send = async (body: Uint8Array) => {
    const authorization = `Bearer ${device.apiFile().token}`
    const headers = { 'content-type': 'application/zip', authorization }
    const init = { body: body as BodyInit, headers }
    return (await device.call('POST', '/v1/import?source=vault', undefined, init)).body
  }
  expect(await send(zip)).toMatchObject({ imported: notes, unchanged: 0, refused: [] })
  const exported = await device.bytes('/v1/export')
  const out = await filesIn(exported)
  for (const [path, text] of files) {
    expect(out.get(path) === Buffer.from(text).toString('latin1'), path).toBe(true)
  }
  expect(out.size).toBe(notes + 1)
  expect(await send(exported)).toMatchObject({ imported: 0, unchanged: notes, refused: [] })
}, 600_000)

test('a small zip that unpacks to a huge size needs confirmation', async () => {
  const data = Buffer.alloc(8 * 2 ** 20)
  const files = Array.from({ length: 9 }, (_, at) => ({ name: `${at}.bin`, data, isPacked: true }))
  const authorization = `Bearer ${device.apiFile().token}`
  const init = {
    body: rawZip(files) as BodyInit,
    headers: { 'content-type': 'application/zip', authorization },
  }
  expect((await device.call('POST', '/v1/import', undefined, init)).status).toBe(409)
  expect((await device.call('POST', '/v1/import?confirmed=true', undefined, init)).status).toBe(200)
})
