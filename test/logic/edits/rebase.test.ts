import fc from 'fast-check'
import { expect, test } from 'vitest'
import { rebaseEdit } from '../../../src-main/logic/edits/rebase.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'

/** The text after a script has sent `body` for `base`, just after the note became `screen`. */
function put(base: string, screen: string, body: string): string {
  const revs = { base: 1, over: [2, 2] } as const
  const since = { base, changes: [diff(base, screen)], kind: 'live', revs, rewrites: [] } as const
  return splice(screen, rebaseEdit(screen, body, since).changes)
}

test('a text that edits a sentence which was just removed brings the whole sentence back', () => {
  const sentence = 'The plumber comes at nine.'
  const edits = fc.constantFrom(['nine', 'ten'], ['The', 'Our'], ['comes', 'never comes'])
  const others = fc.array(fc.constantFrom('Intro.', 'Pay 15.', '- eggs'), { maxLength: 3 })
  fc.assert(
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
