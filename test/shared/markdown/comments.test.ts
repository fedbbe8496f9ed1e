import { describe, expect, test } from 'vitest'
import { anchoredText } from '../../../src-shared/links/anchors.ts'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'
import { commentsOf } from './comment-spans.ts'

const found = (text: string) => commentsOf(text).map(({ from, to }) => text.slice(from, to))

function expectLeft(text: string, left: string) {
  for (const end of ['\n', '\r\n', '\r'])
    expect(withoutComments(text.replaceAll('\n', end)).text).toBe(left.replaceAll('\n', end))
}

describe('finding', () => {
  test.each([
    ['a %%b%% c <!--d--> e', ['%%b%%', '<!--d-->'], false],
    ['%%\na\n\nb\n%%  \nc', ['%%\na\n\nb\n%%'], false],
    ['<!-- a\n\nb --> c <!-- d -->', ['<!-- a\n\nb -->', '<!-- d -->'], false],
    ['<div title="<!--">a <!-- b --></div>', ['<!-- b -->'], false],
    ['a\n\n<!-- b\n\nc', ['<!-- b\n\nc'], false],
    ['> <!-- a\n\nb', ['<!-- a'], false],
    ['50%% of\n\na %% b %% c', ['%% b %%'], false],
    ['Kept. %% Ask her.\n\nShe is slow. %%', ['%% Ask her.\n\nShe is slow. %%'], true],
    ['Kept. <!-- Ask her.\n\nShe is slow. -->', ['<!-- Ask her.\n\nShe is slow. -->'], true],
    ['- a %% b\n- c %% d', ['%% b\n- c %%'], true],
    ['- %% a\n- b %%', ['%% a\n- b %%'], true],
    ['- <!-- a\n- b -->', ['<!-- a\n- b -->'], true],
    ['a %% b\n\n`%%` $x%%y$\n\nc %%', ['%% b\n\n`%%` $x%%y$\n\nc %%'], true],
    ['a <!-- b\n```\nA --> B\n```\nc -->', ['<!-- b\n```\nA --> B\n```\nc -->'], true],
    ['a <!-- b\n\n<!-- c -->\n\nd -->', ['<!-- b\n\n<!-- c -->\n\nd -->'], true],
    ['a %% b\n\nhttps://example.org/c%%', ['%% b\n\nhttps://example.org/c%%'], true],
    ['a <!-- b\n\nhttps://example.org/c-->', ['<!-- b\n\nhttps://example.org/c-->'], true],
    ['50%% of\n\na %% b\n\nc %%', ['%% b\n\nc %%'], true],
    ['<!-- a\n<!-- b -->\nc --> d', ['<!-- a\n<!-- b -->\nc -->'], true],
    ['rate 950%% a\n\nb %%', ['%% a\n\nb %%'], true],
    ['a %% b\n\nrate 950%%', ['%% b\n\nrate 950%%'], true],
    ['<div>\na %% b %%\n</div>', ['%% b %%'], true],
    ['[[Atlas|a %% b %%]]', ['%% b %%'], true],
    ['*a %% b* c %%', ['%% b* c %%'], true],
  ])('%j has %j', (text, comments, isLong) => {
    expect(found(text)).toEqual(comments)
    expect(withoutComments(text).omitted).toEqual(comments.map((each) => ({ text: each, isLong })))
  })

  test.each([
    'No sign.',
    '50%% of all\n\nthe rest',
    'a <!-- b\n\nc',
    'a --> b\n\nc <!-- d',
    'a \\%% b\n\nc \\%% d \\<!-- e -->',
    '`%%` a\n\n`%%` `<!-- b -->`',
    '```mermaid\n%% a\n%% b\n```\n\n    <!-- c -->',
    '$$\na %% b\n$$\n\n$c %% d$',
    '---\na: "%% b %%"\nc: <!-- d -->\n---\ne %%',
    '<pre>\n%% a %%\n</pre>',
    '<code>%%</code> a\n\n<code>%%</code>',
    '[a](b%%c) https://example.org/d%%e\n\n[[f%%g]] <b title="%%">h</b> %%',
  ])('%j has none, and stays as it is', (text) => {
    expect(found(text)).toEqual([])
    expect(withoutComments(text)).toEqual({ text, omitted: [] })
  })

  test('a comment is found at any length', () => {
    const comment = `%%\n${'A paragraph.\n\n'.repeat(5_000)}%%`
    expect(withoutComments(`a\n\n${comment}\n\nb`)).toEqual({
      text: 'a\n\nb',
      omitted: [{ text: comment, isLong: true }],
    })
  })

  test.each([1, 2_000])('a drawing with %i texts keeps its data', (count) => {
    const head = '---\nexcalidraw-plugin: parsed\n---\n'
    const texts = 'a <!-- b --> ^abcdefgh\n\n'.repeat(count)
    const data = `%%\n# Excalidraw Data\n## Text Elements\n${texts}## Drawing\n\`\`\`json\n{}\n\`\`\`\n%%\n`
    expectLeft(`${head}a %%b%%\n\nc %%\n\n${data}`, `${head}a\n\nc %%\n\n${data}`)
  })
})

