import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { deriveId } from '../../../src-shared/drawings/element.ts'
import { drawingStartLengthMax, isDrawing, layoutOf } from '../../../src-shared/drawings/layout.ts'
import { readDrawing, readSceneFile } from '../../../src-shared/drawings/read.ts'
import { sceneDepthMax } from '../../../src-shared/drawings/stored.ts'
import { newDrawingText, writeDrawing } from '../../../src-shared/drawings/write.ts'
import { cases } from '../../support/volume.ts'
import {
  adding,
  changing,
  drawingOf,
  edited,
  elementIn,
  idOf,
  label,
  namesIn,
  pluginFile,
  read,
  removing,
  retyping,
  shape,
  stroke,
  textsIn,
} from './scenes.ts'

const elements = [
  shape('box', { link: '[[Plan]]', customData: { plugin: [1, 2] } }),
  label('title', 'Two\n\nlines'),
  shape('photo', { type: 'image', fileId: 'f1' }),
  shape('gone', { isDeleted: true }),
]
const files = ['f1: [[Tent.png|100%]]', 'f2: $$x^2\n$$', 'f3: https://example.org/a.png']

test.each([
  ['---\nexcalidraw-plugin: parsed\n---\n', true],
  ['---\r\n\r\n"excalidraw-plugin": raw\r\n---', true],
  ['---\ntags: [excalidraw-plugin]\n---\n', false],
  ['---\nnested:\n  excalidraw-plugin: parsed\n---\n', false],
  ['---\na: b\n---\nexcalidraw-plugin: parsed\n---\n', false],
  ['Write this:\n---\nexcalidraw-plugin: parsed\n---\n', false],
  [`${'---\nexcalidraw-plugin: raw\n'.padEnd(drawingStartLengthMax - 4)}\n---\n`, true],
  [`${'---\nexcalidraw-plugin: raw\n'.padEnd(drawingStartLengthMax - 3)}\n---\n`, false],
])('only the property makes a drawing: %#', (text, expected) => {
  expect(isDrawing(text)).toBe(expected)
})

const forms = [true, false].flatMap((isCompressed) =>
  [true, false].flatMap((isOld) =>
    ['\n', '\r\n', '\r'].map((end) => ({ isCompressed, isOld, end })),
  ),
)

test.each(forms)(
  'the plug-in’s file is read, and an edit keeps the rest: %j',
  ({ end, ...form }) => {
    const text = pluginFile(elements, { ...form, files, markdown: 'My notes' }).replaceAll(
      '\n',
      end,
    )
    const drawing = read(text)
    expect(drawing.elements).toEqual(elements.slice(0, 3))
    expect([...drawing.embeds.values()]).toEqual([
      { kind: 'link', link: 'Tent.png|100%' },
      { kind: 'formula', latex: 'x^2\n' },
      { kind: 'address', address: 'https://example.org/a.png' },
    ])
    expect(edited(text, (all) => all)).toBe(text)
    const written = adding(text, stroke('line'))
    expect(read(written)).toEqual({ ...drawing, elements: [...drawing.elements, stroke('line')] })
    expect(written.startsWith(text.slice(0, layoutOf(text).sections.from))).toBe(true)
    expect(written).toContain(`${end},${JSON.stringify(elements[3])}${end}`)
    expect(written.replaceAll(end, '')).not.toMatch(/[\r\n]/)
  },
)

test('a new stroke is one new line, and a move changes one', () => {
  const before = drawingOf(elements)
  const newLines = (after: string) =>
    after.split('\n').filter((line) => !before.split('\n').includes(line))
  expect(newLines(adding(before, stroke('line')))).toEqual([`,${JSON.stringify(stroke('line'))}`])
  expect(newLines(changing(before, 'box', { x: 11 }))).toEqual([
    `,${JSON.stringify({ ...elements[0], x: 11, version: 2 })}`,
  ])
})

test('the sections win over the scene', () => {
  const text = pluginFile(elements).replace('Two\n', 'Three\n').replace('[[Plan]]', '[[Route]]')
  expect(elementIn(text, 'title')).toMatchObject({ text: 'Three\n\nlines', version: 1 })
  expect(elementIn(text, 'box')?.link).toBe('[[Route]]')
  const old = pluginFile([shape('box')]).replace('Elements\n', `$&[[Map]] ^${idOf('box')}\n\n`)
  expect(elementIn(old, 'box')?.link).toBe('[[Map]]')
})

