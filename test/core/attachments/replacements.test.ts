import { setImmediate as turn } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { DataFiles } from '../../../src-main/core/attachments/data-notes/data-files.ts'
import { PendingChanges } from '../../../src-main/core/attachments/pending/pending-changes.ts'
import { proposeAgainMs } from '../../../src-main/core/attachments/pending/scheduler.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { newState, putFile } from '../../../src-main/logic/replicated/state.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { quiet } from '../../support/replica-world.ts'
import { cases } from '../../support/volume.ts'

const parts = {
  dataFiles: DataFiles.from([]),
  conversion: { willConvert: async () => false },
  fetchNow: async () => undefined,
}
const key = 'board.png'
const fileWith = (content: number) => ({
  source: '',
  path: key,
  hash: String(content).padStart(64, '0'),
  size: 1,
  type: 'text/plain',
})

/** Devices around one log. Each applies it at its own pace, and proposals arrive late, twice or never. */
function newWorld(first = fileWith(0), ports = {}) {
  const world = { log: [] as Uint8Array[], sent: [] as Uint8Array[], now: 0 }
  const clock = { now: () => world.now, wall: () => new Date(world.now).toISOString() }
  const newDevice = (selfId: string) => {
    const state = newState()
    putFile(state, { ...first, state: 'active', client: '9', at: '', changedAt: 1 })
    const device = {
      state,
      index: 1,
      /** Entries that are saved as committed, and not yet applied. */
      unapplied: 0,
      disk: new LyingDisk(),
      saved: [] as string[],
      replacements: null,
      async restart() {
        device.disk = device.disk.crash(() => false)
        const pending = new PendingChanges(
          {
            beforeNaming: async () => undefined,
            ...ports,
            catchUp: async () => device.index === world.log.length + 1,
            disk: device.disk,
            clock,
            selfId,
            log: quiet,
            state: () => state,
            applied: () => device.index,
            savedCommit: () => device.index + device.unapplied,
            mayPropose: () => true,
            isClosed: () => false,
            changed: () => undefined,
            propose: (entry) => world.sent.push(entry),
          },
          parts,
        )
        await pending.open()
        device.replacements = pending.replacements
      },
      catchUp() {
        for (const entry of world.log.slice(device.index - 1))
          applyEntry(state, entry, { index: ++device.index, term: 1 })
        world.now += proposeAgainMs
        device.replacements.tick()
      },
      async save(content: number) {
        const shown = device.replacements.latestAt(key) ?? state.files.get(key)
        if (shown.hash === fileWith(content).hash) return
        await device.replacements.add(fileWith(content), shown.hash)
        device.saved.push(fileWith(content).hash)
      },
    }
    return device
  }
  return { world, devices: [newDevice('1'), newDevice('2')] }
}

const step = fc.record({
  action: fc.constantFrom('save', 'save', 'catchUp', 'catchUp', 'commit', 'commit', 'restart'),
  device: fc.nat(1),
  number: fc.nat(5),
})

test('[F4] [P5] whatever is delayed, repeated or restarted, every saved content is kept, once and in order', async () => {
  const property = fc.property(
    fc.array(step, { maxLength: 40, size: 'max' }),
    fc.boolean(),
    async (steps, isAlone) => {
      const { world, devices } = newWorld()
      for (const device of devices) await device.restart()
      for (const { action, device, number } of steps) {
        if (action !== 'commit') await devices[isAlone ? 0 : device][action](number)
        else if (world.sent.length > 0)
          world.log.push(world.sent.at(-1 - (number % world.sent.length)))
      }
      for (let round = 0; round <= 2 * steps.length; round++) {
        world.log.push(...world.sent.splice(0))
        for (const device of devices) device.catchUp()
      }
      const [one, two] = devices
      expect(devices.map(({ replacements }) => replacements.pending)).toEqual([[], []])
      expect(two.state.files).toEqual(one.state.files)
      const records = [...one.state.files.values()]
      const saved = [fileWith(0).hash, ...one.saved, ...two.saved]
      expect(new Set(records.map(({ hash }) => hash))).toEqual(new Set(saved))
      expect(records.length).toBeLessThanOrEqual(saved.length)
      const [present, ...former] = records
      expect([one.saved.at(-1) ?? saved[0], two.saved.at(-1)]).toContain(present.hash)
      if (!isAlone) return
      expect([...former, present].map(({ hash }) => hash)).toEqual(saved)
      expect(former.filter(({ state }) => state !== 'trashed')).toEqual([])
    },
  )
  await fc.assert(property, cases(300, 44))
})

