import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'

const header = 'CalloutHeader(CalloutMark,CalloutType)'

test.each([
  ['```ad-note\na\n```\nb', `CalloutFence(${header},Paragraph,CodeMark),Paragraph`],
  ['```ad-note\n```', `CalloutFence(${header},CodeMark)`],
  [
    '~~~ ad-tip\r\n- a\r\n~~~\r\n',
    `CalloutFence(${header},BulletList(ListItem(ListMark,Paragraph)),CodeMark)`,
  ],
  [
    '````ad-note\n```js\na\n```\n````',
    `CalloutFence(${header},FencedCode(CodeMark,CodeInfo,CodeText,CodeMark),CodeMark)`,
  ],
  [
    '```ad-tip\ntitle: A\nicon: b\ncollapse: open\n```',
    'CalloutFence(CalloutHeader(CalloutMark,CalloutType,CalloutMark,CalloutTitle,CalloutMark,CalloutMark,CalloutFold),CodeMark)',
  ],
  ['```ad-note\n\ntitle: a', `CalloutFence(${header},Paragraph)`],
  ['```ada\na\n```', 'FencedCode(CodeMark,CodeInfo,CodeText,CodeMark)'],
])('%j is parsed', (text, tree) => {
  expect(String(parseMarkdown(text))).toBe(`Document(${tree})`)
})

test('its links count, and its options are no words', () => {
  const text = '```ad-tip\ntitle: Ask [[Mira]]\ncollapse: closed\n**See** ![[a.png]]\n```'
  expect(linksOf(text).map(({ path }) => path)).toEqual(['Mira', 'a.png'])
  expect(plainTextOf(text)).toBe('\nAsk Mira\n\nSee \n')
  expect(derivedTitle('```ad-note\ntitle: Plan\nText\n```')).toBe('Plan')
})

test('a nested callout has its own title', () => {
  const outer = parseMarkdown('````ad-note\n```ad-tip\ntitle: Inner\n```\n````').topNode.firstChild
  const titled = [outer, outer?.getChild('CalloutFence')].map(
    (fence) => fence?.firstChild?.getChild('CalloutTitle') !== null,
  )
  expect(titled).toEqual([false, true])
})

test('what follows it is parsed as after a block of code', async () => {
  const lines = [
    'a',
    '',
    '- b',
    '  c',
    '> d',
    '| e |\n|---|',
    '$$',
    '<div>',
    '~~~',
    'title: f',
    '%%',
  ]
  const blocksAfter = (text: string) => {
    const from = text.indexOf('# After')
    const found: string[] = []
    parseMarkdown(text).iterate({
      from,
      enter: (node) =>
        void (node.from >= from && found.push(`${node.name} ${node.from}-${node.to}`)),
    })
    return found
  }
  const margins = fc.constantFrom(['', ''], ['> ', '> '], ['- ', '  '])
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...lines)), margins, (inner, [first, margin]) => {
      const text = (name: string) =>
        first +
        [`\`\`\`${name}`, ...inner, '```', '# After', '$$']
          .join('\n')
          .replaceAll('\n', `\n${margin}`)
      expect(blocksAfter(text('ad-note'))).toEqual(blocksAfter(text('ad_note')))
    }),
  )
})

test('lines that both sides add stay inside it', () => {
  const note = (...items: string[]) => `\`\`\`ad-note\n${items.join('\n')}\n\`\`\`\n\nEnd\n`
  const { text } = merge(note('- tea'), note('- tea', '- milk'), note('- tea', '- bread'))
  expect(text).toBe(note('- tea', '- milk', '- bread'))
})
