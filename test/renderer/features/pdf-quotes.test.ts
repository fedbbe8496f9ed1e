import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { linkToPage } from '../../../src-main/features/files/link-names.ts'
import { quoteEdit, quoteText } from '../../../src-renderer/editor/clipboard/quote-edit.ts'
import { parseFragment, selectionIn } from '../../../src-renderer/features/pdf/pdf-link.ts'
import {
  brokenWordsIn,
  editedLettersMin,
  type Item,
  locate,
  textOf,
  trimmed,
  wholePage,
  wholeWordsIn,
  withHyphensSettled,
} from '../../../src-renderer/features/pdf/quotes/passages.ts'
import {
  apartMin,
  withoutRunningLine,
} from '../../../src-renderer/features/pdf/quotes/running-lines.ts'
import { type FileRecord, validatePath } from '../../../src-shared/files/file.ts'
import { FileNames, homeOf } from '../../../src-shared/files/links.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { quotesIn } from '../../../src-shared/markdown/pdf-quotes.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { cases } from '../../support/volume.ts'

const lines = (...texts: readonly string[]): Item[] => texts.map((str) => ({ str, hasEOL: true }))
const link = '[[a.pdf#page=3&selection=1,0,2,5|a, p. 3]]'

describe('the words of a passage', () => {
  const wordsOf = (items: readonly Item[]): string => {
    const text = textOf(items, wholePage(items))
    return withHyphensSettled(text, new Set(wholeWordsIn(text)))
  }

  test.each([
    [['two lines', 'are joined'], 'two lines are joined'],
    [['a well-', 'known fact'], 'a well-known fact'],
    [['Respon-', 'sibility is responsibility'], 'Responsibility is responsibility'],
    [['respon\u00ad', 'sibility'], 'responsibility'],
    [['pages 10-', '12'], 'pages 10-12'],
    [['the oﬃcial ﬁle'], 'the official file'],
    [['租赁合同规定，', '每月支付'], '租赁合同规定，每月支付'],
  ])('%j read as %j', (texts, words) => expect(wordsOf(lines(...texts))).toBe(words))

  test('only a divided word is looked up in the rest of the PDF', () => {
    const items = lines('Self-made respon-', 'sibility')
    expect(brokenWordsIn(textOf(items, wholePage(items)))).toEqual(['responsibility'])
  })

  test('a selection that ends at the start of the next line ends with its last word', () => {
    const items = lines('One two', ' ', 'three ', 'four')
    expect(trimmed(items, [0, 3, 3, 0])).toEqual([0, 4, 2, 5])
    expect(trimmed(items, [0, 7, 2, 0])).toBeNull()
  })
})

describe('at a break between pages', () => {
  const at = (str: string, x: number, y: number) => ({
    str,
    hasEOL: true,
    transform: [10, 0, 0, 10, x, y],
    width: 10,
    height: 10,
  })
  const body = [at('one', 0, 100), at('two', 0, 88)]
  const y = 100 + 10 * apartMin.line
  const x = 10 + 10 * apartMin.number

  test.each([
    ['a header goes', 'first', [at('7', 0, y), at('Title', x, y), ...body], 'one two'],
    [
      'a header before its number goes',
      'first',
      [at('T', 0, y), at('7', x, y), ...body],
      'one two',
    ],
    ['a footer goes', 'last', [...body, at('7', 50, 20)], 'one two'],
    [
      'a heading stays',
      'first',
      [at('7', 0, y), at('Title', x - 1, y), ...body],
      '7 Title one two',
    ],
    ['a line near the text stays', 'first', [at('7', 0, y - 1), ...body], '7 one two'],
    ['another number stays', 'last', [...body, at('8', 50, 20)], 'one two 8'],
    ['the only line stays', 'last', [at('7', 0, 20), at('a', x, 20)], '7 a'],
  ] as const)('%s', (_, edge, items, words) => {
    const passage = withoutRunningLine(items, wholePage(items), edge, '7')
    expect(textOf(items, passage).trim()).toBe(words)
  })

  test('a selection of the footer alone leaves nothing', () => {
    const items = [...body, at('7', 50, 20)]
    expect(trimmed(items, withoutRunningLine(items, [2, 0, 2, 1], 'last', '7'))).toBeNull()
  })
})

