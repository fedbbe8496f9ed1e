/** The finer points of tables and nested lists, one example each. */
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'

const lines = (...all: readonly string[]) => all.map((line) => `${line}\n`).join('')
const table = (head: string, ...rows: readonly string[]) =>
  [head, head.replace(/[^,]+/g, '---'), ...rows]
    .map((row) => `| ${row.replaceAll(',', ' | ')} |\n`)
    .join('')
const shops = (...rows: readonly string[]) => table('Item,Shop', 'Tea,Market', ...rows)
const figs = (alias: string) => `Figs,[[Deli|${alias}]]`
const trip = (...items: readonly string[]) =>
  lines('- Trip', ...items.map((item) => item && `  ${item}`))
const plans = (now: string, later: string) => `# Now\n${now}\n# Later\n- Eve\n${later}`
const ann = '- Ann\n  - pay\n'
const loose = '- Pack\n  - tent\n\n- Leave\n'

// These tables are so long that only their first readings are tried.
const expenses = Array.from({ length: 400 }, (_, at) => `Food,${at + 1},EUR,${at + 1000}`)
const ledger = (rows: readonly string[]) => table('Kind,Day,In,Sum', ...rows)
const corrected = expenses.with(5, 'Food,6,EUR,7')
const guests = (firstThree: string, ...more: readonly string[]) =>
  table(
    'Guest,Asked,Comes',
    ...expenses.map((_, at) => `Guest ${at},${at < 3 ? firstThree : ','}`),
    ...more,
  )

type Case = readonly [base: string, committed: string, ours: string, merged: string]

const clean: Record<string, Case> = {
  'a row that both add, in upper and in lower case': [
    shops(),
    shops('Figs,Deli'),
    shops('figs,deli'),
    shops('Figs,Deli'),
  ],
  'an edit behind the bar of a link beats a deletion': [
    shops(figs('deli')),
    shops(),
    shops(figs('the deli')),
    shops(figs('the deli')),
  ],
  'an empty column is renamed and filled': [
    table('Item,Notes', 'Tea,', 'Figs,'),
    table('Item,Remarks', 'Tea,', 'Figs,'),
    table('Item,Notes', 'Tea,green', 'Figs,'),
    table('Item,Remarks', 'Tea,green', 'Figs,'),
  ],
  'the only table is recognized under another label, with few of its words': [
    `Shop\n\n${table('Item,Qty', 'Tea,2', 'Jam,3')}`,
    `Market\n\n${table('Item,Cost,Count', 'Tea,40,2', 'Figs,50,9', 'Rice,60,8')}`,
    `Shop\n\n${table('Item,Qty', 'Tea,2', 'Jam,3', 'Oil,4')}`,
    `Market\n\n${table('Item,Cost,Count', 'Tea,40,2', 'Figs,50,9', 'Rice,60,8', 'Oil,,4')}`,
  ],
  'a first cell that repeats does not name a row': [
    ledger(expenses),
    ledger(expenses.toSpliced(2, 1)),
    ledger(corrected),
    ledger(corrected.toSpliced(2, 1)),
  ],
  'marks that move to another column do not take their header along': [
    guests('x,'),
    guests(',x'),
    guests('x,', 'Ann,x,'),
    guests(',x', 'Ann,x,'),
  ],
  'a trailing space does not bring back a deleted item': [
    trip('- tent', '- map'),
    trip('- tent'),
    trip('- tent', '- map '),
    trip('- tent'),
  ],
  'a task that both add is ticked if one ticked it': [
    trip('- [ ] tent'),
    trip('- [ ] tent', '- [ ] map'),
    trip('- [ ] tent', '- [x] map'),
    trip('- [ ] tent', '- [x] map'),
  ],
  'equal numbers stay equal when one side leaves a single item': [
    trip('1. pack', '1. eat'),
    trip('1. pack', '1. eat', '1. leave'),
    trip('1. pack'),
    trip('1. pack', '1. leave'),
  ],
  'a new first number is kept': [
    lines('1. Pack', '   - tent', '2. Leave'),
    lines('5. Pack', '   - tent', '6. Leave'),
    lines('1. Pack', '   - tent', '   - map', '2. Leave'),
    lines('5. Pack', '   - tent', '   - map', '6. Leave'),
  ],
  'a new sub-item becomes a task like its siblings': [
    trip('- tent', '- map'),
    trip('- [ ] tent', '- [x] map'),
    trip('- tent', '- map', '- stove'),
    trip('- [ ] tent', '- [x] map', '- [ ] stove'),
  ],
  'a new sub-item moves in when its parent gets a number': [
    lines('- Pack', '- Shop', '  - tea'),
    lines('1. Pack', '2. Shop', '   - tea'),
    lines('- Pack', '  - tent', '- Shop', '  - tea'),
    lines('1. Pack', '   - tent', '2. Shop', '   - tea'),
  ],
  'two new first items of a loose list get a blank line': [
    loose,
    `- Book\n\n${loose}`,
    `- Shop\n\n${loose}`,
    `- Book\n\n- Shop\n\n${loose}`,
  ],
  'the first of loose sub-items gets no blank line': [
    trip('- tent', '', '- map'),
    trip('- red tent', '', '- map'),
    trip('- tent', '', '- old map'),
    trip('- red tent', '', '- old map'),
  ],
  'an item with another parent and other words is another item': [
    lines('- Ann', '  - shop', '    - tea', '- Bob', '  - cook'),
    lines('- Ann', '- Bob', '  - cook', '  - drink', '    - tea'),
    lines('- Ann', '  - shop', '    - tea', '    - soap', '- Bob', '  - cook'),
    lines('- Ann', '  - shop', '    - soap', '- Bob', '  - cook', '  - drink', '    - tea'),
  ],
  'a list that a move and a deletion empty leaves no line': [
    plans(`${ann}- Bob\n`, ''),
    plans(ann, '- Bob\n'),
    plans('- Bob\n', ''),
    plans('', '- Bob\n'),
  ],
  'a new sub-item follows a parent that is renamed in another list': [
    plans(`${ann}- Bob\n  - call\n`, ''),
    plans(ann, '- Bob Lee\n  - call\n'),
    plans(`${ann}- Bob\n  - call\n  - cook\n`, ''),
    plans(ann, '- Bob Lee\n  - call\n  - cook\n'),
  ],
}

