import { appendFile, mkdir, rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { Log } from '../../consensus/replica/ports.ts'

/** The log file is rotated at this size; `logFilesRetained` older files are kept. */
const logBytesMax = 5 * 1024 * 1024
const logFilesRetained = 2
/** Lines queued for a slow disk. Further lines are dropped and counted, because logging must never block the app. */
export const linesWaitingMax = 10_000

export interface FileLog extends Log {
  /** Writes the queued lines. */
  close(): Promise<void>
}

type Level = 'debug' | 'info' | 'warn' | 'error'

/** DIR/quire.log, DIR/quire.1.log, …; a line is time, level, text. A write error loses lines but never stops the member. */
export async function openFileLog(dir: string): Promise<FileLog> {
  await mkdir(dir, { recursive: true, mode: 0o700 }).catch(() => undefined) // then every write fails
  const name = (age: number): string => join(dir, age === 0 ? 'quire.log' : `quire.${age}.log`)
  let size = await stat(name(0)).then(
    (found) => found.size,
    () => 0, // the first start
  )
  let waiting: string[] = []
  let dropped = 0
  let writing: Promise<void> | null = null

  const rotate = async (): Promise<void> => {
    await rm(name(logFilesRetained), { force: true })
    for (let age = logFilesRetained; age > 0; age--) {
      await rename(name(age - 1), name(age)).catch(() => undefined) // not that many yet
    }
    size = 0
  }
  const write = async (): Promise<void> => {
    while (waiting.length > 0) {
      const text = `${waiting.join('\n')}\n`
      waiting = []
      if (size > 0 && size + text.length > logBytesMax) await rotate()
      await appendFile(name(0), text, { mode: 0o600 })
      size += text.length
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
