/** The formatting bar of a touch screen. It is the last row of the note's pane, which ends where the keyboard begins. */
import { type Command, EditorView } from '@codemirror/view'
import {
  Bold,
  Brackets,
  CalendarClock,
  Camera,
  Code,
  Heading2,
  Highlighter,
  Image,
  IndentDecrease,
  IndentIncrease,
  Italic,
  Link,
  List,
  ListChecks,
  ListOrdered,
  type LucideIcon,
  Paperclip,
  Redo2,
  Strikethrough,
  Table,
  TextQuote,
  Undo2,
} from 'lucide-react'
import { type ChangeEvent, useEffect, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { useCommands } from '../../commands/commands.ts'
import { linkToNote } from '../../editor/formatting/slash-menu.ts'
import { startLineBelowTitle } from '../../editor/fresh-line.ts'
import { indent, outdent } from '../../editor/markdown-keys.ts'
import { IconButton } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'
import './keyboard-bar.css'

export interface KeyboardBarProps {
  readonly attach: (files: readonly File[]) => unknown
}

export function KeyboardBar({ attach }: KeyboardBarProps) {
  const { run, labelOf } = useCommands()
  const view = useStore(usePane().editor)
  const library = useRef<HTMLInputElement>(null)
  const camera = useRef<HTMLInputElement>(null)
  useCursorInSight(view)
  const button = (label: string, Icon: LucideIcon, action: () => unknown) => (
    <IconButton label={label} onClick={action}>
      <Icon size={20} aria-hidden />
    </IconButton>
  )
  const command = (id: CommandId, Icon: LucideIcon) => button(labelOf(id), Icon, () => run(id))
  const inText = (action: Command) => (): void => {
    if (view === null) return
    view.focus()
    startLineBelowTitle(view)
    action(view)
  }
  const pick = ({ currentTarget }: ChangeEvent<HTMLInputElement>): void => {
    attach([...(currentTarget.files ?? [])])
    currentTarget.value = ''
  }
  return (
    <div
      className="keyboard-bar"
      role="toolbar"
      aria-label={t('Formatting')}
      onMouseDown={(event) => {
        event.preventDefault() // the text keeps the focus, and so the keyboard stays
        if (view !== null) finishWord(view)
      }}
    >
      {command('edit.undo', Undo2)}
      {command('format.bold', Bold)}
      {command('format.checklist', ListChecks)}
      {command('format.bullets', List)}
      {button(t('Increase indent'), IndentIncrease, inText(indent))}
      {button(t('Decrease indent'), IndentDecrease, inText(outdent))}
      {button(t('Add a photo'), Image, () => library.current?.click())}
      {button(t('Link to a note'), Brackets, inText(linkToNote))}
      {command('task.date', CalendarClock)}
      {button(t('Take a photo'), Camera, () => camera.current?.click())}
      {command('format.italic', Italic)}
      {command('format.h2', Heading2)}
      {command('format.link', Link)}
      {command('format.numbers', ListOrdered)}
      {command('format.quote', TextQuote)}
      {command('format.highlight', Highlighter)}
      {command('format.strikethrough', Strikethrough)}
      {command('format.code', Code)}
      {command('format.table', Table)}
      {command('note.attach', Paperclip)}
      {command('edit.redo', Redo2)}
      <input ref={library} type="file" hidden accept="image/*" multiple onChange={pick} />
      <input
        ref={camera}
        type="file"
        hidden
        accept="image/*"
        capture="environment"
        onChange={pick}
      />
    </div>
  )
}

/** Android's keyboards compose every word, and would write the next letters over one that is still open. */
function finishWord(view: EditorView): void {
  if (!view.compositionStarted) return
  view.contentDOM.blur()
  view.focus()
}

/** The keyboard takes its room after the tap that has placed the cursor, which may then be behind it. */
function useCursorInSight(view: EditorView | null): void {
  useEffect(() => {
    if (view === null) return
    let height = 0
    const observer = new ResizeObserver(() => {
      const hasShrunk = view.scrollDOM.clientHeight < height
      height = view.scrollDOM.clientHeight
      if (!hasShrunk) return
      const { activeElement } = document
      if (activeElement === view.contentDOM)
        view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) })
      else if (view.dom.contains(activeElement)) activeElement?.scrollIntoView({ block: 'nearest' })
    })
    observer.observe(view.scrollDOM)
    return () => observer.disconnect()
  }, [view])
}
