import { spawn } from 'node:child_process'
import { constants } from 'node:fs'
import { retryWhileBusy } from './busy-retry.ts'
import * as calls from './file-calls.ts'

/** Held until it is released or the process ends, however it ends. */
interface FileLock {
  release(): Promise<void>
}

/** taken: another process holds the lock. none: this file system or machine has no such locks. */
export type LockAttempt = FileLock | 'taken' | 'none'

/** The system's own lock on a data directory, seen by every process on this machine, whatever its container. */
export function lockByFile(directory: string): Promise<LockAttempt> {
  return process.platform === 'linux' ? lockOnLinux(directory) : lockByOpening(directory)
}

/**
 * flock(2) on the directory itself, which unlike a lock file survives any cleanup. Node has no flock, so the `flock` command
 * locks an inherited descriptor. The lock belongs to the open file and lasts until we close it.
 */
async function lockOnLinux(directory: string): Promise<LockAttempt> {
  const fd = await retryWhileBusy(() => calls.open(directory, constants.O_RDONLY, 0))
  const attempt = await new Promise<'held' | 'taken' | 'none'>((settle) => {
    const command = spawn('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'pipe', fd] })
    let stderr = ''
    command.stderr?.on('data', (data) => {
      stderr += data
    })
    command.once('error', () => settle('none')) // there is no such command
    command.once('close', (code) => {
      if (code === 0) settle('held')
      else settle(code === 1 && stderr === '' ? 'taken' : 'none')
    })
  })
  if (attempt === 'held') return { release: () => calls.close(fd) }
  await calls.close(fd)
  return attempt
}

/** On Windows a scanner's handle looks like another Quire's. Kept short, because a second start waits this long for its error. */
const guardBusyMs = 1_500
const exclusive = process.platform === 'win32' ? 0x1000_0000 : 0x20

/** open(2) with O_EXLOCK on macOS, without sharing on Windows. */
async function lockByOpening(directory: string): Promise<LockAttempt> {
  const wait = process.platform === 'win32' ? 0 : constants.O_NONBLOCK
  const flags = constants.O_RDWR | constants.O_CREAT | exclusive | wait
  try {
    const fd = await retryWhileBusy(
      () => calls.open(`${directory}/lock.guard`, flags, 0o600),
      guardBusyMs,
    )
    return { release: () => calls.close(fd) }
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code ?? ''
    if (['EAGAIN', 'EWOULDBLOCK', 'EBUSY'].includes(code)) return 'taken'
    if (['ENOTSUP', 'EOPNOTSUPP', 'ENOLCK'].includes(code)) return 'none'
    throw cause
  }
}
