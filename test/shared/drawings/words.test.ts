import { Text } from '@codemirror/state'
import { expect, test } from 'vitest'
import { deriveText } from '../../../src-main/core/derived/derive-text.ts'
import { mentionsIn } from '../../../src-main/logic/text/mentions.ts'
import { countDocument } from '../../../src-renderer/features/outline/count-words.ts'
import { newDrawingText } from '../../../src-shared/drawings/write.ts'
import { headOf } from '../../../src-shared/notes/title.ts'
import { Shelf } from '../../core/derived/shelf.ts'
import { drawingOf, label, pluginFile, shape, stroke } from './scenes.ts'

const elements = [label('title', 'Camping trip'), label('see', 'Ask [[Ann]] #summer'), shape('box')]
const strokes = Array.from({ length: 1_500 }, (_, at) => stroke(`line${at}`))

test.each([
  ['compressed', pluginFile(elements)],
  ['indented', pluginFile(elements, { isCompressed: false, isOld: true })],
  ['inside one comment', pluginFile(elements).replace('%%\n', '').replace('# Exc', '%%\n# Exc')],
  ['with CRLF', pluginFile(elements).replaceAll('\n', '\r\n')],
  ['long', drawingOf([...elements, ...strokes])],
])('search, preview and word count see the words of a drawing that is %s', async (_, text) => {
  const shelf = Shelf.of([{ id: 'a', text, title: 'Sketch' }])
  const found = async (query: string) =>
    (await shelf.search({ query, limit: 9 })).hits.map(({ excerpt }) => excerpt)
  const data = ['strokeColor', 'json', 'Elements', 'title___', 'Switch', 'N4K', 'line:rectangle']
  for (const isDerived of [false, true]) {
    if (isDerived) await shelf.cache.update()
    expect(await found('camping')).toEqual(['Camping trip Ask Ann #summer'])
    for (const word of data) expect(await found(word), word).toEqual([])
  }
  const { preview } = headOf({ title: 'Sketch', body: text, origin: null })
  expect(preview).toBe('Camping trip Ask Ann #summer')
  const counts = await countDocument(Text.of(text.split('\n')), new AbortController().signal)
  expect(counts?.words).toBe(5)
  const { facts, signed } = deriveText(text)
  expect(facts).toMatchObject({ links: ['wAnn'], tags: ['summer'] })
  expect(signed).not.toBeNull()
})

test('an empty drawing has no title and no preview', () => {
  const head = headOf({ title: null, body: newDrawingText(), origin: null })
  expect(head).toEqual({ title: '', preview: '' })
})

test.each(['```js\nlet a = [[1]] #no\n```', '```', '$$', '%%', '<!--', '<pre>', '~~~\nx'])(
  'the text %j hides no link or picture, and shows none of the scene',
  (words) => {
    const text = pluginFile(
      [
        label('odd', words),
        label('see', '    [[Ann]]'),
        shape('box', { link: '[[Plan]]', name: '[[Data]] #data' }),
      ],
      {
        isCompressed: false,
        markdown: '- [ ] Pack',
        files: ['f1: $$a\n$$\nf2: [[Tent.png]]\nf3: $$b$$'],
      },
    )
    const { facts, fileLinks } = deriveText(text)
    expect(facts).toMatchObject({ links: ['wAnn', 'wPlan', 'wTent.png'], tags: [] })
    expect(facts.tasks).toHaveLength(1)
    expect(fileLinks).toContain('[[Tent.png]]')
  },
)

test('the plug-in’s headings and the scene mention no note', () => {
  const text = pluginFile([label('see', 'A drawing of Ann')], { isCompressed: false })
  const from = text.indexOf('drawing of')
  expect(mentionsIn(text, /drawing|excalidraw|text/gi)).toEqual([{ from, to: from + 7 }])
})
