/** [E21] on simulated devices that are killed, or lose power, at any write. `RUNS=1000` tries every write. */
import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { value } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { Home, now } from '../../sim/guests/home.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { firstSeed, runCount } from '../../support/volume.ts'
import { fixturePath, type Image, names, notesWith, renamed } from './unfinished-renames.ts'

const seed = firstSeed()
const runs = runCount(6)
const never = Number.POSITIVE_INFINITY

/** Its devices start again at once. */
class World extends Home {
  override crash(machine): void {
    super.crash(machine, 1)
  }

  static on(disks: readonly LyingDisk[], worldSeed: number, laterMs = 3_600_000): World {
    const world = new World(worldSeed)
    world.optionsOf = () => ({})
    // Each world starts at one date. A file that is added again in the millisecond of its first addition would count as a repeat [F3].
    world.wallOffMs = () => laterMs
    world.host.disk = disks[0].copy()
    for (const disk of disks.slice(1)) world.add(disk.copy())
    return world
  }

  async settle(): Promise<void> {
    await this.waitFor(async () => {
      if (!(await this.mayPropose())) return false
      const { renames, proposer } = await this.computer()
      const isDone = renames.log.jobs.every(({ stage }) => stage === 'done')
      return isDone && !renames.isRenaming && proposer.sizes.commands === 0
    })
    this.host.changesLeft = never
  }

  /** Lets time pass until the host has made so many changes to its disk and crashed, or has nothing to change. */
  async crashAfter(changes: number): Promise<void> {
    const { crashes } = this
    const end = this.schedule.now + 2_000_000
    this.host.changesLeft = changes
    while (this.crashes === crashes && this.schedule.now < end && (await this.step()));
  }

  async notes() {
    const { notes } = (await this.computer()).links
    const markdown = [...notes.ids()].filter((id) => !notes.note(id).fields.dataKind)
    const read = markdown.map(async (id) => {
      const { title, fields, tags } = notes.note(id)
      return { title, notebook: fields.notebook ?? null, tags, body: await notes.text(id) }
    })
    return new Set(await this.done(Promise.all(read)))
  }
}

const before = { ...names, heading: 'C', first: 'Trip', file: 'map.png', board: 'A' }
type Names = typeof before

const base = ({ note, notebook, tag, board }: Names) =>
  `filters: file.inFolder("${notebook}") || file.hasTag("${tag}") || file.hasLink("${notebook}/${note}") || file.hasLink("${board}.canvas")\n`

function vaultWith(given: Names) {
  const { note, notebook, tag, heading, first, file, board } = given
  const dice = new Dice(seed)
  const lines = [
    `- [ ] Read [[${notebook}/${note}#${heading}]] and [[${note}#C++]]`,
    `See [${heading}](${notebook}/${note}.md#${heading}) at 9.`,
    `Pack for [${first}](${first}.md#${first.toLowerCase()}), [[${first}#${first}]].`,
    `Book it #${tag} #${tag}/old #${tag}/old/old`,
    `![Map](${file}) and ![[${board}.canvas]]`,
    '`[[Plan#C]] #trip` #trips',
    `\`\`\`base\n${base(given)}\`\`\``,
  ]
  const some = () => Array.from({ length: 4 }, () => dice.pick(lines))
  const bodies = [
    lines,
    some(),
    some(),
    [`---\ntags: [${tag}/old]\ncover: ./${file} # old\n---`, ...some()],
  ]
  const notes = [
    // A heading's rename that ran twice would take the second C.
    { title: note, notebook, tags: [tag], body: `## C++\n## ${heading}\n[[#${heading}]]\n## C` },
    { title: first, notebook: null, tags: [], body: `# ${first}\n\nText` },
    ...bodies.map((each, at) => ({
      title: `Day ${at}`,
      notebook: null,
      tags: [],
      body: each.join('\n\n'),
    })),
  ]
  const card = { id: 'a', type: 'file', file: `${notebook}/${note}.md`, subpath: `#${heading}` }
  const text = `[[${note}#${heading}]] #${tag} #${tag}/old ![](${file})`
  const nodes = [card, { id: 'b', type: 'text', text }, { id: 'c', type: 'file', file }]
  const canvas = {
    nodes: nodes.map((node) => ({ ...node, x: 0, y: 0, width: 90, height: 90 })),
    edges: [],
  }
  return {
    notes: new Set(notes),
    base: base(given),
    canvas,
    paths: new Set(['A.base', `${board}.canvas`, file]),
  }
}

async function vaultOf(world: World) {
  const read = async (path) =>
    (await world.done(run(world.host.device, 'files/text', { path }))).text
  return {
    notes: await world.notes(),
    paths: new Set(Array.from((await world.computer()).attachments.records(), ({ path }) => path)),
    base: await read('A.base'),
    canvas: JSON.parse(await read('A.canvas')),
  }
}

