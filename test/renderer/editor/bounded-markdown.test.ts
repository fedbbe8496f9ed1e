import { DocInput, ensureSyntaxTree, LanguageDescription, language } from '@codemirror/language'
import { languages } from '@codemirror/language-data'
import { EditorState } from '@codemirror/state'
import { type SyntaxNode, TreeFragment } from '@lezer/common'
import { expect, test } from 'vitest'
import {
  blockLengthMax,
  boundedMarkdown,
  coloredLengthMax,
  coloredLinesMax,
  lineLengthMax,
  linesMax,
  nestingMax,
  paragraphLengthMax,
} from '../../../src-renderer/editor/bounded-markdown.ts'
import { codeLineLengthMax, coloredLanguages } from '../../../src-renderer/editor/code-colors.ts'

/** Names of the nodes around a place, from the inside out. */
function around(doc: string, at: number): string[] {
  const extensions = [boundedMarkdown(), EditorState.lineSeparator.of('\n')]
  const state = EditorState.create({ doc, extensions })
  const names: string[] = []
  let node: SyntaxNode | null | undefined = ensureSyntaxTree(
    state,
    doc.length,
    10_000,
  )?.resolveInner(at, 1)
  for (; node; node = node.parent) names.push(node.name)
  return names
}

test('a line above the limit is plain text, and the lines around it are still Markdown', () => {
  const atLimit = `*${'x'.repeat(lineLengthMax - 2)}*`
  expect(around(atLimit, 5)).toContain('Emphasis')
  const doc = `# One\n\nbefore it *a*\n*${'x'.repeat(lineLengthMax)}*\n*b* after it\n\n## Two\n`
  expect(around(doc, 3)).toContain('ATXHeading1')
  expect(around(doc, doc.indexOf('*a*') + 1)).toContain('Emphasis')
  expect(around(doc, 1_000)).toEqual(['Paragraph', 'Document'])
  expect(around(doc, doc.indexOf('*b*') + 1)).toContain('Emphasis')
  expect(around(doc, doc.indexOf('Two'))).toContain('ATXHeading2')
})

test('a paragraph ends before the line that would take it beyond the limit', () => {
  const withLine = (length: number) => `*a\n${'x'.repeat(length)}*`
  expect(around(withLine(paragraphLengthMax - 3), 10)).toContain('Emphasis')
  expect(around(withLine(paragraphLengthMax - 2), 10)).not.toContain('Emphasis')
})

test('content nested too deeply is plain text', () => {
  const doc = `${'> '.repeat(1_000)}x\n\n# After\n`
  expect(around(doc, 1_500).filter((name) => name === 'Blockquote')).toHaveLength(nestingMax)
  expect(around(doc, doc.indexOf('After'))).toContain('ATXHeading1')
})

test('a note of more than `linesMax` lines is plain, until it is short enough again', () => {
  const doc = `*a*${'\n'.repeat(linesMax)}`
  const state = EditorState.create({ doc, extensions: [boundedMarkdown()] })
  expect(String(ensureSyntaxTree(state, doc.length))).toBe('Document')
  const shorter = state.update({ changes: { from: 3, to: 4 } }).state
  expect(String(ensureSyntaxTree(shorter, shorter.doc.length, 10_000))).toContain('Emphasis')
})

test.each(['>>', '> - ', '  1. * '])('a line that begins with %j counts twice', (marks) => {
  const doc = `*a*${`\n${marks}b`.repeat(linesMax / 2 - 1)}\n`
  expect(around(doc, 1)).toContain('Emphasis')
  expect(around(`${doc}\n`, 1)).toEqual(['Document'])
})

test('a typed mark counts towards `linesMax`, and no longer once it is deleted', () => {
  const doc = `*a*${'\n'.repeat(linesMax - 1)}> b`
  const from = doc.indexOf('>')
  const before = EditorState.create({ doc, extensions: [boundedMarkdown()] })
  const typed = before.update({ changes: { from, insert: '>' } }).state
  const deleted = typed.update({ changes: { from, to: from + 1 } }).state
  const isPlain = (state: EditorState) => String(ensureSyntaxTree(state, 3, 10_000)) === 'Document'
  expect([before, typed, deleted].map(isPlain)).toEqual([false, true, false])
})

test('code in a fence is code, with a long line in it too', () => {
  const doc = `\`\`\`\n# a\n${'x'.repeat(2 * lineLengthMax)}\n# b\n\`\`\`\n\n# c\n`
  expect(around(doc, doc.indexOf('# b') + 1)).toContain('FencedCode')
  expect(around(doc, doc.indexOf('# c') + 2)).toContain('ATXHeading1')
})

/** The name of the node at the start of a fence's code, once the language is loaded. */
async function inFence(name: string, code: string): Promise<string | undefined> {
  await LanguageDescription.matchLanguageName(languages, name)?.load()
  const opening = `~~~${name}\n`
  return around(`${opening}${code}\n~~~\n`, opening.length)[0]
}

test('code is highlighted unless one of its lines is above the limit', async () => {
  const withComment = (length: number) => `let a\n${'// a note'.padEnd(length)}`
  expect(await inFence('js', withComment(codeLineLengthMax))).toBe('let')
  expect(await inFence('js', withComment(codeLineLengthMax + 1))).toBe('CodeText')
})

