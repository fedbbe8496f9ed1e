/** Runs every key binding and every writing command of the editor in tables, so a new one is covered without being named here. */
import { EditorState, type Transaction, type TransactionSpec } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { editorExtensions } from '../../../src-renderer/editor/editor-setup.ts'
import { propertiesPanel } from '../../../src-renderer/editor/properties/properties.ts'
import { tableAt } from '../../../src-renderer/editor/tables/find-table.ts'
import { rowOf } from '../../../src-renderer/editor/tables/table-model.ts'
import { tables } from '../../../src-renderer/editor/tables/tables.ts'
import { cases } from '../../support/volume.ts'
import { commandsOf, stubWindow } from './editor-commands.ts'

stubWindow()

const extensions = [editorExtensions(''), tables, propertiesPanel]
const stateOf = (doc: string, anchor = 0, head = anchor) =>
  EditorState.create({ doc, selection: { anchor, head }, extensions })

const commands = commandsOf(stateOf(''))

class NeedsScreen extends Error {}

/** A command that measures the screen stops there. Those move the cursor, or delete as others do. */
function run(name: string, start: EditorState): EditorState {
  const target = {
    state: start,
    focus: () => {},
    dispatch: (spec: TransactionSpec | Transaction[]): void => {
      const last = Array.isArray(spec) ? spec.at(-1)! : spec
      target.state = (
        'startState' in last ? (last as Transaction) : target.state.update(last)
      ).state
    },
  }
  const view = new Proxy(target, {
    get: (known, key) => {
      if (key in known) return Reflect.get(known, key)
      throw new NeedsScreen()
    },
  })
  try {
    commands.get(name)!.some((command) => command(view as unknown as EditorView))
  } catch (error) {
    if (!(error instanceof NeedsScreen)) throw error
  }
  return target.state
}

const rows = ['| Item | Qty |', '| --- | --- |', '| Fig | 10 |', '| Nut | 10 |']
const table = rows.join('\n')
const notes = [
  table,
  `Intro\n\n${table}\n\nEnd`,
  `Intro\n\n${table}\n\nEnd`.replaceAll('\n', '\r\n'),
  rows.map((row) => `> ${row}`).join('\n'),
  `- list\n\n${rows.map((row) => `  ${row}`).join('\n')}`,
  table.replaceAll(' ', ''),
]

/** Every line with a pipe is in a table with a head, and no row is wider than that. */
function expectWhole(state: EditorState, name: string): void {
  const story = `${name} gave ${JSON.stringify(state.doc.toString())}`
  for (let number = 1; number <= state.doc.lines; number++) {
    const line = state.doc.line(number)
    if (!line.text.includes('|')) continue
    const found = tableAt(state, line.from)
    expect(found, story).not.toBeNull()
    const { cells } = rowOf(found!, Math.max(0, number - found!.firstLine - 1))
    expect(cells.length, story).toBe(found!.alignments.length)
  }
}

test.each(notes)('no command breaks the table in %j', (note) => {
  const at = (word: string) => note.indexOf(word)
  const places = [
    [at('Item')],
    [at('Fig') + 1],
    [at('10') + 2],
    [at('Nut')],
    [at('Qty'), at('Nut') + 2],
  ]
  for (const [anchor, head] of places) {
    const state = stateOf(note, anchor, head)
    for (const name of commands.keys()) expectWhole(run(name, state), name)
  }
})

test('no series of commands that begin in a cell breaks a table', async () => {
  const step = fc.tuple(fc.constantFrom(...commands.keys()), fc.nat(), fc.nat())
  const holds = (note: string, steps: [string, number, number][]): void => {
    let state = stateOf(note)
    for (const [name, row, column] of steps) {
      const found = tableAt(state, state.doc.toString().indexOf('|'))!
      const { cells } = rowOf(found, row % found.rowCount)
      const selection = { anchor: cells[column % cells.length]!.end }
      state = run(name, state.update({ selection }).state)
      expectWhole(state, name)
    }
  }
  const series = fc.array(step, { maxLength: 5 })
  await fc.assert(fc.property(fc.constantFrom(...notes), series, holds), cases(200))
})

test.each([
  ['Mod-Enter', [...rows.slice(0, 3), '|  |  |', rows[3]].join('\n')],
  ['format.quote', rows.map((row) => `> ${row}`).join('\n')],
  ['template', `${table}\n\n# Day\n\n- a`],
])('%s in a cell acts on its row or table', (name, text) => {
  expect(run(name, stateOf(table, table.indexOf('Fig'))).doc.toString()).toBe(text)
})

test('bold over a whole table marks each cell', () => {
  const { doc } = run('format.bold', stateOf(table, 0, table.length))
  expect(doc.toString()).toBe(table.replace(/\w+/g, '**$&**'))
})
