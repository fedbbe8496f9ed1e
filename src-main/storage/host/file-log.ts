import { appendFile, mkdir, rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Disk } from '../disk/disk.ts'
import { removeIfThere, writeAll } from '../disk/durable.ts'

/** The log file is rotated at this size; `logFilesRetained` older files are kept. */
export const logBytesMax = 5 * 1024 * 1024
const logFilesRetained = 2
/** Lines queued for a slow disk. Further lines are dropped and counted, because logging must never block the app. */
export const linesWaitingMax = 10_000

export interface FileLog extends Log {
  /** Writes the queued lines. */
  close(): Promise<void>
}

type Level = 'debug' | 'info' | 'warn' | 'error'

/** The files of one directory. */
interface LogFiles {
  /** May reject if there is no such file. */
  size(name: string): Promise<number>
  /** `size` is the file's, as far as the log knows. */
  append(name: string, size: number, bytes: Uint8Array): Promise<void>
  rename(from: string, to: string): Promise<void>
  remove(name: string): Promise<void>
}

/** DIR/quire.log, DIR/quire.1.log, …; a line is time, level, text. A write error loses lines but never stops the member. */
export async function openFileLog(dir: string): Promise<FileLog> {
  await mkdir(dir, { recursive: true, mode: 0o700 }).catch(() => undefined) // then every write fails
  return logIn({
    size: async (name) => (await stat(join(dir, name))).size,
    append: (name, _size, bytes) => appendFile(join(dir, name), bytes, { mode: 0o600 }),
    rename: (from, to) => rename(join(dir, from), join(dir, to)),
    remove: (name) => rm(join(dir, name), { force: true }),
  })
}

/** The same on a disk that encrypts, because a line may name an attachment or quote an error. `disk` is the log's directory. */
export function openDiskLog(disk: Disk): FileLog {
  return logIn({
    size: async (name) => {
      await disk.makeDir('')
      return (await disk.list('')).find((entry) => entry.name === name)?.size ?? 0
    },
    append: (name, size, bytes) => writeAll(disk, name, size, bytes),
    rename: (from, to) => disk.rename(from, to),
    remove: (name) => removeIfThere(disk, name),
  })
}

function logIn(files: LogFiles): FileLog {
  const name = (age: number): string => (age === 0 ? 'quire.log' : `quire.${age}.log`)
  /** Null: it is not known, as after a failed write. */
  let size: number | null = null
  let waiting: string[] = []
  let dropped = 0
  let writing: Promise<void> | null = null

  const rotate = async (): Promise<void> => {
    await files.remove(name(logFilesRetained))
    for (let age = logFilesRetained; age > 0; age--) {
      await files.rename(name(age - 1), name(age)).catch(() => undefined) // not that many yet
    }
  }
  const write = async (): Promise<void> => {
    while (waiting.length > 0) {
      const bytes = toUtf8(`${waiting.join('\n')}\n`)
      waiting = []
      let at = size ?? (await files.size(name(0)).catch(() => 0))
      size = null
      if (at > 0 && at + bytes.length > logBytesMax) {
        await rotate()
        at = await files.size(name(0)).catch(() => 0) // a busy file has kept its name
      }
      await files.append(name(0), at, bytes)
      size = at + bytes.length
    }
  }
  const add = (level: Level, line: string): void => {
    if (waiting.length >= linesWaitingMax) {
      dropped++
      return
    }
    if (dropped > 0) waiting.push(`${new Date().toISOString()} warn log: ${dropped} lines dropped`)
    dropped = 0
    waiting.push(`${new Date().toISOString()} ${level} ${line.replaceAll('\n', ' | ')}`)
    writing ??= write()
      .catch(() => undefined) // the journal reports a full disk
      .finally(() => {
        writing = null
      })
  }
  return {
    debug: (line) => add('debug', line),
    info: (line) => add('info', line),
    warn: (line) => add('warn', line),
    error: (line) => add('error', line),
    async close() {
      while (writing !== null) await writing
    },
  }
}