test('code is highlighted unless the note has more than `coloredLinesMax` lines', async () => {
  const withLines = (lines: number) => `let a${'\n'.repeat(lines - 4)}`
  expect(await inFence('js', withLines(coloredLinesMax))).toBe('let')
  expect(await inFence('js', withLines(coloredLinesMax + 1))).toBe('CodeText')
})

test('only the listed languages are highlighted, and Markdown is none of them', async () => {
  expect(languages.map(({ name }) => name)).toEqual(expect.arrayContaining([...coloredLanguages]))
  expect(await inFence('bash', 'if true')).toBe('keyword')
  expect(await inFence('cobol', '       MOVE')).toBe('CodeText')
  expect(await inFence('markdown', '# a')).toBe('CodeText')
})

const prose = 'a line of words that somebody wrote, and then some more to fill it up\n'
const many = prose.repeat(Math.ceil((coloredLengthMax + 1) / prose.length))

test.each([
  '```\r\ncode\r\n```\r\n',
  '> ```\n> code\n>  ```\n',
  '1. ```\n   code\n    ```\n',
  '-\t```\n\tcode\n\t```\n',
  '> - > ```\n>   > code\n>   > ```\n',
])('the short fence %j is an ordinary one in a long note too', (fence) => {
  const doc = `${fence}\n# After\n\n${prose.repeat(2_000)}`
  expect(around(doc, doc.indexOf('code'))).toContain('FencedCode')
  expect(around(doc, doc.indexOf('After'))).toContain('ATXHeading1')
})

test.each([
  ['```js\r\n', '```\r\n'],
  ['```js\n', '```\n'],
  ['~~~~\n```\n', '```\n~~~~~ \n'],
])('a fence that begins with %j and is closed far below is code up to there', (begin, end) => {
  const code = prose.repeat(2_000)
  const doc = `before\n\n${begin}${code}# a\n\n${code}${end}# b\n\n*c*\n`
  expect(around(doc, doc.indexOf('# a') + 2)).toContain('LongCode')
  expect(around(doc, doc.indexOf('# b') + 2)).toContain('ATXHeading1')
  expect(around(doc, doc.indexOf('*c*') + 1)).toContain('Emphasis')
})

test.each([
  ['a fence', `\`\`\`\n${many}\`\`\`\n`],
  ['a fence that is never closed', `\`\`\`\n${many}`],
  ['a fence in a quote', `> \`\`\`\n${many.replaceAll('a line', '> a line')}`],
  ['indented code', many.replaceAll('a line', '    a line')],
  ['a comment', `<!--\n${many}-->\n`],
  ['HTML', `<div>\n${many}`],
  ['HTML with a line that only looks empty', `<div>\n>\n${many}`],
  ['a fence with an indented fence in it', `\`\`\`\n    \`\`\`\n${many}`],
  [
    'a fence in a quote with a quoted fence in it',
    `> \`\`\`\n> > \`\`\`\n${many.replaceAll('a line', '> a line')}`,
  ],
  [
    'a fence in a list with an indented fence in it',
    `- \`\`\`\n      \`\`\`\n${many.replaceAll('a line', '  a line')}`,
  ],
  [
    'HTML in a quote with a line that only looks empty',
    `> <div>\n> >\n${many.replaceAll('a line', '> a line')}`,
  ],
  ['HTML with CR LF', `<div>\r\n\r\n${many}`],
  ['a paragraph', many],
  ['a table', `| a |\n|---|\n${many.replaceAll(/.+/g, '| $& |')}`],
])('%s of any length is parsed in steps', (_, doc) => {
  const state = EditorState.create({ doc, extensions: [boundedMarkdown()] })
  const parser = state.facet(language)?.parser
  const parse = parser?.startParse(new DocInput(state.doc))
  let at = 0
  let longest = 0
  while (parse !== undefined && parse.advance() === null) {
    longest = Math.max(longest, parse.parsedPos - at)
    at = parse.parsedPos
  }
  expect(at).toBeGreaterThan(blockLengthMax)
  expect(longest).toBeLessThanOrEqual(blockLengthMax)
})

test('typing at the end of a long line does not rescan the line', () => {
  const doc = 'x'.repeat(500_000)
  const state = EditorState.create({ doc, extensions: [boundedMarkdown()] })
  const parser = state.facet(language)?.parser
  const tree = ensureSyntaxTree(state, doc.length, 10_000)
  if (parser === undefined || tree === null) throw new Error('it is parsed')
  let reads = 0
  class Counted extends DocInput {
    override read(from: number, to: number): string {
      reads++
      return super.read(from, to)
    }
  }
  const changed = { fromA: doc.length, toA: doc.length, fromB: doc.length, toB: doc.length + 1 }
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(tree), [changed])
  const parse = parser.startParse(
    new Counted(state.update({ changes: { from: doc.length, insert: 'y' } }).newDoc),
    fragments,
  )
  while (parse.advance() === null);
  expect(reads).toBeLessThan(1_000)
})
