/** The commands that open the Share dialog. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { titleOf } from '../../notes/browse.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { isInPdf } from '../../workspace/command-needs.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { activePage } from '../../workspace/tabs.ts'
import type { FormatName } from './formats.ts'
import type { ChosenNote } from './note-page.ts'
import type { Printers } from './ports.ts'

export function shareFeature(services: Services, printers: Printers): Feature {
  const { selection, store, workspace, browse, dialogs, notices } = services
  const noteOf = (id: NoteId): readonly ChosenNote[] => {
    const note = store.get().byId.get(id)
    if (note === undefined) return []
    const page = activePage(workspace.get())
    const view = page.kind === 'note' && page.id === id ? page.view : undefined
    const { title, notebook, dataKind } = note
    return [{ id, title, notebook, isData: dataKind !== undefined, view }]
  }
  /** `format` null: the one that was used last. */
  const open = async (ids: readonly NoteId[], format: FormatName | null): Promise<boolean> => {
    const notes = ids.flatMap(noteOf)
    const { filter } = browse.get()
    const name = filter.kind === 'notebook' ? titleOf(filter).split('/').at(-1) : undefined
    try {
      const { shareDialog } = await import('./share-dialog.tsx')
      dialogs.open(shareDialog({ notes, title: name ?? t('Notes'), format }, services, printers))
      return true
    } catch (error) {
      notices.notify(errorMessage(error))
      return false
    }
  }
  const shareChosen = (format: FormatName | null) => (): void => {
    const chosen = selection.chosen()
    // The list has their order.
    keysWaitFor(open(chosen.length > 1 ? selection.listed() : chosen, format))
  }
  const shareList = async (): Promise<boolean> =>
    (await selection.ensureListed()) && open(selection.listed(), null)
  return {
    commands: {
      'note.share': shareChosen(null),
      'list.share': {
        run: () => keysWaitFor(shareList()),
        disabledReason: () => (selection.someListed(() => true) ? null : t('This list is empty.')),
      },
      'note.print': {
        run: () => (isInPdf() ? workspace.request.set('note.print') : shareChosen('print')()),
        needsNothing: isInPdf,
      },
      'note.pdf': shareChosen('pdf'),
      'note.word': shareChosen('word'),
      'note.html': shareChosen('html'),
    },
  }
}
