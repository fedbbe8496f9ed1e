/** [M6] What two edits of a repeating task give. */
import { describe, expect, test } from 'vitest'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { withSettledTasks } from '../../../../src-shared/merging/repeating/merge-repeating.ts'
import { taskPairsMax } from '../../../../src-shared/merging/repeating/successors.ts'
import { mergeLiveData } from '../../../../src-shared/rebasing/live-data.ts'
import { canvasText, card, nodeValues } from '../../../support/canvases.ts'
import { check, march, postpone } from './routines.ts'

const pills = 'Pills ⏰ 09:00 🔁 every day'
const open = (day: number, task = pills) => `- [ ] ${task} 📅 ${march(day)}\n`
const done = (day: number, on = day, task = pills) =>
  `- [x] ${task} 📅 ${march(day)} ✅ ${march(on)}\n`
const base = open(1)
const once = open(2) + done(1)
const twice = open(3) + done(2) + done(1)
const thrice = open(4) + done(3) + done(2) + done(1)
const worded = (text: string, words = 'Vitamins') => text.replaceAll('Pills', words)
const ticked = (text: string) => text.replace('[ ]', '[x]')
const withId = (text: string) => text.replace(/\n$/, ' ^dose\n')

type Case = readonly [base: string, one: string, other: string, merged: string]
/** One side checks, and the other makes a change that reaches both lines. */
const against = (change: (text: string) => string): Case => [base, once, change(base), change(once)]
/** Both check, on the 1st and on the 2nd. */
const bothCheck = (text: string): Case => [text, check(text), check(text, 2), check(text)]

const mow = 'Mow 🔁 every week when done'
const gym = (day: number) => open(day, 'Gym 🔁 every week')
const undated = '- [ ] Stretch 🔁 every day\n'
const stretched = (...days: number[]) => days.reduce((text, day) => check(text, day), undated)
const tax = (start: number, due: number) => open(due, `Tax 🔁 every year 🛫 ${march(start)}`)
const fleeting = open(1, `${pills} 🏁 delete`)
const family = (anna: string, ben: string) => `# Anna\n${anna}# Ben\n${ben}`
const indented = (text: string) => text.replace(/^-/gm, '  -')
const inQuote = (text: string) => text.replace(/^-/gm, '> -')
const inTheEvening = (text: string) => text.replaceAll('09:00', '21:00')
const byWeek = (text: string) => text.replaceAll('day', 'week')
const weekly = byWeek(base)
const morning = `- [ ] ${pills}\n`
const evening = inTheEvening(morning)
const trained = (day: number, on = day) => done(day, on, 'Gym 🔁 every week')
/** Anna and Ben have equal tasks. One side puts Ben first, and both check his. */
const swapped = (of: (name: string, tasks: string, side: number) => string): Case => [
  of('Anna', base, 0) + of('Ben', base, 0),
  of('Ben', once, 1) + of('Anna', base, 1),
  of('Anna', base, 0) + of('Ben', twice, 0),
  of('Ben', twice, 1) + of('Anna', base, 1),
]

