import { randomBytes } from 'node:crypto'
import { constants, existsSync, promises, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { retryWhileBusy } from './busy-retry.ts'
import { lockByFile } from './file-lock.ts'
import { every } from './intervals.ts'
import {
  createOwnerRecord,
  type OwnerRecord,
  readOwnerRecord,
  writeOwnerRecord,
} from './owner-record.ts'
import {
  acquireOwnership,
  type DirectoryInUse,
  type DirectoryLock,
  type SharedDirectory,
} from './ownership.ts'
import { privateDirectory } from './private-directory.ts'
import { processMark } from './process-mark.ts'

/** How long a start waits for commands that have the directory. */
export const briefOwnerMsMax = 30_000
/** An owner has no record just after it has taken the lock, and just before it lets go. */
export const unnamedOwnerMsMax = 2_000
const retryMs = 50

/** Creates a missing directory; rejects if it cannot be made or read. This process ends if another takes over. */
export async function lockDirectory(
  path: string,
  { isBrief = false }: Pick<OwnerRecord, 'isBrief'> = {},
): Promise<Outcome<DirectoryLock, DirectoryInUse>> {
  await privateDirectory(path)
  return acquireOwnership(sharedDirectoryAt(path, isBrief), endAtOnce)
}

/** Like `lockDirectory`, but waits for a command to finish. The user cannot know when an assistant makes a call. */
export async function lockAfterCommands(
  path: string,
  now: () => number = () => performance.now(),
): Promise<Outcome<DirectoryLock, DirectoryInUse>> {
  const since = now()
  let namedAt = since
  for (;;) {
    const locked = await lockDirectory(path)
    if (locked.ok) return locked
    const owner = readOwnerRecord(join(path, 'lock'))
    const at = now()
    if (owner !== null) namedAt = at
    const mayLeave = owner === null ? at - namedAt < unnamedOwnerMsMax : owner.isBrief
    if (!mayLeave || at - since >= briefOwnerMsMax) return locked
    await wait(retryMs)
  }
}

/** The file `lock` names the owner. Another process creates `lock.ask` to request a heartbeat. */
function sharedDirectoryAt(path: string, isBrief: boolean): SharedDirectory {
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
    createRecord: (isLocked) =>
      createOwnerRecord(randomBytes(16).toString('hex'), isLocked, isBrief),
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
