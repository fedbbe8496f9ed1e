/** [P18] on simulated devices that have used the same names before they were paired. `SEED` and `RUNS` try other histories. */

import { expect, test } from 'vitest'
import { addText, readText } from '../../../../src-main/core/attachments/text-files.ts'
import { addressOf } from '../../../../src-shared/files/file.ts'
import { homeOf } from '../../../../src-shared/files/links.ts'
import { value } from '../../../app/support/devices.ts'
import { blank, Home, now } from '../../../sim/guests/home.ts'
import { canvasText, card } from '../../../support/canvases.ts'
import {
  allowConversion,
  holdConversion,
  releaseConversion,
} from '../../../support/held-conversion.ts'
import { seedRange } from '../../../support/volume.ts'

/** Each mark is a card or a formula. Without any, it is the text of a new file, in the language of its name. */
function textWith(path: string, marks: readonly string[]): string {
  if (path.endsWith('.canvas')) return canvasText(marks.map((mark) => card(mark)))
  const formulas = marks.map((mark) => `  ${mark}: "1"\n`).join('')
  const view = path.startsWith('Sans titre') ? 'Tableau' : 'Table'
  return `${formulas && `formulas:\n${formulas}`}views:\n  - type: table\n    name: ${view}\n`
}

function marksIn(text: string): string[] {
  return [...new Set(text.match(/mark\w+/g))].sort()
}

class World extends Home {
  #links = 0

  static async apart(seed: number) {
    const world = new World(seed)
    await world.waitFor(() => world.mayPropose())
    return { world, home: world.host, away: await world.addComputer() }
  }

  /** Its group converts canvases and bases, while those of the others stay attachments. */
  async allowConversion(machine): Promise<void> {
    allowConversion(await this.memberOf(machine))
    await this.run(2_000)
  }

  /** Takes its majority away, so that it brings attachments. */
  async strand(machine): Promise<void> {
    const other = await this.addComputer()
    await this.join(machine, other)
    await this.run(3_000)
    this.wires.isolate(other.host)
    await this.run(30_000)
  }

  /** Saves each list of marks in turn, as a script does. */
  async save(machine, path: string, ...versions: (readonly string[])[]): Promise<void> {
    const { attachments } = await this.memberOf(machine)
    for (const marks of versions) {
      value(await this.done(attachments.replace(path, [Buffer.from(textWith(path, marks))])))
      await this.run(600)
    }
  }

  async rename(machine, from: string, to: string): Promise<boolean> {
    const { links } = await this.memberOf(machine)
    const { ok } = await this.done(links.fileRenames.rename(from, to))
    await this.run(600)
    return ok
  }

  async mark(machine, path: string, as: 'trashed' | 'purged'): Promise<void> {
    value(await this.done(machine.device.files.mark(path, as)))
    await this.run(600)
  }

  /** Resolves to the id of a new note that embeds the file. */
  async link(machine, path: string): Promise<string> {
    const id = String(++this.#links).padStart(32, '0')
    const writes = (await this.memberOf(machine)).writes()
    value(await this.done(writes.create({ ...blank, body: `![[${path}]]` }, now, id)))
    return id
  }

  async unite(inviter, joiner): Promise<void> {
    await this.run(500)
    await this.join(inviter, joiner)
    await this.run(6_000)
  }

  /** The file that the note embeds. */
  async shownBy(id: string): Promise<{ path: string; marks: string[] }> {
    const member = await this.computer()
    const link = (await this.textOn(member, id)).slice(1)
    const path = addressOf(member.attachments.names.find(link, homeOf('', '')))
    return { path, marks: marksIn((await this.done(readText(member, path))).text) }
  }

  /** The marks of each file in this state, by its path. */
  async files(state = 'active'): Promise<Record<string, string[]>> {
    const { attachments } = await this.computer()
    const files = {}
    for (const file of [...attachments.records()].filter((each) => each.state === state)) {
      const bytes = await this.done(attachments.read(file.hash, 0, file.size))
      files[file.path.replace(/ [\d-]+\)/, ')')] = marksIn(Buffer.from(bytes).toString())
    }
    return files
  }
}

