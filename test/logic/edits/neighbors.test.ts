/** Every path of an edit keeps lines with their neighbors [M4]. Carried edits are in `core/notes/carrying/one-merge.test.ts`. */
import { expect, test } from 'vitest'
import { rebaseEdit, rebaseFile } from '../../../src-main/logic/edits/rebase.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'

test.each([
  [
    '## Monday\n\nDentist\n',
    '## Tuesday\n\nDentist\n',
    '## Monday\n\nDoctor\n',
    '## Tuesday\n\nDoctor\n',
  ],
  [
    '- oak\n\n',
    '- oak\n![[oak.png]]\n\n',
    '- oak\n\n\n\n![[ash.png]]\n',
    '- oak\n![[oak.png]]\n\n\n\n![[ash.png]]\n',
  ],
])(
  'a live edit, an offline edit and a changed file give the same text: %j',
  (base, one, other, expected) => {
    for (const [screen, edited] of [
      [one, other],
      [other, one],
    ]) {
      const since = {
        base,
        changes: [diff(base, screen)],
        revs: { base: 1, over: [2, 2] },
        rewrites: [],
      } as const
      const results = [
        rebaseEdit(screen, edited, { ...since, kind: 'live' }),
        rebaseEdit(screen, edited, { ...since, kind: 'apart' }),
        rebaseFile(screen, { base, text: edited }, []),
      ]
      expect(results.map(({ changes }) => splice(screen, changes))).toEqual([
        expected,
        expected,
        expected,
      ])
    }
  },
)
