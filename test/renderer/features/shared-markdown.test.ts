/** Whoever reads a shared Markdown file gets the text that the preview showed. */
import { execFileSync } from 'node:child_process'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { escapeSigns } from '../../../src-renderer/features/share/markdown-signs.ts'
import { parseHtml } from '../../../src-shared/html/dom.ts'
import { elementToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { isInstalled } from '../../support/skipping.ts'
import { cases } from '../../support/volume.ts'
import { provideDom } from '../markdown/dom.ts'
import { share } from './shared-notes.ts'

provideDom()

const starts = '5.|12.|3)|a)|c.|iv.|(1)|(b)|-|+|*|>|#|##|:|---|===|[x]|[1]:|Rye'.split('|')
const words = [
  ...'April <b> &amp; ![not](img) 100%% ==so== *a* _b_ `c` ~~d~~ $5 x$ 10^3^ @home'.split(' '),
  ...'C:\\ a|b [[Rye]] [^1] {.x} --force #1 # ! 3.14 <!-- --> R&D snake_case (see) 5.'.split(' '),
]
/** The ways in which a note says that a sign is only text, and other things that cut a line into several nodes. */
const spellings = [
  (text: string) => text.replace(/[^a-z\d]/gi, '\\$&'),
  (text: string) => text.replace(/[^a-z\d]/gi, (sign) => `&#${sign.charCodeAt(0)};`),
  (text: string) => text.replace(/./g, (sign) => `<span>&#${sign.charCodeAt(0)};</span>`),
]
const spelled = (texts: readonly string[]) =>
  fc.tuple(fc.constantFrom(...texts), fc.constantFrom(...spellings)).map(([text, as]) => as(text))
const word = fc
  .tuple(spelled(words), fc.constantFrom('', '', '', '**', '*'))
  .map(([text, emphasis]) => emphasis + text + emphasis)
const line = fc
  .tuple(spelled(starts), fc.array(word, { maxLength: 3 }))
  .map(([start, rest]) => [start, ...rest].join(' '))
const block = fc.oneof(
  line,
  fc.tuple(line, line).map((lines) => lines.join('\n')),
  fc.tuple(fc.constantFrom('> ', '- ', '### '), line).map((parts) => parts.join('')),
  fc.tuple(line, line).map(([one, other]) => `| Rye | Oats |\n|---|---|\n| ${one} | ${other} |`),
)

/** The text of each part between two level-2 headings. A list's numbers are not in it, so a number that became one is missed. */
function partsOf(html: string): readonly string[] {
  return html
    .split(/<h2\b.*?<\/h2>/s)
    .slice(1)
    .map((part) => (parseHtml(part).textContent ?? '').replace(/\s+/g, ''))
}

async function previewOf(text: string): Promise<string> {
  return (await share({ Note: text }, ['Note'])).pages[0].element.innerHTML
}

const readers = ['commonmark+pipe_tables', 'markdown', 'Quire']

test.for(readers)('%s reads the text of the preview', async (reader, { skip }) => {
  skip(reader !== 'Quire' && !isInstalled('pandoc', '-v'), 'pandoc is not installed')
  const blocks = [
    '5\\. April\n\n12\\. Mai\n\n24\\. Juni',
    'a) Rye\n\nb) Oats\n\na) Rye\n\n(1) Rye\n\n(3) Oats',
    '100\\%% sure and 50\\%% off, \\<b> \\&amp;',
    '**(a)**[[Rye]] and [[Rye]]*“b”*',
    ...(await fc.sample(block, cases(100))),
  ]
  const note = blocks.map((each) => `## Part\n\n${each}`).join('\n\n')
  const page = (await share({ Note: note }, ['Note'])).pages[0].element
  const shown = partsOf(page.innerHTML)
  escapeSigns(page)
  const file = elementToMarkdown(page)
  const html =
    reader === 'Quire'
      ? await previewOf(file)
      : execFileSync('pandoc', [`--from=${reader}`, '--to=html'], { input: file, encoding: 'utf8' })
  expect(shown).toHaveLength(blocks.length)
  expect(partsOf(html)).toEqual(shown)
})
