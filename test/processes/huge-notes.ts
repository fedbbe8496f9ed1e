/** Notes at the size limit in many shapes, and a tour of all that reads a note, on a device with a small heap. */
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { HeadlessDevice, here, until } from '../support/headless-device.ts'

/** What stands behind every shape, so that each answer must come from the whole text. The arrow doubles its size in memory. */
const ending = '\n\nFinally → [[Target]] ![[last.png]] zebra**fish**\n'

/** As many lines as fit into `length`. */
export function filled(length: number, line: (at: number) => string, start = ''): string {
  const parts = [start]
  let left = length - start.length
  for (let at = 0; line(at).length <= left; at++) {
    parts.push(line(at))
    left -= line(at).length
  }
  return parts.join('')
}

export async function startSmallDevice(heapMiB: number) {
  const folder = mkdtempSync(join(tmpdir(), 'quire-huge-'))
  const device = new HeadlessDevice('Laptop', join(folder, 'data'), [], {
    ...here,
    spawn: (file, args) =>
      spawn(process.execPath, [`--max-old-space-size=${heapMiB}`, file, ...args], {
        stdio: ['ignore', 'pipe', 'pipe'],
      }),
  })
  onTestFinished(async () => {
    await device.end('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  })
  await device.start()
  const call = async (method: string, path: string, body?: unknown, init?: RequestInit) => {
    const response = await device.call(method, path, body, init).catch((cause) => {
      throw new Error(`${method} ${path}: ${device.errors.slice(0, 2_000)}`, { cause })
    })
    const detail = `${method} ${path}: ${response.body?.detail}`
    expect(response.status, detail).toBeLessThan(300)
    return response.body
  }
  return { device, folder, call }
}

/** Saves the text, asks for all that reads it, and returns the answers that depend on its shape. */
export async function tour(shape: string, heapMiB: number) {
  const { device, folder, call } = await startSmallDevice(heapMiB)
  const wait = '?wait=60000'
  const target = await call('POST', '/v1/notes', { title: 'Target', body: 'Short' })
  for (const name of ['last.png', 'unused.png'])
    await call('PUT', `/v1/files/${name}`, undefined, { body: name })
  const { id } = await call('POST', `/v1/notes${wait}`, { title: 'Huge', body: shape + ending })
  const path = `/v1/notes/${id}`
  const found = async (query: string) =>
    (await call('GET', `/v1/search?query=${query}`)).notes.map((note) => note.id)
  const unused = async () =>
    (await call('GET', '/v1/files?unused=true')).files.map((file) => file.path)
  const backlinks = async () =>
    (await call('GET', `/v1/notes/${target.id}/links?complete=true`)).backlinks.map(
      (note) => note.id,
    )
  const view = (language: string, source: string) =>
    call('POST', '/v1/views/query', { language, source })

  expect((await call('GET', '/v1/notes')).notes).toHaveLength(2)
  expect(await found('zebrafish')).toEqual([id])
  await call('POST', `${path}/append${wait}`, { text: 'Appended' })
  const tasks = await call('GET', '/v1/tasks?complete=true')
  const taskView = await view('dataview', 'TASK LIMIT 5')
  const base = 'views: [{order: [file.name, file.size], filters: file.hasLink("Target")}]'
  expect((await view('base', base)).rows.map((row) => row.noteId)).toEqual([id])
  const links = await call('GET', `${path}/links`)
  expect(await backlinks()).toEqual([id])
  expect(await unused()).toEqual(['unused.png'])
  await call('GET', '/v1/tags')
  const { versions } = await call('GET', `${path}/history`)
  const first = await call('GET', `${path}/history/${versions.at(-1).rev}`)
  expect(first.body === shape + ending).toBe(true)
  expect((await device.bytes('/v1/export')).includes('Huge.md')).toBe(true)

  const mirrored = join(folder, 'mirror', 'Huge.md')
  await call('PUT', '/v1/mirror', { folder: join(folder, 'mirror') })
  const renamed = await call('POST', `/v1/notes/${target.id}/rename${wait}`, { name: 'Goal' })
  expect(renamed.updated).toEqual([id])
  await call('PATCH', `/v1/files/last.png${wait}`, { to: 'end.png' })
  const expected = `${shape}${ending}Appended`
    .replaceAll('[[Target', '[[Goal')
    .replaceAll('last.png', 'end.png')
  await until('the mirror', async () => {
    return existsSync(mirrored) && readFileSync(mirrored, 'utf8').includes(expected)
  })

  expect(await device.end('SIGTERM')).toBe(0)
  await device.start()
  const note = await call('GET', path)
  expect(note.body.trimEnd() === expected).toBe(true)
  expect(await backlinks()).toEqual([id])
  expect(await unused()).toEqual(['unused.png'])
  const logs = readdirSync(join(folder, 'data', 'logs'))
  for (const name of logs)
    expect(readFileSync(join(folder, 'data', 'logs', name), 'utf8')).not.toContain('thread failed')
  return { note, tasks, taskView, links }
}