const clean: Record<string, Case> = {
  'checks on different days': bothCheck(base),
  'checks in Dataview’s spelling': bothCheck('- [ ] Run [repeat:: every day] [due:: 2027-03-01]\n'),
  'checks with ids and more dates': bothCheck(
    withId(open(3, 'Rent 🆔 r1 🔁 every month ➕ 2027-01-01 🛫 2027-03-01')),
  ),
  'checks under an outer bullet': bothCheck(`- ${base}`),
  'checks without a date, on one day': [undated, check(undated), check(undated), check(undated)],
  'checks without a date': [undated, check(undated), check(undated, 2), stretched(1, 2)],
  'two checks without a date, and one': [
    undated,
    stretched(2, 3),
    stretched(1),
    stretched(1, 2, 3),
  ],
  'two checks without a date on each side': [
    undated,
    stretched(1, 2),
    stretched(3, 4),
    stretched(1, 2, 3, 4),
  ],
  'checks without a date that share a day, above older ones': [
    stretched(1),
    stretched(1, 2, 3),
    stretched(1, 3, 4),
    stretched(1, 2, 3, 4),
  ],
  'a check without a date, and a bare tick': [undated, stretched(1), ticked(undated), stretched(1)],
  'another due date and another start': [tax(1, 20), tax(1, 25), tax(5, 20), tax(5, 25)],
  'an earlier due date and another start': [tax(1, 20), tax(1, 15), tax(5, 20), tax(5, 15)],
  'a check and another start': [
    tax(1, 20),
    check(tax(1, 20)),
    tax(5, 20),
    check(tax(1, 20)).replace('🛫 2027-03-01', '🛫 2027-03-05'),
  ],
  'checks that delete the done line': [
    fleeting,
    check(check(fleeting)),
    check(fleeting),
    check(check(fleeting)),
  ],
  '`when done`': [
    open(1, mow),
    check(open(1, mow)),
    check(open(1, mow), 3),
    open(10, mow) + done(1, 1, mow),
  ],
  '`when done`, checked early, and a rewording': [
    open(20, mow),
    check(open(20, mow)),
    open(20, `Now ${mow}`),
    check(open(20, `Now ${mow}`)),
  ],
  'three checks and one': [base, thrice, check(base, 2), thrice],
  'the next occurrence below': [
    base,
    done(1, 2) + done(2) + open(3),
    done(1) + open(2),
    done(1) + done(2) + open(3),
  ],
  'a check and a bare tick': [base, once, ticked(base), once],
  'a bare tick of the next occurrence': [base, once, ticked(check(base, 2)), ticked(once)],
  'a check and a start': [base, once, base.replace('[ ]', '[/]'), once],
  'a check and a postponement': [
    base,
    once,
    postpone(base, '10:00'),
    check(postpone(base, '10:00')),
  ],
  'a postponement of the next one': [
    base,
    once,
    postpone(check(base, 2), '10:00'),
    postpone(once, '10:00'),
  ],
  'a check and a move to the next day': [base, once, open(2), once],
  'an earlier day and a rewording': [open(5), base, worded(open(5)), worded(base)],
  'a check and a rewording': against(worded),
  'a check and a tag': [
    base,
    once,
    base.replace('\n', ' #am\n'),
    check(base.replace('\n', ' #am\n')),
  ],
  'a check and another time': against((text) => text.replaceAll('09:00', '08:00')),
  'another rule after the same check': [
    base,
    once,
    byWeek(open(2)) + done(1),
    byWeek(open(2)) + done(1),
  ],
  'another rule with another day, and a new block id': [
    base,
    byWeek(open(5)),
    withId(base),
    withId(byWeek(open(5))),
  ],
  'a check and another rule, without a date': [
    undated,
    check(undated),
    byWeek(undated),
    byWeek(check(undated)),
  ],
  'a check and a new block id': against(withId),
  'a check and a new subtask': against((text) => `${text}  - [ ] Refill\n`),
  'a check and a new parent': against((text) => `- Health\n${text.replace(/^-/gm, '  -')}`),
  'a rewording after a check': [
    base,
    twice,
    worded(open(2)) + done(1),
    worded(open(3) + done(2)) + done(1),
  ],
  'a remark on the done line': [
    base,
    once,
    open(2) + worded(done(1, 2), 'Pills, half'),
    open(2) + worded(done(1), 'Pills, half'),
  ],
  'a check and a move': [
    family(base, '- Tea\n'),
    family(once, '- Tea\n'),
    family('', `- Tea\n${base}`),
    family('', `- Tea\n${once}`),
  ],
  'a done line that is filed away': [
    family(base, '- Tea\n'),
    family(once, '- Tea\n'),
    family(open(2), `- Tea\n${done(1, 2)}`),
    family(open(2), `- Tea\n${done(1)}`),
  ],
  'equal tasks under two headings': [
    family(base, base),
    family(once, base),
    family(base, twice),
    family(once, twice),
  ],
  'equal tasks on two days of the week': [
    gym(1) + gym(4),
    check(gym(1)) + check(gym(4), 5),
    gym(1) + check(gym(4), 4),
    check(gym(1)) + check(gym(4), 4),
  ],
  'a bare tick beside a new task': [base, once, ticked(base) + worded(base), once + worded(base)],
  'a check taken back, and the next check': [once, base, twice, open(3) + done(2)],
  'a check taken back, and a rewording': [once, base, worded(open(2)) + done(1), worded(base)],
  'a check taken back, and an earlier done date': [check(base, 2), base, once, base],
  'a check taken back, and a remark on it': [
    once,
    base,
    open(2) + worded(done(1), 'Pills, half'),
    base + worded(done(1), 'Pills, half'),
  ],
  'an uncheck that left the next line': [base, open(2) + base, thrice, thrice],
  'two earlier done dates': [check(base, 3), check(base, 2), once, once],
  'equal tasks under headings that swap': swapped((name, tasks) => `# ${name}\nDaily:\n${tasks}`),
  'equal tasks under parents that swap and are ticked': swapped(
    (name, tasks, side) => `- [${side === 1 ? 'x' : ' '}] ${name}\n${indented(tasks)}`,
  ),
  'one of two times is deleted, and the other checked': [
    base + inTheEvening(base),
    inTheEvening(once),
    base + inTheEvening(twice),
    inTheEvening(twice),
  ],
  'one of two times without a date is deleted, and the other checked': [
    morning + evening,
    check(evening),
    morning + check(evening, 2),
    check(check(evening), 2),
  ],
  'one of two rules is deleted, and the other checked': [
    base + weekly,
    check(weekly),
    base + check(weekly, 2),
    check(weekly),
  ],
  'one of two equal tasks is deleted, and the other checked': [
    `${base}- Tea\n- Jam\n${base}`,
    `- Tea\n- Jam\n${once}`,
    `${base}- Tea\n- Jam\n${twice}`,
    `- Tea\n- Jam\n${twice}`,
  ],
  'two tasks that swap and are reworded': [
    worded(base, 'Water the roses') + worded(base, 'Feed the cat'),
    worded(base, 'Feed the old cat') + worded(base, 'Water the red roses'),
    worded(once, 'Water the roses') + worded(base, 'Feed the cat'),
    worded(base, 'Feed the old cat') + worded(once, 'Water the red roses'),
  ],
  'a check, and a move with more words': [
    family(base, '- Tea\n'),
    family('', `- Tea\n${worded(base, 'Pills with food')}`),
    family(once, '- Tea\n'),
    family('', `- Tea\n${worded(once, 'Pills with food')}`),
  ],
  'a check, and an older done line that is filed away': [
    family(once, '- Tea\n'),
    family(open(2), `- Tea\n${done(1)}`),
    family(twice, '- Tea\n'),
    family(open(3) + done(2), `- Tea\n${done(1)}`),
  ],
  'a check, and a copy under another heading': [
    family(base, ''),
    family(once, ''),
    family(base, open(2)),
    family(once, open(2)),
  ],
  'the next occurrence below, and a new subtask': [
    base,
    done(1) + open(2),
    `${base}  - [ ] Refill\n`,
    `${done(1) + open(2)}  - [ ] Refill\n`,
  ],
  'the next occurrences of two equal tasks below': [
    gym(1) + gym(4),
    trained(1) + gym(8) + trained(4) + gym(11),
    gym(1) + trained(4, 5) + gym(11),
    trained(1) + gym(8) + trained(4) + gym(11),
  ],
  'an uncheck that left the next line, in the last line': [base, base + open(2), thrice, thrice],
  'an uncheck that left the next line, in a quote': [
    inQuote(`- Tea\n${base}`),
    inQuote(`${open(2) + base}- Tea\n`),
    inQuote(`- Tea\n${thrice}`),
    inQuote(`${thrice}- Tea\n`),
  ],
  'a done line that is deleted, and gets a block id': [once, open(2), withId(once), withId(once)],
  'a postponement that is removed, and changed': [
    postpone(base, '10:00'),
    worded(base),
    postpone(base, '11:00'),
    worded(postpone(base, '11:00')),
  ],
  'checks without a date, and a rewording of the next one': [
    undated,
    stretched(1).replace('Stretch', 'Stretch well'),
    stretched(2),
    stretched(2).replaceAll('Stretch', 'Stretch well') + stretched(1).replace(undated, ''),
  ],
}