/** The disks of one device, and those of a group of two, which uses the replicated rename entry. */
async function prepare() {
  const world = World.on([new LyingDisk()], seed, 0)
  await world.settle()
  const vault = vaultWith(before)
  const ids: string[] = []
  for (const note of vault.notes) {
    const title = note.title === before.first ? null : note.title
    ids.push(value(await world.done(world.host.device.notes.create({ ...note, title }, now))).id)
  }
  const { attachments } = await world.computer()
  for (const [path, text] of [
    [before.file, 'A picture'],
    ['A.base', vault.base],
    ['A.canvas', JSON.stringify(vault.canvas)],
  ]) {
    value(await world.done(attachments.put({ source: '', path }, [Buffer.from(text)])))
  }
  await world.waitFor(() => attachments.dataFiles.size === 2)
  await world.run(1_000)
  await world.settle()
  const alone = [world.host.disk.copy()]
  await world.join(world.host, await world.addComputer())
  await world.run(3_000)
  return { ids, groups: [alone, world.machines.map(({ disk }) => disk.copy())] }
}

/** `count` of the items, spread evenly from a random start. */
function sample<T>(items: readonly T[], count: number, dice: Dice): readonly T[] {
  const step = Math.ceil(items.length / count)
  const start = dice.below(step)
  return items.filter((_, at) => at % step === start)
}

const { ids, groups } = await prepare()
const headingOf = (id, from, words) => ({ id, heading: { words: from, twins: 0 }, words })

test.each([
  ['note', 'Budget', 'links/rename', { id: ids[0], name: 'Budget' }],
  ['heading', 'Go', 'links/rename-heading', headingOf(ids[0], 'C', 'Go')],
  ['first', 'Tour', 'links/rename-heading', headingOf(ids[1], 'Trip', 'Tour')],
  ['notebook', 'Work/Old', 'names/rename', { what: 'notebook', from: 'Work', to: 'Work/Old' }],
  ['tag', 'trip/old', 'names/rename', { what: 'tag', from: 'trip', to: 'trip/old' }],
  ['file', 'Maps/rome.png', 'files/rename', { path: 'map.png', to: 'Maps/rome.png' }],
  ['file', 'Map.png', 'files/rename', { path: 'map.png', to: 'Map.png' }],
  ['board', 'B', 'files/rename', { path: 'A.canvas', to: 'B.canvas' }],
])('a stored rename is made exactly once: %s to %s', async (kind, name, call, request) => {
  const dice = new Dice(seed)
  const after = vaultWith({ ...before, [kind]: name })
  const whole = World.on(groups[0], seed)
  await whole.settle()
  whole.host.changesLeft = 10_000
  value(await whole.done(run(whole.host.device, call, request)))
  const writes = 10_000 - whole.host.changesLeft
  const points = Array.from({ length: writes + 10 }, (_, at) => at)
  expect(await vaultOf(whole)).toEqual(after)

  // Shortly before the last write, all edits are saved and the job does not say so yet.
  for (const point of [writes - 6, ...sample(points, runs, dice)]) {
    const disks = groups[dice.chance(30) ? 1 : 0]
    const world = World.on(disks, seed + point)
    await world.settle()
    const { log } = (await world.computer()).renames
    let isAnswered = false
    void run(world.host.device, call, request).then(() => (isAnswered = true))
    await world.crashAfter(point)
    const isStored = isAnswered || log.jobs.length > 0
    await world.crashAfter(dice.below(30 + points.length))
    await world.settle()
    const vault = await vaultOf(world)
    if (isStored)
      expect(vault, `seed ${seed}, write ${point}, ${disks.length} devices`).toEqual(after)
    else expect([vaultWith(before), after]).toContainEqual(vault)
    const entries = isStored && call === 'names/rename' ? [request] : []
    if (isStored) expect((await world.computer()).renames.recent).toMatchObject(entries)
  }
})

const images: Image[] = JSON.parse(String(brotliDecompressSync(readFileSync(fixturePath))))

async function diskOf({ files }: Image): Promise<LyingDisk> {
  const disk = new LyingDisk()
  for (const [path, content] of Object.entries(files)) {
    await disk.makeDir(dirname(path))
    disk.tamper(path, Buffer.from(content, 'base64'))
  }
  return disk
}

test.each([...new Set(images.map(({ release }) => release))])(
  'the unfinished renames of %s are made exactly once, also after a crash in their migration',
  async (release) => {
    const dice = new Dice(seed)
    for (const image of sample(
      images.filter((each) => each.release === release),
      2 * runs,
      dice,
    )) {
      const { kind, files } = image
      const world = World.on([await diskOf(image)], dice.below(2 ** 31))
      const renameFiles = () =>
        [...world.host.disk.files().keys()].filter((path) => path.includes('rename'))
      const stored = renameFiles().join()
      while (renameFiles().join() === stored && world.host.device === null && (await world.step()));
      await world.crashAfter(dice.below(20))
      await world.settle()
      // The plan of a notebook or a tag counts only beside its request or its entry.
      const isBegun =
        kind === 'note' || Object.keys(files).some((path) => path.startsWith('names/rename'))
      const expected = notesWith(isBegun ? { ...names, [kind]: renamed[kind] } : names)
      expect(await world.notes(), `seed ${seed}, ${kind}: ${stored}`).toEqual(new Set(expected))
      expect(renameFiles().filter((path) => !path.startsWith('renames/'))).toEqual([])
    }
  },
)
