/** The mirror and the backup of a release, opened by today's program. Only the API and the user's files are looked at. */
import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { fixtureReleases, readFixture } from '../features/upgrade/fixture.ts'
import { readFolder, unpackFolders } from '../features/upgrade/folders.ts'
import {
  edit,
  get,
  observe,
  observeAttachments,
  send,
  settled,
} from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'

let root = ''
let device: HeadlessDevice
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quire-folders-'))
})
afterEach(async () => {
  await device?.end('SIGKILL')
  rmSync(root, { recursive: true, force: true })
})

async function start(dataDir: string, args: string[] = []) {
  device = new HeadlessDevice('Keeper', dataDir, args)
  await settled(await device.start())
}

/** The content and time of each file, without those in Quire's own hidden folder. */
function userFiles(dir: string) {
  const { files, modifiedUs } = readFolder(dir)
  const paths = Object.keys(files).filter((path) => !path.startsWith('.quire'))
  return Object.fromEntries(paths.map((path) => [path, [files[path], modifiedUs[path]]]))
}

const upToDate = () =>
  until('the mirror', async () => (await get(device, '/v1/status')).mirror.isUpToDate)

describe.for(fixtureReleases().filter((release) => readFixture(release).folders))(
  'a mirror and a backup of %s open without a file or note changing',
  (release) => {
    test('the mirror resumes, also after a restart, and each file still belongs to its note', async () => {
      const { dataDir, mirrorDir, notes, attachments } = unpackFolders(release, root)
      const before = userFiles(mirrorDir)
      for (const isLast of [false, true]) {
        await start(dataDir)
        await upToDate()
        const { mirror } = await get(device, '/v1/status')
        expect(mirror).toMatchObject({ folder: mirrorDir, error: null, skipped: [] })
        expect(await observe(device)).toEqual(notes)
        expect(await observeAttachments(device)).toEqual(attachments)
        expect(userFiles(mirrorDir)).toEqual(before)
        if (!isLast) await device.end('SIGTERM')
      }

      // A change in each direction also shows that whole rounds have left all else alone.
      const read = (path: string) => readFileSync(join(mirrorDir, path), 'utf8')
      const pathOf = (word: string) => Object.keys(before).find((path) => read(path).includes(word))
      const [saved, edited] = ['gardener', 'budget'].map((word) => ({
        path: pathOf(word),
        ...notes.find(({ text }) => text.includes(word)),
      }))
      writeFileSync(join(mirrorDir, saved.path), `${saved.text}From the folder.\n`)
      await edit(device, edited.id, (text) => `${text}From Quire.\n`)
      await until('both changes', async () => {
        const { body } = await get(device, `/v1/notes/${saved.id}`)
        return body === `${saved.text}From the folder.\n` && read(edited.path).includes('Quire')
      })
      await upToDate()
      const others = (all) => all.filter(({ id }) => id !== saved.id && id !== edited.id)
      expect(others(await observe(device))).toEqual(others(notes))
      const changed = { [saved.path]: expect.anything(), [edited.path]: expect.anything() }
      expect(userFiles(mirrorDir)).toEqual({ ...before, ...changed })
    })

    test('the backup restores a whole device, and restoring it again changes nothing', async () => {
      const { backupDisk, backupPath: path, notes, attachments } = unpackFolders(release, root)
      const before = userFiles(backupDisk)
      await start(join(root, 'restored'), ['--restore', path])
      expect(await observe(device)).toEqual(notes)
      expect(await observeAttachments(device)).toEqual(attachments)
      for (const { path, hash } of attachments) {
        const bytes = await device.bytes(`/v1/files/${path}`)
        expect(createHash('sha256').update(bytes).digest('hex')).toBe(hash)
      }
      const listed = await get(device, `/v1/backups?folder=${encodeURIComponent(backupDisk)}`)
      expect(listed.backups).toMatchObject([{ path, trashed: 1, missingFiles: 0 }])
      const ids = notes.filter(({ trashed }) => !trashed).map(({ id }) => id)
      await send(device, 'POST', '/v1/backups/restore', { path, ids })
      await settled(device)
      expect(await observe(device)).toEqual(notes)
      expect(await observeAttachments(device)).toEqual(attachments)
      expect(userFiles(backupDisk)).toEqual(before)
      await send(device, 'POST', '/v1/backups/verify', { path })
    })
  },
)
