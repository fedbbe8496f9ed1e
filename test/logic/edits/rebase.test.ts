import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { rebaseEdit } from '../../../src-main/logic/edits/rebase.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'

/** A script has sent `body` for `base`, just after the note became `screen`. */
function rebase(base: string, screen: string, body: string, kind = 'live') {
  const revs = { base: 1, over: [2, 2] } as const
  const since = { base, changes: [diff(base, screen)], kind, revs, rewrites: [] } as const
  return rebaseEdit(screen, body, since)
}

function put(base: string, screen: string, body: string): string {
  return splice(screen, rebase(base, screen, body).changes)
}

test('[D11] two texts from one revision keep each new word, and make none up', async () => {
  const word = fc.constantFrom(
    'Monday',
    'Tuesday',
    'Friday',
    'tea',
    'team',
    'Ann',
    'Anna',
    '5',
    '15',
    '50',
  )
  const edit = fc.record({
    at: fc.nat(5),
    removed: fc.nat(2),
    added: fc.array(word, { maxLength: 2 }),
  })
  const textOf = (words: string[]) => `Plan\n\n${words.join(' ')}\n`
  const wordsOf = (text: string) => text.match(/\w+/g)
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1, maxLength: 5 }), edit, edit, (words, one, other) => {
      const edits = [one, other]
      const base = textOf(words)
      const sides = edits.map(({ at, removed, added }) =>
        textOf(words.toSpliced(at, removed, ...added)),
      )
      const { changes, merged } = rebase(base, sides[0], sides[1])
      if (merged !== undefined) return
      const result = wordsOf(splice(sides[0], changes))
      const written = sides.flatMap(wordsOf)
      expect(result.filter((each) => !written.includes(each))).toEqual([])
      const added = written.filter((each) => !wordsOf(base).includes(each))
      expect(added.filter((each) => !result.includes(each))).toEqual([])
    }),
    cases(300),
  )
})

test('a text from the revision before a typed line keeps the words of that line together', async () => {
  const word = fc.constantFrom('tea', 'team', 'Ann', 'Anna', '2', '5', '15', '50', '2027-03-02')
  const line = fc.array(word, { minLength: 1, maxLength: 2 }).map((words) => words.join(' '))
  const noteOf = (lines: string[]) => `Plan\n${lines.map((each) => `- ${each}\n`).join('')}`
  await fc.assert(
    fc.property(line, fc.array(line, { minLength: 1, maxLength: 3 }), (typed, sent) => {
      const screen = noteOf([typed])
      const { changes } = rebase(noteOf([]), screen, noteOf(sent), 'own')
      const whole = new RegExp(` ${typed.replace(' ', '( .*)? ')}( |$)`, 'm')
      expect(splice(screen, changes)).toMatch(whole)
    }),
    cases(300),
  )
})

test('an invalid `base` fence elsewhere does not keep a valid one from merging', () => {
  const note = (limit: string) => `\`\`\`base\na: [\n\`\`\`\n\n\`\`\`base\na: 1\n${limit}\`\`\`\n`
  expect(put(note(''), note('limit: 5\n'), note('limit: 9\n'))).toBe(note('limit: 9\n'))
})

test('a text that edits a sentence which was just removed brings the whole sentence back', async () => {
  const sentence = 'The plumber comes at nine.'
  const edits = fc.constantFrom(['nine', 'ten'], ['The', 'Our'], ['comes', 'never comes'])
  const others = fc.array(fc.constantFrom('Intro.', 'Pay 15.', '- eggs'), { maxLength: 3 })
  await fc.assert(
    fc.property(others, others, edits, (above, below, [word, replacement]) => {
      const base = ['Plan', ...above, sentence, ...below].join('\n\n')
      const body = base.replace(word, replacement)
      expect(put(base, ['Plan', ...above, ...below].join('\n\n'), body)).toBe(body)
    }),
  )
})

test('an edit beside a removed sentence leaves it removed', () => {
  const base = 'Intro.\n\nThe plumber comes.\n\nEnd.'
  expect(put(base, 'Intro.\n\nEnd.', base.replace('End', 'Done'))).toBe('Intro.\n\nDone.')
})
