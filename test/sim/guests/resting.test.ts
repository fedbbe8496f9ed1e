/** What a guest does while nothing happens, and that no edit depends on a message that may never come. */

import { expect, test } from 'vitest'
import { scaledList } from '../../support/volume.ts'
import { blank, Home, id, now } from './home.ts'

/** Counts what the guest does from now on. */
function watch({ guest }: Home) {
  const { network, carrier } = guest.current
  const { request } = network
  const tick = carrier.tick.bind(carrier)
  const counts = { requests: 0, ticks: 0 }
  network.request = (...values) => {
    counts.requests++
    return request(...values)
  }
  carrier.tick = () => {
    counts.ticks++
    tick()
  }
  return counts
}

async function atRest(): Promise<Home> {
  const home = await Home.withNote('- tea\n')
  await home.run(10_000)
  return home
}

test('at rest a guest ticks once a second and polls once in ten, and still shows an edit within a second', async () => {
  const home = await atRest()
  const counts = watch(home)
  await home.run(60_000)
  expect(counts).toEqual({ requests: 6, ticks: 60 })

  void (await home.computer())
    .writes()
    .putText(id, { body: '- coffee\n', baseRev: null }, { ms: 0 })
  await home.run(1_000)
  expect(await home.textOn(home.guest.current)).toBe('- coffee\n')
})

test('an edit on a guest at rest reaches the host as soon as typing has paused', async () => {
  const home = await atRest()
  void home.guest.current.writes().putText(id, { body: '- coffee\n', baseRev: null }, { ms: 0 })
  await home.run(1_300)
  expect(await home.textOn(await home.computer())).toBe('- coffee\n')
})

test('edits travel both ways when the host sends no news', async () => {
  const home = await atRest()
  home.phone.cable.tellPhone = () => undefined
  await home.replace(await home.computer(), '- tea', '- bread\n- tea')
  await home.replace(home.guest.current, 'tea\n', 'tea\n- milk\n')
  await home.sync()
  expect(await home.textOn(await home.computer())).toBe('- bread\n- tea\n- milk\n')
  await home.run(10_000)
  await home.replace(await home.computer(), 'bread', 'rolls')
  await home.sync()
})

test.each(scaledList([1, 2, 3, 4, 5, 6, 7, 8]))(
  'an edit and its picture arrive although message %i of each side is lost on an open connection',
  async (lost) => {
    const home = await Home.withNote('- tea\n')
    await home.leave()
    const { current } = home.guest
    const photo = [new TextEncoder().encode('GIF89a photo')]
    const put = await home.done(current.attachments.put({ source: '', path: 'a.gif' }, photo))
    await home.replace(current, 'tea', `tea ![](${put.value.path})`)
    home.phone.connect()
    for (const end of [home.phone.cable.host, home.phone.cable.phone]) {
      const { listener } = end
      let count = 0
      end.listener = {
        receive: (message) => ++count === lost || listener.receive(message),
        close: () => listener.close(),
      }
    }
    expect(await home.until(() => home.phone.badge(id) === 'synced', 120_000)).toBe(true)
    expect((await home.computer()).attachments.info(put.value).isHere).toBe(true)
  },
)

test('after its first snapshot a guest stores its state without the texts, so that a start need not read them', async () => {
  const text = 'The rent is due monthly. '.repeat(40)
  const home = await Home.withNote(`- tea\n\n${text}`)
  const stored = () => home.phone.disk.files().get('group-a/notes/state.db')?.toString() ?? ''
  await home.waitFor(() => stored().includes(text))
  const { files } = home.guest.current
  for (let count = 0; files.storage.snapshotMetadata().index === 0; count++) {
    await home.done((await home.computer()).writes().create({ ...blank, body: `${count}` }, now))
    await home.sync()
  }
  await home.waitFor(() => !stored().includes(text))
  await home.restartPhone()
  expect(await home.textOn(home.guest.current)).toContain(text)
})
