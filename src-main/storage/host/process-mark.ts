import { promises } from 'node:fs'

/** Distinguishes a process from a later one with the same pid: boot id and start time on Linux; null if unavailable. */
export async function processMark(pid: number): Promise<string | null> {
  try {
    const boot = await promises.readFile('/proc/sys/kernel/random/boot_id', 'utf8')
    const stat = await promises.readFile(`/proc/${pid}/stat`, 'utf8')
    // The name in parentheses may hold anything. Behind it are the state (field 3), the threads (20) and the start (22).
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    const started = fields[19]
    // A killed process stays listed until its parent, or the one that adopted it, has noticed.
    const hasEnded = fields[0] === 'Z' && fields[17] === '1'
    return started === undefined || hasEnded ? null : `${boot.trim()}/${started}`
  } catch {
    return null
  }
}
