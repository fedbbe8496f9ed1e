/** Every key binding and writing command of the editor, to be run without a browser. A new one is covered without being named. */
import type { EditorState } from '@codemirror/state'
import { type Command, type EditorView, keymap } from '@codemirror/view'
import { afterAll, beforeAll, vi } from 'vitest'
import { insertBlock } from '../../../src-renderer/editor/formatting/block-commands.ts'
import { templateInsertion } from '../../../src-renderer/features/daily/template-insertion.ts'
import { commands as writingCommands } from '../../../src-renderer/features/writing/writing.commands.ts'

/** Gives the file's tests the globals that the commands read. */
export function stubWindow(): void {
  beforeAll(() => {
    // The parser stops by the clock, which on a busy machine is before it has begun.
    vi.useFakeTimers({ toFake: ['Date'] })
    // Vim builds its messages as elements.
    const node = () => ({ style: {}, appendChild: () => {}, setAttribute: () => {} })
    vi.stubGlobal('document', {
      activeElement: null,
      querySelector: () => null,
      createElement: node,
      createTextNode: node,
    })
    vi.stubGlobal('window', { setTimeout: () => 0, clearTimeout: () => {} })
    for (const name of ['sessionStorage', 'localStorage'])
      vi.stubGlobal(name, { getItem: () => null, setItem: () => {} })
    for (const name of ['HTMLInputElement', 'HTMLTextAreaElement', 'KeyboardEvent'])
      vi.stubGlobal(name, class {})
  })
  afterAll(() => void vi.useRealTimers().unstubAllGlobals())
}

/** By key or id. The commands of a key are tried in order. */
export function commandsOf(state: EditorState): ReadonlyMap<string, readonly Command[]> {
  const commands = new Map<string, Command[]>()
  for (const { key, mac, run, shift } of state.facet(keymap).flat()) {
    const name = key ?? `macOS ${mac}`
    for (const [keys, command] of [
      [name, run],
      [`Shift-${name}`, shift],
    ] as const)
      if (command) commands.set(keys, [...(commands.get(keys) ?? []), command])
  }
  let focused: EditorView
  const editors = { editor: { get: () => focused }, session: { get: () => null } }
  const actions = writingCommands({ workspace: { editors }, notices: { notify: () => {} } })
  for (const [id, action] of Object.entries(actions)) {
    const command: Command = (view) => {
      focused = view
      if (typeof action === 'function') action()
      else action.run()
      return true
    }
    commands.set(id, [command])
  }
  commands.set('code block', [insertBlock('```\n‸\n```')])
  commands.set('template', [
    (view) => !view.dispatch(templateInsertion(view.state, '# Day\n\n- a\n'))!,
  ])
  return commands
}
