/** A register keeps the definitions of its text's footnotes and reference links, as the clipboard does. */
import { ChangeSet, type Text } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { type ActionFn, Vim } from '@replit/codemirror-vim'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { adopt } from '../../../src-shared/markdown/moved-definitions.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { editsOf } from '../changes.ts'
import { afterCut, afterPaste, definitionsAt } from '../clipboard/definitions.ts'
import { scopedPlugin } from '../scoped-plugin.ts'

const controller = Vim.getRegisterController()
type Register = ReturnType<typeof controller.getRegister>
const definitionsByRegister = new WeakMap<Register, string | null>()

interface Edits {
  readonly before: Text
  readonly changes: ChangeSet
}

/** The editor of the last key, because Vim does not tell a register where its text is from. */
let typedIn: EditorView | null = null
let lastEdit: Edits | null = null
/** All changes of the put that is running. */
let put: ChangeSet | null = null

export const registerDefinitions = scopedPlugin((view, signal) => {
  const onKey = (): void => {
    typedIn = view
    lastEdit = null
  }
  view.dom.addEventListener('keydown', onKey, { capture: true, signal })
  signal.addEventListener('abort', () => {
    if (typedIn === view) typedIn = null
  })
  return {
    update: ({ startState, changes, docChanged }) => {
      if (typedIn !== view || !docChanged) return
      lastEdit = { before: startState.doc, changes }
      put = put?.compose(changes) ?? null
    },
  }
})

/** The user event joins the command's step of undo. */
function follow(view: EditorView, changes: ChangeSet): void {
  if (!changes.empty) view.dispatch({ changes, userEvent: 'input.type.compose', filter: false })
}

/** `:yank` selects nothing. */
function yankedPassages({ state }: EditorView, text: string): readonly Span[] {
  const { ranges } = state.selection
  if (ranges.map(({ from, to }) => state.sliceDoc(from, to)).join('\n') === text) return ranges
  const from = state.doc.toString().indexOf(text)
  return from < 0 ? [] : [{ from, to: from + text.length }]
}

function takeDefinitions(operator: string, text: string): string | null {
  if (typedIn === null) return null
  if (operator === 'yank') return definitionsAt(typedIn.state.doc, yankedPassages(typedIn, text))
  if (lastEdit === null) return null
  const { before, changes } = lastEdit
  follow(typedIn, afterCut(before, changes))
  lastEdit = null
  return definitionsAt(before, editsOf(changes))
}

/** A register's capital appends to it, perhaps from another note with the same labels. */
function appended(register: Register, text: string, definitions: string | null) {
  const earlier = definitionsByRegister.get(register) ?? null
  if (earlier === null || definitions === null) return { text, definitions: earlier ?? definitions }
  const start = `${earlier}${register.toString()}\n\n`
  const passage = { from: start.length, to: start.length + text.length }
  const { edits, added } = adopt(start + text, [passage], definitions)
  return {
    text: applyEdits(start + text, edits).slice(start.length),
    definitions: earlier + added.map((each) => `${each}\n\n`).join(''),
  }
}

const pushText = controller.pushText.bind(controller)
controller.pushText = (name, operator, taken, ...layout) => {
  if (name === '_') return
  const named = controller.getRegister(name ?? undefined)
  const own = takeDefinitions(operator, taken)
  const { text, definitions } = /^\p{Lu}$/u.test(name ?? '')
    ? appended(named, taken, own)
    : { text: taken, definitions: own }
  const earlier = new Set(Object.values(controller.registers))
  pushText(name, operator, text, ...layout)
  const created = Object.values(controller.registers).filter((each) => !earlier.has(each))
  for (const register of [named, controller.unnamedRegister, ...created])
    definitionsByRegister.set(register, definitions)
}

function putting(view: EditorView, definitions: string | null, insert: () => void): Edits {
  const before = view.state.doc
  typedIn = view
  put = ChangeSet.empty(before.length)
  insert()
  const changes = put
  put = null
  if (definitions !== null) follow(view, afterPaste(view.state.doc, changes, definitions))
  return { before, changes }
}

interface Actions {
  continuePaste(...all: [...Parameters<ActionFn>, text: string, register: Register]): void
}

Vim.defineAction('paste', function (this: Actions, cm, args, vim) {
  const register = controller.getRegister(args.registerName)
  const paste = (text: string): void => {
    const isSwap = vim.visualMode
    const definitions = text === register.toString() ? definitionsByRegister.get(register) : null
    const insert = () => this.continuePaste(cm, args, vim, text, register)
    const { before, changes } = putting(cm.cm6, definitions ?? null, insert)
    if (isSwap && !changes.empty)
      definitionsByRegister.set(controller.unnamedRegister, definitionsAt(before, editsOf(changes)))
  }
  if (args.registerName === '+') void navigator.clipboard.readText().then(paste)
  else paste(register.toString())
})

Vim.defineAction('insertRegister', (cm, { selectedCharacter }) => {
  const register = controller.getRegister(selectedCharacter)
  const text = register.toString()
  if (text !== '')
    putting(cm.cm6, definitionsByRegister.get(register) ?? null, () => cm.replaceSelection(text))
})
