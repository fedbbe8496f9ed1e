import type { Disk } from '../disk/disk.ts'
import type { LogFile } from './outbox-reader.ts'

/*
 * Names in the outbox's directory:
 *
 *   0000000007.log            the log; the highest generation is current, older ones await cleanup
 *   0000000007.log.tmp        a generation being written, ignored until it is renamed
 *   0000000007.log.torn       quarantined: its last write was incomplete; the newest `tornFilesMax` are kept
 *   0000000007.log.damaged    quarantined: acknowledged bytes of it are unreadable; kept until a person removes it
 */
export const tornFilesMax = 4

const digits = 10
const numberedName = /^(\d{10})\.log(.*)$/

export function logNameOf(generation: number): string {
  return `${String(generation).padStart(digits, '0')}.log`
}

export interface LogFiles {
  /** The highest generation first. */
  readonly logs: readonly LogFile[]
  /** Half-written generations, and torn files beyond the number that is kept: full names. */
  readonly staleFiles: readonly string[]
  /** Includes files that were quarantined, so that their names are never reused. */
  readonly highestGeneration: number
}

export async function listLogs(disk: Disk, dir: string): Promise<LogFiles> {
  const logs: LogFile[] = []
  const staleFiles: string[] = []
  const torn: string[] = []
  let highestGeneration = 0
  for (const { name, size } of await disk.list(dir)) {
    const [, number, ending] = numberedName.exec(name) ?? []
    if (number === undefined) continue
    const generation = Number(number)
    highestGeneration = Math.max(highestGeneration, generation)
    if (ending === '') logs.push({ name: `${dir}/${name}`, size, generation })
    if (ending === '.tmp') staleFiles.push(`${dir}/${name}`)
    if (ending === '.torn') torn.push(`${dir}/${name}`)
  }
  logs.sort((a, b) => b.generation - a.generation)
  torn.sort()
  staleFiles.push(...torn.slice(0, Math.max(0, torn.length - tornFilesMax)))
  return { logs, staleFiles, highestGeneration }
}