describe('what is left', () => {
  test.each([
    ['a %%b%% c', 'a c'],
    ['a%%b%%c', 'ac'],
    ['a %%b%% <!--c--> d %%e%%\nf', 'a d\nf'],
    ['a  %%b%%\nc', 'a\nc'],
    ['a %%b%%  \nc', 'a  \nc'],
    ['a\n%%b%%\nc', 'a\nc'],
    ['a %%b\nc%% d', 'a d'],
    ['**a %%b%%** *%%c%% d* ==%%e%%== f', '**a** *d* f'],
    ['[a %%b%%](c) [[d|e%%f%%]]', '[a ](c) [[d|e]]'],
    ['Kept. %% Ask her.\n\nShe is slow. %%\n', 'Kept.\n'],
    ['a %% b\n\nc\n\nd %% e', 'a\n\ne'],
    ['%%a%%\n\nb\n\n<!-- c -->\n\nd\n\n%%\ne\n%%\n', 'b\n\nd\n'],
    ['%%a%%', ''],
    ['---\na: b\n---\n%%c%%\n\nd', '---\na: b\n---\n\nd'],
    ['<div>\n<!-- a -->\nb <!-- c -->\n</div>', '<div>\nb\n</div>'],
  ])('prose: %j', expectLeft)

  test.each([
    ['%%a%% - b', '\\- b'],
    ['%%a%% 5. April', '5\\. April'],
    ['%%a%% # b', '\\# b'],
    ['%%a%% > b', '\\> b'],
    ['%%a%%     b', 'b'],
    ['%%a%%\n    b', 'b'],
    ['%%a%%\n2. b', '2\\. b'],
    ['%%a%% ```\nb', '\\```\nb'],
    ['a\n--- %%b%%', 'a\n\\---'],
    ['a %% b\n\nc %% - d', 'a\n\n\\- d'],
    ['a %% b\n\n<div>\nc %% - d', 'a\n\n\\- d'],
    ['- %%a%% [x] b', '- &#32; [x] b'],
    ['%%a%% [b]: c', '&#32;[b]: c'],
    ['%%a%% <div>\n*b*', '&#32;<div>\n*b*'],
    ['%%a%% [b](c) <b>d</b>', '[b](c) <b>d</b>'],
    ['a\n<!-- b -->\n---', 'a\n\n---'],
    ['<!-- a --> b\n---', 'b\n\n---'],
    ['- a\n<!-- b --> c', '- a\n\nc'],
    ['- a\n<!-- b -->\nc', '- a\n\nc'],
    ['- a\n\n<!-- -->\n\n    b', '- a\n\n&#32;\n\n    b'],
    ['1. a\n\n<!-- -->\n\n1. b', '1. a\n\n&#32;\n\n1. b'],
    ['%%a%%\n\n---\nb: c\n---\n', '\n---\nb: c\n---\n'],
  ])('nothing turns into another block: %j', expectLeft)

  test.each([
    ['- a %% b\n- c %%\n- d', '- a\n- d'],
    ['- a %% b\n- c %% d', '- a\n- d'],
    ['- a\n- %%b%%\n- [ ] <!--c-->\n- [x] d %%e%%', '- a\n- [x] d'],
    ['1. a\n<!-- 2. b -->\n3. c', '1. a\n3. c'],
    ['a\n1. %%b%%\n2. c', 'a\n\n2. c'],
    ['- a\n  - %%b%%\n- c', '- a\n- c'],
    ['- - %%a%%\n  - b', '- - b'],
    ['- %%a%%\n\n  b', '- b'],
    ['- %%a%%\n    - b\n    - c', '- &#32;\n    - b\n    - c'],
    ['- a %% b\n- c %%\n  - d', '- a\n  - d'],
    ['- %% a\n- b %%\n    - c', '- &#32;\n    - c'],
    ['- a\n<!-- - b -->\n\t- c %%d%%', '- a\n\t- c'],
    ['> a %% b\n>\n> c %%\n>\n> d', '> a\n>\n> d'],
    ['> a\n> %%b%%\n> c', '> a\n> c'],
    ['> a %% b\n\nc %%\n\n> d', '> a\n\n> d'],
    ['a\n\n> %%b%%\n\nc', 'a\n\nc'],
    ['> [!tip] a %%b%%\n> c', '> [!tip] a\n> c'],
    ['> [!tip]- %%a\n> b%%', '> [!tip]- \n'],
    ['a %% b\n\n> [!tip] c\n> d %% e', 'a\n\n> e'],
    ['```ad-tip\ntitle: a %%b%%\n%%c%%\n```', '```ad-tip\ntitle: a\n\n```'],
  ])('lists, quotes and callouts: %j', expectLeft)

  const head = '| a | b |\n|---|---|\n'
  test.each([
    [`${head}| c %%d%% | %%e%% |`, `${head}| c |  |`],
    [`${head}| c %% d | e %% f |`, `${head}| c | f |`],
    [`${head}| c %% d | e %% | f |`, `${head}| c | f |`],
    [`${head}| c %% d | e |\n| f | g |\n| h | i %% j |`, `${head}| c |  |\n|  | j |`],
    [`${head}%% | c | d | %%\n| e | f |`, `${head}| e | f |`],
    [`${head}<!-- | c | d | -->\n| e | f |`, `${head}| e | f |`],
    [`${head}%%\n| c | d |\n%%\n| e | f |`, `${head}| e | f |`],
    [`${head}<!-- c -->\nd`, `${head}\nd`],
    ['%%a%% | b\n--|--\n%%c%% | d', '|  | b |\n--|--\n|  | d |'],
    [`x %% y\n\n${head}| c | d %% |`, 'x\n'],
  ])('tables: %j', expectLeft)

  test('headings and block ids outside comments still name their parts', () => {
    const { text } = withoutComments(
      '# A %%x%%\none %% x\n\n# X\n\nx %% two ^two\n\n%%x%% ^none\n\n# %%x%%\nthree\n\nB %%x%%\n===\nfour',
    )
    const part = (heading: string | null, block: string | null = null) =>
      anchoredText(text, { heading, block })
    expect(part('A')).toBe('# A\none\n\ntwo ^two\n\n&#32; ^none\n\n')
    expect(part('X')).toBeNull()
    expect(part('B')).toBe('B\n===\nfour')
    expect(part(null, 'two')).toBe('two ^two')
    expect(part(null, 'none')).toBe('&#32; ^none')
  })
})

