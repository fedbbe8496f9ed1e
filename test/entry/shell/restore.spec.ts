/** Restoring a whole backup in the real app. */
import { execFile } from 'node:child_process'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { json } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { expect, type Page } from '@playwright/test'
import { readCollections } from '../../../src-main/entry/collections/list.ts'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { unlock as unlockBackup } from '../../../src-main/features/backup/identity-file.ts'
import { fixtureReleases, readFixture } from '../../features/upgrade/fixture.ts'
import { unpackFolders } from '../../features/upgrade/folders.ts'
import { observe, observeAttachments } from '../../features/upgrade/observe.ts'
import { encryptFolder } from '../../support/encrypted-folder.ts'
import { missingData } from '../../support/expected-skips.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { filesWithWord } from '../../support/marker-words.ts'
import { thirdParty } from '../../support/third-party.ts'
import { test } from './support/fixture.ts'
import { keyFileOption, lockPage, unlock } from './support/locked.ts'
import type { Machine } from './support/machine.ts'
import { NativeUi } from './support/native-ui.ts'
import { listed } from './support/page.ts'
import {
  backupPassphrase,
  everything,
  filesBelow,
  lostLaptop,
  markerWord,
  reach,
  restoreDialog,
} from './support/restoring.ts'
import { root } from './support/runtime.ts'
import { Shell } from './support/shell.ts'

const vault = thirdParty('import/obsidian/kepano')
const newPassphrase = 'a lantern in the fog'

function picturesOf(page: Page) {
  return async (name: string) =>
    void (await page.screenshot({ path: test.info().outputPath(`${name}.png`) }))
}

function readable({ home, env }: Machine, word: string): string[] {
  return filesWithWord(filesBelow(join(home, '.config'), env.TMPDIR), word)
}

/** The offer to encrypt leads no further without the backup's secret. */
async function expectWrongSecretRefused(page: Page): Promise<void> {
  const { dialog, button, secret } = restoreDialog(page)
  await expect(secret).toBeVisible()
  await expect(button('Continue')).toBeDisabled()
  await secret.fill('not this one')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('alert')).toContainText(/Wrong|isn’t/)
  await expect(dialog.getByLabel('New passphrase', { exact: true })).toBeHidden()
  await picturesOf(page)('wrong-secret-first')
}

/** A vault that was worked in, on an encrypted device. Of its secrets, only the recovery code is returned. */
async function backUpVault(lost: Machine) {
  const device = await new HeadlessDevice('Lost laptop', lost.notes).start()
  const cli = [join(root, 'dist/quire.cjs'), 'import', vault, '--yes', '--data-dir', lost.notes]
  await promisify(execFile)(process.execPath, cli)
  let api = await reach(lost.notes)
  const { notes } = await api.call('GET /v1/notes', { limit: 12 })
  for (const [at, { id }] of notes.entries()) {
    for (let version = 0; version <= at % 4; version++) {
      const { body } = await api.call('GET /v1/notes/{id}', { id })
      await api.call('PUT /v1/notes/{id}', { id }, { body: `${body}\nA ${markerWord} a day.\n` })
    }
    if (at % 5 === 0) await api.call('DELETE /v1/notes/{id}', { id })
  }
  const { id, rev: baseRev } = await api.call('POST /v1/notes', {}, { body: 'Meet on Monday' })
  for (const body of ['Meet on Tuesday', 'Meet on Friday'])
    await api.call('PUT /v1/notes/{id}', { id }, { body, baseRev })
  for (const path of ['Scans/unlinked.txt', 'deleted.txt'])
    await api.call('PUT /v1/files/{+path}', { path }, Readable.from([`${markerWord} in ${path}`]))
  await api.call('DELETE /v1/files/{+path}', { path: 'deleted.txt' })
  await device.end('SIGTERM')

  const { recoveryCode } = await encryptFolder(lost.notes, 'forgotten long ago')
  const keyFile = keyFileOption(lost, 'forgotten long ago')
  const sealed = await new HeadlessDevice('Lost laptop', lost.notes, [keyFile]).start()
  try {
    api = await reach(lost.notes)
    await api.call('POST /v1/unlock', {}, { secret: 'forgotten long ago' })
    const shown = await everything(api)
    const usb = join(lost.home, 'usb')
    expect((await api.call('POST /v1/backups', {}, { folder: usb })).isEncrypted).toBe(true)
    return { usb, recoveryCode, shown }
  } finally {
    await sealed.end('SIGTERM')
  }
}