test('[P5] [F6] whatever is delayed, repeated or restarted, the saves of a canvas merge, and no deleted card returns', async () => {
  const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async (steps) => {
    const texts: string[] = []
    const contentOf = (text: string) => {
      const number = texts.includes(text) ? texts.indexOf(text) : texts.push(text) - 1
      return { ...fileWith(number), path: 'board.canvas' }
    }
    const contents = {
      read: async (hash: string) => Buffer.from(texts[Number(hash)]),
      add: async (_: string, [bytes]) => ok(contentOf(Buffer.from(bytes).toString())),
      unpin: () => undefined,
    }
    const first = contentOf(canvasText([]))
    const { world, devices } = newWorld(first, { contents })
    const cardsOn = ({ hash }) => readCanvas(texts[Number(hash)]).nodes
    const expected = new Set<string>()
    for (const device of devices) await device.restart()
    for (const [at, { action, device, number }] of steps.entries()) {
      const { replacements, state } = devices[device]
      if (action === 'save') {
        const shown = replacements.latestAt(first.path) ?? state.files.get(first.path)
        const cards = [...cardsOn(shown), card(`card ${at}`)]
        expected.add(`card ${at}`)
        if (number < 2 && cards.length > 1) expected.delete(cards.shift().id)
        await replacements.add(contentOf(canvasText(cards)), shown.hash)
      } else if (action !== 'commit') await devices[device][action]()
      else if (world.sent.length > 0)
        world.log.push(world.sent.at(-1 - (number % world.sent.length)))
      if (number % 2 === 0) await turn()
    }
    for (let round = 0; devices.some(({ replacements }) => replacements.size > 0); round++) {
      expect(round).toBeLessThan(10 * steps.length)
      world.log.push(...world.sent.splice(0))
      for (const device of devices) device.catchUp()
      await turn()
    }
    devices[0].catchUp()
    const active = [...devices[0].state.files.values()].filter(({ state }) => state === 'active')
    expect(active.map((file) => new Set(cardsOn(file).map(({ id }) => id)))).toEqual([expected])
  })
  await fc.assert(property, cases(60, 66))
})

test.for([[[4]], [[4, 5]]])(
  '[P5] saves of %j, which another device has made too, do not return after a crash to undo the next save',
  async ([shared]) => {
    const { world, devices } = newWorld()
    const [one, two] = devices
    for (const device of devices) await device.restart()
    for (const content of shared) await two.save(content)
    await two.save(6)
    const withoutRemovals = two.disk.crash(() => false)
    for (const content of shared) {
      await one.save(content)
      world.log.push(world.sent.at(-1))
      for (const device of devices) device.catchUp()
    }
    two.disk = withoutRemovals
    await two.restart()
    for (let round = 0; round < 5; round++) {
      world.log.push(...world.sent.splice(0))
      for (const device of devices) device.catchUp()
    }
    expect(two.replacements.pending).toEqual([])
    const hashes = [...two.state.files.values()].map(({ hash }) => hash)
    expect(hashes).toEqual([6, 0, ...shared].map((content) => fileWith(content).hash))
  },
)

test('[P5] another membership takes over no save whose successor is committed', async () => {
  const { world, devices } = newWorld()
  const [one, two] = devices
  for (const device of devices) await device.restart()
  for (const content of [4, 6, 7]) await two.save(content)
  const { pending } = two.replacements
  await one.save(4)
  for (let count = 0; count < 2; count++) {
    world.log.push(world.sent.at(-1))
    for (const device of devices) device.catchUp()
  }
  expect(one.state.files.get(key).hash).toBe(fileWith(6).hash)
  await one.replacements.adopt(pending)
  expect(one.replacements.pending.map(({ file }) => file)).toEqual([fileWith(7)])
})

test('a replacement stops waiting when it is applied, although later entries are committed already', async () => {
  const { world, devices } = newWorld()
  const [device] = devices
  await device.restart()
  await device.save(1)
  world.log.push(...world.sent.splice(0))
  device.unapplied = 1
  device.catchUp()
  expect(device.state.files.get(key).hash).toBe(fileWith(1).hash)
  expect(device.replacements.pending).toEqual([])
})

test('nothing is proposed until a start has replayed its log', async () => {
  const { world, devices } = newWorld()
  const [device] = devices
  device.unapplied = 1
  await device.restart()
  await device.save(1)
  expect(world.sent).toHaveLength(0)
  device.unapplied = 0
  device.catchUp()
  expect(world.sent).toHaveLength(1)
})
