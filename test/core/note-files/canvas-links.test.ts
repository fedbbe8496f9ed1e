/** [I18] The links of a canvas lead to the right files in the folder, and come back byte for byte. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  canvasInFolder,
  canvasInQuire,
  withOriginalCards,
} from '../../../src-main/core/note-files/canvas-links.ts'
import { ExportLinks } from '../../../src-main/core/note-files/export-links.ts'
import { canvasText, card, fileCard, nodeValues } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'

/** The older note of each name has the numbered file. */
const notes = ['Café', 'C#/Plan'].flatMap((stem, at) =>
  [`${stem} (2).md`, `${stem}.md`].map((path, age) => {
    const [title, notebook = null] = stem.split('/').reverse()
    const id = `${at}${age}`.padStart(32, '0')
    const createdAt = `200${age}-01-01T00:00:00.000Z`
    return { path, note: { id, title, notebook, createdAt, body: '', origin: null } }
  }),
)
const picture = (source: string) => ({ source, path: 'map.png', hash: source, state: 'active' })
const linking = new ExportLinks(notes, [
  { path: 'map.png', file: picture('Vault') },
  { path: 'map (2).png', file: picture('') },
])
const path = 'Board.canvas'
const board = { id: 'b', title: 'Board', notebook: null, origin: null, dataKind: 'canvas' }
const inFolder = (body: string) => canvasInFolder(linking, { path, note: { ...board, body } })

/** Each card in Quire, with its value in the folder. */
const cards = [
  ['file', 'Café.md', 'Café (2).md'],
  ['file', 'Café (2).md', 'Café.md'],
  ['file', 'C#/Plan.md', 'C#/Plan (2).md'],
  ['file', 'map.png', 'map (2).png'],
  ['file', 'Gone.md', 'Gone.md'],
  [
    'text',
    '"é"\n[[Café#A|a]] [[Café (2)]] [[Café]]',
    '"é"\n[[Café (2)#A|a]] [[Café]] [[Café (2)]]',
  ],
  ['text', '[a](Café.md) [b](./Café.md)', '[a](Café%20%282%29.md) [b](./Café%20%282%29.md)'],
  ['text', '[[Café]] [[café]] `[[Café]]`', '[[Café (2)]] [[Café (2)]] `[[Café]]`'],
  ['text', '![[map.png|200]]', '![[map (2).png|200]]'],
  ['text', '[[Plan]]', '[[C%23/Plan%20%282%29.md]]'],
  [
    'text',
    '[[Café]]\n```dataview\nLIST FROM [[Café]] OR [[Café (2)]]\n```',
    '[[Café (2)]]\n```dataview\nLIST FROM [[Café (2)]] OR [[Café]]\n```',
  ],
  [
    'text',
    '```base\nfilters: file.hasLink("Café")\n```',
    '```base\nfilters: file.hasLink("Café (2)")\n```',
  ],
  ['text', 'Plain words', 'Plain words'],
]
const layouts = [
  (text: string) => text,
  (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  (text: string) => text.replaceAll('é', '\\u00e9').replaceAll('/', '\\/'),
  (text: string) => JSON.stringify(JSON.parse(text), null, 2),
]

test('only the targets of a canvas change, and a save gives back every byte', () =>
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...cards)), fc.constantFrom(...layouts), (all, layOut) => {
      const textWith = (column: number) =>
        layOut(
          canvasText(
            all.map((each, at) =>
              each[0] === 'file'
                ? fileCard(`c${at}`, each[column])
                : card(`c${at}`, { text: each[column] }),
            ),
          ),
        )
      const body = textWith(1)
      const { text, links } = inFolder(body)
      for (const key of ['file', 'text'])
        expect(nodeValues(text, key)).toEqual(nodeValues(textWith(2), key))
      if (all.every(([, before, after]) => before === after)) expect(text).toBe(body)
      expect(withOriginalCards(text, links)).toBe(body)

      const moved = (each: string) => each.replace(/("x": ?)0/, '$1-40')
      const saved = { path, noteId: 'b', source: '', isAt: () => true }
      expect(canvasInQuire(linking, moved(text), saved, { text: body, links }).text).toBe(
        moved(body),
      )
    }),
    cases(100),
  ))

test('the record of a card’s link leaves the same name in its view alone', () => {
  const textWith = (name: string) =>
    canvasText([card('c', { text: `\`= [[Café (2)]].size\` [[${name}]]` })])
  expect(withOriginalCards(textWith('Café (2)'), [['"c"\nCafé (2)', 'Café']])).toBe(
    textWith('Café'),
  )
})
