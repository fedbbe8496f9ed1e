import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { inlinedBytesMax, inlinePictures } from '../../../src-renderer/features/share/pictures.ts'
import {
  checkSize,
  siteBytesMax,
  siteFilesMax,
} from '../../../src-renderer/features/share/website.ts'
import { cases } from '../../support/volume.ts'
import { provideDom } from '../markdown/dom.ts'
import { share } from './shared-notes.ts'

provideDom()

/** `seen` must reach the reader, and `secret` must not. Notes reuse these lines, and so their labels. */
const blocks = [
  'seen',
  'seen %%secret%%',
  'seen <!-- secret -->',
  '%%\nsecret\n%%',
  'seen %% secret\n\nsecret %%',
  '- seen <!-- secret\n- secret -->',
  'seen [[secret|the partner]]',
  '[seen](secret.md)',
  '%%secret[^hidden]%%\n\n[^hidden]: secret',
  'A claim.[^1]\n\n[^1]: seen',
  '## seen',
  '![[Contract#Public]]',
  '![[Contract#^clause]]',
  '[[One|seen]]',
  '[[Two#seen|seen]]',
]
const contract =
  '# Private\n\nsecret[^a] %% secret\n\n# Public\n\nsecret %%\n\n# Public\n\nseen ^clause\n\n# More\n\nsecret\n\n[^a]: secret'

test('the result has every visible word and no other, and each link leads to a place in it', async () => {
  const text = fc.array(fc.constantFrom(...blocks), { minLength: 1, maxLength: 8 })
  const layout = fc.constantFrom('document', 'pages')
  const property = fc.property(text, text, layout, async (one, two, layout) => {
    const note = (parts: string[]) => `---\nrate: secret\n---\nWords\n\n${parts.join('\n\n')}`
    const texts = { One: note(one), Two: note(two), Contract: contract, secret: '[[One]] secret' }
    const { pages } = await share(texts, ['One', 'Two'], { layout })
    const html = pages.map(({ element }) => element.outerHTML).join('')
    expect(html).not.toContain('secret')
    const seen = [...one, ...two].filter((each) => /seen|Contract/.test(each))
    expect(html.match(/seen/g) ?? []).toHaveLength(seen.length)
    for (const [, id] of html.matchAll(/href="#([^"]+)"/g)) expect(html).toContain(`id="${id}"`)
  })
  await fc.assert(property, cases(60))
})

test('several notes are chapters in the given order, with one table of contents', async () => {
  const texts = { Rye: '# Rye\n\n## Sour\n\n### Rest\n\n## Bake', Oats: 'Oats\nSee [[Rye#Sour]].' }
  const { title, pages } = await share(texts, ['Oats', 'Rye'], { hasContents: true })
  const textsOf = (selector: string) =>
    Array.from(pages[0].element.querySelectorAll(selector), (each) => each.textContent)
  expect([title, pages.length]).toEqual(['Notes', 1])
  expect(textsOf('h1')).toEqual(['Notes', 'Oats', 'Rye'])
  expect(textsOf('nav > ul > li > a')).toEqual(['Oats', 'Rye'])
  expect(textsOf('nav li li > a')).toEqual(['Sour', 'Rest', 'Bake'])
  expect(textsOf('nav li li li > a')).toEqual(['Rest'])
})

test('a picture on the web within a link leaves one link', async () => {
  const texts = { Rye: 'Rye\n\n[![Badge](https://example.org/a.png)](https://example.org/)' }
  const links = (await share(texts, ['Rye'])).pages[0].element.querySelectorAll('a')
  expect(Array.from(links, (each) => [each.getAttribute('href'), each.textContent])).toEqual([
    ['https://example.org/', 'Badge'],
  ])
})

test('a note that is gone is listed, and the others are shared', async () => {
  const { pages, remarks } = await share({ Rye: 'Rye' }, ['Gone', 'Rye'], { layout: 'pages' })
  expect(pages.map(({ title }) => title)).toEqual(['Rye'])
  expect(remarks).toEqual([{ kind: 'unreadable', subject: 'Gone' }])
  await expect(share({}, ['Gone'])).rejects.toThrow('These notes were deleted.')
})

test('pictures are inlined up to the limit', async () => {
  const page = document.createElement('div')
  page.innerHTML = `<img src="${inlinedBytesMax - 1}"><img src="2"><img src="1"><img src="1">`
  const pictures = {
    sizeOf: Number,
    read: async () => ({ bytes: new Uint8Array(1), type: 'image/png' }),
  }
  await inlinePictures(page, pictures, new AbortController().signal)
  const sources = Array.from(page.querySelectorAll('img'), (each) => each.getAttribute('src'))
  expect(sources.map((each) => each.startsWith('data:'))).toEqual([true, false, true, false])
})

test('a website is refused beyond its limits', () => {
  const check = (size: number, files: number) => () =>
    checkSize(
      { pages: Array(files - 2), attachments: new Map([['a', { size }]]) },
      { pages: [], pictures: {} },
    )
  expect(check(siteBytesMax, siteFilesMax)).not.toThrow()
  expect(check(siteBytesMax + 1, siteFilesMax)).toThrow('Share fewer notes.')
  expect(check(siteBytesMax, siteFilesMax + 1)).toThrow('Share fewer notes.')
})