test('files that began empty under one name stay two, with their links and histories, and Activity says so', async () => {
  const { world, home, away } = await World.apart(1)
  for (const path of ['Ideas.canvas', 'Untitled.base']) {
    await world.save(home, path, [], ['markHome'])
    await world.save(away, path, [], ['markFirst'], ['markAway'])
  }
  const links = [await world.link(home, 'Ideas.canvas'), await world.link(away, 'Ideas.canvas')]
  await world.unite(home, away)
  expect(await world.files()).toEqual({
    'Ideas.canvas': ['markHome'],
    'Ideas-2.canvas': ['markAway'],
    'Untitled.base': ['markHome'],
    'Untitled-2.base': ['markAway'],
  })
  expect((await world.shownBy(links[0])).path).toBe('Ideas.canvas')
  expect((await world.shownBy(links[1])).path).toBe('Ideas-2.canvas')
  const { attachments, machine } = await world.computer()
  const ids = ['Ideas-2.canvas', 'Untitled-2.base'].map((path) => attachments.at(path).note)
  expect(machine.state.notes.get(ids[0]).rev).toBe(3)
  const { events } = await world.done(away.device.activity.list())
  expect(events.find(({ kind }) => kind === 'kept-both').notes).toEqual(ids)
})

test('bases that began with a default view in another language stay two', async () => {
  const { world, home, away } = await World.apart(1)
  await world.save(home, 'Sans titre.base', [], ['markHome'])
  await world.save(away, 'Sans titre.base', [], ['markAway'])
  await world.unite(home, away)
  expect(await world.files()).toEqual({
    'Sans titre.base': ['markHome'],
    'Sans titre-2.base': ['markAway'],
  })
})

test('a name that the group has given up is free, and files in which nothing was written do not double', async () => {
  const { world, home, away } = await World.apart(1)
  for (const machine of [home, away]) {
    for (const path of ['Untitled.canvas', 'Empty.canvas']) await world.save(machine, path, [])
  }
  await world.rename(home, 'Untitled.canvas', 'Holiday.canvas')
  await world.unite(home, away)
  expect(await world.files()).toEqual({
    'Holiday.canvas': [],
    'Untitled.canvas': [],
    'Empty.canvas': [],
  })
})

test('former contents follow an attachment to its numbered name', async () => {
  const { world, home, away } = await World.apart(1)
  holdConversion()
  await world.allowConversion(home)
  await world.save(home, 'Ideas.canvas', ['markHome'])
  await world.save(away, 'Ideas.canvas', ['markFirst'], ['markAway'])
  await world.strand(away)
  releaseConversion()
  await world.unite(home, away)
  expect(await world.files()).toEqual({
    'Ideas.canvas': ['markHome'],
    'Ideas-2.canvas': ['markAway'],
  })
  expect(await world.files('trashed')).toEqual({ 'Ideas-2 (replaced).canvas': ['markFirst'] })
})

test('an attachment that was empty when a group split is one canvas after both parts have converted it', async () => {
  const { world, home, away } = await World.apart(1)
  holdConversion()
  await world.save(home, 'Ideas.canvas', [])
  await world.unite(home, away)
  world.wires.isolate(away.host)
  await world.run(30_000)
  for (const [machine, mark] of [
    [home, 'markHome'],
    [away, 'markAway'],
  ]) {
    const { group } = machine.device
    value(await world.done(group.recover((await world.done(group.recovering())).confirm)))
    await world.waitFor(() => world.mayPropose(machine))
    if (machine === away) await world.allowConversion(away)
    await world.save(machine, 'Ideas.canvas', [mark])
  }
  releaseConversion()
  await world.run(2_000)
  world.wires.heal()
  await world.unite(home, away)
  expect(await world.files()).toEqual({ 'Ideas.canvas': ['markAway', 'markHome'] })
})

test('what a phone has written meanwhile reaches its own canvas', async () => {
  const world = new World(1)
  const home = world.host
  await world.waitFor(() => world.mayPropose())
  await world.save(home, 'Ideas.canvas', ['markHome'])
  world.phone = await world.addPhone()
  await world.sync()
  await world.leave()
  const away = await world.addComputer()
  await world.save(away, 'Ideas.canvas', ['markAway'])
  const guest = world.guest.current
  const body = textWith('Ideas.canvas', ['markHome', 'markPhone'])
  const { note } = guest.attachments.at('Ideas.canvas')
  value(await world.done(guest.writes().putText(note, { body, baseRev: null }, now)))
  await world.unite(away, home)
  await world.sync()
  expect(await world.files()).toEqual({
    'Ideas.canvas': ['markAway'],
    'Ideas-2.canvas': ['markHome', 'markPhone'],
  })
})

test('a picture that loses its name does not take the name of another incoming one', async () => {
  const { world, home, away } = await World.apart(1)
  const put = async ({ device }, path: string, text: string) =>
    value(await world.done(device.files.put(path, [Buffer.from(text)], now)))
  await put(home, 'image.png', 'markHome')
  await put(away, 'image-2.png', 'markSecond')
  await put(away, 'image.png', 'markFirst')
  const links = [await world.link(away, 'image.png'), await world.link(away, 'image-2.png')]
  await world.unite(home, away)
  expect([await world.shownBy(links[0]), await world.shownBy(links[1])]).toEqual([
    { path: 'image-4b48a0e62d.png', marks: ['markFirst'] },
    { path: 'image-2.png', marks: ['markSecond'] },
  ])
})

