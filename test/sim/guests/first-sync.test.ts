import { expect, test } from 'vitest'
import { longQueueInFlightMax } from '../../../src-main/logic/edits/sending.ts'
import { Home, id, now } from './home.ts'
import { limits } from './phone.ts'

test('a first sync passes through the versions that a join has replayed, and ends only with the last', async () => {
  const home = await Home.withNote('Take 0 mg\n')
  // Beside a phone of 0.7.0 the versions are committed one by one.
  await home.done(home.guests.admit('4004', 'Old phone'))
  await home.done(home.guests.recordFormat('4004', 5))
  // The versions that are sent together end in a snapshot, and the rest follow it in the log.
  const last = Math.max(limits.snapshots.entries, longQueueInFlightMax) + 5
  for (let dose = 0; dose < last; dose++) {
    await home.replace(await home.computer(), `${dose}`, `${dose + 1}`)
    await home.run(100)
  }
  const tagging = { kind: 'tags', add: ['final'], remove: [] } as const
  await home.done((await home.computer()).writes().editMetadata(id, tagging, now))
  await home.join(await home.addComputer(), home.host)
  await home.sync()

  const phone = await home.addPhone()
  const note = () => phone.guest.current.machine.state.notes.get(id)
  phone.connect()
  while (note() === undefined) await home.run(1)
  expect(note().tags).toEqual(['final'])
  expect(note().body).not.toBe(`Take ${last} mg\n`)
  while (phone.isFirstSync) await home.run(1)
  expect(note().body).toBe(`Take ${last} mg\n`)
})
