import { randomBytes } from 'node:crypto'
import { constants, existsSync, promises, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Outcome } from '../../../src-shared/base/outcome.ts'
import { retryWhileBusy } from './busy-retry.ts'
import { lockByFile } from './file-lock.ts'
import { every } from './intervals.ts'
import { createOwnerRecord, readOwnerRecord, writeOwnerRecord } from './owner-record.ts'
import {
  acquireOwnership,
  type DirectoryInUse,
  type DirectoryLock,
  type SharedDirectory,
} from './ownership.ts'
import { privateDirectory } from './private-directory.ts'
import { processMark } from './process-mark.ts'

/** Creates a missing directory; rejects if it cannot be made or read. `lost` is called if another process takes over. */
export async function lockDirectory(
  path: string,
  lost: (pid: number | null) => void = endAtOnce,
): Promise<Outcome<DirectoryLock, DirectoryInUse>> {
  await privateDirectory(path)
  return acquireOwnership(sharedDirectoryAt(path), lost)
}

/** The file `lock` names the owner. Another process creates `lock.ask` to request a heartbeat. */
function sharedDirectoryAt(path: string): SharedDirectory {
  const recordFile = join(path, 'lock')
  const heartbeatFile = join(path, 'lock.ask')
  return {
    guard: async () => ((await isOnShare(path)) ? 'none' : lockByFile(path)),
    record: () => readOwnerRecord(recordFile),
    isRecordMissing: () => existsSync(path) && isMissing(recordFile),
    write: (record) => writeOwnerRecord(recordFile, record),
    remove: () => promises.rm(recordFile, { force: true }).catch(() => undefined),
    isHeartbeatRequested: () => existsSync(heartbeatFile),
    requestHeartbeat: (isRequested) =>
      isRequested
        ? promises.writeFile(heartbeatFile, '', { mode: 0o600 })
        : promises.rm(heartbeatFile, { force: true }),
    createRecord: (isLocked) => createOwnerRecord(randomBytes(16).toString('hex'), isLocked),
    isRunning: async ({ pid, mark }) =>
      pid !== process.pid && mark !== '-' && (await processMark(pid)) === mark,
    renewFiles: () => renewFiles(path),
    now: () => Date.now(),
    wait: (ms) => wait(ms),
    // The lock alone must not keep a process alive.
    every: (ms, call) => every(ms, call, false),
  }
}

function isMissing(file: string): boolean {
  try {
    return statSync(file, { throwIfNoEntry: false }) === undefined
  } catch {
    return false // the share is out of reach
  }
}

/** File system types in statfs(2). FUSE may be local, but does not tell; sshfs and the shared folders of virtual machines use it. */
const shareTypes: readonly number[] = Object.values({
  nfs: 0x6969,
  smb: 0x517b,
  cifs: 0xff534d42,
  smb2: 0xfe534d42,
  fuse: 0x65735546,
  '9p': 0x01021997,
  virtualBox: 0x786f4256,
})

/** There Linux keeps the lock of a directory on the client, so that two machines would each get it. */
async function isOnShare(path: string): Promise<boolean> {
  return (
    process.platform === 'linux' && shareTypes.includes((await promises.statfs(path)).type >>> 0)
  )
}

/** Never written to by a running device, or only read by people. */
const skippedDirs: ReadonlySet<string> = new Set(['logs', 'old', 'set-aside'])

async function renewFiles(path: string): Promise<void> {
  const copy = join(path, 'lock.copy')
  const renewBelow = async (dir: string): Promise<void> => {
    for (const entry of await promises.readdir(dir, { withFileTypes: true })) {
      const file = join(dir, entry.name)
      if (dir === path && (skippedDirs.has(entry.name) || entry.name.startsWith('lock'))) continue
      if (entry.isDirectory()) await renewBelow(file)
      if (!entry.isFile()) continue
      await promises.copyFile(file, copy, constants.COPYFILE_FICLONE)
      const handle = await promises.open(copy, 'r+')
      await handle.sync().finally(() => handle.close())
      await retryWhileBusy(() => promises.rename(copy, file))
    }
  }
  await renewBelow(path)
}

/** No clean shutdown, because that would write to the directory. */
function endAtOnce(pid: number | null): never {
  const other = pid === null ? 'another process' : `process ${pid}`
  process.stderr.write(
    `Quire was suspended, and ${other} is now using its data directory. Exiting.\n`,
  )
  process.exit(1)
}
