/** What an import costs at each size, the reader's process included, and how fast a search is as soon as it has answered. */
import { type DeviceHost, type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { statsOf } from './editing/stats.ts'
import { importCost, secondImport } from './speed/import-cost.ts'
import { builds, inTurns, noteCounts } from './speed/turns.ts'
import { peakMiB } from './speed/usage.ts'
import { vaultFiles, vaultZip } from './speed/vault.ts'

const searches = 5

export async function benchImportScale(print: (line: object) => void): Promise<void> {
  for (const notes of noteCounts([100, 5_000, 50_000])) {
    const zip = vaultZip(vaultFiles(notes, 2_000))
    print({ notes, ...(await inTurns(builds(), (build) => imported(zip, notes, build))) })
  }
}

async function imported(zip: Buffer, notes: number, host: DeviceHost) {
  const { device, close } = await startGroup(['Laptop'], host)
  try {
    return {
      ...(await importCost(device(0), zip, notes)),
      peakMiB: peakMiB(device(0).pid),
      absentMs: await searchMs(device(0), 'marmalade'),
      commonMs: await searchMs(device(0), 'function'),
      ...(await secondImport(device(0), zip, notes)),
    }
  } finally {
    await close()
  }
}

async function searchMs(device: HeadlessDevice, word: string): Promise<number> {
  const times: number[] = []
  while (times.length < searches) {
    const begun = performance.now()
    await device.call('GET', `/v1/notes?limit=50&query=${word}`)
    times.push(performance.now() - begun)
  }
  return statsOf(times).p50Ms
}
