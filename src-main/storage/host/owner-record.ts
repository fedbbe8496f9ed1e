import { promises, readFileSync } from 'node:fs'
import { retryWhileBusy } from './busy-retry.ts'
import { processMark } from './process-mark.ts'

/** The content of the file `lock`: `PID MARK OWNER LOCK BEAT`, separated by spaces, and then `brief` if it applies. */
export interface OwnerRecord {
  readonly pid: number
  /** Distinguishes the process from a later one with the same pid; "-" if unavailable. */
  readonly mark: string
  /** Random, new at each start; "" in a record of an older version. */
  readonly owner: string
  /** Whether the owner also holds the system's lock. */
  readonly isLocked: boolean
  /** Heartbeat counter, incremented each time another process asks whether the owner is alive. */
  readonly beat: number
  /** The owner has the directory for one command, so a start waits for it. */
  readonly isBrief?: boolean
}

export async function createOwnerRecord(
  owner: string,
  isLocked: boolean,
  isBrief: boolean,
): Promise<OwnerRecord> {
  const mark = (await processMark(process.pid)) ?? '-'
  return { pid: process.pid, mark, owner, isLocked, beat: 0, isBrief }
}

/** Null if the record is missing or unreadable. */
export function readOwnerRecord(file: string): OwnerRecord | null {
  let text: string
  try {
    text = readFileSync(file, 'utf8')
  } catch {
    return null // missing, or the network share is offline
  }
  const [pidText = '', mark = '-', owner = '', lock = 'file', beat = '0', stay] = text
    .trim()
    .split(' ')
  const pid = Number(pidText)
  if (!Number.isInteger(pid) || pid <= 0) return null
  return {
    pid,
    mark,
    owner,
    isLocked: lock === 'file',
    beat: Number(beat),
    isBrief: stay === 'brief',
  }
}

/** False if the write failed. That does not prevent a start. */
export async function writeOwnerRecord(file: string, record: OwnerRecord): Promise<boolean> {
  const { pid, mark, owner, isLocked, beat, isBrief } = record
  const fresh = `${file}.tmp`
  try {
    const text = `${pid} ${mark} ${owner} ${isLocked ? 'file' : 'none'} ${beat}${isBrief ? ' brief' : ''}\n`
    await retryWhileBusy(() => promises.writeFile(fresh, text, { mode: 0o600 }))
    await retryWhileBusy(() => promises.rename(fresh, file))
    return true
  } catch {
    await promises.rm(fresh, { force: true }).catch(() => undefined)
    return false
  }
}
