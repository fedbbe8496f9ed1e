/** [D14] on each path by which an edit that was made apart reaches the log. */
import { describe, expect, test } from 'vitest'
import { shownNoteOf } from '../../../../src-main/logic/edits/document.ts'
import { value } from '../../../app/support/devices.ts'
import { seededRandom } from '../../../support/seeded-random.ts'
import { seedRange } from '../../../support/volume.ts'
import { id, now, parcelsOf, Stage } from './stage.ts'

const list = '- tea\n\n- bread\n\n- soap\n'
const longAgo = '2001-02-03T04:05:06.000Z'
const farAhead = '2099-01-01T00:00:00.000Z'

const dateOn = (device) => shownNoteOf(device.open(id)).updatedAt
const edit = async (device, request) => value(await device.writes.edit(id, request, now))

const edits = {
  text: (stage, device) => stage.write(device, (text) => `${text}\n- from ${device.id}\n`),
  title: (_stage, device) => edit(device, { title: `Title of ${device.id} ${dateOn(device)}` }),
  tag: (_stage, device) => {
    const { tags } = shownNoteOf(device.open(id))
    return edit(device, { tags: { add: [`tag-${device.id}-${tags.length}`], remove: [] } })
  },
}
const organizing = {
  'a tag that keeps the date': (_stage, device) =>
    edit(device, { tags: { add: [`filed-${device.id}`], remove: [] }, keepsDate: true }),
  'a move': (_stage, device) => edit(device, { notebook: `Shop ${device.id}`, keepsDate: true }),
  'a pin': (_stage, device) => edit(device, { pinned: true }),
}

/** Each brings the edits of `a` into the log after those of `b`. */
const paths = {
  'a reunion': async ({ stage, a, b }) => {
    await stage.lead(b)
    await stage.lead(a)
  },
  'the outbox': async ({ stage, a, b }) => {
    await stage.lead(b)
    await stage.lead(await stage.restart(a))
  },
  'parcels of both': async ({ stage, a, b }) => {
    await stage.meet(a, b)
    a.stop()
    await stage.lead(b)
  },
}

async function expectDate(stage: Stage, date: string): Promise<void> {
  const running = [...stage.devices.values()].filter(({ isStopped }) => !isStopped)
  await stage.lead(...running)
  expect([stage.note.updatedAt, ...running.map(dateOn)]).toEqual([date, ...running.map(() => date)])
  expect(running.map((device) => device.documents.pending(id))).toEqual(running.map(() => null))
}

describe.each(Object.keys(paths))('through %s', (path) => {
  const pairs = Object.keys(edits).flatMap((one) => Object.keys(edits).map((other) => [one, other]))
  test.each(pairs)('an older %s leaves the date of a newer %s', async (older, newer) => {
    const scene = await Stage.withNote(list)
    await edits[older](scene.stage, scene.a)
    await edits[newer](scene.stage, scene.b)
    const later = dateOn(scene.b)
    await paths[path](scene)
    await expectDate(scene.stage, later)
  })

  test.each(
    Object.keys(organizing).flatMap((kind) => [
      [kind, 'before'],
      [kind, 'after'],
    ]),
  )('%s, made %s an edit, leaves the date of that edit', async (kind, when) => {
    const scene = await Stage.withNote(list)
    if (when === 'before') await organizing[kind](scene.stage, scene.a)
    await edits.text(scene.stage, scene.b)
    if (when === 'after') await organizing[kind](scene.stage, scene.a)
    const edited = dateOn(scene.b)
    await paths[path](scene)
    await expectDate(scene.stage, edited)
  })

  test('a date that was set on purpose yields to a later edit', async () => {
    const scene = await Stage.withNote(list)
    await edit(scene.a, { updatedAt: longAgo })
    await edits.text(scene.stage, scene.b)
    const later = dateOn(scene.b)
    await paths[path](scene)
    await expectDate(scene.stage, later)
  })
})

test('a date that was set on purpose replaces that of an earlier edit', async () => {
  const scene = await Stage.withNote(list)
  await edits.text(scene.stage, scene.b)
  await edit(scene.a, { title: 'Old list', updatedAt: longAgo })
  await paths['a reunion'](scene)
  await expectDate(scene.stage, longAgo)
})

