import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { requestInPane } from '../../workspace/command-needs.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { expectExtraWindow } from '../../workspace/stored-tabs.ts'
import { NotePane } from './note-pane.tsx'

export function noteFeature(services: Services): Feature {
  const { bridge, notices, store, selection, organize, router, layout } = services
  const withNote = (action: (id: NoteId) => void) => (): void => {
    const note = router.current()
    if (note !== undefined) action(note.id)
  }
  const copyLink = async (id: NoteId): Promise<void> => {
    await copyText(noteLink(id))
    notices.notify(
      t('Link copied. It opens this note on any of your devices with the Quire app.'),
      null,
      [id],
    )
  }
  const pinLabel = (): string => {
    const ids = selection.chosen()
    const count = Math.max(1, ids.length)
    return ids.length > 0 && ids.every((id) => store.get().byId.get(id)?.pinned)
      ? t('{count, plural, one {Unpin note} other {Unpin notes}}', { count })
      : t('{count, plural, one {Pin note} other {Pin notes}}', { count })
  }
  return {
    pages: { note: NotePane, tentative: NotePane, empty: NotePane },
    commands: {
      'note.new': () => {
        layout.showNotes('main')
        router.newNote()
      },
      'note.saved': () => requestInPane('note.saved', services),
      'note.title': () => requestInPane('note.title', services),
      'note.link': withNote(
        (id) => void copyLink(id).catch(() => notices.notify(t('Couldn’t copy'))),
      ),
      'note.window': withNote((id) => {
        expectExtraWindow(id)
        bridge.openNote(id)
      }),
      'note.pin': { run: () => void organize.pin(selection.chosen()), label: pinLabel },
    },
  }
}
