import type { EditorState, StateCommand } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import {
  Bold,
  Code,
  Heading1,
  Heading2,
  Highlighter,
  Italic,
  Link,
  List,
  ListChecks,
  type LucideIcon,
  Strikethrough,
  TextQuote,
} from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type CommandId, shortcutOf } from '../../../src-shared/ipc/commands.ts'
import { IconButton } from '../../ui/button.tsx'
import { currentShortcutLabel } from '../../ui/changed-shortcuts.ts'
import { makeLink, markedNodes, toggleMark } from '../markdown-keys.ts'
import { tableAt } from '../tables/find-table.ts'
import { isLineKind, type LineKind, setLineKind } from './block-commands.ts'
import { isWithin } from './context.ts'
import { type SelectionAction, selectionActions } from './selection-actions.ts'

interface Tool extends Omit<SelectionAction, 'run'> {
  readonly run: StateCommand
  readonly isOn?: (state: EditorState) => boolean
}

function span(label: string, Icon: LucideIcon, mark: string, command: CommandId): Tool {
  const name = new RegExp(`^${markedNodes[mark]}$`)
  const isOn = (state: EditorState) => {
    const { from, to } = state.selection.main
    return isWithin(state, Math.ceil((from + to - 1) / 2), name)
  }
  return { label, Icon, keys: shortcutOf(command), run: toggleMark(mark), isOn }
}

function line(label: string, Icon: LucideIcon, kind: LineKind, command: CommandId): Tool {
  const isOn = ({ doc, selection }: EditorState) =>
    isLineKind(doc.lineAt(selection.main.from), kind)
  return { label, Icon, keys: shortcutOf(command), run: setLineKind(kind), isOn }
}

const spanTools: readonly Tool[] = [
  span(t('Bold'), Bold, '**', 'format.bold'),
  span(t('Italic'), Italic, '*', 'format.italic'),
  span(t('Strikethrough'), Strikethrough, '~~', 'format.strikethrough'),
  span(t('Highlight'), Highlighter, '==', 'format.highlight'),
  span(t('Code'), Code, '`', 'format.code'),
  { label: t('Link'), Icon: Link, keys: shortcutOf('format.link'), run: makeLink },
]

const lineTools: readonly Tool[] = [
  line(t('Heading 1'), Heading1, 'h1', 'format.h1'),
  line(t('Heading 2'), Heading2, 'h2', 'format.h2'),
  line(t('Bulleted list'), List, 'bullet', 'format.bullets'),
  line(t('Checklist'), ListChecks, 'task', 'format.checklist'),
  line(t('Quote'), TextQuote, 'quote', 'format.quote'),
]

/** Not in the tab order: each button is also a command of the palette and the menu. */
export function ToolbarButtons({ view }: { readonly view: EditorView }) {
  const { state } = view
  const button = ({ label, Icon, keys, run, isOn }: Tool) => (
    <IconButton
      key={label}
      label={label}
      keys={currentShortcutLabel(keys)}
      pressed={isOn?.(state)}
      tabIndex={-1}
      onClick={() => run(view)}
    >
      <Icon size={16} aria-hidden />
    </IconButton>
  )
  const isInTable = tableAt(state, state.selection.main.from) !== null
  return (
    <>
      {spanTools.map(button)}
      {isInTable ? null : <span className="selection-toolbar-gap" />}
      {isInTable ? null : lineTools.map(button)}
      {state.facet(selectionActions).map(button)}
    </>
  )
}