test('with only the recovery code, a vault with its history comes back on a new computer, encrypted all the way', async ({
  createMachine,
}) => {
  test.info().skip(!existsSync(vault), missingData(vault))
  const { usb, recoveryCode, shown } = await backUpVault(await createMachine())
  const notes = Object.values(shown.notes)
  expect(notes.length).toBeGreaterThan(80)
  expect(notes.filter(({ trashed }) => trashed)).toHaveLength(3)
  expect(notes.filter(({ versions }) => versions.length > 2).length).toBeGreaterThan(5)
  expect(notes.flatMap(({ receipts }) => receipts)).toHaveLength(1)
  expect(shown.files['Scans/unlinked.txt']).toMatchObject({ notes: [] })
  expect(shown.files['deleted.txt']).toMatchObject({ trashed: true })

  const machine = await createMachine()
  const first = Shell.start(machine)
  const page = await first.opened()
  await picturesOf(page)('first-screen')
  await page.getByRole('button', { name: 'Restore a backup…' }).click()
  await restoreDialog(page).choose(usb)
  await expectWrongSecretRefused(page)
  await restoreDialog(page).acceptEncryption(recoveryCode, newPassphrase, picturesOf(page))
  expect(await first.app.ended).toBe(0)
  // Quire has started itself again, where the test cannot see its pages.
  await machine.display.window('Quire')
  await machine.killAll()

  const second = Shell.start(machine)
  const asking = await lockPage(second.app)
  await unlock(machine, second.app, newPassphrase)
  await second.app.until('the lock window to close', () => asking.isClosed())
  const unlocked = await second.app.page()
  const { secret, dialog, button, restored } = restoreDialog(unlocked)
  await expect(secret).toBeFocused()
  await secret.fill(newPassphrase)
  await unlocked.keyboard.press('Enter')
  await dialog
    .getByRole('alert')
    .getByText(/Wrong|isn’t/)
    .waitFor()
  await picturesOf(unlocked)('wrong-secret')
  await secret.fill(recoveryCode.toLowerCase())
  await unlocked.keyboard.press('Enter')
  await restored()
  await picturesOf(unlocked)('restored')
  await button('Done').click()
  await listed(unlocked, 'Meet on')
  expect(await everything(await second.app.api())).toEqual(shown)
  const next = await (await second.app.api()).call('POST /v1/backups', {}, { folder: usb })
  expect(await unlockBackup(next.path, { passphrase: newPassphrase })).not.toBeNull()
  expect(await second.quit()).toBe(0)
  expect(filesWithWord(filesBelow(usb), markerWord)).toEqual([])
  for (const word of [markerWord, 'Kyoto', recoveryCode.toLowerCase()])
    expect(readable(machine, word)).toEqual([])
})

test('importing a backup into a collection in use makes an encrypted new one, and opens it', async ({
  machine,
}) => {
  const { encrypted, shown } = await lostLaptop(machine.home)
  const dataDir = `${machine.notes}-collections/restored-notes-1`
  const ui = await NativeUi.withNote(machine, 'My own note')
  await ui.choose('files.import-folder')
  await ui.answerFileDialog('Folder to import', dirname(dirname(encrypted)))
  const page = await ui.shell.opened()
  const { dialog, secret, choose, acceptEncryption, restored } = restoreDialog(page)
  await expect(dialog.getByLabel('Backup folder')).toHaveValue(encrypted)
  await choose()
  await expectWrongSecretRefused(page)
  await acceptEncryption(backupPassphrase, newPassphrase)
  await expect(dialog.getByLabel('Name of the new collection')).toHaveValue('Restored notes')
  await expect(secret).toHaveValue(backupPassphrase)
  await picturesOf(page)('new-collection')
  await page.keyboard.press('Enter')
  await restored()
  const names = readCollections(machine.notes).all.map(({ name }) => name)
  expect(names).toEqual([null, 'Restored notes'])
  expect(await ui.shell.app.texts()).toEqual(['My own note'])
  await machine.display.window('Quire') // its lock window
  await machine.killAll()

  // Without a keyring, each new profile asks where the device's key may lie.
  new SettingsFile(`${dataDir}-window`).change({ isOpenKeyAgreed: true })
  await unlock(machine, machine.start(['--collection', 'Restored notes']), newPassphrase)
  expect(await everything(await reach(dataDir))).toEqual(shown)
  await machine.killAll()
  expect(readable(machine, markerWord)).toEqual([])
})