describe('definitions', () => {
  test.each([
    ['a\n\n<!-- b[^1] -->\n\n[^1]: c\n\n    d\n', 'a\n'],
    ['a %%b[^X]%%\n\n[^x]: c[^2]\n[^2]: d[^x]\n[^3]: e', 'a\n\n[^3]: e'],
    ['a[^1] %%b[^1]%%\n\n[^1]: c', 'a[^1]\n\n[^1]: c'],
    ['a[^2] %%[^1]%%\n\n[^1]: b[^2]\n[^2]: c', 'a[^2]\n\n[^2]: c'],
    ['a %%[^1]%%\n\n[^1]: b\n[^2]: c[^1]', 'a\n\n[^1]: b\n[^2]: c[^1]'],
    ['a %%[^1]%% `[^1]`\n\n[^1]: b\n[^1]: c', 'a `[^1]`\n'],
    ['a[^1]\n\n[^1]: %%b[^2]%%\n[^2]: c', 'a[^1]\n\n[^1]: &#32;\n'],
    ['<!-- [^1] --> a[^1]\n\n[^1]: b', 'a[^1]\n\n[^1]: b'],
    ['a\n\n<!-- [^1]: b -->\n[^1]: c', 'a\n\n[^1]: c'],
    ['a <!-- b[^1]: c -->\n\n> d\n>\n> [^1]: e', 'a\n\n> d\n'],
    [
      '[a] %%[b][c] [a] [^1]%%\n\n[a]: u\n[c]: v\n[d]: w\n[e]: x\n\n[^1]: [e]',
      '[a]\n\n[a]: u\n\n[d]: w\n',
    ],
  ])('%j', expectLeft)

  test('a removed definition is listed behind the comments', () => {
    expect(withoutComments('a\n\n<!-- b[^1] -->\n\n[^1]: c\n').omitted).toEqual([
      { text: '<!-- b[^1] -->', isLong: false },
      { text: '[^1]: c', isLong: false },
    ])
  })
})
