/** [P22] The overlay that each pending change updates, against one that is made from scratch. */
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import type { FileChange } from '../../../src-main/core/attachments/changes/change.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { cases } from '../../support/volume.ts'
import { type CarryingDevice, fileOf, World } from './carried/world.ts'

const paths = ['a.png', 'A.png', 'b.png', 'c.png', 'Pics/a.png', 'Plan.canvas', 'Plan (2).canvas']
const keys = paths.map((path) => fileKey({ source: '', path }))

/** Lists all files, and applies every change to that list. */
function fromScratch(records: Iterable<FileRecord>, changes: readonly FileChange[]) {
  const files = [...records]
  const formerly = new Map<string, number>()
  for (const [at, file] of files.entries())
    for (const path of file.formerPaths ?? []) formerly.set(path.toLowerCase(), at)
  const having = (path: string) => files.findIndex((file) => fileKey(file) === path.toLowerCase())
  const find = (path: string) =>
    having(path) < 0 ? formerly.get(path.toLowerCase()) : having(path)
  for (const { paths, hashes, action } of changes) {
    const at = paths.map(find).find((each) => hashes.includes(files[each]?.hash))
    const file = files[at]
    if (file === undefined || file.note !== undefined) continue
    const after = { ...file, beforeChanges: file.beforeChanges ?? file }
    if (action.kind === 'rename') {
      if (file.state === 'trashed' || ![-1, at].includes(having(action.to))) continue
      after.path = action.to
      after.formerPaths = [...(file.formerPaths ?? []), file.path].filter(
        (path) => path.toLowerCase() !== action.to.toLowerCase(),
      )
      formerly.set(fileKey(file), at)
    } else after.state = action.kind === 'trash' ? 'trashed' : 'active'
    files[at] = after
  }
  return {
    files,
    changedAt: (key: string) => (files[find(key)]?.beforeChanges ? files[find(key)] : null),
  }
}

function summaryOf(file: FileRecord | null | undefined) {
  if (!file) return null
  const { path, hash, state, formerPaths, note, beforeChanges } = file
  return { path, hash, state, formerPaths, note, before: summaryOf(beforeChanges) }
}

interface Scene {
  readonly world: World
  readonly device: CarryingDevice
  readonly path: string
  readonly to: string
  readonly text: string
}

async function request({ device, path }: Scene, action: FileChange['action']) {
  await device.attachments.changes.request(path, action, { ms: 0 })
}

async function addIfFree(device: CarryingDevice, path: string, text: string) {
  const isFree = device.attachments.naming.statusOf(fileOf(path, text)) === 'free'
  if (isFree) await device.import(path, text)
}

function committedAt({ world, device, path }: Scene) {
  device.catchUp()
  const file = world.state.files.get(path.toLowerCase())
  return file?.state === 'active' && !device.attachments.unchanged.paths.isHidden(file) && file
}

const steps: Record<string, (scene: Scene) => unknown> = {
  rename: (scene) => request(scene, { kind: 'rename', to: scene.to }),
  trash: (scene) => request(scene, { kind: 'trash' }),
  restore: (scene) => request(scene, { kind: 'restore' }),
  add: ({ device, path, text }) => addIfFree(device, path, text),
  async replace({ device: { attachments }, path, text }) {
    const file = attachments.at(path)
    if (file !== null && file.note === undefined)
      await attachments.replace(path, [Buffer.from(text)])
  },
  async adoptReplacement({ device, path, text }) {
    const { replacements } = device.attachments.pending
    if (device.attachments.unchanged.at(path)?.path === path)
      await replacements.add(fileOf(path, text), '')
  },
  async dropReplacement({ device }) {
    const { replacements } = device.attachments.pending
    await replacements.drop(replacements.pending.slice(0, 1))
  },
  trashOnceNamed: ({ device, path, text }) =>
    device.attachments.pending.trash.add([fileOf(path, text)]),
  async carry({ world, path, text }) {
    await addIfFree(world.devices[1], path, text)
    await world.meet(world.devices, 3)
  },
  async finishOldest({ device }) {
    const { changes } = device.attachments.pending
    const [oldest] = changes.waiting()
    if (oldest !== undefined) await changes.finish(oldest[0])
  },
  commitOwn: ({ world, device }) => world.reachGroup([device]),
  restart: ({ device }) => device.restart(),
  groupAdds({ world, device, path, text }) {
    world.add(fileOf(path, text))
    device.catchUp()
  },
  groupRenames(scene) {
    const { world, device, to } = scene
    const file = committedAt(scene)
    if (!file || world.state.files.has(to.toLowerCase())) return
    const renamed = { ...file, path: to }
    const files = [renamed, device.attachments.unchanged.paths.markerFor(file.path, renamed)]
    const command = { kind: 'files.add', client: '99', at: world.clock.wall(), files }
    world.commit(encodeCommand(command).value[0])
    device.catchUp()
  },
  groupPurges(scene) {
    if (committedAt(scene)) scene.world.purge(scene.path.toLowerCase())
    scene.device.catchUp()
  },
  noteArrives({ device, text }) {
    const fields = { dataKind: 'canvas' }
    const note = { id: 'n', title: 'Plan', body: text, fields, origin: null, createdAt: '' }
    device.state.notes.set('n', { ...note, trashed: text === 'cat' })
    device.attachments.dataFiles.changed('n')
  },
}