test('a formatter’s empty lines change no text', () => {
  const text = pluginFile(elements, { files }).replace(/^(?:#.*|%%|```)$/gm, '\n$&\n')
  expect(read(text)).toEqual(read(pluginFile(elements, { files })))
})

test('texts that a script listed under shorter ids are read, and stay listed', () => {
  const text = pluginFile([label('', 'One', { id: 'el1' }), label('', 'Two', { id: 'el2' })])
  const written = adding(
    text.replace('One', 'First'),
    label('power', 'x ^2'),
    label('odd', 'x ^el2'),
  )
  expect(textsIn(written)).toEqual(['First', 'Two', 'x ^2', 'x ^el2'])
  expect(written).toContain(
    'Elements\nFirst ^el1\n\nTwo ^el2\n\nx ^2 ^power___\n\n## Element Links',
  )
})

test('a link’s label is shown, and its source is edited', () => {
  const text = pluginFile([label('see', 'trip', { rawText: '[[Plan|trip]]' })])
  expect(elementIn(text, 'see')).toMatchObject({ text: 'trip', originalText: '[[Plan|trip]]' })
  expect(changing(text, 'see', { x: 0 })).toContain(`\n[[Plan|trip]] ^${idOf('see')}\n`)
})

test('an edit keeps text below the scene, and what else stands in the sections', () => {
  const text = `${pluginFile(elements, { files })}\nPS`
    .replace('## Element Links', 'Lost words ^unknown1\n\nA remark\n\n$&')
    .replace('f1:', 'Another remark\n$&')
  const written = removing(text, 'title')
  for (const part of ['Lost words ^unknown1', 'A remark', 'Another remark', '%%\nPS'])
    expect(written).toContain(part)
  expect(written).not.toContain('lines')
})

test('what loading altered is not written', () => {
  const text = pluginFile([
    shape('box', { future: 1 }),
    shape('other'),
    shape('new', { type: 'x' }),
  ])
  const loaded = ['box', 'other'].map((name) => shape(name, { index: 'a0', version: 2, x: 0 }))
  expect(writeDrawing(text, { loaded, elements: loaded })).toEqual({ ok: true, value: text })
  const now = [{ ...loaded[0], strokeColor: 'red', version: 3 }, loaded[1]]
  expect(read(writeDrawing(text, { loaded, elements: now }).value).elements).toEqual([
    shape('box', { future: 1, strokeColor: 'red', version: 3 }),
    shape('other'),
    shape('new', { type: 'x' }),
  ])
})

test('the order is the editor’s, and elements that arrived meanwhile stay', () => {
  const loaded = ['a', 'b', 'c'].map((name) => shape(name))
  const text = drawingOf([loaded[0], shape('theirs'), loaded[1], loaded[2]])
  const written = (now) => namesIn(writeDrawing(text, { loaded, elements: now }).value)
  expect(written([...loaded, shape('mine')])).toEqual(['a', 'theirs', 'b', 'c', 'mine'])
  expect(written([shape('mine'), ...loaded])).toEqual(['mine', 'a', 'theirs', 'b', 'c'])
  expect(written([loaded[2], loaded[0], loaded[1]])).toEqual(['c', 'a', 'theirs', 'b'])
})

test('new elements get ids of eight characters, in references and later edits too', () => {
  const [box, words, arrow] = ['box', 'words', 'arrow'].map((name) => name.padEnd(21, '-'))
  const loaded = [
    shape('', { id: box, boundElements: [{ type: 'text', id: words }] }),
    label('', 'Hi', { id: words, containerId: box }),
    shape('', { id: arrow, type: 'arrow', endBinding: { elementId: box, gap: 1 } }),
  ]
  const text = drawingOf(loaded)
  expect(deriveId(box)).toMatch(/^[A-Za-z\d]{8}$/)
  expect(read(text).elements).toMatchObject([
    { id: deriveId(box), boundElements: [{ id: deriveId(words) }] },
    { id: deriveId(words), containerId: deriveId(box) },
    { endBinding: { elementId: deriveId(box), gap: 1 } },
  ])
  const later = writeDrawing(text, { loaded, elements: [{ ...loaded[0], x: 0 }, loaded[1]] }).value
  expect(read(later).elements.map(({ x }) => x)).toEqual([0, 10])
})

test('a picture is named while an element shows it', () => {
  const embeds = new Map([['f1', { kind: 'link', link: 'Tent.png' } as const]])
  const text = edited(newDrawingText(), () => [elements[2]], { embeds })
  expect(text).toContain('## Embedded Files\nf1: [[Tent.png]]\n')
  const renamed = text.replace('Tent', 'Camp')
  expect(edited(renamed, (all) => all, { embeds })).toBe(renamed)
  expect(edited(text, () => [], { embeds })).toBe(newDrawingText())
})

test('of a repeated id the higher version stays, and another text becomes a copy', () => {
  const twice = [shape('box', { x: 1, version: 3 }), shape('box', { x: 2, version: 2 })]
  const texts = [
    label('name', 'Ann', { versionNonce: 9 }),
    label('name', 'Bob', { versionNonce: 8 }),
  ]
  const text = pluginFile([...twice, ...texts], { isCompressed: false })
  expect(elementIn(text, 'box')?.x).toBe(1)
  expect(textsIn(text)).toEqual(['Bob', 'Ann'])
  expect(read(adding(text, stroke('line'))).elements.slice(0, -1)).toEqual(read(text).elements)
})

const nested = (depth: number) => JSON.parse('['.repeat(depth) + ']'.repeat(depth))

test.each([
  ['cut off', pluginFile(elements).slice(0, -200)],
  ['without its scene', pluginFile(elements).split('%%')[0]],
  ['with other letters', pluginFile(elements).replace(/json\n.{20}/, 'json\n<<<<<<< HEAD')],
  ['with broken JSON', drawingOf(elements).replace('\n,{', '\n{')],
  ['with an element without an id', drawingOf(elements).replace('"id":"box', '"di":"box')],
  ['nested too deeply', pluginFile([shape('deep', { customData: nested(sceneDepthMax - 2) })])],
])('a scene that is %s is unreadable, and is not written', (_, text) => {
  const unreadable = { ok: false, error: { kind: 'unreadable' } }
  expect(readDrawing(text)).toEqual(unreadable)
  expect(writeDrawing(text, { loaded: [], elements })).toEqual(unreadable)
})

test('the deepest scene, one without a fence, and a note with only the property are readable', () => {
  const deep = shape('deep', { customData: nested(sceneDepthMax - 3) })
  expect(namesIn(pluginFile([deep]))).toEqual(['deep'])
  const start = '---\nexcalidraw-plugin: raw\n---\nMy notes'
  const bare = `${start}\n# Drawing\n${JSON.stringify({ elements: [shape('box')] })}`
  expect(namesIn(adding(bare, shape('new')))).toEqual(['box', 'new'])
  expect(adding(start, shape('new'))).toContain(`${start}\n\n# Excalidraw Data\n`)
})

test('a plain file is read', () => {
  const json = JSON.stringify({ elements, files: { f1: { dataURL: 'data:,' } } })
  expect(readSceneFile(`\uFEFF${json}`).value).toMatchObject({
    elements: elements.slice(0, 3),
    files: { f1: { dataURL: 'data:,' } },
  })
  expect(readSceneFile('{"nodes":[]}').ok).toBe(false)
})

test('any text that is typed is read back, and leaves the others alone', async () => {
  const pieces = [
    'word',
    ' ',
    '\n',
    '\n\n',
    '```',
    '```json',
    '%%',
    '## Drawing',
    '## Element Links',
  ]
  const more = [
    '# Excalidraw Data',
    ' ^abcdefgh',
    `^${idOf('after')}`,
    '{"',
    '$$',
    '\ud83d',
    '\u2028',
  ]
  const typed = fc.string({ unit: fc.constantFrom(...pieces, ...more), minLength: 1, maxLength: 8 })
  const start = drawingOf([label('first', 'One'), label('own', 'Two'), label('after', 'Three')])
  await fc.assert(
    fc.property(typed, (words) => {
      const text = retyping(start, 'own', words)
      expect(textsIn(text)).toEqual(['One', words, 'Three'])
      const { data } = layoutOf(text)
      expect(text.slice(data.from, data.to)).not.toMatch(/[`%]/)
      expect(retyping(text, 'own', 'Two')).toContain('\nTwo ^own_____\n')
    }),
    cases(300),
  )
})

test('a new drawing names a version of the plug-in that wraps labels as Excalidraw does, and keeps it', () => {
  const source =
    '"source":"https://github.com/zsviczian/obsidian-excalidraw-plugin/releases/tag/2.0.0"'
  expect(newDrawingText()).toContain(source)
  expect(adding(newDrawingText(), label('day', 'Monday'))).toContain(source)
  const older = newDrawingText().replace('2.0.0', '1.8.10')
  expect(adding(older, label('day', 'Monday'))).toContain('/tag/1.8.10"')
})
