import type { Case } from './everyday.ts'

/** Lines that one side splits or joins. */
export const splits: readonly Case[] = [
  {
    name: 'one moves two lines, one makes one line of them',
    base: 'Call Ann\nand Bob\nThe lake was cold that day but we swam.\n',
    one: 'The lake was cold that day but we swam.\nCall Ann\nand Bob\n',
    other: 'Call Ann and Bob\nThe lake was cold that day but we swam.\n',
    is: ['The lake was cold that day but we swam.\nCall Ann and Bob\n'],
  },
  {
    name: 'one writes at the end of a line, one takes out the beginning of the next',
    base: 'Write to Ann\nor Bob about the trip\n',
    one: 'Write to Ann today\nor Bob about the trip\n',
    other: 'Write to Ann about the trip\n',
    is: ['Write to Ann today about the trip\n'],
  },
  {
    name: 'one takes out two lines of a sentence, one writes into the second',
    base: 'Call Ann\nor Bob\nor Tom about the trip\n',
    one: 'Call Ann about the trip\n',
    other: 'Call Ann\nor Bob\nor little Tom about the trip\n',
    is: ['Call Ann or little Tom about the trip\n'],
  },
  {
    name: 'one moves a line into a line that it splits, one changes the moved line',
    base: 'Pack the tent and the stove\nThe lake was cold that day\nBuy 6 eggs\n',
    one: 'Pack the tent\nBuy 6 eggs\nand the stove\nThe lake was cold that day\n',
    other: 'Pack the tent and the stove\nThe lake was cold that day\nBuy 8 eggs\n',
    is: ['Pack the tent\nBuy 8 eggs\nand the stove\nThe lake was cold that day\n'],
  },
  {
    name: 'one moves a line away and joins its neighbours, one changes the moved line',
    base: 'Pack the tent\nBuy 6 eggs\nand the stove\nThe lake was cold that day\n',
    one: 'Pack the tent and the stove\nThe lake was cold that day\nBuy 6 eggs\n',
    other: 'Pack the tent\nBuy 8 eggs\nand the stove\nThe lake was cold that day\n',
    is: ['Pack the tent and the stove\nThe lake was cold that day\nBuy 8 eggs\n'],
  },
  {
    name: 'one moves a line into a line that it splits, one changes the shorter part',
    base: 'Pack the tent and the stove\nThe lake was cold that day\nBuy 6 eggs\n',
    one: 'Pack the tent\nBuy 6 eggs\nand the stove\nThe lake was cold that day\n',
    other: 'Pack the tent and the lamp\nThe lake was cold that day\nBuy 6 eggs\n',
    is: ['Pack the tent\nBuy 6 eggs\nand the lamp\nThe lake was cold that day\n'],
  },
  {
    name: 'one takes out two lines and joins the rest, one adds a line between them',
    base: 'We meet\nat the old station\nwith all the bags\nand leave at noon\n',
    one: 'We meet and leave at noon\n',
    other: 'We meet\nat the old station\nnear Leeds\nwith all the bags\nand leave at noon\n',
    is: ['We meet and leave at noon\nnear Leeds\n', 'near Leeds\nWe meet and leave at noon\n'],
  },
  {
    name: 'one takes out two lines of a sentence, one adds a line between them',
    base: 'Call Ann\nor Bob\nor Tom about the trip\n',
    one: 'Call Ann about the trip\n',
    other: 'Call Ann\nor Bob\nmaybe Eve\nor Tom about the trip\n',
    is: ['Call Ann about the trip\nmaybe Eve\n', 'maybe Eve\nCall Ann about the trip\n'],
  },
]