const listed: Record<string, readonly [base: string, one: string, other: string, kept: RegExp]> = {
  'two rewordings': [base, worded(once), worded(base, 'Drops'), /\[ \] Drops.*03-02/],
  'a check and the end of the rule': [base, once, open(1, 'Pills ⏰ 09:00'), /\[ \].*03-02/],
  'a check and another rule': [base, once, weekly, /\[ \].*week.*03-02/],
  'a check that deletes its line, and another rule': [
    fleeting,
    check(fleeting),
    byWeek(fleeting),
    /\[ \].*week.*03-02/,
  ],
  'two checks, and another rule after the first': [
    base,
    twice,
    byWeek(open(2)) + done(1),
    /\[ \].*week.*03-03/,
  ],
  'another rule and another day': [base, open(5), weekly, /\[ \].*week.*03-05/],
  'a check and a cancellation': [base, once, base.replace('[ ]', '[-]'), /\[ \].*03-02/],
  'a block id on a day that is passed over': [gym(1), check(gym(1)), withId(gym(3)), /\^dose/],
  'two postponements': [base, postpone(base, '10:00'), postpone(base, '11:00'), /11:00/],
  'two postponements and a check': [
    base,
    check(postpone(base, '10:00')),
    postpone(base, '11:00'),
    /\[x\].*11:00/,
  ],
  'a check and a later day': [base, once, open(5), /\[ \].*03-05/],
  'a check and a day before the next one': [gym(1), check(gym(1)), gym(3), /\[ \].*03-03/],
  'two checks, and another next day': [
    gym(1),
    check(gym(1), 2),
    gym(5) + done(1, 1, 'Gym 🔁 every week'),
    /\[ \].*03-05/,
  ],
  'two checks, and the old day again': [base, check(base, 2), open(1) + done(1), /\[ \].*03-01/],
  'further checks, and a day that is left out': [base, thrice, open(3) + done(1), /\[ \].*03-03/],
  'a check taken back, and a later day': [once, base, open(5) + done(1), /\[ \].*03-01/],
  'a check taken back, and a rewording of both lines': [
    once,
    base,
    worded(once),
    /^[^✅]*Vitamins[^✅]*$/,
  ],
  'a check, and a deletion with a similar task elsewhere': [
    family(base, '- Tea\n'),
    family('', `- Tea\n${open(20, 'Pills for the cat 🔁 every month')}`),
    family(once, '- Tea\n'),
    /\[x\] Pills ⏰/,
  ],
  'two due dates': [base, open(5), open(7), /03-05/],
  'two starts': [tax(1, 20), tax(5, 20), tax(7, 20), /03-05/],
  'two new starts': [open(20, 'Tax 🔁 every year'), tax(5, 20), tax(7, 20), /03-05/],
  'a task that both have added': ['- Tea\n', `- Tea\n${once}`, `- Tea\n${twice}`, /\[ \].*03-03/],
}

