/**
 * Jobs that pass over the whole collection (`--part jobs`). And a verified backup of 1,000 and of 10,000 notes while somebody types
 * (`--part typing`): its time, the memory that it adds, and how long a write waits.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { startGroup } from '../support/headless-device.ts'
import { measureJobs } from './speed/bulk-jobs.ts'
import { chosenParts } from './speed/turns.ts'
import { cpuMsOf, quiet, residentMiB } from './speed/usage.ts'
import { filesWritten, importVault, vaultFiles, vaultZip } from './speed/vault.ts'

const keyMs = 50

export async function benchBackup(print: (line: object) => void): Promise<void> {
  for (const part of chosenParts({ jobs: measureJobs, typing: measureTyping })) await part(print)
}

async function measureTyping(print: (line: object) => void): Promise<void> {
  const files = vaultFiles()
  const small = await measure(files.slice(0, 1_000))
  const large = await measure(files)
  print(small)
  print(large)
  const times = (figure: 'ms' | 'peakMiB') => Math.round((10 * large[figure]) / small[figure]) / 10
  print({
    what: '10,000 notes against 1,000',
    time: times('ms'),
    memory: times('peakMiB'),
    goal: 12,
  })
}

async function measure(files: readonly Buffer[]) {
  const group = await startGroup(['Laptop'])
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  try {
    const device = group.device(0)
    await importVault(device, vaultZip(files), files.length)
    await filesWritten(device, files.length)
    const { id } = (await device.call('POST', '/v1/notes', { body: '' })).body
    await quiet([device.pid])
    const beforeMiB = residentMiB(device.pid)
    const beforeCpuMs = cpuMsOf([device.pid])
    const begun = performance.now()
    let ms = 0
    let peakMiB = beforeMiB
    const backingUp = device.call('POST', '/v1/backups', { folder }).finally(() => {
      ms = Math.round(performance.now() - begun)
    })
    const writes: number[] = []
    while (ms === 0) {
      const sent = performance.now()
      await device.call('PUT', `/v1/notes/${id}`, { body: 'x'.repeat(writes.length + 1) })
      writes.push(Math.round(performance.now() - sent))
      peakMiB = Math.max(peakMiB, residentMiB(device.pid))
      await wait(keyMs)
    }
    if ((await backingUp).body.verified !== true) throw new Error('the backup failed')
    writes.sort((a, b) => a - b)
    const writeMs = { p50: writes[writes.length >> 1], max: writes.at(-1) }
    return {
      notes: files.length,
      ms,
      cpuMs: cpuMsOf([device.pid]) - beforeCpuMs,
      beforeMiB,
      peakMiB,
      writeMs,
    }
  } finally {
    await group.close()
    rmSync(folder, { recursive: true, force: true })
  }
}
