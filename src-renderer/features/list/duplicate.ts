import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { hasName } from '../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../src-shared/notes/tags-property.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { undoOfAdding } from '../../notes/undo-edits.ts'
import { undoAction } from '../../ui/announce.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Services } from '../../workspace/services.ts'
import { copyTitle, withTitleLine } from './copy-title.ts'

/** Creates a copy of the note and opens it; false if it could not. The copy has a title of its own, so that links keep going to the original. */
export async function duplicate(
  { bridge, store, browse, workspace, router, layout, notices }: Services,
  { id, title, tags, notebook, icon, dataKind }: NoteSummary,
): Promise<boolean> {
  // The open note may have keystrokes that the device has yet to get.
  const session = workspace.editors.session.get()
  const isOpen = session?.id === id && session.status.get().phase === 'open'
  const text = isOpen ? session.text : await bridge.call('links/text', { id })
  if (text === null) return notices.report(t('Couldn’t duplicate the note. It was deleted.'))
  const titles = Array.from(store.get().byId.values(), (note) => note.title)
  const name = copyTitle(title || displayTitle(title), titles)
  const relinked = await bridge.call('files/relink', { note: id, text })
  const body = dataKind ? relinked : withTitleLine(relinked, title, name)
  const inText = dataKind ? [] : propertyTagsOf(body)
  const created = await bridge.call('notes/create', {
    ...(!dataKind && derivedTitle(body) === name ? {} : { title: name }),
    ...(dataKind && { dataKind }),
    body,
    tags: tags.filter((tag) => !hasName(inText, tag)),
    notebook,
    icon,
  })
  if (!created.ok) {
    notices.notify(errorText(created.error), null, [id])
    return false
  }
  const copy = created.value.id
  const trashCopy = await undoOfAdding(store, [copy])
  // The copy is neither pinned nor archived, and has no conflicts.
  if (['pinned', 'archive', 'review'].includes(browse.get().filter.kind))
    browse.show({ kind: 'all' })
  layout.showNotes('main')
  router.open(copy, 'text')
  const undo = async (): Promise<string | null> => {
    const error = await trashCopy()
    if (error === null && browse.get().current === copy && store.get().byId.has(id))
      router.open(id, workspace.editors.editor.get()?.hasFocus ? 'text' : undefined)
    return error
  }
  notices.notify(t('Duplicated the note.'), undoAction(undo), [id])
  return true
}