describe.each([
  ['LF', (text: string) => text],
  ['CRLF, and no last line end', (text: string) => text.trimEnd().replaceAll('\n', '\r\n')],
])('with %s', (_, written) => {
  test.each(Object.entries(clean))('%s', (_, texts) => {
    const [start, one, other, text] = texts.map(written)
    expect(merge(start, one, other, null)).toEqual({ text, conflicts: [] })
    expect(merge(start, other, one, null)).toEqual({ text, conflicts: [] })
  })

  test.each(Object.entries(listed))('%s: a conflict', (_, [start, one, other, kept]) => {
    for (const sides of [
      [one, other],
      [other, one],
    ]) {
      const { text, conflicts } = merge(...[start, ...sides].map(written), null)
      expect(text).toMatch(kept)
      expect(conflicts, text).not.toEqual([])
    }
  })
})

test('a disputed next day leaves one done line, and quotes the two open ones', () => {
  const { text, conflicts } = merge(base, open(2) + done(1, 3), open(9) + done(1, 2), null)
  expect(text).toBe(open(2) + open(9) + done(1, 2))
  expect(conflicts).toMatchObject([{ merged: { from: 0, to: 2 * base.length - 1 } }])
})

test('a date from an old rule is listed on the open line of its own task', () => {
  const ben = '# Ben\n'
  const sides = [family(byWeek(open(2)), once), family(byWeek(open(2)), weekly)]
  const { text, conflicts } = merge(family(byWeek(open(2)), base), sides[0], sides[1], null)
  expect(text).toBe(family(byWeek(open(2)), byWeek(once)))
  const from = text.indexOf(ben) + ben.length
  expect(conflicts).toMatchObject([{ merged: { from, to: from + weekly.length - 1 } }])
})

