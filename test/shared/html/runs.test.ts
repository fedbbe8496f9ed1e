/** However a word is cut into runs of one style, and whatever invisible markup lies around them, it is written as one run. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { cases } from '../../support/volume.ts'

const inside = (html: string, tag: string) => `<${tag}>${html}</${tag.split(' ')[0]}>`
const nothing = ['', '<!-- c -->', '<wbr>', '<a name="x"></a>', '<span><span></span></span>']

test.each([
  ['**', ['b', 'strong', 'span style="font-weight:700"']],
  ['*', ['i', 'em', 'font style="font-style:italic"']],
  ['***', ['span style="font-weight:700;font-style:italic"']],
  ['~~', ['s', 'del', 'span style="text-decoration:line-through"']],
  ['==', ['mark']],
  ['`', ['code']],
])('runs of %s', async (sign, tags) => {
  const run = fc.record({
    tag: fc.constantFrom(...tags),
    wrappers: fc.array(fc.constantFrom('span lang="en"', 'font color="red"'), { maxLength: 2 }),
    after: fc.constantFrom(...nothing),
  })
  await fc.assert(
    fc.property(fc.array(run, { minLength: 1, maxLength: 4 }), (runs) => {
      const html = runs.map(
        ({ tag, wrappers, after }) => [tag, ...wrappers].reduce(inside, 'a') + after,
      )
      expect(htmlToMarkdown(`<p>${html.join('')}</p>`)).toBe(sign + 'a'.repeat(runs.length) + sign)
    }),
    cases(50),
  )
})
