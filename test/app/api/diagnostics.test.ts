import { afterEach, expect, test } from 'vitest'
import { diagnosticLines } from '../../../src-main/app/api/status/diagnostics.ts'
import { snapshotEntries } from '../../../src-main/consensus/replica/snapshots.ts'
import { applied, Household, until, wait } from '../support/devices.ts'

const household = new Household()

afterEach(() => household.close())

test('storage diagnostics appear in the status and in the window’s lines', async () => {
  const device = await household.start('A')
  for (let n = 0; n < 3; n++) applied(await device.notes.create({ body: `note ${n}` }, wait))
  const diagnostics = await until('the files of the notes are written', async () => {
    const { diagnostics } = await device.status()
    return diagnostics.store.waiting === 0 && diagnostics.store.behind === 0 && diagnostics
  })
  const { appliedIndex } = (await device.status()).cluster
  expect(diagnostics).toMatchObject({
    disk: 'fine',
    log: { first: 1, last: appliedIndex, entries: appliedIndex },
    snapshot: { index: 0, entriesSince: appliedIndex, entriesMax: snapshotEntries },
    store: { index: appliedIndex },
    outbox: { commands: 0, oldest: null },
    stateHash: { index: appliedIndex, compared: null },
  })
  const { details } = await device.status()
  for (const [label, value] of diagnosticLines(diagnostics)) {
    expect(details).toContainEqual({ label, value })
  }
  expect(details).toContainEqual({ label: 'Disk', value: 'fine' })
  expect(details).toContainEqual({ label: 'Compared', value: 'not yet' })
})
