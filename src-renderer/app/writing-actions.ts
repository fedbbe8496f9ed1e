import { moveLineDown, moveLineUp } from '@codemirror/commands'
import { unfoldAll } from '@codemirror/language'
import { openSearchPanel } from '@codemirror/search'
import type { EditorView } from '@codemirror/view'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { errorMessage, type WindowBridge } from '../bridge/bridge.ts'
import { foldAll, toggleFold } from '../editor/folding/fold-ranges.ts'
import { insertTable, setLineKind } from '../editor/formatting/block-commands.ts'
import { makeLink, toggleMark, toggleTask } from '../editor/markdown-keys.ts'
import { followAtCursor } from '../editor/preview/following.ts'
import { toggleReading, toggleSource } from '../editor/preview/mode-switch.ts'
import { startProperty } from '../editor/properties/properties.ts'
import type { PaperFormat } from '../features/export/paper.ts'
import type { Notes } from '../notes/notes.ts'
import { asOneUndoStep, redoWithGroups, undoWithGroups } from '../session/undo-groups.ts'

/** The commands that edit, format, fold and print the open note. */
export function writingActions(bridge: WindowBridge, notes: Notes) {
  const inEditor = (command: (view: EditorView) => unknown) => (): void => {
    const view = notes.editor.get()
    view?.focus()
    if (view !== null) command(view)
  }
  const onPaper = (format: PaperFormat) => (): void => {
    const session = notes.session.get()
    const note = notes.store.get().byId.get(session?.id ?? '')
    if (session === null || note === undefined) return
    const { notices } = notes
    const source = { id: note.id, text: session.state.doc.toString() }
    import('../features/export/paper.ts')
      .then(({ putOnPaper }) =>
        putOnPaper(source, note.title || t('Untitled'), format, { bridge, notices }),
      )
      .catch((error) => notices.notify(errorMessage(error)))
  }
  return {
    'note.print': onPaper('print'),
    'note.pdf': onPaper('pdf'),
    'note.html': onPaper('html'),
    'edit.undo': () => (isInField() ? document.execCommand('undo') : inEditor(undoWithGroups)()),
    'edit.redo': () => (isInField() ? document.execCommand('redo') : inEditor(redoWithGroups)()),
    'find.here': inEditor(openSearchPanel),
    'line.up': inEditor(asOneUndoStep(moveLineUp)),
    'line.down': inEditor(asOneUndoStep(moveLineDown)),
    'link.follow': inEditor((view) => followAtCursor(view, new KeyboardEvent('keydown'))),
    'view.reading': inEditor(toggleReading),
    'view.source': inEditor(toggleSource),
    'format.bold': inEditor(toggleMark('**')),
    'format.italic': inEditor(toggleMark('*')),
    'format.link': inEditor(makeLink),
    'format.task': inEditor(asOneUndoStep(toggleTask)),
    'note.property': inEditor(startProperty),
    'format.strikethrough': inEditor(toggleMark('~~')),
    'format.highlight': inEditor(toggleMark('==')),
    'format.code': inEditor(toggleMark('`')),
    'format.h1': inEditor(setLineKind('h1')),
    'format.h2': inEditor(setLineKind('h2')),
    'format.h3': inEditor(setLineKind('h3')),
    'format.bullets': inEditor(setLineKind('bullet')),
    'format.numbers': inEditor(setLineKind('numbered')),
    'format.checklist': inEditor(setLineKind('task')),
    'format.quote': inEditor(setLineKind('quote')),
    'format.table': inEditor(insertTable),
    'fold.toggle': inEditor(toggleFold),
    'fold.all': inEditor(foldAll),
    'fold.none': inEditor(unfoldAll),
    'view.outline': () => notes.showsOutline.set(!notes.showsOutline.get()),
  } satisfies Partial<Record<CommandId, () => void>>
}

export function isInField(): boolean {
  const focused = document.activeElement
  return focused instanceof HTMLInputElement || focused instanceof HTMLTextAreaElement
}
