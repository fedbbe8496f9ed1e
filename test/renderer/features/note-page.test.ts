import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { cases } from '../../support/volume.ts'
import { provideDom } from '../markdown/dom.ts'
import { share } from './shared-notes.ts'

provideDom()

/** By title. */
const notes: Readonly<Record<string, string>> = {
  One: 'One\nFirst words ^block',
  Two: '---\nkind: chapter\n---\n\n**Two**\n\nMore words\n\n# Section\n\nIts words',
  Marked: '# Marked\n\nWords',
  Lower: '## Lower\n\nWords',
  Named: 'It begins with prose.\n\nAnd goes on.',
  Line: 'Line\n\n%%a comment%%\n',
  Outlined: '---\nkind: chapter\n---\n## Setup\n\nWords',
  Snippet: 'One paragraph\nof two lines.\n\n%%a comment%%\n\n[^1]: Spare',
  Milk: '- [ ] Milk\n\nIts title comes from that task.',
  Part: 'Part\n![[One]]\n![[Two]]',
}

async function pageOf(text: string): Promise<HTMLElement> {
  return (await share({ ...notes, Thesis: text }, ['Thesis'])).pages[0].element
}

const textsOf = (page: Element, selector: string) =>
  Array.from(page.querySelectorAll(selector), (each) => each.textContent?.trim())

test.each([
  ['Thesis\n![[One]]\n![[Two]]', ['One', 'Two', 'Section'], ['Two']],
  ['Thesis\n\nAbstract\n![[One]] \n\n![[Marked]]', ['One', 'Marked'], ['One', 'Marked']],
  ['---\nby: Ada\n---\n%%draft%%\n\n![[Marked]]', ['Marked'], []],
  ['Abstract\n\n# Results\n\n![[One]]', ['Results', 'One'], ['Results']],
  ['Abstract\n\n![[Part]]', ['Part', 'One', 'Two', 'Section'], ['Part', 'Two']],
  ['Abstract\n\n![[Line]]\n![[Snippet]]\n![[Milk]]\n![[Lower]]\n![[One#^block]]', [], []],
  ['Abstract\n\n![[Named]]\n![[Outlined]]', ['Named', 'Outlined'], ['Named', 'Outlined']],
  ['See ![[Named]]\n\n> ![[Named]]\n\n![[Outlined#Setup]]', [], []],
  ['Abstract\n\n![[Two#Section]]', ['Section'], []],
  [
    'See ![[One]]\n\n![[One]] too\n\n> ![[Part]]\n\n- ![[One]]\n\nA[^1]\n\n[^1]: ![[One]]',
    ['Section'],
    [],
  ],
])('%j has the chapters %j, and new sheets at %j', async (text, headings, starts) => {
  const page = await pageOf(text)
  expect(textsOf(page, 'h1')).toEqual(['Thesis', ...headings])
  expect(textsOf(page, '.page-start')).toEqual(starts)
})

test('a chapter’s title is moved, not copied', async () => {
  expect(textsOf(await pageOf('Thesis\n\n![[One]]'), 'h1, .page-embed p')).toEqual([
    'Thesis',
    'One',
    'First words',
  ])
})

test('a chapter without a title line begins with its note’s name, and keeps its text', async () => {
  const page = await pageOf('Thesis\n\n![[Named]]')
  expect(textsOf(page, '.page-embed > *')).toEqual([
    'Named',
    'It begins with prose.',
    'And goes on.',
  ])
})

const link = (page: number, label = `Gal 2009, p. ${page}`, file = 'a') =>
  `[[${file}.pdf#page=${page}&selection=1,0,2,5|${label}]]`

