/** Restarts with many notes: right after their import, and after enough edits that no snapshot needs the import's log. */
import { readdirSync, statSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { ApiClient } from '../../../src-main/entry/serve/api-client.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { rounded } from '../editing/stats.ts'
import { restMs } from './import-cost.ts'
import { builds, forEachOf, inTurns, type Named, noteCounts } from './turns.ts'
import { quiet, residentMiB } from './usage.ts'
import { stateStored, vaultFiles, vaultZip } from './vault.ts'

const editedNotes = 100
/** The newest and the spare. */
const keptSnapshots = 2

export async function measureRestarts(print: (line: object) => void): Promise<void> {
  for (const notes of noteCounts([50_000])) {
    const zip = vaultZip(vaultFiles(notes, 2_000))
    const folder = await mkdtemp(join(tmpdir(), 'quire-bench-restart-'))
    const devices: Record<string, HeadlessDevice> = {}
    for (const [build, host] of Object.entries(builds()))
      devices[build] = new HeadlessDevice('Bench', join(folder, build), [], host)
    const prepareAll = (work: (device: HeadlessDevice) => Promise<void>) =>
      Promise.all(Object.values(devices).map((device) => prepare(device, work)))
    try {
      await prepareAll((device) => importNotes(device, zip, notes))
      // Only once: this start takes a snapshot that shortens the log, so a median would hide its cost.
      print({ part: 'restart', notes, after: 'import', ...(await forEachOf(devices, restarted)) })
      await prepareAll(editUntilSnapshots)
      print({ part: 'restart', notes, after: 'edits', ...(await inTurns(devices, restarted)) })
    } finally {
      await forEachOf(devices, (device) => device.end('SIGKILL'))
      await rm(folder, { recursive: true, force: true })
    }
  }
}

/** Starts the device, and measures when it has listed its first notes. */
export async function restartCost(device: HeadlessDevice): Promise<Named<number>> {
  const begun = performance.now()
  await device.start()
  await apiOf(device).call('GET /v1/notes', { limit: 50 })
  return {
    restartSeconds: rounded((performance.now() - begun) / 1_000),
    restartMiB: rounded(residentMiB(device.pid)),
  }
}

async function restarted(device: HeadlessDevice): Promise<Named<number>> {
  const wal = join(device.dataDir, 'wal')
  const logBytes = readdirSync(wal).reduce((sum, name) => sum + statSync(join(wal, name)).size, 0)
  const cost = await restartCost(device)
  await device.end('SIGTERM')
  return { ...cost, logMiB: rounded(logBytes / 2 ** 20) }
}

async function prepare(device: HeadlessDevice, work: (device: HeadlessDevice) => Promise<void>) {
  await device.start()
  await work(device)
  await quiet([device.pid], restMs)
  await device.end('SIGTERM')
}

async function importNotes(device: HeadlessDevice, zip: Buffer, notes: number): Promise<void> {
  // Not by `fetch`, which waits only five minutes for an answer.
  const api = new ApiClient(device.apiFile(), { 'content-type': 'application/zip' })
  const { imported } = await api.call('POST /v1/import', {}, Readable.from([zip]))
  if (imported !== notes) throw new Error(`${imported} notes were imported`)
  await quiet([device.pid], restMs)
  await stateStored(device, notes)
}

async function editUntilSnapshots(device: HeadlessDevice): Promise<void> {
  const api = apiOf(device)
  const { notes } = await api.call('GET /v1/notes', { limit: editedNotes })
  const seen = new Set<number>()
  for (;;) {
    seen.add((await api.call('GET /v1/status')).diagnostics.snapshot.index)
    if (seen.size > keptSnapshots) return
    await Promise.all(
      notes.map(({ id }) => api.call('POST /v1/notes/{id}/append', { id }, { text: 'Checked.' })),
    )
  }
}

function apiOf(device: HeadlessDevice): ApiClient {
  return new ApiClient(device.apiFile())
}