describe('the place of a link’s passage', () => {
  const page = lines('The rent is due.', 'Pay the oﬃcial certi-', 'ﬁcate.', 'The rent is due.')

  test.each([
    ['its numbers, if the words are there', '1,4,2,6', 'the official certificate.', [1, 4, 2, 6]],
    ['its words, if they are elsewhere', '0,0,0,8', 'official certificate', [1, 8, 2, 5]],
    ['the nearest of two matches', '9,0,9,8', 'The rent', [3, 0, 3, 8]],
    ['its numbers, if it has no quote', '0,4,0,8', '', [0, 4, 0, 8]],
    ['its numbers, if words were left out', '1,0,2,6', 'Pay … [a] certificate', [1, 0, 2, 6]],
    ['nowhere, if the words are not on the page', '0,0,0,8', 'The deposit', null],
    ['nowhere, if its numbers are beyond the page', '7,0,9,1', '', null],
  ])('is %s', (_, selection, words, passage) =>
    expect(locate(page, selection, words)).toEqual(passage),
  )

  test('words may be added around a passage only if it is long enough to be told apart', () => {
    const placeOf = (length: number) =>
      locate(lines('x'.repeat(20)), `0,0,0,${length}`, `Note: ${'x'.repeat(length)}`)
    expect(placeOf(editedLettersMin)).toEqual([0, 0, 0, editedLettersMin])
    expect(placeOf(editedLettersMin - 1)).toBeNull()
  })
})

test.each([
  [`> The *rent* is\n> due. ${link}`, ['The rent is due.']],
  [`> One ${link} two ${link}`, ['One', 'two']],
  [`> The rent\n\n${link}`, ['The rent']],
  [`> [!PDF|yellow] ${link}\n> > The rent\n>\n> My comment`, ['The rent']],
  [`> (${link})\n> The rent`, ['The rent']],
  [`> [!tip] Mine\n> My words ${link}`, ['']],
  [`> Somebody else\n\nSee ${link}`, ['']],
  [`> One ${link}\n\n${link}`, ['One', '']],
  [`\`${link}\``, []],
])('the quotes of %j are %j', (text, words) =>
  expect(quotesIn(text).map((quote) => quote.words)).toEqual(words),
)

