import { cpSync, rmSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { statusLines } from '../../src-main/entry/cli/device-lines.ts'
import type { ApiResult } from '../../src-main/entry/serve/api-client.ts'
import { type Group, type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'

let group: Group
let laptop: HeadlessDevice
let desktop: HeadlessDevice
beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop'])
  laptop = group.device(0)
  desktop = group.device(1)
})
afterAll(() => group?.close())

async function create(body: string): Promise<string> {
  return (await laptop.call<{ id: string }>('POST', '/v1/notes', { body })).body.id
}

async function statesOf(...ids: string[]): Promise<string> {
  const read = (id: string) =>
    laptop.call<{ durability: { state: string } }>('GET', `/v1/notes/${id}`)
  return (await Promise.all(ids.map(read))).map(({ body }) => body.durability.state).join()
}

test('[E4] a laptop that restarts alone marks only the notes at risk, until the other device turns out to have lost them', async () => {
  const backup = `${desktop.dataDir}-backup`
  await desktop.end('SIGTERM')
  cpSync(desktop.dataDir, backup, { recursive: true })
  await desktop.start()
  const ticket = await laptop.call('PUT', '/v1/files/ticket.txt', undefined, { body: 'seat 12' })
  const notes = [
    await create('Packing list'),
    await create(`[Ticket](${ticket.body.path})`),
    await create('Diary'),
  ]
  const files = async () =>
    (await laptop.call<{ files: { holders: number }[] }>('GET', `/v1/files?note=${notes[1]}`)).body
      .files
  await until('the ticket is on both', async () => (await files())[0]?.holders === 2)
  await until('all is on both', async () => (await statesOf(...notes)) === 'all,all,all')
  await desktop.end('SIGTERM')
  await laptop.call('PUT', `/v1/notes/${notes[2]}?wait=0`, { body: 'Diary, on the train' })

  for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
    await laptop.end(signal)
    await laptop.start()
    expect(await statesOf(...notes)).toBe('all,all,saved')
    expect(await files()).toMatchObject([{ holders: 2 }])
    const { body } = await laptop.call<ApiResult<'GET /v1/status'>>('GET', '/v1/status')
    expect(statusLines(body).join('\n')).toMatch(/^Desktop \(\d+\): .*, last seen 20\d\d-/m)
  }

  rmSync(desktop.dataDir, { recursive: true })
  cpSync(backup, desktop.dataDir, { recursive: true })
  await desktop.start()
  await until('it no longer counts', async () => (await statesOf(...notes)) === 'saved,saved,saved')
  await desktop.end('SIGKILL')
  await laptop.end('SIGTERM')
  await laptop.start()
  expect(await statesOf(...notes)).toBe('saved,saved,saved')
})
