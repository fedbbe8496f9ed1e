/** [M6] Repeating tasks on every path by which edits meet. */
import { expect, test } from 'vitest'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { check, routineOf } from '../../../shared/merging/repeating/routines.ts'
import { seedRange } from '../../../support/volume.ts'
import { id, now, Stage } from './stage.ts'
import { reviewsOf, ways } from './ways.ts'

test.each(Object.entries(ways))('two devices, %s', async (_, play) => {
  const seeds = seedRange(12)
  const routines = seeds.map((seed) => routineOf(seed))
  const outcomes = await play(
    routines.map(({ base, sides: [first, second], steps }) => ({
      base,
      first,
      second,
      half: steps[1][0],
    })),
  )
  for (const [at, { met, texts, conflicts }] of outcomes.entries()) {
    const { base, sides, faultIn } = routines[at]
    expect(new Set(texts).size, `seed ${seeds[at]}`).toBe(1)
    for (const text of new Set([...met, ...texts]))
      expect
        .soft(faultIn(text, conflicts.length), [seeds[at], base, ...sides, text].join('\n==\n'))
        .toBeNull()
  }
})

interface Scene {
  readonly stage: Stage
  readonly base: string
  /** For each device, its text after each edit. */
  readonly steps: readonly (readonly string[])[]
}

/** No device hears of another's edits. */
async function typeAll({ stage, steps }: Scene) {
  const devices = [...stage.devices.values()]
  stage.isMailHeld = true
  for (const [at, texts] of steps.entries()) {
    for (const text of texts) {
      await stage.write(devices[at], () => text)
      await stage.pass(1, 60)
    }
  }
  stage.isMailHeld = false
  return devices
}

/** A window makes the first device's edits, and `write` brings the others to the same device. */
const besideWindow =
  (write: (writes, body: string, base: string) => Promise<unknown>, rounds = 0) =>
  async ({ stage, base, steps: [own, ...others] }: Scene) => {
    const home = stage.devices.get('3')
    for (const text of own) await stage.write(home, () => text)
    for (const texts of others) {
      await stage.pass(rounds, 60)
      expect(await write(home.writes, texts.at(-1), base)).toMatchObject({ ok: true })
    }
  }

const put = (writes, body: string) => writes.putText(id, { body, baseRev: 1 }, now)

const paths: Record<string, (scene: Scene) => Promise<void>> = {
  async 'online at the same moment'(scene) {
    await scene.stage.lead(...scene.stage.devices.values())
    await typeAll(scene)
    await scene.stage.pass(20, 60)
  },
  async 'back online at once'(scene) {
    await typeAll(scene)
  },
  async 'meeting in pairs'(scene) {
    scene.stage.devices.get('3').setHasLeader(false)
    const [a, b, c] = await typeAll(scene)
    await scene.stage.meet(a, b)
    await scene.stage.meet(b, c)
  },
  'a script’s text beside pending edits': besideWindow(put),
  'a script’s text beside committed edits': besideWindow(put, 6),
  'a script’s changes': besideWindow((writes, body, base) =>
    writes.changeText(id, { changes: diff(base, body), baseRev: 1 }, now),
  ),
  'a text with its base': besideWindow((writes, body, base) =>
    writes.mergeText(id, { base, body }, now),
  ),
  'a second import': besideWindow((writes, text, base) => {
    const file = { source: 'vault', path: 'Day.md', bom: false, hash: textHash(text) }
    return writes.importFile(id, { ...file, text, base }, now)
  }),
}

async function noteAfter(path: string, base: string, steps: Scene['steps']) {
  const { stage, a, b, home } = await Stage.withNote(base)
  await paths[path]({ stage, base, steps })
  await stage.lead(a, b, home)
  for (const device of [a, b, home]) expect(device.textOf(id)).toBe(stage.note.body)
  return stage.note
}

/** Postponements that agree in the end: too late; in time; beside checks. Equal checks of a task without a date. */
const foundOnline = [91, 811, 522_870_178, 736]

test.each(Object.keys(paths))('three writers: %s', async (path) => {
  const found = path === 'online at the same moment' ? foundOnline : []
  for (const seed of [...seedRange(6), ...found]) {
    const { base, steps, sides, faultIn } = routineOf(seed, 3)
    const { body, conflicts } = await noteAfter(path, base, steps)
    expect
      .soft(faultIn(body, conflicts.length), [seed, base, ...sides, body].join('\n==\n'))
      .toBeNull()
  }
})

test('a script’s two checks keep the pending check of a day between them', async () => {
  const base = '1. [ ] Water 2 plants 🔁 every week\n'
  const steps = [[check(base, 2)], [check(check(base, 1), 3)]]
  const { body } = await noteAfter('a script’s text beside pending edits', base, steps)
  expect(body).toBe(check(check(check(base, 1), 2), 3))
})

test('a script’s longer word does not replace one that was typed', async () => {
  const steps = [['Log\n- call Ann\n'], ['Log\n- call Anna\n']]
  const { body } = await noteAfter('a script’s text beside pending edits', 'Log\n', steps)
  expect(body).toBe('Log\n- call Ann\n- call Anna\n')
})

// These devices have no history, in which the last two paths would find the revision of their base.
test.each(Object.keys(paths).slice(0, -2))(
  'two rewordings are reviewed with the next date: %s',
  async (path) => {
    const dose = (mg: number, day = 1) => `- [ ] Take ${mg} mg 🔁 every day 📅 2027-03-0${day}`
    const reviews = reviewsOf(await noteAfter(path, dose(5), [[check(dose(15))], [dose(50)]]))
    expect(reviews.flatMap(Object.values).sort()).toEqual([dose(15, 2), dose(50, 2)])
  },
)
