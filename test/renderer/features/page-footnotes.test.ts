import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { cases } from '../../support/volume.ts'
import { provideDom } from '../markdown/dom.ts'
import { share } from './shared-notes.ts'

provideDom()

type Notes = Readonly<Record<string, string>>

async function pageOf(text: string, notes: Notes): Promise<HTMLElement> {
  return (await share({ ...notes, Thesis: text }, ['Thesis'])).pages[0].element
}

function all(root: Element, selector: string): Element[] {
  return Array.from(root.querySelectorAll(selector))
}

/** Each reference as its number and the text that it leads to. */
function citations(page: HTMLElement): string[] {
  return all(page, 'a[role="doc-noteref"]').map((reference) => {
    const targets = all(page, `[id="${reference.getAttribute('href')?.slice(1)}"]`)
    expect(targets.map((each) => each.getAttribute('role'))).toEqual(['doc-footnote'])
    expect(targets[0]?.getAttribute('data-label')).toBe(reference.textContent)
    return `${reference.textContent} ${targets[0]?.textContent}`
  })
}

function listed(page: HTMLElement): string[] {
  return all(page, '.rendered-footnotes > li').map((item) => {
    const marker = item.className === 'is-uncited' ? '•' : item.getAttribute('data-label')
    return `${marker} ${item.textContent}`
  })
}

const notes: Notes = {
  One: 'Rye[^1] and oats.[^2]\n\n[^1]: Rye\n[^2]: Oats',
  Two: 'Salt[^1]^[Aside] and salt.[^1]\n\n[^1]: Salt',
  Nested: 'Mill[^a] race[^c]\n\n[^a]: See[^b]\n[^b]: Back[^a]\n[^c]: Race',
  Parts:
    '## A\n\nFirst[^a]\n\nBlock[^b] ^here\n\n## B\n\nSecond[^c]\n\n[^a]: A\n[^b]: B[^d]\n[^c]: C\n[^d]: D\n[^spare]: Spare',
  Indented: '## A\n\nFirst[^b]\n\n## B\n\nSecond[^a]\n\n[^a]: A\n\n    [^b]: B',
  Reused: '## A\n\nFirst[^1]\n\n[^1]: A\n\n## B\n\nSecond[^1]\n\n[^1]: B',
}

test.each([
  [
    'chapters with the same labels',
    'Start[^1]\n\n![[One]]\n\n![[Two]]\n\nEnd[^2]\n\n[^2]: End\n[^1]: Start',
    ['1 Start', '2 Rye', '3 Oats', '4 Salt', '5 Aside', '4 Salt', '6 End'],
  ],
  ['a chapter twice', '![[One]]\n\n![[One]]', ['1 Rye', '2 Oats', '3 Rye', '4 Oats']],
  [
    'footnotes in footnotes',
    '![[Nested]]\n\nEnd^[End]',
    ['1 See4', '2 Race', '3 End', '4 Back1', '1 See4'],
  ],
  ['a chapter in a footnote', 'A[^1]\n\n[^1]: ![[Parts#B]]', ['1 BSecond2', '2 C']],
  ['a section above its definitions', '![[Parts#A]]', ['1 A', '2 B3', '3 D']],
  ['a definition within another', '![[Indented#A]]', ['1 B']],
  ['a block', '![[Parts#^here]]', ['1 B2', '2 D']],
  ['sections that each define a label', '![[Reused#B]]\n\n![[Reused#A]]', ['1 B', '2 A']],
  ['a label that is defined twice', '![[Reused]]', ['1 AB', '1 AB']],
  ['a section of the note itself', '![[#A]]\n\n## A\n\nOne[^1]\n\n## B\n\n[^1]: X', ['1 X', '2 X']],
  [
    'a table and a callout',
    '> [!note] A^[A]\n> ![[One]]\n\n| B^[B] |\n|-|',
    ['1 A', '2 Rye', '3 Oats', '4 B'],
  ],
])('footnotes are numbered through the whole and linked, with %s', async (_name, text, cited) => {
  const page = await pageOf(text, notes)
  expect(citations(page)).toEqual(cited)
  expect(all(page, '.rendered-footnotes')).toHaveLength(1)
  expect(page.lastElementChild?.className).toBe('rendered-footnotes')
})

test('a section leaves out the footnotes of other sections, and keeps one that nothing cites', async () => {
  expect(listed(await pageOf('![[Parts#B]]', notes))).toEqual(['1 C', '• Spare'])
})

test('a chapter does not take a definition from the note that embeds it', async () => {
  const page = await pageOf('![[Bare]]\n\n[^1]: Mine', { Bare: 'Theirs[^1]' })
  expect(page.textContent).toContain('Theirs[^1]')
  expect(listed(page)).toEqual(['• Mine'])
  expect(citations(page)).toEqual([])
})

test('a section keeps the addresses of its reference links', async () => {
  const page = await pageOf('![[Links#A]]', {
    Links: '## A\n\n[The map][m]\n\n## B\n\n[m]: https://example.com/map',
  })
  expect(all(page, 'a').map((each) => each.getAttribute('href'))).toEqual([
    'https://example.com/map',
  ])
})

test('every reference leads to the definition in its own chapter, and new numbers count up', async () => {
  const label = fc.constantFrom('1', '2', 'a', 'A', 'note')
  const section = fc.array(label, { maxLength: 3 })
  const chapter = fc.record({ sections: fc.tuple(section, section), isBelow: fc.boolean() })
  const embed = fc.tuple(fc.nat(2), fc.constantFrom(null, 0, 1))
  await fc.assert(
    fc.property(
      fc.tuple(chapter, chapter, chapter),
      fc.array(embed, { maxLength: 5 }),
      async (chapters, embeds) => {
        const source = (index: number, name: string) => `source ${index} ${name.toLowerCase()}`
        const texts = chapters.map(({ sections, isBelow }, index) => {
          const keys = new Set(sections.flat().map((name) => name.toLowerCase()))
          const definitions = [...keys].map((key) => `[^${key}]: ${source(index, key)}`).join('\n')
          const [first, second] = sections.map(
            (names, at) => `## S${at}\n\n${names.map((name) => `Word[^${name}]`).join(' ')}`,
          )
          const blocks = isBelow ? [first, second, definitions] : [first, definitions, second]
          return [`C${index}`, blocks.join('\n\n')]
        })
        const thesis = embeds.map(([index, at]) => `![[C${index}${at === null ? '' : `#S${at}`}]]`)
        const page = await pageOf(thesis.join('\n\n'), Object.fromEntries(texts))
        const expected = embeds.flatMap(([index, at]) => {
          const { sections } = chapters[index]!
          return (at === null ? sections.flat() : sections[at]).map((name) => source(index, name))
        })
        const cited = citations(page)
        expect(cited.map((each) => each.replace(/^\d+ /, ''))).toEqual(expected)
        expect(listed(page)).toEqual([...new Set(cited)])
        expect(listed(page).every((each, at) => each.startsWith(`${at + 1} `))).toBe(true)
      },
    ),
    cases(60),
  )
})
