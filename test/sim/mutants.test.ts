import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { scaledList } from '../support/volume.ts'
import { mutants } from './mutants/list.ts'
import { editsOf, type Mutant, mutated, plant } from './mutants/mutant.ts'
import { type PrivateCopy, privateCopy } from './mutants/private-copy.ts'
import { tryMutant } from './mutants/trial.ts'

const root = join(import.meta.dirname, '../..')
/** Of the quick ones here; the whole list takes as many as the gate allows. */
const seedsMax = 30

let copy: PrivateCopy
beforeAll(() => {
  copy = privateCopy()
})
afterAll(() => copy.remove())

function named(name: string): Mutant {
  const found = mutants.find((mutant) => mutant.name === name)
  if (found === undefined) throw new Error(`there is no mutant "${name}"`)
  return found
}

test('every mutant matches its source text exactly once', () => {
  for (const mutant of mutants) {
    for (const edit of editsOf(mutant)) {
      expect(() =>
        mutated(readFileSync(join(root, edit.file), 'utf8'), edit, mutant.name),
      ).not.toThrow()
    }
  }
  expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length)
})

test('a mutant whose text is missing or ambiguous fails with an error', () => {
  const edit = { file: 'a.ts', from: 'one', to: 'two' }
  expect(() => mutated('nothing', edit, 'm')).toThrow('0 times')
  expect(() => mutated('one one', edit, 'm')).toThrow('2 times')
  expect(mutated('one', { ...edit, to: '$&' }, 'm')).toBe('$&')
})

test('the source is restored after a mutant is planted', () => {
  const mutant = named('votes without a look at the log')
  const file = join(copy.directory, mutant.file)
  const before = readFileSync(file, 'utf8')
  const restore = plant(copy.directory, mutant)
  expect(readFileSync(file, 'utf8')).toContain(mutant.to)
  restore()
  expect(readFileSync(file, 'utf8')).toBe(before)
})

// Each with the seed to start at: only about one in thirty shows the first.
for (const [name, first] of scaledList([
  ['votes without a look at the log', 19],
  ['an entry is acknowledged before it is on disk', 1],
  ['a command that was applied is applied again', 1],
] as const)) {
  test(`the simulation detects the mutant: ${name}`, async () => {
    const restore = plant(copy.directory, named(name))
    const { killedBy } = await tryMutant(copy.directory, named(name), seedsMax, first)
    restore()
    expect(killedBy).toMatch(/^seed \d+: /)
  })
}

test('a mutant that lists test files is detected by them, and nothing is without it', async () => {
  const mutant = named('a vote is forgotten with a question for one')
  expect((await tryMutant(copy.directory, mutant, seedsMax)).killedBy).toBeNull()
  const restore = plant(copy.directory, mutant)
  const { killedBy } = await tryMutant(copy.directory, mutant, seedsMax)
  restore()
  expect(killedBy).toMatch(/vote/i)
})
