/** Random notes in which each word says whether it stands in a comment. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { cases } from '../../support/volume.ts'
import { commentsOf } from './comment-spans.ts'

/** Each `W` is a run of words, in which a comment can begin or end. `V` is a word where none can. */
const blocks = [
  'W',
  'W\nW',
  '**V** W [V](https://example.org) `V %%`',
  '# W',
  'W\n===',
  '- W\n- W\n- W',
  '1. W\n2. W',
  '- [ ] W\n- [x] W',
  '* W\n    * W\n    * W\n* W',
  '+ W\n\n  W\n\n+ W',
  '> W\n> W\n>\n> W',
  '> - W\n> - W\n>\n> > W',
  '> [!tip] W\n> W',
  '| W | W |\n|---|---|\n| W | W |\n| W | W |',
  '```\nV %% <!--\n```',
  '$$\nV %% -->\n$$',
  '<div>\nW\n</div>',
  '***',
]

const run = fc.record({
  sign: fc.constantFrom('', '', '%%', '<!--'),
  hasBefore: fc.boolean(),
  hasAfter: fc.boolean(),
  isShort: fc.boolean(),
})

const notes = fc
  .record({
    parts: fc.array(fc.constantFrom(...blocks), { minLength: 1, maxLength: 6 }),
    runs: fc.array(run, { minLength: 40, maxLength: 40 }),
    lineEnd: fc.constantFrom('\n', '\r\n'),
  })
  .map(({ parts, runs, lineEnd }) => {
    let closing = ''
    let count = 0
    let at = 0
    const word = () => `${closing === '' ? 'kept' : 'secret'}${count++}x`
    const close = () => {
      const sign = closing
      closing = ''
      return sign
    }
    const words = () => {
      const { sign, hasBefore, hasAfter, isShort } = runs[at++ % runs.length]
      if (sign === '') return word()
      const made = hasBefore ? [word()] : []
      if (closing === '') {
        closing = sign === '%%' ? '%%' : '-->'
        made.push(sign, word())
        if (isShort) made.push(close())
      } else made.push(word(), close())
      return [...made, ...(hasAfter ? [word()] : [])].join(' ')
    }
    const body = parts.join('\n\n').replace(/[WV]/g, (each) => (each === 'W' ? words() : word()))
    const end = closing === '' ? '' : `\n\n${word()} ${close()}`
    return `${body}${end}\n`.replaceAll('\n', lineEnd)
  })

/** The words of a text, without those that the grammar hides, each with the kind of block that it is in. */
function shownWords(text: string): Map<string, string> {
  const tree = parseMarkdown(text)
  const shown = new Map<string, string>()
  for (const { 0: word, index } of text.matchAll(/(?:kept|secret)\d+x/g)) {
    const names = []
    for (let node = tree.resolveInner(index, 1); node.parent; node = node.parent)
      names.push(node.name)
    if (!names.some((name) => /^(?:PercentComment|Comment$)/.test(name)))
      shown.set(word, names.join(' '))
  }
  return shown
}

/**
 * The grammar pairs a comment's last sign with a later one in the same paragraph, takes a sign in code for the end of a block, or reads
 * the items below a comment as code.
 */
function isReadOtherwise(text: string): boolean {
  const shown = shownWords(text)
  const hidesKept = text.match(/kept\d+x/g)?.some((word) => !shown.has(word)) ?? false
  let hasOtherCode = false
  parseMarkdown(text).iterate({
    enter: ({ name, from, to }) => {
      if (name === 'CodeBlock') hasOtherCode = true
      if (name.endsWith('CommentBlock')) hasOtherCode ||= /`|\$\$/.test(text.slice(from, to))
    },
  })
  return hidesKept || hasOtherCode
}

test('no word of a comment is left, every other word is, and none has changed its kind of block', async () => {
  await fc.assert(
    fc.property(notes, (note) => {
      fc.pre(!isReadOtherwise(note))
      const { text, omitted } = withoutComments(note)
      const after = shownWords(text)
      expect(text).not.toContain('secret')
      expect([...after.keys()]).toEqual(note.match(/kept\d+x/g) ?? [])
      expect(omitted.flatMap((each) => each.text.match(/secret\d+x/g) ?? [])).toEqual(
        note.match(/secret\d+x/g) ?? [],
      )
      expect(commentsOf(text)).toEqual([])
      expect(text).not.toMatch(/^[\s>]*(?:[-+*]|\d\.)(?: \[.\])?[ \r]*$/m)
      const kind = (names = '') => names.match(/Heading|Code\w*|Table\b|Math/g)?.at(-1)
      const before = shownWords(note)
      for (const [word, names] of after) {
        // An HTML comment at the start of a line hides from the grammar what the lines below it are.
        const isTrusted = !/^[\s>]*(?:[-+*] |\d\. )?<!--/m.test(note)
        if (isTrusted && !/^[\s>]*%%/m.test(note))
          expect(kind(names), word).toBe(kind(before.get(word)))
      }
    }),
    cases(1_000),
  )
})

test('whatever the signs, a word that the grammar hides is not left, and none is lost unlisted', async () => {
  const pieces = [
    '%%',
    '<!--',
    '-->',
    '\n',
    '\n\n',
    ' ',
    '- ',
    '> ',
    '    ',
    '|',
    '`',
    '*',
    '# ',
    '5',
    '\\',
    'W',
    'W',
    'W',
    '\n|-|-|\n',
    '<div>',
    '[',
    '](u)',
  ]
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 40, size: 'max' }), (chosen) => {
      let count = 0
      const note = chosen.join('').replace(/W/g, () => `kept${count++}x`)
      const { text, omitted } = withoutComments(note)
      const wordsOf = (source: string) => source.match(/kept\d+x/g) ?? []
      const gone = new Set(omitted.flatMap((each) => wordsOf(each.text)))
      expect(wordsOf(text)).toEqual(wordsOf(note).filter((word) => !gone.has(word)))
      const shown = shownWords(note)
      expect(wordsOf(text).filter((word) => !shown.has(word))).toEqual([])
    }),
    cases(2_000),
  )
})
