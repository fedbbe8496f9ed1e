import { expect, test } from 'vitest'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { deepMarksLengthMax, lineMarksMin } from '../../../src-shared/markdown/nesting.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'

/** Code with this much of deep marks, which count like any others and are quick to parse. */
function using(length: number): string {
  const line = (deep: number) => `${'>'.repeat(lineMarksMin + deep)}\n`
  return `~~~\n${line(100).repeat(Math.floor(length / 100))}${line(length % 100)}~~~\n\n`
}

function depthAtEnd(text: string): number {
  let depth = 0
  for (let node = parseMarkdown(text).resolveInner(text.length, -1); node; node = node.parent)
    if (node.name === 'Blockquote' || node.name === 'ListItem') depth++
  return depth
}

test.each(['>', '- ', '* ', '1. '])('marks such as "%s" nest up to the limit', (mark) => {
  const line = `${mark.repeat(lineMarksMin + 2)}word`
  const left = deepMarksLengthMax - 2 * mark.length
  expect(depthAtEnd(using(left) + line)).toBe(lineMarksMin + 2)
  expect(depthAtEnd(using(left + 1) + line)).toBe(lineMarksMin)
})

test.each(['>', '> ', '- ', '1) ', '> - '])(
  'beyond the limit, no text is lost behind "%s"',
  (mark) => {
    const marks = mark.repeat(15)
    const text = `${using(deepMarksLengthMax)}${marks}plum ![[a.png]] #food [b][c]\n\n${marks}[c]: d.pdf\n`
    expect(linksOf(text).map(({ path }) => path)).toEqual(['a.png', 'd.pdf'])
    expect(tagsOf(text).map(({ name }) => name)).toEqual(['food'])
    expect(plainTextOf(text)).toContain(`${mark.repeat(10)}plum`)
  },
)
