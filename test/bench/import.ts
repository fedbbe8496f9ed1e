/**
 * A zip of ten thousand notes: until every device has applied them, and from then until all their files are written. Then the
 * same notes as Markdown and as ENEX, a thousand and ten thousand of each.
 */
import { hash } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { type DeviceHost, type StatusBody, startGroup, until } from '../support/headless-device.ts'
import { formatsAndSizes } from './speed/import-formats.ts'
import { builds, inTurns } from './speed/turns.ts'
import { meter } from './speed/usage.ts'
import { filesWritten, importVault, vaultFiles, vaultZip } from './speed/vault.ts'

export async function benchImport(print: (line: object) => void): Promise<void> {
  const files = vaultFiles()
  const zip = vaultZip(files)
  const into = (...names: string[]) => inTurns(builds(), (build) => imported(zip, names, build))
  print({
    oneDevice: await into('Laptop'),
    threeDevices: await into('Laptop', 'Desktop', 'NAS'),
    ...(await inTurns({ floor: files.map((file) => deflateRawSync(file)) }, floor)),
  })
  print(await formatsAndSizes(files))
}

/** The least that an import needs: unpack and hash each file, then write and sync all as one. */
async function floor(packed: readonly Buffer[]) {
  const dir = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const began = performance.now()
  const files = packed.map((each) => inflateRawSync(each))
  for (const file of files) hash('sha256', file)
  writeFileSync(join(dir, 'all'), Buffer.concat(files), { flush: true })
  const seconds = (performance.now() - began) / 1_000
  rmSync(dir, { recursive: true })
  return { seconds }
}

async function imported(zip: Buffer, names: readonly string[], host: DeviceHost) {
  const { devices, device, close } = await startGroup(names, host)
  try {
    const used = meter(devices.map(({ pid }) => pid))
    await importVault(device(0), zip)
    await until('all devices to have them', async () => {
      const all = await Promise.all(devices.map((one) => one.call<StatusBody>('GET', '/v1/status')))
      const indexes = new Set(all.map(({ body }) => body.cluster.appliedIndex))
      return indexes.size === 1 && all.every(({ body }) => body.outbox.pending === 0)
    })
    const { seconds, cpuMs, othersPercent } = used()
    for (const each of devices) await filesWritten(each)
    return { seconds, filesSecondsLater: used().seconds - seconds, cpuMs, othersPercent }
  } finally {
    await close()
  }
}