const bought = (...rows: readonly string[]) =>
  `\nBought\n\n${table('Item,Shop', 'Jam,Farm', ...rows)}`
const checklist = (...rows: readonly string[]) => table('Done,Item,Shop', ...rows, ',Jam,Farm')

const listed: Record<string, Case> = {
  'two edits behind the bar of a link both stay': [
    shops(figs('deli')),
    shops(figs('corner')),
    shops(figs('Ann')),
    shops(figs('corner'), figs('Ann')),
  ],
  'two new rows that differ behind the bar of a link both stay': [
    shops(),
    shops(figs('corner')),
    shops(figs('Ann')),
    shops(figs('corner'), figs('Ann')),
  ],
  'a table keeps its columns if the sides together delete them all': [
    shops(),
    table('Item', 'Tea'),
    table('Shop', 'Market'),
    shops(),
  ],
  'an empty first cell does not name a row': [
    checklist(',Tea,Market'),
    checklist(',Figs,Deli'),
    checklist('x,Tea,Market'),
    checklist('x,Tea,Market', ',Figs,Deli'),
  ],
  'an edit follows a row into a table with other padding': [
    shops('Figs,Deli') + bought(),
    shops() + bought('Figs ,Deli '),
    shops('Figs,Corner') + bought(),
    shops() + bought('Figs ,Corner'),
  ],
}

test.each(Object.entries(clean))('%s', (_, [base, committed, ours, text]) => {
  expect(merge(base, committed, ours, null)).toEqual({ text, conflicts: [] })
})

test.each(Object.entries(listed))('%s, with a conflict', (_, [base, committed, ours, text]) => {
  expect(merge(base, committed, ours, null)).toEqual({ text, conflicts: [expect.anything()] })
})
