import { EditorState } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { asEmbed, asLink } from '../../../src-renderer/editor/media/embed-switch.ts'
import { labelOf } from '../../../src-renderer/markdown/link-label.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { cases } from '../../support/volume.ts'

// The parser stops by the clock, which on a busy machine is before it has begun.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterAll(() => void vi.useRealTimers())

function switched(doc: string, name = 'a.pdf'): string {
  const state = EditorState.create({ doc, extensions: boundedMarkdown() })
  const [link] = linksOf(doc)
  const changes = link.isEmbed ? asLink(state, link, name) : asEmbed(state, link.to)
  return state.update({ changes: changes ?? [] }).newDoc.toString()
}

test.each([
  ['[[a.pdf#page=2]]', '![[a.pdf#page=2]]'],
  ['See [the *lease*](a.pdf).', 'See ![the *lease*](a.pdf).'],
  ['![](a.pdf)', '[a.pdf](a.pdf)'],
  ['![[a.pdf|300]]', '[[a.pdf]]'],
  ['![lease|300](a.pdf)', '[lease](a.pdf)'],
  ['Look!![[a.pdf]]', 'Look! [[a.pdf]]'],
  ['<img src="a.pdf">', '<img src="a.pdf">'],
])('%s becomes %s', (before, after) => expect(switched(before)).toBe(after))

test('a switch changes whether the file is embedded, and keeps the destination and the text around it', async () => {
  const words = fc.constantFrom('', 'See ', '- ', '> ', 'Look! ', '[x] ', '房租', '**b** ')
  const link = fc.constantFrom('[[a.pdf]]', '[[a.pdf#page=2|it]]', '[it](a.pdf)', '[](<a b.pdf>)')
  const name = fc.string({ unit: fc.constantFrom(...'a []\\`<!(') }).map((stem) => `${stem}.pdf`)
  const mark = fc.constantFrom('', '!', '!!')
  await fc.assert(
    fc.property(words, mark, link, words, name, (before, mark, link, after, name) => {
      const doc = `${before}${mark}${link} ${after}`
      const next = switched(doc, name)
      const [{ destination, isEmbed }] = linksOf(doc)
      expect(linksOf(next)).toMatchObject([{ destination, isEmbed: !isEmbed }])
      expect(next.startsWith(before) && next.endsWith(` ${after}`)).toBe(true)
    }),
    cases(300, 51),
  )
})

test('only a PDF’s page is put in words', () => {
  const labels = linksOf('[[a.pdf#page=5&height=200]] [[Note#page=5]] [[a.pdf#height=9]]').map(
    labelOf,
  )
  expect(labels).toEqual(['a.pdf > page 5', 'Note > page=5', 'a.pdf'])
})
