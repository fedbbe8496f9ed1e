import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { embedderOf } from '../../editor/media/embedded-files.ts'
import { drawingPainter } from '../../editor/preview/drawings.ts'
import { viewPrinter } from '../../editor/preview/view-fence.ts'
import { titleOf } from '../../notes/browse.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { isInPdf } from '../../workspace/command-needs.ts'
import type { Services } from '../../workspace/services.ts'
import { activePage } from '../../workspace/tabs.ts'
import { exportNotes } from './export-notes.ts'
import type { NoteText } from './note-page.ts'
import type { PaperFormat, PaperPorts } from './paper.ts'

export function commands(services: Services): CommandTable {
  const { bridge, notices, selection, router, workspace, browse, dialogs } = services
  const exportList = async (): Promise<void> => {
    if (!(await selection.ensureListed())) return
    await exportNotes(services, selection.listed(), titleOf(browse.get().filter))
  }
  const exportChosen = (): Promise<void> => {
    const ids = selection.chosen()
    const count = ids.length
    const title =
      count === 1
        ? services.store.get().byId.get(ids[0] ?? '')?.title || t('Untitled')
        : t('{count, plural, one {# note} other {# notes}}', { count })
    return exportNotes(services, ids, title)
  }
  /** Runs `use` with the open note as it is now, once its module has loaded. False: that failed. */
  const withNote = async <Module>(
    load: () => Promise<Module>,
    use: (module: Module, note: NoteText, title: string, ports: PaperPorts) => unknown,
  ): Promise<boolean> => {
    const session = workspace.editors.session.get()
    const note = router.current()
    if (session === null || note === undefined) return false
    const shown = { id: note.id, text: session.state.doc.toString() }
    const page = activePage(workspace.get())
    const view = page.kind === 'note' ? page.view : undefined
    return Promise.all([load(), note.dataKind && bridge.call('files/of-note', { id: note.id })])
      .then(([module, data]) =>
        use(module, { ...shown, file: data?.file, view }, note.title || t('Untitled'), {
          bridge,
          notices,
          embedderOf: (file) => embedderOf(session.state, file),
          paintDrawing: session.state.facet(drawingPainter),
          printView: session.state.facet(viewPrinter),
        }),
      )
      .then(() => true)
      .catch((error) => {
        notices.notify(errorMessage(error))
        return false
      })
  }
  const onPaper = (format: PaperFormat) => (): void =>
    void withNote(
      () => import('./paper.ts'),
      ({ putOnPaper }, note, title, ports) => putOnPaper(note, title, format, ports),
    )
  const asWord = (): void =>
    keysWaitFor(
      withNote(
        () => import('./word/word-dialog.tsx'),
        ({ wordDialog }, note, title, ports) => dialogs.open(wordDialog({ note, title, ports })),
      ),
    )
  return {
    'files.export': () => void exportNotes(services, null),
    'note.export': {
      run: () => void exportChosen(),
      label: () => (router.current()?.dataKind ? t('Export as a file…') : t('Export as Markdown…')),
    },
    'list.export': {
      run: () => void exportList(),
      disabledReason: () => (selection.someListed(() => true) ? null : t('This list is empty.')),
    },
    'note.print': {
      run: () => (isInPdf() ? workspace.request.set('note.print') : onPaper('print')()),
      needsNothing: isInPdf,
    },
    'note.pdf': onPaper('pdf'),
    'note.word': asWord,
    'note.html': onPaper('html'),
  }
}
