/** The list at a past moment beside the present list, on a device whose notes have all been edited since. */
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { noteCounts } from './speed/turns.ts'
import { untilIdle } from './speed/usage.ts'
import { importVault, vaultFiles, vaultZip } from './speed/vault.ts'

const requests = 9
const writers = 50

export async function benchPast(print: (line: object) => void): Promise<void> {
  for (const notes of noteCounts([10_000])) {
    const group = await startGroup(['Laptop'])
    try {
      const device = group.device(0)
      await importVault(device, vaultZip(vaultFiles(notes)), notes)
      const at = new Date().toISOString()
      const halfway = await editAll(device)
      await untilIdle(device)
      const firstUseMs = await msOf(device, `at=${at}`)
      print({ notes, firstUseMs, otherMomentMs: await msOf(device, `at=${halfway}`) })
      for (const query of ['limit=50', 'limit=1000', 'limit=10000', 'query=install&limit=50']) {
        print({ notes, query, ...(await compared(device, query, at)), goal: 5 })
      }
    } finally {
      await group.close()
    }
  }
}

/** Resolves to a time at which half of the notes were edited. */
async function editAll(device: HeadlessDevice): Promise<string> {
  const { body } = await device.call<{ notes: { id: string }[] }>('GET', '/v1/notes?limit=10000')
  let halfway = ''
  for (let from = 0; from < body.notes.length; from += writers) {
    if (from <= body.notes.length / 2) halfway = new Date().toISOString()
    const append = ({ id }: { id: string }) =>
      device.call('POST', `/v1/notes/${id}/append`, { text: 'A later line.' })
    await Promise.all(body.notes.slice(from, from + writers).map(append))
  }
  return halfway
}

async function compared(device: HeadlessDevice, query: string, at: string) {
  const firstMs = await msOf(device, `${query}&at=${at}`)
  const present: number[] = []
  const past: number[] = []
  for (let turn = 0; turn < requests; turn++) {
    present.push(await msOf(device, query))
    past.push(await msOf(device, `${query}&at=${at}`))
  }
  const presentMs = statsOf(present).p50Ms
  const pastMs = statsOf(past).p50Ms
  return { firstMs, presentMs, pastMs, timesPresent: rounded(pastMs / presentMs) }
}

async function msOf(device: HeadlessDevice, query: string): Promise<number> {
  const start = performance.now()
  await device.bytes(`/v1/notes?${query}`)
  return rounded(performance.now() - start)
}
