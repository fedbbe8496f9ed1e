import { promises } from 'node:fs'

/** Distinguishes a process from a later one with the same pid: boot id and start time on Linux; null if unavailable. */
export async function processMark(pid: number): Promise<string | null> {
  try {
    const boot = await promises.readFile('/proc/sys/kernel/random/boot_id', 'utf8')
    const stat = await promises.readFile(`/proc/${pid}/stat`, 'utf8')
    // The name in parentheses may hold anything; the start is field 22, the 20th behind it.
    const started = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19]
    return started === undefined ? null : `${boot.trim()}/${started}`
  } catch {
    return null
  }
}
