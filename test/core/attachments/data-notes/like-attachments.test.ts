/** What held for canvases as attachments still holds for them as notes. On simulated devices. */

import { expect, test } from 'vitest'
import {
  conversionDelayMsMax,
  convertedNotes,
} from '../../../../src-main/features/history/past/converted-notes.ts'
import { value } from '../../../app/support/devices.ts'
import { changesOn, listOn, restoreOn } from '../../../features/history/past/support.ts'
import { blank, Home, id, now } from '../../../sim/guests/home.ts'
import { canvasText, card, fileCard } from '../../../support/canvases.ts'
import { holdConversion, releaseConversion } from '../../../support/held-conversion.ts'
// The device loads this on demand. That takes real time, in which any simulated deadline could pass.
import '../../../../src-main/features/history/past/past.ts'

class World extends Home {
  /** With `isHeld`, canvases and bases stay attachments. */
  static async of(devices: number, isHeld = false): Promise<World> {
    const world = new World(1)
    await world.waitFor(() => world.mayPropose())
    if (isHeld) holdConversion()
    await world.run(1_500)
    for (let count = 1; count < devices; count++)
      await world.join(world.host, await world.addComputer())
    return world
  }

  /** As a script does. */
  async put(machine, path: string, text: string): Promise<void> {
    value(await this.done(machine.device.files.put(path, [Buffer.from(text)], now, true)))
    await this.run(2_000)
  }

  /** The paths in this state, without dates. */
  async paths(machine, state: string): Promise<string[]> {
    const { attachments } = await this.memberOf(machine)
    const files = [...attachments.records()].filter((file) => file.state === state)
    return files.map(({ path }) => path.replace(/ [\d-]+\)/, ')')).sort()
  }
}

test.each(['note', 'attachment'])(
  'a deleted picture is rescued if an offline device has put it on a canvas that is a %s',
  async (form) => {
    const world = await World.of(3, form === 'attachment')
    const { host, machines, wires } = world
    const pictures = ['card.png', 'embedded.png', 'known.png', 'new.png', 'unused.png']
    for (const name of pictures) await world.put(host, name, name)
    const known = fileCard('k', 'known.png')
    await world.put(host, 'Plan.canvas', canvasText([known]))
    await world.run(5_000)
    const away = machines[2]
    wires.isolate(away.host)
    const embed = card('e', { text: 'See\n\n![[embedded.png]]' })
    await world.put(away, 'Plan.canvas', canvasText([known, fileCard('c', 'card.png'), embed]))
    await world.put(away, 'New.canvas', canvasText([fileCard('n', 'new.png')]))
    for (const name of pictures) value(await world.done(host.device.files.mark(name, 'purged')))
    wires.heal()
    await world.run(40_000)
    const rescued = ['card.png', 'embedded.png', 'new.png']
    expect(await world.paths(host, 'active')).toEqual(['New.canvas', 'Plan.canvas', ...rescued])
    for (const name of rescued)
      expect((await world.done(host.device.files.open(name))).ok).toBe(true)
  },
)

test('[H16] without a member’s update, only a canvas that has waited for its note was an attachment', () => {
  const convertedAfter = (ms: number) => {
    const fields = { dataKind: 'canvas', mergedA: '1 0' }
    const latest = { fields, origin: {}, createdAt: new Date(0).toISOString() }
    const notes = [
      { id: 'note', indexes: [5], times: [0], latest: { fields: {} } },
      { id: 'canvas', indexes: [9], times: [ms], latest },
    ]
    return [...convertedNotes(notes, 5, [{ addedAt: 1, changedAt: 1 }])]
  }
  expect(convertedAfter(conversionDelayMsMax)).toEqual([])
  expect(convertedAfter(conversionDelayMsMax + 1)).toEqual(['canvas'])
})

test('[H16] going back to before the conversion leaves canvases and bases alone, and says so', async () => {
  const world = await World.of(1, true)
  const { host } = world
  const { machine, attachments, writes } = await world.computer()
  await world.put(host, 'Plan.canvas', canvasText([card('a')]))
  await world.put(host, 'Books.base', 'filters: read\n')
  value(await world.done(writes().create({ ...blank, body: 'Before' }, now, id)))
  await world.run(conversionDelayMsMax)
  const before = machine.index
  releaseConversion()
  await world.run(3_000)
  const converted = [...attachments.dataFiles.records()].map(({ note }) => note)
  const justBefore = Math.min(...converted.map((note) => machine.state.notes.get(note).index)) - 1
  await world.replace(await world.computer(), 'Before', 'After')
  await world.run(2_000)
  const after = machine.index
  await world.put(host, 'Later.canvas', canvasText([card('b')]))

  const list = (at: number) => world.done(listOn(host.device, { index: at, dataNotes: true }))
  for (const moment of [before, justBefore]) expect((await list(moment)).complete).toBe(false)
  expect((await list(after)).complete).toBe(true)
  expect(await world.done(changesOn(host.device, after))).toMatchObject([
    { title: 'Later', kind: 'added' },
  ])
  const changes = await world.done(changesOn(host.device, before))
  expect(changes.find(({ title }) => title === 'Plan')).toMatchObject({
    kind: 'missing',
    wasAttachment: true,
  })
  expect(value(await world.done(restoreOn(host.device, before))).restored).toBe(1)
  await world.run(2_000)
  expect(await world.textOn(await world.computer())).toBe('Before')
  expect(await world.paths(host, 'trashed')).toEqual([])
})

test.each(['recovers', 'joins another group'])(
  'the former content of an unsynced replacement stays deleted when the device %s',
  async (way) => {
    const world = await World.of(2)
    const { host, machines } = world
    await world.put(host, 'Plan.canvas', canvasText([card('a')]))
    world.wires.isolate(machines[1].host)
    await world.run(30_000)
    await world.put(host, 'Plan.canvas', canvasText([card('b')]))
    if (way === 'recovers') await world.recover()
    else await world.join(await world.addComputer(), host)
    await world.run(10_000)
    expect(await world.paths(host, 'active')).toEqual(['Plan.canvas'])
    expect(await world.paths(host, 'trashed')).toEqual(['Plan (replaced).canvas'])
  },
)
