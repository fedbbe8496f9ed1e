/** What an import costs the device and its reader's process. */
import { readFileSync } from 'node:fs'
import type { HeadlessDevice } from '../../support/headless-device.ts'
import type { Named } from './turns.ts'
import { meter, peakMiB, quiet, residentMiB } from './usage.ts'
import { importVault } from './vault.ts'

const pollMs = 50
/** A larger vault is not imported a second time. */
const repeatedNotesMax = 5_000
/** Longer than the pauses between a device's jobs in the background. */
export const restMs = 6_000

/** `togetherMiB`: the most that both had resident at one time. `cpuMs` is the device's. */
export async function importCost(device: HeadlessDevice, zip: Buffer, notes: number) {
  const { pid } = device
  let readerPeakMiB = 0
  let togetherMiB = 0
  const polling = setInterval(() => {
    const readerMiB = childMiB(pid)
    readerPeakMiB = Math.max(readerPeakMiB, readerMiB)
    togetherMiB = Math.max(togetherMiB, residentMiB(pid) + readerMiB)
  }, pollMs)
  const used = meter([pid])
  await importVault(device, zip, notes).finally(() => clearInterval(polling))
  const { seconds, cpuMs } = used()
  return { seconds, cpuMs, readerPeakMiB, togetherMiB: Math.max(togetherMiB, peakMiB(pid)) }
}

/** The same files again, once the device is at rest. */
export async function secondImport(
  device: HeadlessDevice,
  zip: Buffer,
  notes: number,
): Promise<Named<number>> {
  if (notes > repeatedNotesMax) return {}
  await quiet([device.pid], restMs)
  const begun = performance.now()
  await importVault(device, zip, notes, 'unchanged')
  return { secondImportSeconds: (performance.now() - begun) / 1_000 }
}

function childMiB(pid: number): number {
  try {
    return residentMiB(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'))) || 0
  } catch {
    return 0 // it has none just now
  }
}
