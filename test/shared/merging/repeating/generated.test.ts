import { expect, test } from 'vitest'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { isRunCountGiven, seedRange } from '../../../support/volume.ts'
import { kinds, routineOf } from './routines.ts'

/**
 * Equal tasks in and outside a quote; a first date beside a reworded namesake; two rules for a task that was deleted; a new time
 * beside a check that was taken back.
 */
const found = [700_632, 702_749, 703_259, 1_893_597_911]

test.each(kinds)('[M6] two or three devices %s apart', (kind) => {
  const chosen = [...seedRange(450), ...found].filter((seed) => kinds[seed % kinds.length] === kind)
  const faults = []
  let listed = 0
  for (const seed of chosen) {
    const { base, sides, faultIn } = routineOf(seed, 2 + (seed % 2))
    let text = base
    let conflicts = 0
    for (const side of sides) {
      const merged = merge(base, text, side, null)
      text = merged.text
      conflicts += merged.conflicts.length
    }
    const fault = faultIn(text, conflicts, false)
    if (fault !== null) faults.push({ seed, fault, base, sides, text })
    if (conflicts > 0) listed++
  }
  if (isRunCountGiven) console.info(`${kind}: ${listed} of ${chosen.length} list a conflict`)
  expect(faults.slice(0, 3), `${faults.length} faults`).toEqual([])
})

test('the judge allows an outdated conflict of two postponements, and nothing beside it', () => {
  // Two devices postpone to different times, and then to the same. The other checks twice.
  const { base, sides, faultIn } = routineOf(522870178, 3)
  const merged = merge(base, sides[0], sides[1], null).text
  const [next, , , postponed] = `${merged}${sides[0]}`.match(/.*🔁.*\n/gu)
  const doubled = merged + postponed
  expect(faultIn(doubled, 1)).toBeNull()
  expect(faultIn(doubled, 1, false)).toBe('a conflict')
  expect(faultIn(doubled, 0)).toBe('other lines')
  expect(faultIn(doubled + next, 1)).toBe('other lines')
  expect(faultIn(doubled.replace(next, ''), 1)).toMatch(/is lost/)
  expect(faultIn(doubled.replaceAll('22:12', '22:10'), 1)).toMatch(/is lost/)
})
