/** What the specs of restoring share: backups to restore, the dialog, and all that a device shows. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer, json } from 'node:stream/consumers'
import { expect, type Page } from '@playwright/test'
import { openDevice } from '../../../../src-main/app/device/open-device.ts'
import { type ApiClient, findRunningDevice } from '../../../../src-main/entry/serve/api-client.ts'
import { HeadlessDevice } from '../../../support/headless-device.ts'
import { until } from './until.ts'

export const backupPassphrase = 'green tea at four'
/** It is in every note and attachment of `lostLaptop`. */
export const markerWord = 'quokkaberry'

export const reach = (dataDir: string) =>
  until(`the API of ${dataDir}`, () => findRunningDevice(dataDir))

async function get(api: ApiClient, path: string) {
  return json(await api.stream('GET', path))
}

async function everyPage(api: ApiClient, path: string, list: string) {
  const all = []
  for (let cursor = ''; cursor !== null;) {
    const page = await get(api, `${path}limit=100&cursor=${encodeURIComponent(cursor)}`)
    expect(page.complete ?? true, path).toBe(true)
    all.push(...page[list])
    cursor = page.cursor
  }
  return all
}

/** Every field of every note, version, conflict and attachment, but for the ids of the devices that hold them now. */
export async function everything(api: ApiClient) {
  await until('a leader, and no pending edit', async () => {
    const { cluster, outbox } = await get(api, '/v1/status')
    return cluster.leaderId !== null && outbox.pending === 0
  })
  const notes = {}
  for (const trashed of [false, true]) {
    const listed = await everyPage(api, `/v1/notes?dataNotes=true&trashed=${trashed}&`, 'notes')
    for (const { id } of listed) {
      const versions = await everyPage(api, `/v1/notes/${id}/history?`, 'versions')
      for (const version of versions)
        version.stored = await get(api, `/v1/notes/${id}/history/${version.rev}`)
      const { receipts } = await get(api, `/v1/notes/${id}/receipts`)
      notes[id] = { ...(await get(api, `/v1/notes/${id}`)), versions, receipts }
    }
  }
  const files = {}
  for (const file of (await get(api, '/v1/files')).files) {
    const address = file.path.split('/').map(encodeURIComponent).join('/')
    const bytes = await buffer(await api.stream('GET', `/v1/files/${address}`))
    files[file.path] = { ...file, bytes: createHash('sha256').update(bytes).digest('hex') }
  }
  return { notes, files }
}

/** Writes a plain and an encrypted backup of a device with versions and attachments, each to a disk of its own in `folder`. */
export async function lostLaptop(folder: string, { notes = 3, megabytes = 0 } = {}) {
  const dataDir = join(folder, 'lost')
  const listen = { host: '127.0.0.1', port: 0 }
  const options = { dataDir, name: 'Lost laptop', listen, discovery: false, workFactor: 1 }
  const device = (await openDevice(options)).value
  const wait = { ms: 60_000 }
  for (let number = 1; number <= notes; number++) {
    const { id } = (await device.notes.create({ body: `Recipe ${number}` }, wait)).value
    await device.notes.appendText(id, `Add a ${markerWord}.`, wait)
  }
  for (let number = 0; number <= megabytes; number++) {
    const bytes = Buffer.alloc(number === 0 ? 100 : 2 ** 20, `${markerWord} ${number}\n`)
    await device.files.put(`scan-${number}.txt`, [bytes], wait)
  }
  const { backups } = device.backup
  const plain = await backups.create(join(folder, 'plain'))
  const encrypted = await backups.create(join(folder, 'usb'), { passphrase: backupPassphrase })
  await device.close()
  const headless = await new HeadlessDevice('Lost laptop', dataDir).start()
  const shown = await everything(await reach(dataDir)).finally(() => headless.end('SIGTERM'))
  return { plain: plain.path, encrypted: encrypted.path, shown }
}

export function restoreDialog(page: Page) {
  const dialog = page.getByRole('dialog', { name: 'Restore a backup' })
  const button = (name: string) => dialog.getByRole('button', { name, exact: true })
  const secret = dialog.getByLabel('The backup’s passphrase or recovery code')
  return {
    dialog,
    button,
    secret,
    /** Takes the newest backup in the folder. Without one, the dialog has its folder already. */
    async choose(folder?: string): Promise<void> {
      if (folder !== undefined) await dialog.getByLabel('Backup folder').fill(folder)
      await expect(dialog.getByRole('radio').first()).toBeChecked()
      await button('Continue').click()
    },
    async declineEncryption(): Promise<void> {
      await dialog.getByRole('radio', { name: /Restore without encryption/ }).check()
      await button('Continue').click()
    },
    /** Takes the offer, and goes through the steps that make the keys. */
    async acceptEncryption(
      backupSecret: string,
      passphrase: string,
      onStep = async (_name: string) => {},
    ) {
      await expect(dialog.getByRole('radio').first()).toBeChecked()
      await expect(dialog.getByRole('radio').first()).toHaveAccessibleName(/encrypted collection/)
      await secret.fill(backupSecret)
      await onStep('offer')
      await button('Continue').click()
      await dialog.getByLabel('New passphrase', { exact: true }).fill(passphrase)
      await dialog.getByLabel('Repeat the passphrase').fill(passphrase)
      await page.keyboard.press('Enter')
      const code = await dialog.locator('.recovery-code').innerText()
      await onStep('code')
      await page.keyboard.press('Enter')
      await dialog.getByLabel('Recovery code').fill(code)
      await onStep('type-code')
      await page.keyboard.press('Enter')
    },
    restored: () => dialog.getByText('The backup was restored').waitFor(),
  }
}

/** With their bytes. */
export function filesBelow(...folders: readonly string[]): [string, Buffer][] {
  return folders
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [path, readFileSync(path)])
}