const step = fc.record({
  name: fc.oneof(
    fc.constantFrom('rename', 'rename', 'trash', 'restore', 'add', 'replace'),
    fc.constantFrom(...Object.keys(steps)),
  ),
  path: fc.constantFrom(...paths),
  to: fc.constantFrom(...paths),
  text: fc.constantFrom('cat', 'dog', 'owl'),
})

/** In each, the last step changes the result of an earlier change, which random stories rarely do. */
const rareStories = [
  ['trash a.png', 'groupRenames a.png>c.png', 'adoptReplacement c.png'],
  ['rename a.png>Plan (2).canvas', 'noteArrives Plan.canvas', 'carry Plan.canvas'],
  ['add Plan.canvas', 'rename Plan.canvas>c.png', 'trashOnceNamed Plan.canvas'],
].map((story) =>
  story.map((line) => {
    const [, name, path, to] = /^(\w+) ([^>]+)>?(.*)$/.exec(line)
    return { name, path, to, text: 'cat' }
  }),
)

test('after every step of any story, the overlay shows what applying all pending changes anew shows', async () => {
  let changedFiles = 0
  await fc.assert(
    fc.property(fc.array(step, { minLength: 10, maxLength: 40, size: 'max' }), async (story) => {
      const world = await World.of(2)
      const [device] = world.devices
      for (const path of ['a.png', 'b.png']) world.add(fileOf(path, path))
      device.catchUp()
      for (const { name, ...values } of story) {
        await world.finish(steps[name]({ world, device, ...values }))
        const { overlay, changes, naming } = device.attachments.pending
        const expected = fromScratch(overlay.unchanged.records(), changes.pending)
        expect([...overlay.records()].map(summaryOf)).toEqual(expected.files.map(summaryOf))
        for (const key of keys) {
          expect(summaryOf(overlay.changedAt(key)), key).toEqual(summaryOf(expected.changedAt(key)))
          expect(naming.recordAt(key) ?? undefined).toBe(
            naming.records.find((each) => fileKey(each) === key),
          )
        }
        changedFiles += overlay.changed.shown.size
      }
    }),
    { ...cases(100), examples: rareStories.map((story) => [story]) },
  )
  expect(changedFiles).toBeGreaterThan(0)
})

test('a change looks up as few files after 100 others as the first, also between new names and contents', async () => {
  const world = await World.of(1)
  const [device] = world.devices
  const { unchanged, naming } = device.attachments
  const lookups = vi.spyOn(unchanged, 'at')
  const listings = [vi.spyOn(unchanged, 'records'), vi.spyOn(naming, 'records', 'get')]
  const counts: number[] = []
  for (let n = 0; n <= 100; n++) {
    const scene = { world, device, path: `${n}.png`, to: `Old/${n}.png`, text: `${n}` }
    lookups.mockClear()
    for (const name of ['add', 'replace', 'trash', 'restore', 'rename'])
      await world.finish(steps[name]({ ...scene, text: `${name} ${n}` }))
    counts.push(lookups.mock.calls.length)
  }
  expect(counts[100]).toBe(counts[1])
  for (const listing of listings) expect(listing).not.toHaveBeenCalled()
  expect(device.paths.filter((path) => path.startsWith('Old/'))).toHaveLength(101)
})
