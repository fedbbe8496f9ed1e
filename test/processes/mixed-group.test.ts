/** A real device of the previous release and one of this build, each in both roles. */
import { expect, test } from 'vitest'
import { create, edit, get, join, observe, send, settled } from '../features/upgrade/observe.ts'
import { board, readFile, replaceFile } from '../features/upgrade/stories/canvas-texts.ts'
import { nodeValues } from '../support/canvases.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, leaderOf, until } from '../support/headless-device.ts'
import { atOnce, expectOneDigest, hasNoLeader } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { byTitle, devicesPerTest, statusOf } from './upgrade-devices.ts'

const { devices, start } = devicesPerTest(separable)
const soon = (read: () => unknown) => expect.poll(read, { timeout: 120_000, interval: 100 })
const cardsOn = async (device: HeadlessDevice) =>
  nodeValues(await readFile(device, 'Plan.canvas'))?.toSorted()

function lead(device: HeadlessDevice): Promise<void> {
  return until(`${device.name} to lead`, async () => {
    if ((await leaderOf(devices)) === device) return true
    await device.call('POST', '/v1/leader', { deviceId: device.deviceId })
    return false
  })
}

/** Resolves to the notes, which are equal on both, as the digests of their states are. */
async function expectAgreement() {
  await settled(...devices)
  await expectOneDigest(devices)
  const [notes, others] = await Promise.all(devices.map(observe))
  expect(others).toEqual(notes)
  for (const device of devices) expect((await statusOf(device)).trouble).toBeNull()
  return notes
}

test.for([
  ['hosts and leads', 'Host'],
  ['joins and follows', 'Joiner'],
])(
  'the previous release %s, both write apart, and their states are equal before and after its update',
  async ([, released], context) => {
    const program = await releaseOrSkip(context, previousRelease)
    const [host, joiner] = await Promise.all(
      ['Host', 'Joiner'].map((name) => start(name, name === released ? { program } : {})),
    )
    const list = await create(host, { body: 'List\n\nmilk\n\nbread\n', notebook: 'Home' })
    const brought = await create(joiner, { body: 'Brought', notebook: 'Work' })
    await edit(joiner, brought, (text) => `${text} along`)
    const { versions } = byTitle(await observe(joiner), 'Brought')
    await join(host, joiner)
    await settled(host, joiner)
    await lead(host)
    expect(await replaceFile(host, 'Plan.canvas', board('ab'))).toBe(201)
    const secrets = await Promise.all(devices.map((device) => create(device, { body: 'Secret' })))
    await soon(() => cardsOn(joiner)).toEqual(['a', 'b'])
    await expectAgreement()

    await onlyWithin({ devices })
    await Promise.all(devices.map(hasNoLeader))
    for (const [device, word, cards, notebook, renamed, secret] of [
      [host, ['milk', 'oat milk'], 'abc', 'Work', 'Job', secrets[1]],
      [joiner, ['bread', 'rye bread'], 'bd', 'Home', 'House', secrets[0]],
    ] as const) {
      await edit(device, list, (text) => text.replace(...word), atOnce)
      expect(await replaceFile(device, 'Plan.canvas', board(cards), 0)).toBe(202)
      await send(device, 'DELETE', `/v1/notes/${secret}${atOnce}&purge=true`)
      await send(device, 'POST', `/v1/notebooks/rename${atOnce}`, { from: notebook, to: renamed })
      // The other device renames this notebook.
      const filed = { notebook: notebook === 'Work' ? 'Home' : 'Work', tags: ['trip'] }
      await create(device, { body: `From ${device.name}`, ...filed }, atOnce)
    }
    await onlyWithin({ devices }, devices)
    await lead(host)
    const placesOn = async (device: HeadlessDevice) =>
      (await get(device, '/v1/notes')).notes.map((note) => `${note.notebook}/${note.title}`).sort()
    const places = ['House/From Host', 'House/List', 'Job/Brought along', 'Job/From Joiner']
    for (const device of devices) {
      await soon(() => placesOn(device)).toEqual(places)
      await soon(() => cardsOn(device)).toEqual(['b', 'c', 'd'])
    }
    const mixed = await expectAgreement()
    expect(mixed).toHaveLength(places.length)
    expect(byTitle(mixed, 'List')).toMatchObject({
      text: 'List\n\noat milk\n\nrye bread\n',
      receipts: [],
    })
    expect(byTitle(mixed, 'Brought').versions).toEqual(versions)

    const old = released === 'Host' ? host : joiner
    await old.end('SIGTERM')
    await old.use().start()
    expect(await expectAgreement()).toEqual(mixed)
    await edit(old, list, (text) => `${text}\ntea\n`)
    expect(byTitle(await expectAgreement(), 'List').text).toContain('tea')
  },
)