test('a backup that is dropped on the window opens the dialog, which offers the intact part of a damaged one', async ({
  machine,
}) => {
  const { plain, shown } = await lostLaptop(machine.home)
  const pool = join(dirname(plain), 'files')
  writeFileSync(join(pool, readdirSync(pool)[0]), 'rot')
  const shell = Shell.start(machine)
  const page = await shell.opened()
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [dirname(plain)], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 400, y: 400, data })
  const { dialog, button, choose, restored } = restoreDialog(page)
  await expect(dialog.getByLabel('Backup folder')).toHaveValue(plain)
  await expect(dialog).toContainText('3 notes · Lost laptop')
  await picturesOf(page)('choose')
  await choose()
  await button('Restore').click()
  await expect(dialog.getByRole('listitem')).toContainText('scan-0.txt')
  await picturesOf(page)('damaged')
  expect(await shell.app.texts()).toEqual([])
  await button('Restore what is intact').click()
  await restored()
  await expect(dialog.getByRole('listitem')).toContainText('scan-0.txt')
  await picturesOf(page)('restored-in-part')
  expect(await shell.app.texts()).toHaveLength(Object.keys(shown.notes).length)
})

test('Cancel stops a restore that was started in Settings, and another try brings everything', async ({
  machine,
}) => {
  const { encrypted, shown } = await lostLaptop(machine.home, { megabytes: 40 })
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await shell.choose('app', 'backups.open')
  await page.getByLabel('Backup folder').fill(dirname(encrypted))
  await page.getByRole('dialog').getByRole('button', { name: 'Restore a backup…' }).click()
  const { dialog, button, secret, choose, declineEncryption, restored } = restoreDialog(page)
  await choose()
  await declineEncryption()
  await secret.fill(backupPassphrase)
  await page.keyboard.press('Enter')
  await expect(button('Cancel')).toBeFocused()
  await page.keyboard.press('Enter')
  await dialog.getByText('The restore was canceled. Nothing was changed.').waitFor()
  expect(await shell.app.texts()).toEqual([])
  expect(readable(machine, markerWord)).toEqual([])
  await button('Restore').click()
  await dialog.getByText('Restoring attachments…').waitFor()
  await picturesOf(page)('progress')
  await restored()
  expect(await everything(await shell.app.api())).toEqual(shown)
})

for (const release of fixtureReleases().filter((each) => readFixture(each).folders)) {
  test(`the backup of ${release} is restored through the window`, async ({ machine }) => {
    const { backupDisk, notes, attachments } = unpackFolders(release, join(machine.home, 'old'))
    const shell = Shell.start(machine)
    const page = await shell.opened()
    await shell.choose('app', 'backups.restore')
    const { button, choose, restored } = restoreDialog(page)
    await choose(backupDisk)
    await button('Restore').click()
    await restored()
    await button('Done').click()
    await listed(page, notes.find(({ trashed, text }) => !trashed && text.includes('budget')).title)
    const api = await shell.app.api()
    const { files } = await everything(api)
    const device = {
      call: async (method: string, path: string) => ({
        status: 200,
        body: await json(await api.stream(method, path)),
      }),
    }
    expect(await observe(device)).toEqual(notes)
    expect(await observeAttachments(device)).toEqual(attachments)
    for (const { path, hash } of attachments) expect(files[path].bytes).toBe(hash)
  })
}