test('a check wins over a deletion', () => {
  expect(merge(`- Tea\n${base}`, '- Tea\n', `- Tea\n${once}`, null).text).toBe(`- Tea\n${once}`)
})

test('a card of a canvas follows the rule', () => {
  const texts = [base, twice, check(base, 2)].map((text) => canvasText([card('a', { text })]))
  const { text, conflicts } = merge(...texts, 'canvas')
  expect([nodeValues(text, 'text'), conflicts]).toEqual([[twice], []])
})

test.each([
  ['in code', [base, once, twice].map((text) => `\`\`\`\n${text}\`\`\`\n`)],
  ['in a comment', [base, once, twice].map((text) => `%%\n${text}%%\n`)],
  ['without a rule', [base, once, twice].map((text) => text.replaceAll('🔁', ''))],
  ['that are only reworded', [base, worded(base, 'Pills a'), worded(base, 'Pills b')]],
])('lines %s are left to the merge by lines, and live to the mapping', (_, texts) => {
  const [start, one, other] = texts
  expect(withSettledTasks(texts)).toEqual(texts)
  expect(mergeLiveData(start, diff(start, one), diff(start, other), null)).toBeNull()
})

test('tasks are compared up to `taskPairsMax` pairs', () => {
  const isSettled = (count: number) => {
    const texts = [base, once, check(base, 2)].map((text) =>
      Array.from({ length: count }, (_, at) => worded(text, `Bed ${at}`)).join(''),
    )
    return withSettledTasks(texts)[2] === texts[1]
  }
  expect([0, 1].map((more) => isSettled(Math.sqrt(taskPairsMax) + more))).toEqual([true, false])
})

test('a check and a rewording keep the spaces at the end of a line', () => {
  const spaced = (text: string) => text.replaceAll('\n', '  \n')
  expect(merge(spaced(base), spaced(once), spaced(worded(base)), null).text).toBe(
    spaced(worded(once)),
  )
})

test('a copy of a task stays when the other side starts the task', () => {
  const started = base.replace('[ ]', '[/]')
  expect(merge(base, started, base + base, null)).toEqual({ text: started + base, conflicts: [] })
})

test('new lines get the line ends that one side has changed to', () => {
  const withCr = (text: string) => text.replaceAll('\n', '\r\n')
  expect(merge(base, withCr(once), twice, null).text).toBe(withCr(twice))
})

test('the lines stay in the order of their days if only one side adds them below', () => {
  expect(merge(base, twice, done(1) + open(2), null).text).toBe(done(1) + done(2) + open(3))
})
