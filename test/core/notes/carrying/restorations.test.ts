/** [D7] Two devices restore a note apart, and meet in each possible way. `SEED` and `RUNS` choose the generated cases. */
import { describe, expect, test } from 'vitest'
import {
  backupField,
  restorationRecord,
  restorationsIn,
  seenRestorationsMax,
  shortHash,
} from '../../../../src-main/logic/edits/restorations/records.ts'
import { loadedNote } from '../../../../src-main/logic/replicated/state.ts'
import { fieldLengthMax, recentChangesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { value } from '../../../app/support/devices.ts'
import { lostChores } from '../../../shared/merging/chores.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { seedRange } from '../../../support/volume.ts'
import { blank, now, Stage } from './stage.ts'
import { reviewsOf } from './ways.ts'

type Edit = (text: string) => string
/** A text to restore, an edit, or "Restore this part" in a window. */
type Action = string | Edit | { readonly part: Edit }

const id = 'd'.repeat(32)
const createdAt = '2024-01-01T00:00:00.000Z'
const house = 'House\n\nThe plumber comes at nine.\n\nBuy paint.\n\nThe key is with Anna.\n'
const replace = (from: string, to: string) => (text: string) => text.replace(from, to)
const ten = replace('nine', 'ten')
const ben = replace('Anna', 'Ben')

const ways = {
  'one after the other': ({ stage, a }) => stage.lead(a),
  'at the same time': ({ stage, a, b }) => stage.lead(a, b),
  'on a trip': async ({ stage, a, b }) => {
    await stage.meet(a, b)
    return b.textOf(id)
  },
  'through a carrier': async ({ stage, a, b, home }) => {
    await stage.meet(b, home)
    await stage.lead(a)
    await stage.lead(home)
  },
}

describe.each(Object.entries(ways))('%s', (_, meet) => {
  /** `damaged` null: the note was deleted permanently. */
  async function play(damaged: string | null, first: Action[], second: Action[]) {
    const scene = await Stage.withNote('')
    const { stage, a, b, home } = scene
    if (damaged !== null) await home.writes.create({ ...blank, body: damaged }, now, id)
    await stage.lead(a, b, home)
    for (const device of [a, b, home]) device.setHasLeader(false)
    const restore = ({ writes }, body: string) => {
      const note = { ...blank, body, createdAt, fields: { [backupField]: shortHash(body) } }
      return damaged === null ? writes.create(note, now, id) : writes.restoreText(id, body, now)
    }
    for (const device of [a, b]) {
      for (const action of device === a ? first : second) {
        if (typeof action === 'string') value(await restore(device, action))
        else if ('part' in action) await stage.write(device, action.part, id, true)
        else await stage.write(device, action, id)
        await stage.pass(1)
      }
    }
    const shown = await meet(scene)
    await stage.lead(a, b, home)
    const note = loadedNote(stage.log.state, id)
    expect([shown ?? note.body, a.textOf(id), b.textOf(id)]).toEqual(Array(3).fill(note.body))
    return { text: note.body, conflicts: reviewsOf(note) }
  }

  test.for(['House\n', null])(
    'two edits of a restored word conflict (from %j)',
    async (damaged) => {
      const { text, conflicts } = await play(damaged, [house, ten], [house, replace('nine', 'six')])
      expect(text.match(/nine|ten|six|paint/g).sort()).toEqual(['paint', 'six', 'ten'])
      expect(conflicts.map((sides) => Object.values(sides).sort())).toEqual([
        ['The plumber comes at six.', 'The plumber comes at ten.'],
      ])
    },
  )

  test('a restored line that one deletes stays deleted', async () => {
    const drop = replace('Buy paint.\n\n', '')
    const result = await play('House\n', [house, drop], [house, ten])
    expect(result).toEqual({ text: drop(ten(house)), conflicts: [] })
  })

  test('different versions give their common lines once', async () => {
    const longer = house.replace('\n\n', '\n\nSweep up.\n\n')
    const result = await play('House\n', [longer], [house, ben])
    expect(result).toEqual({ text: ben(longer), conflicts: [] })
  })

  test.for(['House\n', null])(
    'a line in which two versions differ conflicts (from %j)',
    async (damaged) => {
      const { text, conflicts } = await play(damaged, [ten(house)], [house, ben])
      const words = `${ben(house)} The plumber comes at ten.`
      expect(text.match(/\S+/g).sort()).toEqual(words.match(/\S+/g).sort())
      expect(conflicts).toHaveLength(1)
    },
  )

  test('a line that comes back beside its new wording conflicts', async () => {
    const reworded = () => 'House\n\nThe plumber comes at ten.\n'
    const { text, conflicts } = await play('House\n', [reworded], [house])
    expect([text.match(/nine|ten|paint/g).sort(), conflicts.length]).toEqual([
      ['nine', 'paint', 'ten'],
      1,
    ])
  })

  test('the restored text stands once, with the edits of both', async () => {
    for (const seed of seedRange(8)) {
      const dice = new Dice(seed)
      const { whole, damaged, edits } = lostChores(dice)
      const [one, other] = edits
      const start = dice.pick([damaged, damaged, '', null])
      const twice = start !== null && dice.below(3) === 0 ? [whole, () => start] : []
      const result = await play(start, [whole, one], [...twice, whole, other])
      expect.soft(result, `seed ${seed}`).toEqual({ text: one(other(whole)), conflicts: [] })
    }
  })

  describe('both restore one part', () => {
    const paragraph = 'The plumber comes at nine. Leave the blue door open.'
    const whole = `House\n\n${paragraph}\n\nBuy paint.\n`
    const damaged = 'House\n\nBuy paint.\n'
    const part = { part: replace('House\n\n', `House\n\n${paragraph}\n\n`) }
    const our = replace('The plumber', 'Our plumber')
    const red = replace('blue', 'red')

    test.for<[string, Action[], Action[], string]>([
      ['each changes a word', [part, our], [part, red], our(red(whole))],
      ['only the first does', [part, our], [part], our(whole)],
      ['only the second does', [part], [part, our], our(whole)],
      ['one of them with its whole version', [whole, our], [part, red], our(red(whole))],
    ])('%s', async ([, first, second, text]) => {
      expect(await play(damaged, first, second)).toEqual({ text, conflicts: [] })
    })

    test('two changes of one word conflict', async () => {
      const { text, conflicts } = await play(damaged, [part, ten], [part, replace('nine', 'six')])
      expect(text.match(/nine|ten|six|door/g).sort()).toEqual(['door', 'six', 'ten'])
      expect(conflicts).toHaveLength(1)
    })

    test('after other edits, nothing is lost, and nothing stands twice unlisted', async () => {
      for (const seed of seedRange(4)) {
        const dice = new Dice(seed)
        const earlier = () => dice.pick([[], [replace('paint', 'glue')], [part, () => damaged]])
        const words = [
          ['The', 'Our'],
          ['nine', 'ten'],
          ['blue', 'red'],
          ['open', 'ajar'],
        ]
        const edits = [dice.pick(words), dice.pick(words)]
        const [first, second] = edits.map(([old, word]) => [...earlier(), part, replace(old, word)])
        const { text, conflicts } = await play(damaged, first, second)
        for (const [, word] of edits) expect.soft(text, `seed ${seed}`).toContain(word)
        if (conflicts.length === 0)
          expect.soft(text.match(/plumber|door/g), `seed ${seed}`).toEqual(['plumber', 'door'])
      }
    })
  })

  test('an edit is kept if the other device undoes its restoration', async () => {
    const { text } = await play('House\n', [house, () => 'House\n'], [house, ten])
    expect(text.match(/plumber.*/g)).toEqual(['plumber comes at ten.'])
  })
})

test('the text stands once after more revisions than the note remembers', async () => {
  const { stage, a, b, home } = await Stage.withNote('')
  await home.writes.create({ ...blank, body: 'House\n' }, now, id)
  await stage.lead(a, b, home)
  b.setHasLeader(false)
  for (const { writes } of [a, b]) value(await writes.restoreText(id, house, now))
  for (let count = 0; count <= recentChangesMax; count++) {
    await stage.pass(1)
    await stage.write(a, (text) => text.replace(/at \w+/, `at ${count}`), id)
  }
  await stage.write(b, ben, id)
  await stage.lead(a, b)
  expect(a.textOf(id)).toBe(ben(house).replace('nine', `${recentChangesMax}`))
})

test('a record names only the latest restorations, and fits in a field', () => {
  const fields = {}
  for (let count = 0; count <= seenRestorationsMax + 1; count++) {
    const record = restorationRecord(fields, `${count}`, house, new Date(count).toISOString())
    expect(record.value.length).toBeLessThan(fieldLengthMax)
    fields[record.field] = record.value
  }
  const { seen } = restorationsIn(fields).at(-1)
  expect([seen.length, seen[0]]).toEqual([seenRestorationsMax, new Date(1).toISOString()])
})
