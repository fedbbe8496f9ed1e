/** A link keeps its target when another note or picture comes to have its name. On whole simulated devices. */
import { expect, test } from 'vitest'
import { hashOf } from '../../sim/alone/desk.ts'
import { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { filesMeantBy, mirrorOf } from '../../sim/clashes/folder.ts'
import { labelLine, linkLine, markedLinksIn, readScreen } from '../../sim/clashes/screen.ts'
import { ClashWorld, rootOf } from '../../sim/clashes/world.ts'

function withDevices(count: number, play: (cast: Cast) => Promise<void>): Promise<void> {
  const world = new ClashWorld(1)
  return world.withMirrors(async () => play(await Cast.begin(world, count)))
}

/** `links` has each link's source by its word. */
function textOf(label: string, links: Record<string, string> = {}): string {
  const lines = Object.entries(links).map(([word, source]) => linkLine(word, source))
  return [labelLine(label), ...lines].join('\n\n')
}

async function create(on: Computer, title: string, body: string, notebook = null): Promise<string> {
  const { id } = await on.call('POST /v1/notes', { title, body, notebook })
  await on.world.run(300)
  return id
}

/** What each link opens, by its word. */
async function targetsOn(computer: Computer): Promise<Record<string, string | null>> {
  const links = (await readScreen(computer)).notes.flatMap((note) => note.links)
  return Object.fromEntries(links.map(({ word, opens }) => [word, opens]))
}

async function expectAtRest(cast: Cast, targets: Record<string, string>): Promise<void> {
  expect(await cast.rest()).toBe(true)
  for (const computer of cast.computers)
    expect(await targetsOn(computer), computer.name).toEqual(targets)
}

test('a link to the second of three namesakes still opens it when the first goes to Trash', () =>
  withDevices(1, async (cast) => {
    const [computer] = cast.computers
    const first = await create(computer, 'Meeting', textOf('nFirst'))
    await create(computer, 'Meeting', textOf('nSecond'))
    await create(computer, 'Meeting', textOf('nThird'))
    await create(computer, 'Agenda', textOf('nAgenda', { wMeeting: '[[Meeting (2)]]' }))
    await expectAtRest(cast, { wMeeting: 'nSecond' })

    await computer.call('notes/trash', { ids: [first] })
    await expectAtRest(cast, { wMeeting: 'nSecond' })
  }))

test('a link to a note in a notebook still opens it when a script creates a namesake outside', () =>
  withDevices(1, async (cast) => {
    const [computer] = cast.computers
    await create(computer, 'Plan', textOf('nWork'), 'Work')
    await create(computer, 'Agenda', textOf('nAgenda', { wPlan: '[[Plan]]' }))
    await expectAtRest(cast, { wPlan: 'nWork' })

    await create(computer, 'Plan', textOf('nOutside'))
    await expectAtRest(cast, { wPlan: 'nWork' })
  }))

test('when two devices with a Shopping each are joined, each link opens its own', () =>
  withDevices(2, async (cast) => {
    for (const [at, computer] of cast.computers.entries()) {
      await create(computer, 'Shopping', textOf(`nShopping${at}`))
      await create(computer, `Week ${at}`, textOf(`nWeek${at}`, { [`w${at}`]: '[[Shopping]]' }))
      expect(await targetsOn(computer)).toEqual({ [`w${at}`]: `nShopping${at}` })
    }

    await cast.join(cast.computers[1])
    await expectAtRest(cast, { w0: 'nShopping0', w1: 'nShopping1' })
  }))

test('when two devices that are apart each make a Trip and an Ideas, each link opens its own', () =>
  withDevices(2, async (cast) => {
    const [one, other] = cast.computers
    await cast.join(other)
    cast.world.apart.add(other.machine)
    // Each device is the first with one of the names.
    await create(one, 'Trip', textOf('nTrip0'))
    await create(other, 'Ideas', textOf('nIdeas1'))
    await create(other, 'Trip', textOf('nTrip1'))
    await create(one, 'Ideas', textOf('nIdeas0'))
    const meant = {}
    for (const [at, computer] of cast.computers.entries()) {
      const links = { [`wTrip${at}`]: '[[Trip]]', [`wIdeas${at}`]: '[[Ideas]]' }
      const own = { [`wTrip${at}`]: `nTrip${at}`, [`wIdeas${at}`]: `nIdeas${at}` }
      await create(computer, `Week ${at}`, textOf(`nWeek${at}`, links))
      expect(await targetsOn(computer)).toEqual(own)
      Object.assign(meant, own)
    }

    await expectAtRest(cast, meant)
  }))

test.for(['together', 'picture first', 'link first'])(
  'when an image.png is pasted into two mirrors that are apart, each note shows its own: %s',
  (order) =>
    withDevices(2, async (cast) => {
      const { world, computers } = cast
      const pictures = { w0: 'A cat', w1: 'A map' }
      await cast.join(computers[1])
      for (const computer of computers) await computer.chooseMirror()
      await cast.rest()
      world.apart.add(computers[1].machine)
      for (const [at, computer] of computers.entries()) {
        const word = `w${at}`
        const root = rootOf(computer.machine)
        const files = [
          ['image.png', pictures[word]],
          [`Week ${at}.md`, textOf(`nWeek${at}`, { [word]: '![[image.png]]' })],
        ]
        for (const [path, content] of order === 'link first' ? files.toReversed() : files) {
          world.files.save(`${root}/${path}`, content)
          if (order !== 'together') await world.run(6_000)
        }
        const isShown = async () => (await targetsOn(computer))[word] === hashOf(pictures[word])
        await computer.waitFor('the pasted picture', isShown)
      }

      await expectAtRest(cast, { w0: hashOf(pictures.w0), w1: hashOf(pictures.w1) })
      for (const computer of computers) expect(picturesInMirror(computer)).toEqual(pictures)
    }),
)

/** The content that another editor shows for each link, by its word. */
function picturesInMirror(computer: Computer): Record<string, string> {
  const folder = mirrorOf(computer)
  const shown = {}
  for (const [path, text] of folder)
    for (const { word, source } of markedLinksIn(text, false))
      shown[word] = folder.get(filesMeantBy(folder, path, source)[0])
  return shown
}
