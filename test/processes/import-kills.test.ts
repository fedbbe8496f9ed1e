/** Kills a device at seeded moments of an import that fills a batch. `SEED` chooses the moments, and `RUNS` their number. */

import { setTimeout as wait } from 'node:timers/promises'
import { afterAll, expect, test, vi } from 'vitest'
import { snapshotBytes } from '../../src-main/consensus/replica/snapshots.ts'
import { sha256, zipOf } from '../features/import/exports.ts'
import { type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { firstSeed, runCount } from '../support/volume.ts'

const seed = firstSeed()
const rounds = runCount(3)

// The smallest batch that ends with a snapshot.
vi.stubEnv('QUIRE_IMPORT_BATCH_MIB', String(snapshotBytes / 2 ** 20))
afterAll(() => vi.unstubAllEnvs())

const longNotes = 64
const shortNotes = 400
const line = 'Water the tomatoes, then the beans, and close the gate of the garden behind you.\n'
const longText = line.repeat(Math.ceil(snapshotBytes / longNotes / line.length))
const texts = Array.from(
  { length: longNotes + shortNotes },
  (_, at) => `Day ${at}\n\n${at < longNotes ? longText : line}`,
)
const zip = zipOf(Object.fromEntries(texts.map((text, at) => [`Day ${at}.md`, text])))

interface Report {
  readonly imported: number
  readonly unchanged: number
}

function importZip(device: HeadlessDevice) {
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/zip',
  }
  const init = { body: new Uint8Array(zip), headers }
  return device.call<Report>('POST', '/v1/import?source=Garden&confirmed=true', undefined, init)
}

async function idsOn(device: HeadlessDevice): Promise<string[]> {
  const { body } = await device.call<{ notes: { id: string }[] }>('GET', '/v1/notes?limit=1000')
  return body.notes.map(({ id }) => id)
}

async function hashesOn(device: HeadlessDevice): Promise<string[]> {
  const hashes: string[] = []
  for (const id of await idsOn(device))
    hashes.push(sha256((await device.call<{ body: string }>('GET', `/v1/notes/${id}`)).body.body))
  return hashes.sort()
}

/** In the first batch, while that is stored, after it, and when the import has answered. */
const phases = [
  [1, longNotes],
  [longNotes, longNotes + 1],
  [longNotes + 1, texts.length],
  [texts.length, texts.length + 1],
] as const

test.each(Array.from({ length: rounds }, (_, round) => round))(
  `a kill during an import loses nothing that was acknowledged, and importing again doubles nothing (seed ${seed}, round %i)`,
  async (round) => {
    const random = seededRandom(1_000 * seed + round)
    const [from, to] = phases[(seed + round) % phases.length] ?? phases[0]
    const arrivals = from + random.below(to - from)
    const { device: deviceAt, close } = await startGroup(['Laptop'])
    const device = deviceAt(0)
    try {
      const importing = importZip(device).catch(() => null)
      const written: string[] = []
      const write = async (): Promise<void> => {
        const body = `Written meanwhile: ${written.length}`
        expect((await device.call('POST', '/v1/notes', { body })).status).toBe(201)
        written.push(body)
      }
      await write()
      await until('the moment', async () => (await idsOn(device)).length > arrivals)
      if (arrivals === texts.length) await importing
      else await wait(random.below(300))
      await write()
      await device.end('SIGKILL')
      const isAcknowledged = (await importing)?.status === 200
      await device.start()

      const { body } = await importZip(device)
      expect(body.imported + body.unchanged).toBe(texts.length)
      if (isAcknowledged) expect(body.unchanged).toBe(texts.length)
      expect(await hashesOn(device)).toEqual([...texts, ...written].map(sha256).sort())
    } finally {
      await close()
    }
  },
)
