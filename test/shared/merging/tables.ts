import type { Case } from './everyday.ts'

const lines = (...all: readonly string[]) => `${all.join('\n')}\n`
const meal = lines(
  '| who | what | when |',
  '| --- | --- | --- |',
  '| Ann | salad | noon |',
  '| Bob | bread | six |',
)
const withoutWhen = lines('| who | what |', '| --- | --- |', '| Ann | salad |', '| Bob | bread |')

/** A table stays a table: one head, and each row has a cell for each column. */
export const tables: readonly Case[] = [
  {
    name: 'each adds a column',
    base: withoutWhen,
    one: meal,
    other: lines(
      '| who | what | price |',
      '| --- | --- | --- |',
      '| Ann | salad | 5 |',
      '| Bob | bread | 3 |',
    ),
    is: [
      lines(
        '| who | what | when | price |',
        '| --- | --- | --- | --- |',
        '| Ann | salad | noon | 5 |',
        '| Bob | bread | six | 3 |',
      ),
      lines(
        '| who | what | price | when |',
        '| --- | --- | --- | --- |',
        '| Ann | salad | 5 | noon |',
        '| Bob | bread | 3 | six |',
      ),
    ],
  },
  {
    name: 'both add the same column, and each fills another cell of it',
    base: withoutWhen,
    one: meal.replace('six', ''),
    other: meal.replace('noon', ''),
    is: [meal],
  },
  {
    name: 'one adds a column before the others, one after them, in a table without outer bars',
    base: 'who | what\n--- | ---\nAnn | salad\n',
    one: 'nr | who | what\n--- | --- | ---\n1 | Ann | salad\n',
    other: 'who | what | price\n--- | --- | ---\nAnn | salad | 5\n',
    is: ['| nr | who | what | price |\n| --- | --- | --- | --- |\n| 1 | Ann | salad | 5 |\n'],
  },
  {
    name: 'one deletes a column, one changes a cell of it',
    base: meal,
    one: withoutWhen,
    other: meal.replace('noon', 'one'),
    is: [meal.replace('noon', 'one')],
  },
  {
    name: 'one deletes the middle column and changes a cell, one changes a cell of that column',
    base: meal,
    one: lines('| who | when |', '| --- | --- |', '| Ann | noon |', '| Bob | seven |'),
    other: meal.replace('salad', 'soup'),
    is: [meal.replace('salad', 'soup').replace('six', 'seven')],
  },
  {
    name: 'one deletes a column, one changes a cell of another',
    base: meal,
    one: withoutWhen,
    other: meal.replace('salad', 'soup'),
    is: [withoutWhen.replace('salad', 'soup')],
  },
  {
    name: 'one deletes a column, one adds a row with a cell for it',
    base: meal,
    one: withoutWhen,
    other: `${meal}| Eve | wine | ten |\n`,
    is: [`${meal}| Eve | wine | ten |\n`],
  },
  {
    name: 'one adds a column, one a row',
    base: withoutWhen,
    one: meal,
    other: `${withoutWhen}| Eve | wine |\n`,
    is: [`${meal}| Eve | wine |  |\n`],
  },
  {
    name: 'both add the same row, and one a column',
    base: withoutWhen.replace('| Bob | bread |\n', ''),
    one: meal,
    other: withoutWhen,
    is: [meal],
  },
  {
    name: 'one moves a column, one changes cells of it',
    base: meal,
    one: lines(
      '| who | when | what |',
      '| --- | --- | --- |',
      '| Ann | noon | salad |',
      '| Bob | six | bread |',
    ),
    other: meal.replace('salad', 'soup').replace('six', 'seven'),
    is: [
      lines(
        '| who | when | what |',
        '| --- | --- | --- |',
        '| Ann | noon | soup |',
        '| Bob | seven | bread |',
      ),
    ],
  },
  {
    name: 'each gives a column another name',
    base: withoutWhen,
    one: withoutWhen.replace('what', 'food').replace('who', 'guest'),
    other: withoutWhen.replace('what', 'dish'),
    is: [
      withoutWhen.replace('what', 'food').replace('who', 'guest'),
      withoutWhen.replace('what', 'dish').replace('who', 'guest'),
    ],
  },
  {
    name: 'each aligns a column in another way',
    base: withoutWhen,
    one: withoutWhen.replace('| --- |\n', '| ---: |\n'),
    other: withoutWhen.replace('| --- |\n', '| :---: |\n'),
    is: [
      withoutWhen.replace('| --- |\n', '| ---: |\n'),
      withoutWhen.replace('| --- |\n', '| :---: |\n'),
    ],
  },
  {
    name: 'one deletes a row, one changes a cell of it',
    base: withoutWhen,
    one: withoutWhen.replace('| Bob | bread |\n', ''),
    other: withoutWhen.replace('bread', 'rolls'),
    is: [withoutWhen.replace('bread', 'rolls')],
  },
  {
    name: 'one deletes a row, one puts spaces in so that the bars stand below each other',
    base: withoutWhen,
    one: withoutWhen.replace('| Bob | bread |\n', ''),
    other: withoutWhen.replace('| Bob | bread |', '| Bob  | bread  |'),
    is: [withoutWhen.replace('| Bob | bread |\n', '')],
  },
  {
    name: 'each adds a row before the sum, and to the sum',
    base: '| rent | 900 |\n| Sum | 900 |\n',
    one: '| rent | 900 |\n| food | 300 |\n| Sum | 1200 |\n',
    other: '| rent | 900 |\n| bus | 50 |\n| Sum | 950 |\n',
    is: [
      '| rent | 900 |\n| food | 300 |\n| bus | 50 |\n| Sum | 1200 |\n| Sum | 950 |\n',
      '| rent | 900 |\n| bus | 50 |\n| food | 300 |\n| Sum | 950 |\n| Sum | 1200 |\n',
    ],
  },
  {
    name: 'each writes a table',
    base: 'Costs:\n',
    one: `Costs:\n\n${withoutWhen}`,
    other: `Costs:\n\n${meal.replaceAll('n', 'm')}`,
    is: [
      `Costs:\n\n${withoutWhen}\n${meal.replaceAll('n', 'm')}`,
      `Costs:\n\n${meal.replaceAll('n', 'm')}\n${withoutWhen}`,
    ],
  },
  {
    name: 'one makes a list of a table, one adds a row',
    base: '| who | what |\n| --- | --- |\n| Ann | salad |\n',
    one: '- Ann: salad\n',
    other: '| who | what |\n| --- | --- |\n| Ann | salad |\n| Eve | wine |\n',
    is: [
      '- Ann: salad\n\n| who | what |\n| --- | --- |\n| Ann | salad |\n| Eve | wine |\n',
      '| who | what |\n| --- | --- |\n| Ann | salad |\n| Eve | wine |\n\n- Ann: salad\n',
    ],
  },
]
