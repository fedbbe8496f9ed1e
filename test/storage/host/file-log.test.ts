import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { linesWaitingMax, openFileLog } from '../../../src-main/storage/host/file-log.ts'
import { testOnPosix } from '../../support/skipping.ts'

const dropped = 5

test('failing to create the log folder only loses the log lines', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'quire-log-'))
  try {
    writeFileSync(join(dir, 'logs'), 'a file')
    const log = await openFileLog(join(dir, 'logs'))
    log.info('to nobody')
    await log.close()
    expect(readFileSync(join(dir, 'logs'), 'utf8')).toBe('a file')
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
})

testOnPosix(
  '[scenario 40] (etcd#22214) a stalled log blocks nothing, and later reports how many lines it dropped',
  async () => {
    const dir = mkdtempSync(join(tmpdir(), 'quire-log-'))
    try {
      const path = join(dir, 'quire.log')
      // Whoever opens a pipe to write waits until somebody reads.
      execFileSync('mkfifo', [path])
      const log = await openFileLog(dir)
      // One is on its way, so many wait, and the rest has no room.
      for (let n = 0; n < 1 + linesWaitingMax + dropped; n++) log.info(`line ${n}.`)
      const pipe = await open(path, 'r+')
      const bytes = Buffer.alloc(65_536)
      let text = ''
      const until = async (message: string): Promise<void> => {
        while (!text.includes(message)) {
          const { bytesRead } = await pipe.read(bytes, 0, bytes.length)
          text += bytes.toString('latin1', 0, bytesRead)
        }
      }
      await until(`line ${linesWaitingMax}.`)
      log.info('again')
      await until('again')
      expect(text).toContain(`${dropped} lines dropped`)
      await log.close()
      await pipe.close()
    } finally {
      rmSync(dir, { recursive: true, force: true })
    }
  },
)