test('after a correction the date can be set back, and an edit replaces one in the future', async () => {
  const scene = await Stage.withNote(list)
  const { stage, a, b } = scene
  await edits.text(stage, a)
  await edits.text(stage, b)
  await paths['a reunion'](scene)
  for (const updatedAt of [longAgo, farAhead]) {
    await edit(a, { title: updatedAt, updatedAt })
    await expectDate(stage, updatedAt)
  }
  a.setHasLeader(false)
  await edits.text(stage, a)
  await expectDate(stage, dateOn(a))
  expect(stage.note.updatedAt < farAhead).toBe(true)
})

test('a connected device keeps the date with a change of the text, as in a rename', async () => {
  const { stage, home } = await Stage.withNote('---\ntags: [old]\n---\ntea')
  const before = dateOn(home)
  await edit(home, { pinned: true, tags: { add: ['new'], remove: [] }, keepsDate: true })
  await expectDate(stage, before)
  expect(stage.note.body).toContain('[old, new]')
})

test('each version keeps the time at which it was written, and the correction is no version', async () => {
  const scene = await Stage.withNote(list)
  await edits.text(scene.stage, scene.a)
  await edits.text(scene.stage, scene.b)
  const written = [dateOn(scene.b), dateOn(scene.a)]
  await paths['a reunion'](scene)
  expect(scene.stage.note.recent.map(({ at }) => at)).toEqual(written)
  expect(scene.stage.note.rev).toBe(3)
})

test('an edit that syncs in its order needs no correction', async () => {
  const scene = await Stage.withNote(list)
  await edits.text(scene.stage, scene.b)
  await edits.text(scene.stage, scene.a)
  await paths['a reunion'](scene)
  expect(scene.stage.note.seqs[scene.a.id].seq).toBe(1)
})

test('a device that restarts after it has learned of the later edit still corrects the date', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  await edits.text(stage, a)
  await edits.text(stage, b)
  const later = dateOn(b)
  await stage.lead(b)
  await stage.restart(a, stage.log.length)
  await expectDate(stage, later)
})

test.each(Object.keys(edits))(
  'a device that learns of the commit of its older %s from a snapshot corrects the date',
  async (older) => {
    const { stage, a, b } = await Stage.withNote(list)
    await edits[older](stage, a)
    await edits.text(stage, b)
    const later = dateOn(b)
    await stage.lead(b)
    stage.isMailHeld = true
    await stage.lead(a)
    for (const entry of stage.mail.splice(0)) stage.log.append(entry)
    expect(stage.note.updatedAt < later).toBe(true)
    a.install(stage.log.length)
    stage.isMailHeld = false
    await expectDate(stage, later)
  },
)

test('devices without a majority show the later date, and a carrier corrects it for the author', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  await edits.text(stage, a)
  await edits.text(stage, b)
  const later = dateOn(b)
  await stage.lead(b)
  b.setHasLeader(false)
  await stage.meet(a, b)
  expect(parcelsOf(b)).toHaveLength(1)
  expect([dateOn(a), dateOn(b)]).toEqual([later, later])
  a.stop()
  await expectDate(stage, later)
})

test.each(seedRange(20))(
  'three devices that edit apart and return in any order end with the latest date (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const pick = (all) => all[random.below(all.length)]
    const { stage, a, b, home } = await Stage.withNote(list)
    const devices = [a, b, home]
    home.setHasLeader(false)
    let allowed = [dateOn(a)]
    for (let step = 0; step < 6; step++) {
      const device = pick(devices)
      const kind = pick([...Object.keys(edits), ...Object.keys(organizing)])
      await { ...edits, ...organizing }[kind](stage, device)
      if (kind in edits) allowed = [dateOn(device)]
      // A tag and the command that keeps the date may enter the log apart, with the other device's edit between them.
      else if (kind.startsWith('a tag'))
        allowed.push(device.documents.get(id).pending.commands.at(-1).at)
    }
    await stage.lead(...new Set([pick(devices), pick(devices)]))
    await stage.lead(...devices)
    expect(allowed).toContain(stage.note.updatedAt)
    await expectDate(stage, stage.note.updatedAt)
  },
)
