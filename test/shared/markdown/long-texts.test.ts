/** A long text is parsed with less memory. That changes nothing that is found in it. */
import type { Tree } from '@lezer/common'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { markedBlockLengthMax } from '../../../src-shared/markdown/long-blocks.ts'
import { bufferLengthMax } from '../../../src-shared/markdown/packing.ts'
import {
  parseAnew,
  parseMarkdown,
  unmarkedLengthMax,
  unpackedLengthMax,
} from '../../../src-shared/markdown/parse.ts'
import {
  markupBatchSize,
  plainTextOf,
  plainTextOfNode,
} from '../../../src-shared/markdown/plain-text.ts'
import { blockIdsOf, tasksOf } from '../../../src-shared/markdown/structure.ts'
import { wholeTableLengthMax } from '../../../src-shared/markdown/syntax/tables.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'
import { keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { cases } from '../../support/volume.ts'

const inline = [
  'plum ',
  '[[Plan]] ',
  '![[a.png|30]] ',
  '[b *c*](d.md) ',
  '#tag ',
  '**e** ',
  '`[[f]]` ',
  '<img src="g.png"> ',
  '&amp; ',
]
const leads = [
  '',
  '',
  '- ',
  '- [ ] ',
  '  - [x] ',
  '1. ',
  '> ',
  '> > - ',
  '    ',
  '# ',
  '[^1]: ',
  '| a | ',
]
const wholeLines = [
  '',
  '',
  '>',
  '-',
  '```',
  '> ```',
  '```ad-note',
  '|-|-|',
  '[ref]: h.md',
  '[ref] ^id',
  '<div>',
  '%%',
  '$$',
  '> [!note] i',
  '---',
]
const words = fc.array(fc.constantFrom(...inline), { maxLength: 4 }).map((all) => all.join(''))
const line = fc.oneof(
  fc.tuple(fc.constantFrom(...leads), words).map((parts) => parts.join('')),
  fc.constantFrom(...wholeLines),
)
/** A few lines, repeated over up to three buffers, perhaps all in one quote or item. */
const section = fc
  .tuple(
    fc.array(line, { minLength: 1, maxLength: 6 }),
    fc.constantFrom(['', ''], ['', '> '], ['- a\n', '  '], ['- a\n  > - b\n', '  >   ']),
    fc.integer({ min: 1, max: 3 * bufferLengthMax }),
  )
  .map(([lines, [start, indent], length]) => {
    const unit = lines.map((each) => `${indent}${each}\n`).join('')
    return start + unit.repeat(Math.ceil(length / unit.length))
  })

function nodesOf(tree: Tree): string {
  const nodes: string[] = []
  tree.iterate({
    enter: ({ name, from, to }) => void nodes.push(`${name} ${from} ${to} (`),
    leave: () => void nodes.push(')'),
  })
  return nodes.join('')
}

test('a packed tree has the same nodes, links, tags and tasks as a plain one', async () => {
  const text = fc.array(section, { minLength: 2, maxLength: 4 }).map((all) => all.join(''))
  const found = (source: string, isPacked: boolean) => {
    const tree = parseAnew(source, isPacked)
    const readers = [linksOf, tagsOf, blockIdsOf, keyedTasks]
    return nodesOf(tree) + JSON.stringify(readers.map((read) => read(source, () => tree)))
  }
  const isSame = (source: string) => found(source, true) === found(source, false)
  await fc.assert(fc.property(text, isSame), { ...cases(20), endOnFailure: true })
})

test.each(['>', '- ', '1.\t'])('the densest marks fit into a buffer: %j', (mark) => {
  const text = `${mark.repeat(60).trimEnd()}\n\n`.repeat(300)
  expect(nodesOf(parseAnew(text, true)) === nodesOf(parseAnew(text, false))).toBe(true)
})

test('a line of any length has the links and tags of its parts', async () => {
  const unit = fc
    .array(fc.constantFrom(...inline), { maxLength: 6 })
    .map((all) => `${all.join('')}[[Plan]] #tag `)
  const sources = (text: string) =>
    [linksOf, tagsOf].map((read) =>
      read(text)
        .map(({ from, to }) => text.slice(from, to))
        .join(''),
    )
  const property = fc.property(unit, (part) => {
    const count = Math.ceil(unpackedLengthMax / part.length) + 1
    const whole = sources(`a ${part.repeat(count)}`)
    return sources(`a ${part}`).every((found, at) => found.repeat(count) === whole[at])
  })
  await fc.assert(property, { ...cases(3), endOnFailure: true })
})

test('markup that is read in batches gives the same plain text', () => {
  const part = '> - [a **b**](c.md) ^[d *e*] <u>f</u>&amp;\n\n'
  const text = part.repeat(markupBatchSize / 4)
  const tree = parseMarkdown(text)
  const atOnce = plainTextOfNode(tree.topNode, (from, to) => text.slice(from, to))
  expect(plainTextOf(text, () => tree) === atOnce).toBe(true)
  expect(new TextMemo().plainText(text, () => tree) === atOnce).toBe(true)
})

test('far into quoted code the marks are text, and what follows it is read as usual', () => {
  const row = `> ${'[[code]]'.padEnd(61)}\n`
  const rows = markedBlockLengthMax / row.length
  const text = (count: number) => `> \`\`\`\n${row.repeat(count)}> \`\`\`\n> - [ ] [[Plan]]\n`
  expect(plainTextOf(text(rows - 1)).match(/>/g)).toBeNull()
  expect(plainTextOf(text(rows)).match(/>/g)).toHaveLength(1)
  expect(linksOf(text(rows + 9)).map(({ path }) => path)).toEqual(['Plan'])
  expect(tasksOf(text(rows + 9))).toHaveLength(1)
})

test('a table beyond `wholeTableLengthMax` is a paragraph, with its links', () => {
  const table = (length: number) => `|a|b|\n|-|-|\n|[[Plan\\|c]]|`.padEnd(length + 1, 'd')
  const blockOf = (text: string) => parseMarkdown(text).topNode.firstChild?.name
  expect(blockOf(table(wholeTableLengthMax))).toBe('Table')
  expect(blockOf(table(wholeTableLengthMax + 1))).toBe('Paragraph')
  expect(linksOf(table(wholeTableLengthMax + 1))).toMatchObject([{ path: 'Plan', label: 'c' }])
})

test('one long line of tags and addresses is parsed in chunks, and all are found', () => {
  const count = unpackedLengthMax / 8
  const text = `(${' #plum www.example.org'.repeat(count)} [[Plum jam]]`
  expect(tagsOf(text)).toHaveLength(count)
  expect(linksOf(text).at(-1).path).toBe('Plum jam')
})

test('in such a line, code with a space beyond `unmarkedLengthMax` is divided', () => {
  const tagsAfter = (length: number) =>
    tagsOf(`\`${'a'.repeat(length - 1)} #plum\`${' a'.repeat(unpackedLengthMax)}`).length
  expect([tagsAfter(unmarkedLengthMax), tagsAfter(unmarkedLengthMax + 1)]).toEqual([0, 1])
})
