/**
 * The model of names on two devices. Its judges know that each file is one note with its own words, and none of the mirror's rules.
 * Nobody can tell two files apart that have one name and no words, so those may be one note.
 */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { root } from './mirrored-desk.ts'
import { folderOf, liveIds, liveTexts, MirroredGroup } from './mirrored-group.ts'
import { NamesModel, names, stepsApart, wordsIn } from './names-model.ts'
import { board, diary, type TextWith } from './new-files.ts'

/** Under another name, a template's words or cards at a former path count as a save by an editor that has missed a rename. */
const mayBeNew = (name: string, textWith: TextWith): boolean =>
  name.startsWith('Untitled') || ![board, diary].includes(textWith)

const timeApart = fc.record({
  steps: fc.tuple(stepsApart, stepsApart),
  /** Both begin with a new `Untitled`, and with a word in it if the number is odd. */
  firstPicks: fc.tuple(fc.nat(1), fc.nat(1)),
  /** A device is killed this many half seconds into the reunion. */
  kill: fc.option(fc.record({ device: fc.nat(1), after: fc.nat(4) })),
})
export const timesApart = fc.array(timeApart, { minLength: 1, maxLength: 2 })

/** Each device has a folder of its own. */
export async function runApart(ending: string, textWith: TextWith, times): Promise<void> {
  const group = await MirroredGroup.open()
  const { devices } = group
  for (const [time, { steps, firstPicks, kill }] of times.entries()) {
    const ids = devices[0].ids()
    const models = devices.map(
      (device, at) => new NamesModel(device, ending, textWith, 100 * (2 * time + at)),
    )
    for (const [at, model] of models.entries()) {
      model.inherit((id) => ids.indexOf(id) % 2 !== at)
      const first = {
        op: 'new',
        name: 'Untitled',
        pick: firstPicks[at],
        isSeen: steps[at].length > 0,
      }
      await model.play([
        first,
        ...steps[at].filter(({ op, name }) => op !== 'new' || mayBeNew(name, textWith)),
      ])
    }
    if (kill !== null) {
      for (const device of devices) device.setConnected(true)
      await group.pass(500 * kill.after)
      devices[kill.device].crash()
    }
    await group.meet()
    judgeApart(group, models, textWith)
    // Each device's own judge lets no two files be one note.
    for (const [at, id] of liveIds(devices[0]).entries())
      if (devices[0].note(id).text === textWith())
        await devices[0].put(id, textWith(`w${900 + 20 * time + at}z`))
    await group.settle()
    group.part()
  }
}

function judgeApart({ devices }: MirroredGroup, models: NamesModel[], textWith: TextWith): void {
  const things = models.flatMap(({ ours }) => ours)
  const written = things.filter(({ words }) => words.length > 0)
  const blank = things.filter(({ words }) => words.length === 0)
  const namesOf = ({ path, seenAt }) =>
    [path, seenAt ?? path].map((each) => each.replace(/ \(\d+\)/, ''))
  const distinct = models.flatMap(({ ours }, at) => {
    const theirNames = models[1 - at].ours.flatMap(namesOf)
    return ours.filter(
      (each) => blank.includes(each) && !namesOf(each).some((name) => theirNames.includes(name)),
    )
  })
  for (const device of devices) {
    const texts = liveTexts(device)
    expect(
      texts.filter((text) => text !== textWith()),
      'the written notes',
    ).toEqual(written.map(({ words }) => textWith(...words)).sort())
    expect(texts.length - written.length, 'the blank notes').toBeGreaterThanOrEqual(distinct.length)
    expect(texts.length - written.length, 'the blank notes').toBeLessThanOrEqual(blank.length)
    expect(Object.values(folderOf(device)).sort(), 'the files').toEqual(texts)
  }
}

const syncedStep = fc.record({
  op: fc.constantFrom(
    'new',
    'new',
    'write',
    'write',
    'type',
    'move',
    'meet',
    'part',
    'stop',
    'crash',
  ),
  device: fc.nat(1),
  pick: fc.nat(5),
  /** Otherwise the tool is late. */
  isSynced: fc.boolean(),
})
export const syncedSteps = fc.array(syncedStep, { minLength: 4, maxLength: 12, size: 'max' })

/** Another tool syncs the two folders. People change a file only where it is current, so that the tool has no conflicts. */
export async function runSynced(ending: string, textWith: TextWith, steps): Promise<void> {
  const group = await MirroredGroup.open()
  const things: { path: string; words: string[] }[] = []
  let words = 0
  let isMoved = false
  for (const { op, device: at, pick, isSynced } of [{ ...steps[0], op: 'new' }, ...steps]) {
    const device = group.devices[at]
    const thing = things[pick % things.length]
    const free = names
      .map((name) => `${name}.${ending}`)
      .find((path) => !things.some((each) => each.path === path))
    const isEdit = ['write', 'type', 'move'].includes(op)
    if (isMoved && (isEdit || op === 'new')) {
      for (const each of group.devices) if (each.mirror.status === null) await each.choose(root)
      await group.settle()
      isMoved = false
    }
    if (op === 'type' && device.mirror.status === null) await device.choose(root)
    if (op === 'type' || (isEdit && folderOf(device)[thing.path] !== textWith(...thing.words)))
      await group.syncFully()
    if (op === 'meet') await group.meet()
    else if (op === 'part') group.part()
    else if (op === 'stop') await device.choose(null)
    else if (op === 'crash') device.crash()
    else if (op === 'write') {
      thing.words.push(`w${++words}z`)
      device.files.save(`${root}/${thing.path}`, textWith(...thing.words))
    } else if (op === 'type') {
      const id = liveIds(device).find((each) => device.note(each).text === textWith(...thing.words))
      if (thing.words.length === 0) continue
      thing.words.push(`w${++words}z`)
      await device.put(id, textWith(...thing.words))
    } else if (free === undefined) continue
    else if (op === 'new') {
      if (!mayBeNew(free, textWith)) continue
      things.push({ path: free, words: pick % 2 === 0 ? [] : [`w${++words}z`] })
      device.files.save(`${root}/${free}`, textWith(...things.at(-1).words))
    } else if (thing.words.length > 0) {
      // The tool moves by copying, so only a text that the mirrors have seen shows which file it is.
      for (const each of group.devices)
        if (each.mirror.status === null && !liveTexts(each).includes(textWith(...thing.words)))
          await each.choose(root)
      await group.syncFully()
      device.files.rename(`${root}/${thing.path}`, `${root}/${free}`)
      thing.path = free
      isMoved = true
    }
    if (isSynced || op === 'move') group.sync()
    await group.settle()
  }
  await group.meet()
  await group.syncFully()
  const files = Object.fromEntries(things.map((each) => [each.path, textWith(...each.words)]))
  for (const device of group.devices) {
    expect(liveTexts(device).map(wordsIn).sort(), 'the notes').toEqual(
      things.map((each) => each.words).sort(),
    )
    expect(folderOf(device), 'the files').toEqual(files)
  }
}
