/** [M6] Repeating tasks in windows whose steps cross. */
import { expect, test } from 'vitest'
import { difference, textOf } from '../../../src-renderer/session/difference.ts'
import { mergeUndo } from '../../../src-renderer/session/undo-groups.ts'
import { check, routineOf } from '../../shared/merging/repeating/routines.ts'
import { seedRange } from '../../support/volume.ts'
import { Authority, openView, type View } from './session-scene.ts'

async function crossing(base: string, steps: readonly (readonly string[])[]) {
  const authority = new Authority(base)
  const views: View[] = []
  for (const author of ['a', 'b']) views.push(await openView(authority, author))
  for (const [at, view] of views.entries()) {
    for (const text of steps[at])
      view.dispatch(view.state.update({ changes: difference(view.state.doc, textOf(text)) }))
  }
  await authority.settle()
  const text = authority.text.toString()
  expect(views.map((view) => view.text)).toEqual([text, text])
  return { text, conflicts: authority.pushes.flatMap(({ conflict }) => conflict ?? []) }
}

test('two windows check and postpone at once', async () => {
  for (const seed of seedRange(30)) {
    const { base, steps, sides, faultIn } = routineOf(seed)
    const { text, conflicts } = await crossing(base, steps)
    expect
      .soft(faultIn(text, conflicts.length), [seed, base, ...sides, text].join('\n==\n'))
      .toBeNull()
  }
})

const dose = (mg: number) => `- [ ] Take ${mg} mg 🔁 every day 📅 2027-03-01\n`

test('a window reports two rewordings of a checked task', async () => {
  const { conflicts } = await crossing(dose(5), [[check(dose(15))], [dose(50)]])
  expect(conflicts).toEqual([{ base: dose(5), ours: dose(50) }])
})

test('two checks of one day count as one, which either window can take back', async () => {
  const { text } = await crossing(dose(5), [[check(dose(5), 1)], [check(dose(5), 2), dose(5)]])
  expect(text).toBe(dose(5))
})

test('two times that are set at once stay whole, and are reported', async () => {
  const at = (time: string) => `- [ ] Pills ⏰ ${time} 🔁 every day 📅 2027-03-01\n`
  const { text, conflicts } = await crossing(at('21:00'), [[at('15:30')], [at('14:30')]])
  expect(text).toBe(at('15:30') + at('14:30'))
  expect(conflicts).toHaveLength(1)
})

test.each([
  ['an earlier done date', check(dose(5)), dose(5)],
  ['a rewording', check(dose(15), 2), dose(15)],
  ['the next check', check(check(dose(5), 2), 3), check(dose(5).replace('-01', '-02'), 3)],
])('Undo takes a check back after %s has arrived', (_, now, result) => {
  const texts = [check(dose(5), 2), now, dose(5)].map(textOf)
  expect(mergeUndo(...texts, null).toString()).toBe(result)
})