describe('a new quote', () => {
  test.each([
    ['‸', '> Q\n\n‸'],
    ['One ‸two\nthree\n\nFour', 'One two\nthree\n\n> Q\n\n‸\n\nFour'],
    ['# Title‸\nText', '# Title\n\n> Q\n\n‸\n\nText'],
    ['One\n\n‸', 'One\n\n> Q\n\n‸'],
    ['One\n‸\nTwo', 'One\n\n> Q\n\n‸\n\nTwo'],
    ['1. o‸ne\n2. two', '1. one\n\n   > Q\n\n   ‸\n\n2. two'],
    ['- one\n- ‸', '- one\n- > Q\n\n  ‸'],
    ['|a|\n|-|\n|‸b|\n|c|', '|a|\n|-|\n|b|\n|c|\n\n> Q\n\n‸'],
    ['```\na\n‸\n```', '```\na\n\n```\n\n> Q\n\n‸'],
    ['One\n\n```\nnever‸ closed', 'One\n\n> Q\n\n‸\n\n```\nnever closed'],
    ['A[^1]\n\n[^1]: a‸\n[^2]: b', 'A[^1]\n\n> Q\n\n‸\n\n[^1]: a\n[^2]: b'],
    ['- A\n\n[^1]: a\n\n[b]: c\n‸', '- A\n\n> Q\n\n‸\n\n[^1]: a\n\n[b]: c\n'],
    ['A‸\n\nB\n\n[^1]: a', 'A\n\n> Q\n\n‸\n\nB\n\n[^1]: a'],
    ['A\n\n[^1]: a‸\n\nB', 'A\n\n[^1]: a\n\n> Q\n\n‸\n\nB'],
    ['‸---\na: 1\n---\nText', '---\na: 1\n---\n\n> Q\n\n‸\n\nText'],
  ])('in %j gives %j', (before, after) => {
    const text = before.replace('‸', '')
    const edit = quoteEdit(text, before.indexOf('‸'), [{ words: 'Rent', link }])
    const changed = text.slice(0, edit.from) + edit.insert + text.slice(edit.from)
    const shown = `${changed.slice(0, edit.cursor)}‸${changed.slice(edit.cursor)}`
    expect(shown.replace(`Rent ${link}`, 'Q')).toBe(after)
  })

  test('escapes only what would be markup', () => {
    const words = '1. As [12] shows, a*b* is snake_case.'
    expect(quoteText([{ words, link }])).toBe(
      `> 1\\. As [12] shows, a\\*b\\* is snake_case. ${link}`,
    )
  })

  const signs = [...'\\`*_[]()<>#$%&|!^~=-+:.', '[[', ']]', '%%', '$$', '[1]', '[^1]', '[!note]']
  const pieces = ['rent', 'é', '合同', ' ', ' ', '1', '&amp;', '<b>', ...signs]
  const textOfPieces = (all: readonly string[], maxLength: number) =>
    fc
      .array(fc.constantFrom(...all), { minLength: 1, maxLength })
      .map((chosen) => chosen.join('').replace(/ +/g, ' ').trim())
  const passage = textOfPieces([...pieces, 'https://a.example/', '<!--', '-->'], 12).filter(
    (words) => words !== '',
  )
  const fileName = textOfPieces(pieces, 5)
    .map((stem) => `${stem}.pdf`)
    .filter((path) => validatePath(path) === null)
  const block = fc.constantFrom(
    'Some *words\nover* two lines [[Plan]].',
    '# Heading',
    'Title\n===',
    '- one\n- two\n    - nested\n\n      more\n- [ ] task\n- ',
    '9. nine\n10. ten\n\t- tab',
    '| a | b |\n|---|---|\n| 1 | [[Plan\\|2]] |',
    '```js\ncode\n\nmore\n```',
    '```\nnever closed',
    '    indented\n\n    code',
    '> An older quote\n>\n> [[a.pdf#page=1]]',
    '> [!note] Callout\n> words',
    '$$\nx\n\ny\n$$',
    '%%\nhidden\n\nwords\n%%',
    '%% never closed',
    '<div>\nhtml\n</div>',
    '<!-- never closed',
    '[^1]: A footnote\n\n    goes on.',
    '[1]: https://b.example/',
    '---\ntags: a\n\n---',
    '',
  )
  const note = fc
    .array(fc.tuple(block, fc.constantFrom('\n', '\n\n', '\n\n', '')), { maxLength: 4 })
    .map((blocks) => blocks.flat().join(''))
  const visible = (text: string): string => plainTextOf(text).replace(/\s+/g, '')

  test('reads back as the same words with working links, and leaves the note as it was', async () => {
    const passages = fc.array(passage, { minLength: 1, maxLength: 2 })
    const property = fc.property(note, fc.nat(), passages, fileName, (text, at, texts, path) => {
      const file = { source: '', path, state: 'active' } as FileRecord
      const names = new FileNames([file])
      const device = { attachments: { at: () => file, names } } as never
      const parts = texts.map((words, index) => {
        const label = `${path.slice(0, -4)}, p. ${index + 1}`
        const request = { path, page: index + 1, selection: [1, 0, 2, 5], label }
        return { words, link: linkToPage(device, request) }
      })
      const { from, insert } = quoteEdit(text, at % (text.length + 1), parts)
      const changed = text.slice(0, from) + insert + text.slice(from)
      const quotes = quotesIn(changed).filter(({ link }) => selectionIn(link.heading) === '1,0,2,5')
      expect(quotes.map(({ words }) => words)).toEqual(texts)
      for (const [index, { link }] of quotes.entries()) {
        expect(link.isEmbed).toBe(false)
        expect(names.resolve(link, homeOf('', ''))).toBe(file)
        expect(parseFragment(link.heading).page).toBe(index + 1)
      }
      expect(linksOf(changed)).toHaveLength(linksOf(text).length + parts.length)
      const quoted = visible(insert.trim())
      const places = [...visible(text).matchAll(/(?:)/g)].map(({ index }) => index)
      const old = visible(text)
      expect(places.map((cut) => old.slice(0, cut) + quoted + old.slice(cut))).toContain(
        visible(changed),
      )
    })
    await fc.assert(property, cases(300))
  })
})
