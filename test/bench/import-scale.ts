/** What an import costs at each size, the reader's process included, and how fast a search is as soon as it has answered. */
import { readFileSync } from 'node:fs'
import { type DeviceHost, type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { statsOf } from './editing/stats.ts'
import { builds, inTurns, noteCounts } from './speed/turns.ts'
import { meter, peakMiB } from './speed/usage.ts'
import { importVault, vaultFiles, vaultZip } from './speed/vault.ts'

const searches = 15
const pollMs = 50

export async function benchImportScale(print: (line: object) => void): Promise<void> {
  for (const notes of noteCounts([100, 5_000, 50_000])) {
    const zip = vaultZip(vaultFiles(notes, 2_000))
    print({ notes, ...(await inTurns(builds(), (build) => imported(zip, notes, build))) })
  }
}

async function imported(zip: Buffer, notes: number, host: DeviceHost) {
  const { device, close } = await startGroup(['Laptop'], host)
  const { pid } = device(0)
  let readerPeakMiB = 0
  const polling = setInterval(() => {
    readerPeakMiB = Math.max(readerPeakMiB, childPeakMiB(pid))
  }, pollMs)
  try {
    const used = meter([pid])
    await importVault(device(0), zip, notes)
    return {
      seconds: used().seconds,
      peakMiB: peakMiB(pid),
      readerPeakMiB,
      absentMs: await searchMs(device(0), 'marmalade'),
      commonMs: await searchMs(device(0), 'function'),
    }
  } finally {
    clearInterval(polling)
    await close()
  }
}

function childPeakMiB(pid: number): number {
  try {
    return peakMiB(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'))) || 0
  } catch {
    return 0 // it has none just now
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
