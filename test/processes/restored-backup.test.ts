/** Real devices, one of which is restored from an older backup. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import {
  type HeadlessDevice,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'

const ends: (() => Promise<void> | void)[] = []
afterEach(async () => {
  for (const end of ends.splice(0)) await end()
})

type Status = StatusBody & { readonly trouble: string | null }
const statusOf = async (device: HeadlessDevice) =>
  (await device.call<Status>('GET', '/v1/status')).body
const present = ({ members }: Status) => members.filter(({ removed }) => !removed)
const textAt = async (device: HeadlessDevice, id: string) =>
  (await device.call<{ body: string }>('GET', `/v1/notes/${id}`)).body.body

/** The last of them was restored from a backup that is 60 edits and one new note older than the others. */
async function restored(...names: string[]) {
  const group = await startGroup(names)
  const folder = mkdtempSync(join(tmpdir(), 'quire-backup-'))
  ends.push(group.close, () => rmSync(folder, { recursive: true, force: true }))
  const first = group.device(0)
  const last = group.device(names.length - 1)
  const { id } = (await first.call<{ id: string }>('POST', '/v1/notes', { body: 'old' })).body
  await until('it has the note', async () => (await textAt(last, id)) === 'old')
  await last.end('SIGTERM')
  cpSync(last.dataDir, join(folder, 'backup'), { recursive: true })
  await last.start()
  for (let edit = 1; edit <= 60; edit++) {
    await first.call('PUT', `/v1/notes/${id}`, { body: `${'x'.repeat(2_000)} ${edit}` })
  }
  const newest = `${'x'.repeat(2_000)} 60`
  await until('it has the edits', async () => (await textAt(last, id)) === newest)
  await last.end('SIGKILL')
  rmSync(last.dataDir, { recursive: true })
  cpSync(join(folder, 'backup'), last.dataDir, { recursive: true })
  await last.start()
  await until('it is told', async () => (await statusOf(last)).trouble !== null)
  return { group, first, last, id, newest }
}

async function addAgain(first: HeadlessDevice, last: HeadlessDevice): Promise<void> {
  const code = await last.call('POST', '/v1/pairing')
  const added = await first.call('POST', '/v1/devices', { ...code.body, notes: 'bring' })
  expect([added.status, added.body]).toEqual([201, expect.anything()])
}

test('of three devices one is restored from a backup: the others stop counting it, and it comes back by a new code', async () => {
  const { first, last, id, newest } = await restored('Laptop', 'Desktop', 'NAS')
  expect((await statusOf(last)).trouble).toContain('Add it again with a new code')
  await until('two are left', async () => present(await statusOf(first)).length === 2)
  expect((await statusOf(first)).sentence).toBe('All notes are on both devices.')
  await addAgain(first, last)
  await until('it is whole', async () => (await textAt(last, id)) === newest)
  expect(await textAt(first, id)).toBe(newest)
  expect(
    present(await statusOf(first))
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['Desktop', 'Laptop', 'NAS'])
})

test('when one of two devices is restored from a backup, the other advises Recover, and it works', async () => {
  const { first, last, id, newest } = await restored('Laptop', 'NAS')
  await until('it says so', async () =>
    /older copy.*Recover/.test((await statusOf(first)).sentence),
  )
  const note = await first.call<{ durability: { state: string } }>('GET', `/v1/notes/${id}`)
  expect(note.body.durability.state).toBe('saved') // it was on both
  expect((await first.call('POST', '/v1/recover', { confirm: 'Laptop' })).status).toBe(200)
  await addAgain(first, last)
  await until('it is whole', async () => (await textAt(last, id)) === newest)
  expect(await textAt(first, id)).toBe(newest)
  const { body } = await first.call<{ notes: unknown[] }>('GET', '/v1/notes')
  expect(body.notes).toHaveLength(1)
})

test('a restored device knows after a restart that it was rejected, and so does the device that rejected it', async () => {
  const { first, last } = await restored('Laptop', 'Desktop')
  const errorMessage = 'reconnected with an older copy'
  await until('it is refused', async () => (await statusOf(first)).sentence.includes(errorMessage))
  for (const each of [first, last]) await each.end('SIGTERM')
  await last.start()
  expect((await statusOf(last)).trouble).toContain('Add it again with a new code')
  await first.start()
  await until('it says so again', async () =>
    (await statusOf(first)).sentence.includes(errorMessage),
  )
})
