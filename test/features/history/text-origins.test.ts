import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { originPauseMsMax, textOrigins } from '../../../src-main/features/history/text-origins.ts'
import { movedLengthMin, rewordedLengthMax } from '../../../src-main/features/history/text-trace.ts'
import { effortMax } from '../../../src-shared/merging/diff.ts'
import { replacing, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { historyOfTexts, portsOf } from './versions.ts'

/** Each origin as its text, kind, revision, and the revision that moved it. */
async function originsIn(note: ReturnType<typeof historyOfTexts>, text = note.document.text) {
  const found = await textOrigins(portsOf(note), 'note', { from: 0, text })
  if (!found.ok) return found.error.kind
  return found.value.map(({ spans, kind, version, placed }) =>
    [
      spans.map(({ from, to }) => text.slice(from, to).trim()).join('|'),
      kind,
      version?.rev,
      placed?.rev,
    ].filter(Boolean),
  )
}

test('each part of a selection has the version that added it', async () => {
  const note = historyOfTexts([
    'Buy milk',
    'Buy oat milk',
    { text: 'Buy oat milk today', by: 'desktop' },
  ])
  expect(await originsIn(note)).toEqual([
    ['Buy|milk', 'created', 1],
    ['oat', 'added', 2],
    ['today', 'added', 3],
  ])
  expect(await originsIn(note, 'oat')).toEqual([['oat', 'added', 2]])
  expect(await originsIn(note, 'rice')).toBe('changed-meanwhile')
})

test('one device’s edits are one origin until it pauses', async () => {
  const typed = (afterMs: number) => historyOfTexts(['', 'a', { text: 'ab', afterMs }])
  expect(await originsIn(typed(originPauseMsMax))).toEqual([['ab', 'added', 3]])
  expect(await originsIn(typed(originPauseMsMax + 1))).toHaveLength(2)
})

test('moved and restored text keeps its origin, and names the version that placed it', async () => {
  const line = 'Call the plumber on Monday'
  const cut = historyOfTexts([
    'A\nB\n',
    `${line}\nA\nB\n`,
    'A\nB\n',
    'A\nB\nC\n',
    `A\nB\nC\n${line}\n`,
  ])
  expect(await originsIn(cut, line)).toEqual([[line, 'added', 2, 5]])
  const moved = historyOfTexts(['- tea\n- rye\n- jam\n', '- rye\n- jam\n- tea\n'])
  expect(await originsIn(moved, '- tea')).toEqual([['- tea', 'created', 1, 2]])
  const restored = historyOfTexts(['On', 'On Monday', 'On Friday', 'On Monday'])
  expect(await originsIn(restored, 'Monday')).toEqual([['Monday', 'added', 2, 4]])
})

test('short text that equals deleted text counts as new', async () => {
  const again = async (text: string) =>
    (await originsIn(historyOfTexts([`A ${text}`, 'A', `B\nA ${text}`]), text))[0][1]
  expect(await again('x'.repeat(movedLengthMin))).toBe('created')
  expect(await again('x'.repeat(movedLengthMin - 1))).toBe('added')
})

/** The origin of `words` after a program has sent `after` as one replacement of all of `before`. */
async function originAfterReplacing(before: string, after: string, words: string) {
  const note = historyOfTexts([before, after])
  const changes = replacing(before.length, 0, before.length, after)
  Object.assign(note.history.known.get(2), { changes, removed: before })
  return originsIn(note, words)
}

const diary = (days: number, drink: string) =>
  Array.from({ length: days }, (_, day) => `On day ${day} ${'we walked, '.repeat(20)}${drink}.`)

test.each([5, effortMax / 2, effortMax / 2 + 1])(
  'a program that changes a word in each of %i paragraphs is credited with only those words',
  async (days) => {
    const before = diary(days, 'tea').join('\n\n')
    const after = diary(days, 'rum').join('\n\n')
    expect(await originAfterReplacing(before, after, 'rum.\n\nOn day 2 we')).toEqual([
      ['rum', 'added', 2],
      ['.\n\nOn day 2 we', 'created', 1],
    ])
  },
)

test('a long note that a program has wrapped anew keeps its origin', async () => {
  const before = diary(200, 'tea').join('\n\n')
  const after = before.replace(/(.{60,70}) /g, '$1\n')
  expect(await originAfterReplacing(before, after, 'On day 99 we')).toEqual([
    ['On day 99 we', 'created', 1],
  ])
})

test('another long text is new, although it shares words with the old one', async () => {
  const before = diary(200, 'tea').join(' ')
  const after = before.replaceAll('we walked', 'they swam').replaceAll('tea', 'rum')
  expect(await originAfterReplacing(before, after, 'day 99')).toEqual([['day 99', 'added', 2]])
})

test('a replaced passage is compared word by word up to `rewordedLengthMax`', async () => {
  const origin = (length: number) => {
    const middle = ' kept '.padEnd(length - 2, '.')
    return originAfterReplacing(`a${middle}b`, `c${middle}d`, 'kept')
  }
  expect(await origin(rewordedLengthMax)).toEqual([['kept', 'created', 1]])
  expect(await origin(rewordedLengthMax + 1)).toEqual([['kept', 'added', 2]])
})

test('text is not credited to a version that may not have added it', async () => {
  const texts = ['one', 'one two', 'one two three']
  expect((await originsIn(historyOfTexts(texts, 2)))[0]).toEqual(['one two', 'older', 2])
  const partial = historyOfTexts(texts)
  partial.history.known.delete(2)
  expect((await originsIn(partial))[0]).toEqual(['one two', 'unavailable'])
  const imported = historyOfTexts(texts)
  imported.history.isImported = true
  expect((await originsIn(imported))[0]).toEqual(['one', 'imported', 1])
  const pending = historyOfTexts(['one'])
  pending.document.text = 'one more'
  pending.document.pending.commands.push({
    kind: 'note.change',
    changes: replacing(3, 3, 3, ' more'),
  })
  expect(await originsIn(pending)).toEqual([
    ['one', 'created', 1],
    ['more', 'pending'],
  ])
})

test('every character is traced to the revision that added it', async () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3), fc.nat(6)), { maxLength: 12 })
  await fc.assert(
    fc.property(edits, async (steps) => {
      // The letter names its revision.
      const texts = ['一一一一']
      for (const [position, removed, added] of steps) {
        const text = texts.at(-1)
        const from = position % (text.length + 1)
        const insert = String.fromCharCode(0x4e00 + texts.length).repeat(added)
        texts.push(
          splice(text, replacing(text.length, from, Math.min(text.length, from + removed), insert)),
        )
      }
      fc.pre(texts.at(-1) !== '')
      const origins = await originsIn(historyOfTexts(texts))
      const letters = origins.map(([text]) => text.replaceAll('|', ''))
      expect(letters.join('')).toHaveLength(texts.at(-1).length)
      expect(letters).toEqual(
        origins.map(([, , rev], at) =>
          String.fromCharCode(0x4dff + rev).repeat(letters[at].length),
        ),
      )
    }),
  )
})
