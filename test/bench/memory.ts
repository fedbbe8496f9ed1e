/** Resident memory of a headless device a minute after its start, with notes of 2.3 KB and 50,000 edits behind them. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { fillDirectory } from '../support/filled-directory.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { builds, inTurns } from './speed/turns.ts'
import { residentMiB } from './speed/usage.ts'

const idleMs = 60_000

/** Both sizes side by side: memory does not depend on what else runs. */
export function benchMemory(): Promise<object[]> {
  return Promise.all([10_000, 50_000].map(memoryWith))
}

async function memoryWith(notes: number): Promise<object> {
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-'))
  try {
    await fillDirectory(dir, { notes, entries: notes + 50_000, charsPerNote: 2_300 })
    const medians = await inTurns(builds(), async (build) => {
      const device = await new HeadlessDevice('Bench', dir, [], build).start()
      await device.call('GET', '/v1/notes?limit=50')
      await wait(idleMs)
      const stats = { residentMiB: residentMiB(device.pid) }
      await device.end('SIGTERM')
      return stats
    })
    return { notes, ...medians }
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}
