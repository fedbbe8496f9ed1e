import { expect, test } from 'vitest'
import { Home, id, now } from './home.ts'
import { limits } from './phone.ts'

test('a first sync passes through the versions after a snapshot, and ends only with the last', async () => {
  const home = await Home.withNote('Take 0 mg\n')
  const tagging = { kind: 'tags', add: ['final'], remove: [] } as const
  await home.done((await home.computer()).writes().editMetadata(id, tagging, now))
  // The first versions end in a snapshot, and the rest follow it in the log.
  const last = limits.snapshots.entries + 10
  for (let dose = 0; dose < last; dose++) {
    await home.replace(await home.computer(), `${dose}`, `${dose + 1}`)
    await home.run(100)
  }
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