interface Thing {
  path: string
  /** Each version's marks. */
  readonly versions: (readonly string[])[]
  /** The mark of the file that both devices can get from elsewhere. */
  readonly shared: string | null
  isTrashed?: boolean
  link?: string
}

const names = ['Untitled', 'Ideas', 'Plan']

/** Adds, edits, takes back, renames and deletes. Resolves to what is left. */
async function live(world: World, machine, ending: string): Promise<Thing[]> {
  const { dice } = world
  const { attachments } = await world.memberOf(machine)
  const things = new Set<Thing>()
  const taken = new Set<string>()
  const write = (thing: Thing, marks: readonly string[]) => {
    thing.versions.push(marks)
    return world.save(machine, thing.path, marks)
  }
  const add = async (name: string, mark: string): Promise<void> => {
    const path = name + ending
    const start = dice.pick(['default', 'default', 'own', 'shared', 'in Quire'])
    if (start === 'in Quire' || attachments.at(path) !== null) {
      const file = { kind: ending.slice(1), name, text: textWith(path, []) }
      const added = value(await world.done(addText(await world.memberOf(machine), file)))
      things.add({ path: added.path, versions: [[]], shared: null })
      return world.run(600)
    }
    const shared = start === 'shared' && !taken.has(name) ? `mark${name}` : null
    const thing = { path, versions: [], shared }
    things.add(thing)
    taken.add(name)
    await write(thing, start === 'default' ? [] : [shared ?? mark])
  }
  for (let step = 0; step < 9; step++) {
    const name = dice.pick(names)
    const mark = `mark${machine.number}x${step}`
    const thing = [...things].find(({ path, isTrashed }) => path === name + ending && !isTrashed)
    const action = dice.pick(['edit', 'edit', 'edit', 'take back', 'rename', 'trash', 'purge'])
    const to = dice.pick(names) + ending
    if (thing === undefined) await add(name, mark)
    else if (action === 'edit') await write(thing, [...thing.versions.at(-1), mark])
    else if (action === 'take back') await write(thing, thing.versions.at(-2) ?? thing.versions[0])
    else if (action === 'rename') {
      if (await world.rename(machine, thing.path, to)) thing.path = to
    } else {
      await world.mark(machine, thing.path, action === 'trash' ? 'trashed' : 'purged')
      if (action === 'trash') thing.isTrashed = true
      else things.delete(thing)
    }
  }
  for (const thing of things)
    if (!thing.isTrashed) thing.link = await world.link(machine, thing.path)
  return [...things]
}

/** A deleted canvas needs a number, and the joiner has another with that number. */
const numberedTwiceSeed = 5041

test.each([numberedTwiceSeed, ...seedRange(5)])(
  'a join mixes and loses nothing (seed %i)',
  async (seed) => {
    const { world, home, away } = await World.apart(seed)
    const { dice } = world
    const ending = dice.pick(['.canvas', '.canvas', '.base'])
    const sides: Thing[][] = []
    holdConversion()
    let isGroupHeld = false
    for (const machine of [home, away]) {
      const isOld = dice.chance(35)
      if (!isOld) allowConversion(await world.memberOf(machine))
      sides.push(await live(world, machine, ending))
      if (!isOld) continue
      if (dice.chance(50)) await world.allowConversion(machine)
      else if (machine === away) await world.strand(away)
      else isGroupHeld = true
    }
    if (!isGroupHeld) releaseConversion()
    await world.unite(home, away)
    // Until its conversion, a deleted attachment is hidden by a note that has come under its name.
    releaseConversion()
    await world.run(10_000)
    const things = sides.flat()
    const everywhere = [await world.files(), await world.files('trashed')].flatMap(Object.values)
    for (const thing of things) {
      const label = JSON.stringify({ thing, sides })
      const counterparts = things.filter(
        (each) => each === thing || (thing.shared && each.shared === thing.shared),
      )
      const own = thing.versions.at(-1).toSorted()
      expect(everywhere.flat(), label).toEqual(expect.arrayContaining(own))
      if (thing.link === undefined) continue
      const { marks } = await world.shownBy(thing.link)
      const joined = [...new Set(counterparts.flatMap(({ versions }) => versions.at(-1)))].sort()
      // One that was renamed or deleted on either side may stay apart from its counterpart.
      const isPlain = counterparts.every(
        (each) => !each.isTrashed && `mark${each.path}` === thing.shared + ending,
      )
      expect(isPlain ? [joined] : [own, joined], label).toContainEqual(marks)
    }
  },
)
