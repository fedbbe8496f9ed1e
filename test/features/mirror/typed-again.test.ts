/** [I12] Saves with words that the note has lost. `SEED` and `RUNS` choose the generated cases. */
import { expect, test } from 'vitest'
import { Dice } from '../../sim/editing/dice.ts'
import { seedRange } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const path = `${root}/List.md`
const textOf = (items: readonly string[]) =>
  `List\n\n${items.map((each) => `- ${each}\n`).join('')}`

/** The mirror writes each of the versions, and then another program saves. */
async function savedAfter([first, ...later]: string[][], ...saves: string[][]) {
  const device = await MirroredDesk.open()
  const id = await device.create(textOf(first))
  await device.choose(root)
  await device.settle()
  for (const items of later) {
    await device.put(id, textOf(items))
    await device.settle()
  }
  for (const items of saves) {
    device.files.save(path, textOf(items))
    await device.settle()
  }
  const { text } = device.note(id)
  expect(device.files.text(path)).toBe(text)
  return { text, conflicts: device.conflicts(id).map((each) => each.trim()) }
}

const deleted = [['milk', 'eggs'], ['milk']]
const takenBack = [['milk'], ...deleted]

test.for([
  ['with a new one', takenBack, ['milk', 'eggs', 'jam']],
  ['after an ordinary deletion', deleted, ['milk', 'eggs', 'jam']],
  ['with a new one elsewhere', takenBack, ['jam', 'milk', 'eggs']],
  [
    'at the end, after two deletions',
    [['milk', 'salt', 'eggs'], ...deleted],
    ['milk', 'jam', 'eggs'],
  ],
  ['alone', takenBack, ['milk', 'eggs']],
])('a line that is typed again %s stays, and a conflict shows it', async ([, versions, saved]) => {
  expect(await savedAfter(versions, saved)).toEqual({ text: textOf(saved), conflicts: ['- eggs'] })
})

test('further saves list no further conflict', async () => {
  const last = ['tea', 'milk', 'eggs', 'jam']
  const result = await savedAfter(takenBack, last.slice(1), last)
  expect(result).toEqual({ text: textOf(last), conflicts: ['- eggs'] })
})

test('a save that has the words added since the deletion needs no conflict', async () => {
  const saved = ['tea', 'milk', 'eggs', 'jam']
  const result = await savedAfter([...deleted, ['tea', 'milk']], saved)
  expect(result).toEqual({ text: textOf(saved), conflicts: [] })
})

test('a save that lacks the words added with the deletion is stale, and the line stays deleted', async () => {
  const result = await savedAfter([deleted[0], ['tea', 'milk']], ['milk', 'eggs', 'jam'])
  expect(result).toEqual({ text: textOf(['tea', 'milk', 'jam']), conflicts: [] })
})

test('a save that only adds new lines keeps the order of a line that has moved', async () => {
  const versions = ['milk tea eggs', 'milk tea eggs milk', 'milk eggs milk', 'eggs milk']
  const saved = ['eggs', 'jam', 'milk', '6 eggs', 'salt']
  const lists = versions.map((items) => [...items.split(' '), 'salt'])
  expect(await savedAfter(lists, saved)).toEqual({ text: textOf(saved), conflicts: [] })
})

test('lines added to the current file all stay, and an old file returns none without a conflict', async () => {
  for (const seed of seedRange(30)) {
    const dice = new Dice(seed)
    const add = (items: string[], item = dice.pick(['eggs', '6 eggs', 'milk', 'rye bread'])) =>
      items.toSpliced(dice.below(items.length + 1), 0, item)
    const remove = (items: string[]) => items.toSpliced(dice.below(items.length), 1)
    const versions = [['milk', 'tea', 'eggs', 'salt', 'rice']]
    for (let count = dice.below(3); count > 0; count--)
      versions.push(dice.pick([add, remove])(versions.at(-1)))
    const old = versions.at(-1)
    const current = remove(old)
    const isStale = dice.below(3) === 0
    const saved = add(isStale ? old : add(current), 'jam')
    const { text, conflicts } = await savedAfter([...versions, current], saved)
    const label = JSON.stringify({ seed, versions, current, saved })
    expect.soft(text, label).toBe(textOf(saved))
    if (isStale) expect.soft(conflicts, label).not.toEqual([])
  }
})
