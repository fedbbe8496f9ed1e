import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'

const line = (word: string, number: number) => `Ann wrote down ${word} ${number} for us\n`
const mergeWordAndNumber = (word: string) =>
  merge(line(word, 5), line(word, 6), line('room', 5), null)

const english =
  'January February March April May June July August September October November December'
const german = 'Januar Februar März Mai Juni Juli Oktober Dezember'
const short = 'Jan Feb Mar Apr Jun Jul Aug Sep Sept Oct Okt Nov Dec Dez march DEC Jan-Feb'

test.for(`${english} ${german} ${short}`.split(' '))(
  'one changes %s and the other the number after it: both versions stay',
  (month) => {
    const { text, conflicts } = mergeWordAndNumber(month)
    expect(text).toBe(line(month, 6) + line('room', 5))
    expect(conflicts).toHaveLength(1)
  },
)

test.for(['market', 'decks', 'Janet', 'mayor', 'junction', 'novel', 'octave', 'Maré', 'page'])(
  'one changes "%s", which is no month, and the other the number after it: both changes apply',
  (word) => {
    expect(mergeWordAndNumber(word).text).toBe(line('room', 6))
  },
)
