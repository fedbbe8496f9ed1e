/** [AS2] with the real tools, on two real devices. `SEED` is the first story, and `RUNS` their number; with it, the rates are printed. */
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { withDevice } from '../../../src-main/entry/cli/connection.ts'
import { serveTools } from '../../../src-main/entry/mcp/server.ts'
import { publishChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { Household, until } from '../../app/support/devices.ts'
import { connectStreams } from '../../entry/mcp/support.ts'
import { isRunCountGiven, seedRange } from '../../support/volume.ts'
import { type Modeled, Story, subjectOf } from './story.ts'
import { inSync, shown, undo } from './support.ts'

const seeds = seedRange(6)
/** Stories on different notes share the devices and their restarts. */
const groupSize = 6
const totals = { notes: 0, editedByBoth: 0, disputed: 0, conflicts: 0, needless: 0 }
afterAll(() => {
  if (isRunCountGiven) console.log(totals)
})

/** As `quire mcp --write`, which would wait three seconds for the other device at each offline write. */
function connectWithoutWait(dataDir: string) {
  const loadEngine = () => import('../../../src-main/entry/cli/engine/entry.ts')
  const context = { dataDir, loadEngine, out: { notice: () => undefined } }
  return connectStreams((input, output) =>
    serveTools({
      input,
      output,
      mayWrite: true,
      warn: console.warn,
      withDevice: (work) => withDevice(context, (connection) => work({ ...connection, wait: 0 })),
    }),
  )
}

test.for(seeds.filter((_, at) => at % groupSize === 0))(
  'an undo leaves the person’s edits and none of the assistant’s, or lists a conflict (from seed %i)',
  async (seed, { onTestFinished }) => {
    const house = new Household()
    onTestFinished(() => house.close())
    const dirs = [await house.newDir(), await house.newDir()]
    let laptop = await house.start('Laptop', dirs[0])
    let desktop = await house.start('Desktop', dirs[1])
    await house.pair(laptop, desktop)
    await house.settled([laptop, desktop])
    let unpublish = publishChannel(laptop, dirs[0])
    const assistant = await connectWithoutWait(dirs[0])
    const stories = seeds
      .filter((each) => each >= seed && each < seed + groupSize)
      .map((each) => new Story(each))
    const inRounds = async (
      count: number,
      act: (story: Story) => Promise<void>,
      ...synced: Device[]
    ) => {
      for (let round = 0; round < count; round++) {
        for (const story of stories) await act(story)
        await inSync(...synced)
      }
    }
    const either =
      (...devices: Device[]) =>
      (story: Story) =>
        story.dice.chance(55)
          ? story.assistantActs(assistant, laptop)
          : story.personActs(story.dice.pick(devices))

    await inRounds(1, (story) => story.begin(laptop), laptop, desktop)
    await inRounds(14, either(laptop, desktop), laptop, desktop)
    // The assistant works on the stopped laptop, and the person on the desktop.
    await unpublish()
    await house.stop(laptop)
    await inRounds(2, (story) => story.assistantActs(assistant, null))
    await inRounds(3, (story) => story.personActs(desktop))
    laptop = await house.start('Laptop', dirs[0])
    unpublish = publishChannel(laptop, dirs[0])
    await inSync(laptop, desktop)
    // Both work on the laptop, which is offline until after the undo.
    await house.stop(desktop)
    await until('no leader', async () => (await laptop.status()).cluster.leaderId === null)
    await inRounds(8, either(laptop))
    await assistant.close()
    await unpublish()

    const notes = stories.flatMap((story) => story.notes)
    const shownOn = (device: Device) => Promise.all(notes.map(({ id }) => shown(device, id)))
    const before = await shownOn(laptop)
    const results = await undo(laptop)
    desktop = await house.start('Desktop', dirs[1])
    await inSync(laptop, desktop)
    expect(await undo(laptop)).toEqual({})
    const after = await shownOn(desktop)
    expect(await shownOn(laptop)).toEqual(after)
    for (const [index, note] of notes.entries()) {
      const log = stories
        .flatMap((story) => story.log)
        .filter((line) => line.startsWith(note.id))
        .map((line) => line.slice(note.id.length))
      const context = [
        ...log,
        JSON.stringify(before[index].text),
        JSON.stringify(after[index].text),
      ].join('\n')
      check(note, results[note.id], before[index], after[index], context)
    }
  },
)

test('few conflicts are listed where the two changed different things', () => {
  expect(totals.editedByBoth).toBeGreaterThan(seeds.length)
  expect(totals.needless).toBeLessThanOrEqual(totals.editedByBoth / 5)
})

function check(note: Modeled, result: string | undefined, before, after, context: string): void {
  const { expected, byPerson, byAssistant } = note
  const disputed = [...byPerson].filter(
    (each) => byAssistant.has(each) && !['notebook', 'trashed'].includes(each),
  )
  totals.notes += Number(result !== undefined)
  totals.editedByBoth += Number(result !== undefined && byPerson.size > 0)
  totals.disputed += Number(disputed.length > 0)
  totals.conflicts += Number(result === 'conflict')
  totals.needless += Number(result === 'conflict' && disputed.length === 0)
  const assert = (actual: unknown) => expect.soft(actual, context)

  const typed = (text: string) => withoutLinks(text).match(/\b1\d\d\b/g) ?? []
  const wanted = typed(before.text).filter((each) => !note.removed.includes(each))
  assert(typed(after.text)).toEqual(expect.arrayContaining(wanted))
  assert([after.tags, after.notebook]).toEqual([expected.tags, expected.notebook])
  if (result === 'conflict') return

  assert(`${after.title} ${after.text}`).not.toMatch(/\b7\d\d\b|\[x\]/)
  assert(after.title).toBe(expected.title)
  if (byPerson.size === 0) assert(withoutLinks(after.text)).toBe(withoutLinks(expected.text))
  if (!note.isCreated || byPerson.size === 0) assert(after.trashed).toBe(note.isCreated)
  if (after.trashed) assert({ ...after, trashed: false }).toEqual(note.first)
  const lines = (text: string) =>
    withoutLinks(text)
      .split('\n')
      .filter((line) => /\w/.test(line) && !disputed.includes(subjectOf(line)))
  assert(lines(after.text).sort()).toEqual(lines(expected.text).sort())
  const order = (text: string) => lines(text).filter((line) => /Ann|Ben|Later/.test(line))
  assert(order(after.text)).toEqual(order(expected.text))
}

/** The model does not follow the person's renames into links. */
function withoutLinks(text: string): string {
  return text.replace(/\[\[.*?\]\]/g, '[[]]')
}
