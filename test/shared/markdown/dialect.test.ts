import { TreeFragment } from '@lezer/common'
import { parser } from '@lezer/markdown'
import { expect, test } from 'vitest'
import { dialect } from '../../../src-shared/markdown/dialect.ts'
import { withoutOpeningLines } from '../../../src-shared/markdown/fragments.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'

const editorParser = parser.configure(dialect)

function sources(text: string, name: string) {
  const found: string[] = []
  parseMarkdown(text).iterate({
    enter: (node) => void (node.name === name && found.push(text.slice(node.from, node.to))),
  })
  return found
}

test.each([
  ['[[__init__]]', 'Paragraph(WikiLink(WikiMark,WikiTarget,WikiMark))'],
  [
    '![[a#b\\|c]]',
    'Paragraph(WikiEmbed(WikiMark,WikiTarget,WikiSubpath,WikiMark,WikiLabel,WikiMark))',
  ],
  ['#a/b ==c==', 'Paragraph(Hashtag(HashtagMark),Highlight(HighlightMark,HighlightMark))'],
  ['a %%#b c%%', 'Paragraph(PercentComment(PercentCommentMark,PercentCommentMark))'],
  [
    '%%\n\n#a\n%%',
    'PercentCommentBlock(PercentCommentMark,Hashtag(HashtagMark),PercentCommentMark)',
  ],
  [
    '$a$ $$b$$',
    'Paragraph(InlineMath(MathMark,MathText,MathMark),DisplayMath(MathMark,MathText,MathMark))',
  ],
  ['$$a$$', 'MathBlock(MathMark,MathText,MathMark)'],
  ['a\n$$\n- b\n$$', 'Paragraph,MathBlock(MathMark,MathText,MathMark)'],
  [
    '> $$\n> a\n> $$',
    'Blockquote(QuoteMark,MathBlock(MathMark,QuoteMark,MathText,QuoteMark,MathMark))',
  ],
  ['$$\n\n# a', 'Paragraph,ATXHeading1(HeaderMark)'],
  ['$5 and $8', 'Paragraph'],
  [
    'a[^1]^[b]',
    'Paragraph(FootnoteReference(FootnoteMark,FootnoteLabel,FootnoteMark),InlineFootnote(FootnoteMark,FootnoteMark))',
  ],
  [
    '[^1]: a\n\n    b\n\nc',
    'FootnoteDefinition(FootnoteMark,FootnoteLabel,FootnoteMark,Paragraph,Paragraph),Paragraph',
  ],
  [
    '> [!tip]- A\n> b',
    'Blockquote(QuoteMark,CalloutHeader(CalloutMark,CalloutType,CalloutMark,CalloutFold,CalloutTitle),QuoteMark,Paragraph)',
  ],
  ['a ^b-1', 'Paragraph(BlockId(BlockIdMark))'],
  [
    '---\na: b\n---\nc',
    'FrontMatter(FrontMatterMark,FrontMatterContent,FrontMatterMark),Paragraph',
  ],
  [
    '- [?] a\n- [ ]',
    'BulletList(ListItem(ListMark,Task(TaskMarker)),ListItem(ListMark,Task(TaskMarker)))',
  ],
  ['[a [b] c](d)', 'Paragraph(Link(LinkMark,LinkMark,LinkMark,URL,LinkMark))'],
])('parses %j, also with CR LF', (text, tree) => {
  expect(String(editorParser.parse(text))).toBe(`Document(${tree})`)
  expect(String(parseMarkdown(text))).toBe(`Document(${tree})`)
  expect(String(parseMarkdown(`${text}\n`.replaceAll('\n', '\r\n')))).toBe(`Document(${tree})`)
})

test('only the first line of a quote makes it a callout', () => {
  expect(sources('> a\n>\n> [!tip]\n> > [!note] b', 'CalloutHeader')).toEqual(['[!note] b'])
})

test('the innermost brackets make the wiki link', () => {
  expect(sources('[[a [[b]] [[[c]]] [[d [e]]] [[ ]]', 'WikiLink')).toEqual([
    '[[b]]',
    '[[c]]',
    '[[d [e]]]',
  ])
})

const filler = 'more: words\n\n'.repeat(60)

test.each([
  ['closes maths', `$$\n\n${filler}`, '$$', ''],
  ['closes a comment', `%%\n\n${filler}`, '%%', ''],
  ['closes front matter', `---\nkey: value\n\n${filler}`, '---', ''],
  ['spoils the end of maths', `a\n$$\n${filler}$$`, 'x', '\n'],
  ['puts a quote above a callout', filler, '> a\n', `> [!tip] b\n\n${filler}`],
])('after typing that %s, the incremental parse equals a whole one', (_what, head, typed, tail) => {
  const before = head + tail
  const after = head + typed + tail
  const at = head.length
  const change = { fromA: at, toA: at, fromB: at, toB: at + typed.length }
  const old = editorParser.parse(before)
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(old), [change])
  const read = (from: number, to?: number) => after.slice(from, to)
  const input = { length: after.length, lineChunks: false, chunk: read, read }
  const tree = editorParser.parse(after, withoutOpeningLines(input, fragments))
  expect(String(tree)).toBe(String(editorParser.parse(after)))
  expect(String(tree)).not.toBe(String(old))
})

test.each([
  ['---', ['---']],
  ['-----  \r', [expect.stringContaining('-----')]],
  ['===', []],
  ['--', []],
])('a table directly above %j stays a table', (line, rules) => {
  for (const table of ['| a | b |\n|---|---|', '| a | b |\n|---|---|\n| 1 | 2 |']) {
    const text = `${table}\n${line}\nMore`
    expect(sources(text, 'Table')).toEqual([table])
    expect(sources(text, 'HorizontalRule')).toEqual(rules)
    expect(sources(text.replace(/^(?=.)/gm, '> '), 'Table')).toHaveLength(1)
  }
  expect(String(parseMarkdown(`a | b\n${line}\n`))).toContain('SetextHeading')
})
