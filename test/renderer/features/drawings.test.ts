import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { placementOf } from '../../../src-renderer/editor/preview/drawings.ts'
import { linkOf } from '../../../src-renderer/features/drawings/element-links.ts'
import {
  readable,
  SceneSync,
  type Screen,
} from '../../../src-renderer/features/drawings/scene-sync.ts'
import { type DrawingElement, isLive } from '../../../src-shared/drawings/element.ts'
import { drawingText, shape, words } from '../../support/drawing-samples.ts'
import { cases } from '../../support/volume.ts'

/** Like Excalidraw, it alters what it loads. */
const restore = (elements: readonly DrawingElement[]) =>
  elements.map((each) => ({ ...each, link: linkOf(each), roundness: null }))

interface Note {
  text: string
}

class Editor {
  screen: Screen
  readonly #note: Note
  readonly #sync: SceneSync

  constructor(note: Note) {
    const drawing = readable(note.text)!
    this.#note = note
    this.screen = { elements: restore(drawing.elements), background: '#ffffff' }
    this.#sync = new SceneSync(note.text, drawing, this.screen)
  }

  add(element: DrawingElement): void {
    this.screen = { ...this.screen, elements: [...this.screen.elements, element] }
  }

  /** In place, as Excalidraw does it. */
  change(id: string, values: object): void {
    const element = this.screen.elements.find((each) => each.id === id)!
    Object.assign(element, values, { version: Number(element.version) + 1 })
  }

  save() {
    const saved = this.#sync.save(this.#note.text, this.screen)
    if (saved.ok) this.#note.text = saved.value
    return saved
  }

  sync(): void {
    this.save()
    this.#sync.follow(this.#note.text, this.screen, restore, (elements) => {
      this.screen = { ...this.screen, elements }
      return this.screen
    })
  }
}

const places = (elements: readonly DrawingElement[]) =>
  Object.fromEntries(elements.filter(isLive).map(({ id, x }) => [id, x]))
const stored = ({ text }: Note) => readable(text)!.elements

test('loading a drawing, a failed picture and an unfinished text are no edits', () => {
  const image = { ...shape('picture1'), type: 'image', fileId: 'f', status: 'pending' }
  const text = drawingText([shape('shape001'), words('words001', 'See [[Plan]]'), image])
  const note = { text }
  const editor = new Editor(note)
  editor.change('picture1', { status: 'error' })
  editor.add(words('words002', ''))
  const before = editor.screen.elements
  editor.sync()
  expect(note.text).toBe(text)
  expect(editor.screen.elements).toBe(before)
})

test('a link that is typed into a text can be followed, and is stored only in the text', () => {
  const note = { text: drawingText([]) }
  const editor = new Editor(note)
  editor.add(words('words001', 'See [[Plan|the plan]] and [[Other]]'))
  editor.sync()
  expect(editor.screen.elements[0]?.link).toBe('[[Plan|the plan]]')
  editor.change('words001', { x: 5 })
  editor.sync()
  expect(stored(note)).toMatchObject([{ x: 5, link: null }])
})

test('a scene that is dropped on the editor adds to the drawing', () => {
  const note = { text: drawingText([shape('shape001')]) }
  const editor = new Editor(note)
  editor.screen = { ...editor.screen, elements: [shape('dropped1')] }
  editor.sync()
  expect(places(stored(note))).toEqual({ shape001: 0, dropped1: 0 })
  expect(places(editor.screen.elements)).toEqual(places(stored(note)))
})

test.each([
  ['damaged', (text: string) => text.replace(/(?<=compressed-json\n).{20}/, '')],
  ['no drawing any more', () => 'Just words'],
])('a stroke is handed back and not saved over a note that is %s', (_, damage) => {
  const note = { text: drawingText([shape('shape001')]) }
  const editor = new Editor(note)
  note.text = damage(note.text)
  expect(editor.save()).toEqual({ ok: true, value: note.text })
  editor.add(shape('shape002'))
  const saved = editor.save()
  expect(saved.ok || places(stored({ text: saved.error }))).toEqual({ shape001: 0, shape002: 0 })
})

test('two editors that draw, move, delete and undo in any order end with the same drawing, and lose nothing', async () => {
  const step = fc.record({
    side: fc.constantFrom(0, 1),
    action: fc.constantFrom('add', 'move', 'toggle', 'save', 'sync'),
    pick: fc.nat(20),
  })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
      const note = { text: drawingText([shape('0-first0'), shape('1-first0')]) }
      const editors = [new Editor(note), new Editor(note)]
      const expected = new Map(Object.entries(places(stored(note))))
      for (const [at, { side, action, pick }] of steps.entries()) {
        const editor = editors[side]!
        // Each changes its own elements, so that the result is certain.
        const own = editor.screen.elements.filter(({ id }) => id.startsWith(`${side}-`))
        const chosen = own[pick % own.length]!
        if (action === 'save' || action === 'sync') editor[action]()
        else if (action === 'add') {
          const id = `${side}-${String(at).padStart(6, '0')}`
          editor.add(shape(id))
          expected.set(id, 0)
        } else {
          const isDeleted = action === 'toggle' && isLive(chosen)
          editor.change(chosen.id, { x: at, isDeleted })
          if (isDeleted) expected.delete(chosen.id)
          else expected.set(chosen.id, at)
        }
      }
      for (const editor of [...editors, ...editors]) editor.sync()
      for (const elements of [stored(note), ...editors.map(({ screen }) => screen.elements)])
        expect(places(elements)).toEqual(Object.fromEntries(expected))
    }),
    cases(60),
  )
})

test.each([
  ['', null, null],
  ['400', '400px', null],
  ['400x300', '400px', null],
  ['80%', '80%', null],
  ['width:75%', '75%', null],
  ['center|600', '600px', 'center'],
  ['A plan\\|250\\|right-wrap', '250px', 'right'],
  ['max-height:200px', null, null],
  ['The left wing in 2024', null, null],
  ['0', null, null],
])(
  'the label "%s" gives an embedded drawing the width %s and the side %s',
  (label, width, align) => {
    expect(placementOf(label)).toEqual({ width, align })
  },
)

test('the copy of a text with a link leads where its new words say', () => {
  const note = { text: drawingText([words('words001', '[[Hall]]')]) }
  const editor = new Editor(note)
  editor.add({ ...editor.screen.elements[0], id: 'words002' })
  editor.sync()
  editor.change('words002', { text: '[[Attic]]', originalText: '[[Attic]]' })
  editor.sync()
  expect(stored(note).map(linkOf)).toEqual(['[[Hall]]', '[[Attic]]'])
  expect(editor.screen.elements.map(({ link }) => link)).toEqual(['[[Hall]]', '[[Attic]]'])
})
