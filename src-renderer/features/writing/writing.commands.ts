import { unfoldAll } from '@codemirror/language'
import { openSearchPanel } from '@codemirror/search'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isInField } from '../../commands/behind-dialog.ts'
import type { Command, CommandTable } from '../../commands/commands.ts'
import { openReplace } from '../../editor/find/find-panel.tsx'
import { foldAll, toggleFold } from '../../editor/folding/fold-ranges.ts'
import {
  insertCallout,
  insertCodeBlock,
  insertDivider,
  insertTable,
  setLineKind,
} from '../../editor/formatting/block-commands.ts'
import { insertFootnote } from '../../editor/formatting/insert-footnote.ts'
import { startLineBelowTitle } from '../../editor/fresh-line.ts'
import { makeLink, toggleMark, toggleTask } from '../../editor/markdown-keys.ts'
import { moveDown, moveUp } from '../../editor/move-lines.ts'
import { followAtCursor } from '../../editor/preview/following.ts'
import { toggleReading, toggleSource } from '../../editor/preview/mode-switch.ts'
import { addProperty } from '../../editor/properties/properties.ts'
import { tableCommand } from '../../editor/tables/table-commands.ts'
import { sortRows } from '../../editor/tables/table-edits.ts'
import { withRecurrence } from '../../editor/task-checking.ts'
import { asOneUndoStep, redoWithGroups, undoWithGroups } from '../../session/undo-groups.ts'
import { runWhen } from '../../ui/held-keys/held-keys.ts'
import { isTouch } from '../../ui/touch.ts'
import { focusedCard, isInDataNote, isInDrawing, isInPdf } from '../../workspace/command-needs.ts'
import { drawingModeOf, toggleDrawing } from '../../workspace/drawing-mode.ts'
import type { Services } from '../../workspace/services.ts'

/** The commands that edit, format and fold the open note. */
export function commands({ workspace, notices }: Services): CommandTable {
  const inEditor = (command: (view: EditorView) => unknown) => (): void => {
    const { editor, session } = workspace.editors
    runWhen(
      () => editor.get() !== null || session.get()?.status.get().phase !== 'opening',
      () => {
        const view = focusedCard() ?? editor.get()
        view?.focus()
        if (view !== null) command(view)
      },
    )
  }
  const atCursor = (command: (view: EditorView) => unknown) =>
    inEditor((view) => {
      startLineBelowTitle(view)
      command(view)
    })
  // On macOS a text field gets these keys only through the menu, also where no note is open.
  const alsoInField = (name: 'undo' | 'redo', command: (view: EditorView) => unknown): Command => ({
    run: () => {
      if (isInField()) document.execCommand(name)
      else if (focusedCard() !== null) inEditor(command)()
      else if (isInDrawing(workspace) || isInDataNote(workspace))
        workspace.request.set(`edit.${name}`)
      else inEditor(command)()
    },
    needsNothing: () => isInField() || focusedCard() !== null,
  })
  const switchSource = (): void => {
    const session = workspace.editors.session.get()
    if (session === null || drawingModeOf(session) === 'text') return inEditor(toggleSource)()
    toggleDrawing(session)
    if (!isTouch()) workspace.focus()
  }
  const sortTable = (direction: 1 | -1) =>
    inEditor((view) => {
      if (!tableCommand(sortRows(direction))(view))
        notices.notify(t('In live preview, put the cursor in a table’s column first.'))
    })
  return {
    'edit.undo': alsoInField('undo', undoWithGroups),
    'edit.redo': alsoInField('redo', redoWithGroups),
    'find.here': {
      run: () =>
        isInPdf() || isInDrawing(workspace)
          ? workspace.request.set('find.here')
          : inEditor(openSearchPanel)(),
      label: () => (isInPdf() ? t('Find in this PDF') : t('Find in this note')),
      needsNothing: isInPdf,
    },
    'find.replace': inEditor(openReplace),
    'line.up': inEditor(asOneUndoStep(moveUp)),
    'line.down': inEditor(asOneUndoStep(moveDown)),
    'link.follow': inEditor((view) => followAtCursor(view, new KeyboardEvent('keydown'))),
    'view.reading': inEditor(toggleReading),
    'view.source': switchSource,
    'format.bold': atCursor(toggleMark('**')),
    'format.italic': atCursor(toggleMark('*')),
    'format.link': atCursor(makeLink),
    'format.task': atCursor(withRecurrence(asOneUndoStep(toggleTask))),
    'note.property': inEditor(addProperty((text) => notices.notify(text))),
    'format.strikethrough': atCursor(toggleMark('~~')),
    'format.highlight': atCursor(toggleMark('==')),
    'format.code': atCursor(toggleMark('`')),
    'format.h1': atCursor(setLineKind('h1')),
    'format.h2': atCursor(setLineKind('h2')),
    'format.h3': atCursor(setLineKind('h3')),
    'format.bullets': atCursor(setLineKind('bullet')),
    'format.numbers': atCursor(setLineKind('numbered')),
    'format.checklist': atCursor(setLineKind('task')),
    'format.quote': atCursor(setLineKind('quote')),
    'format.callout': atCursor(insertCallout),
    'format.code-block': atCursor(insertCodeBlock),
    'format.divider': atCursor(insertDivider),
    'format.table': atCursor(insertTable),
    'format.footnote': atCursor(insertFootnote((text) => notices.notify(text))),
    'format.sort-ascending': sortTable(1),
    'format.sort-descending': sortTable(-1),
    'fold.toggle': inEditor(toggleFold),
    'fold.all': inEditor(foldAll),
    'fold.none': inEditor(unfoldAll),
  }
}