test.each([
  [`> programs ${link(1)}`, 'programs (Gal 2009, p. 1)'],
  ['> programs [Gal](a.pdf#page=1).', 'programs (Gal).'],
  [`> a) programs (fast) ${link(1)}`, 'a) programs (fast) (Gal 2009, p. 1)'],
  [`> programs (see (also) *${link(1)}*)`, 'programs (see (also) Gal 2009, p. 1)'],
  [`> programs ${link(1, '(Gal)')}`, 'programs (Gal)'],
  [`> some ${link(1)} programs ${link(2)}`, 'some programs (Gal 2009, pp. 1–2)'],
  [`> a (b ${link(9)} c) ${link(10)} d ${link(11)}`, 'a (b c) d (Gal 2009, pp. 9–11)'],
  [`> a ${link(1, 'G, S. 1')} b ${link(2, 'G, S. 2')}`, 'a b (G, S. 1–2)'],
  [`> a ${link(1, 'G, p. xii')} b ${link(2, 'G, p. 1')}`, 'a b (G, p. xii; G, p. 1)'],
  [`> a (${link(1, 'A')}) b ${link(2, 'B')}`, 'a (A) b (B)'],
  [`> a ${link(1, 'A')} b ${link(2, 'B', 'other')}`, 'a (A) b (B)'],
  [`> a ${link(1, 'A')} b ${link(7, 'B')}`, 'a (A) b (B)'],
  [`> a ${link(1, 'A')}\n> b ${link(2, 'B')}`, 'a (A) b (B)'],
  [`> [!quote] ${link(1, 'A')}`, 'A'],
  ['> a [[a.pdf|file]] [[One#page=1|note]]', 'a file note'],
  [`as ${link(1, 'Gal')} says`, 'as Gal says'],
])('%j reads %j', async (text, read) => {
  expect((await pageOf(text)).lastElementChild?.textContent?.trim()).toBe(read)
})

test('citations never change the quoted words, and a quote ends with one', async () => {
  const part = fc.tuple(fc.constantFrom('a', 'a b', '(b)', 'c.'), fc.integer({ min: 1, max: 3 }))
  const property = fc.property(fc.array(part, { minLength: 1 }), async (parts) => {
    const page = await pageOf(`> ${parts.map(([words, at]) => `${words} ${link(at)}`).join(' ')}`)
    const [read = ''] = textsOf(page, 'blockquote')
    expect(read).toMatch(/\d\)$/)
    expect(read.replace(/ \(Gal 2009, (p\. \d|pp\. \d–\d)\)/g, '')).toBe(
      parts.map(([words]) => words).join(' '),
    )
  })
  await fc.assert(property, cases(50))
})

test.each([
  ['![[a.png|300]]', 'a.png'],
  ['![[a.png|300x200]]', 'a.png'],
  ['![[a.png|A cat|300]]', 'A cat'],
  ['![|300](a.png)', 'a.png'],
  ['![300](a.png)', 'a.png'],
  ['![300x200](https://example.org/a.png)', 'https://example.org/a.png'],
  ['![[https://example.org/a.png|300]]', 'https://example.org/a.png'],
  ['| A |\n| - |\n| ![[a.png\\|300]] |', 'a.png'],
])('the absent picture %j shows %j', async (text, name) => {
  expect(textsOf(await pageOf(text), 'a, span')).toEqual([name])
})

test('a picture in Trash is left out and listed, in a note and in a view', async () => {
  const images = Object.getPrototypeOf(document.createElement('img'))
  images.decode = async () => {}
  onTestFinished(() => void delete images.decode)
  const fileAt = async (path: string) =>
    ({ path, type: 'image/png', isHere: true, isTrashed: path !== 'kept.png' }) as FileInfo
  const text = '![[kept.png]] ![[deleted.png]]\n\n```base\nviews: []\n```'
  const ports = {
    fileAt,
    findFiles: (_, links) => Promise.all(links.map((written) => fileAt(written.slice(2, -2)))),
    printView: async (_source, _note, pictureAt) => {
      const view = document.createElement('div')
      view.append((await pictureAt('cover.png')) ?? '')
      return view
    },
  }
  const { pages, remarks } = await share({ Thesis: text }, ['Thesis'], { ports })
  const [{ element }] = pages
  expect(Array.from(element.querySelectorAll('img'), (each) => each.getAttribute('src'))).toEqual([
    'kept.png',
  ])
  expect(textsOf(element, 'span')).toEqual(['deleted.png'])
  expect(remarks.map(({ kind, subject }) => `${kind} ${subject}`).toSorted()).toEqual([
    'picture cover.png',
    'picture deleted.png',
  ])
})
