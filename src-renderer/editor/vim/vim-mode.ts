import { type Extension, Prec } from '@codemirror/state'
import { CodeMirror, Vim, vim } from '@replit/codemirror-vim'
import { redoWithGroups, undoWithGroups } from '../../session/undo-groups.ts'
import { asOneKey } from '../hidden/edit-guard.ts'
import { registerDefinitions } from './registers.ts'
import './vim.css'

// The editor's own undo keeps what other devices have typed meanwhile.
CodeMirror.commands.undo = ({ cm6 }) => void undoWithGroups(cm6)
CodeMirror.commands.redo = ({ cm6 }) => void redoWithGroups(cm6)
const { multiSelectHandleKey } = Vim
Vim.multiSelectHandleKey = (editor, key, origin) => {
  const run = () => multiSelectHandleKey(editor, key, origin)
  const isTyped = editor.state.vim?.insertMode === true && key.length === 1
  return isTyped ? run() : asOneKey(editor.cm6, run)
}
// Every key is saved already, but fingers type these anyway.
for (const name of ['wq', 'xit']) Vim.defineEx(name, name === 'xit' ? 'x' : name, () => undefined)

export const vimMode: Extension = [Prec.highest(vim({ status: true })), registerDefinitions]
