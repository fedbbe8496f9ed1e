import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { intervalMs, overdueMs } from '../../../src-main/features/backup/backup-state.ts'
import { Backups, checkMs } from '../../../src-main/features/backup/backups.ts'
import { freeze, newState } from '../../../src-main/logic/replicated/state.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-schedule-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

test.each(['plain', 'encrypted'])(
  '%s daily backups are made, thinned out, missed while the disk is away, and resumed',
  async (kind) => {
    const dataDir = join(root, kind, 'data')
    const folder = join(root, kind, 'usb')
    const disk = new NodeDisk(dataDir)
    await disk.makeDir('')
    let now = Date.parse('2026-05-04T04:10:00Z')
    let check = () => undefined
    const clock = {
      ...systemClock,
      wall: () => new Date(now).toISOString(),
      after: (ms, call) => {
        if (ms !== checkMs) return systemClock.after(ms, call)
        check = call
        return () => undefined
      },
    }
    const lists = { pending: [], pendingFiles: [], fileChanges: [], files: [] }
    const info = { clusterId: 'a'.repeat(32), index: 1, term: 1, notes: 0, trashed: 0 }
    const quiet = () => undefined
    const ports = {
      dataDir,
      disk,
      clock,
      random: systemRandom,
      install: 'abcdef01',
      changed: quiet,
      log: { warn: quiet, error: quiet },
      vault: fileVault,
      workFactor: 1,
      name: () => 'NAS',
      input: async () => ({ ...info, ...lists, state: freeze(newState()) }),
    }
    const backups = new Backups(ports)
    const pass = async (ms) => {
      now += ms
      check()
      await expect
        .poll(() => backups.status.isRunning, { timeout: 120_000, interval: 5 })
        .toBe(false)
    }
    const days = async () =>
      (await backups.list(null)).map(({ createdAt }) => createdAt.slice(8, 10))

    if (kind === 'encrypted') await backups.setPassphrase('correct horse')
    await backups.create(folder)
    now += intervalMs
    await backups.schedule(folder)
    await pass(0)
    await pass(intervalMs - 1)
    expect(await days()).toEqual(['05', '04'])
    await pass(1)
    for (let day = 0; day < 7; day++) await pass(intervalMs)
    expect(await days()).toEqual(['13', '12', '11', '10', '09', '08', '07', '04'])
    for (const { isEncrypted } of await backups.list(null))
      expect(isEncrypted).toBe(kind === 'encrypted')

    renameSync(folder, `${folder}-away`)
    await pass(overdueMs)
    expect(backups.status).toMatchObject({
      error: expect.stringContaining('connected'),
      isOverdue: false,
    })
    await pass(1)
    expect(backups.status.isOverdue).toBe(true)
    expect(existsSync(folder)).toBe(false)
    renameSync(`${folder}-away`, folder)
    await pass(checkMs)
    expect(backups.status).toMatchObject({
      error: null,
      isOverdue: false,
      verifiedAt: clock.wall(),
    })
    await backups.close()

    const restarted = new Backups(ports)
    await restarted.start()
    expect(restarted.status).toEqual(backups.status)
    await restarted.close()
    await disk.close()
  },
)
