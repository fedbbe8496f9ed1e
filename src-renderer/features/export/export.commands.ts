import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { embedderOf } from '../../editor/media/embedded-files.ts'
import { drawingPainter } from '../../editor/preview/drawings.ts'
import { viewPrinter } from '../../editor/preview/view-fence.ts'
import { titleOf } from '../../notes/browse.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { formatList } from '../../ui/number-format.ts'
import { isInPdf } from '../../workspace/command-needs.ts'
import type { Services } from '../../workspace/services.ts'
import { activePage } from '../../workspace/tabs.ts'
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

/** Exports these notes (null: all), and says how it went. `title` names the file in the desktop app. */
async function exportNotes(
  { bridge, notices }: Pick<Services, 'bridge' | 'notices'>,
  ids: readonly NoteId[] | null,
  title?: string,
): Promise<void> {
  notices.notify(t('Exporting…'), null, ids ?? [])
  const missing = await bridge.call('files/missing', { ids }).catch(errorMessage)
  if (typeof missing === 'string') return notices.notify(missing)
  const exported = await bridge.exportNotes(ids, title)
  if ('name' in exported) {
    const result = exportedText(exported.kind, exported.name, ids?.length ?? null)
    notices.notify([result, ...missingText(missing)].join(' '))
  } else if (exported.kind === 'failed') notices.notify(exported.message)
  else notices.clear()
}

function exportedText(kind: 'begun' | 'saved', name: string, count: number | null): string {
  if (count === null) {
    return kind === 'begun'
      ? t('Downloading as {name}.', { name })
      : t('Exported as {name}.', { name })
  }
  return kind === 'begun'
    ? t('Downloading {count, plural, one {# note} other {# notes}} as {name}.', { count, name })
    : t('Exported {count, plural, one {# note} other {# notes}} as {name}.', { count, name })
}

const namedMax = 5

function missingText(paths: readonly string[]): readonly string[] {
  const count = paths.length
  if (count === 0) return []
  const names = formatList(paths, namedMax)
  return [
    t(
      '{count, plural, one {# attachment isn’t on this device and was} other {# attachments aren’t on this device and were}} left out: {names}.',
      { count, names },
    ),
  ]
}
