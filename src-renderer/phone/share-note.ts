import { isDrawing } from '../../src-shared/drawings/layout.ts'
import { portableFileName } from '../../src-shared/files/choosing.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { withoutComments } from '../../src-shared/markdown/comments.ts'
import { frontMatterOf } from '../../src-shared/markdown/front-matter.ts'
import { derivedTitle, titleAfter } from '../../src-shared/notes/title.ts'
import { type Exported, errorMessage } from '../bridge/bridge.ts'
import type { Services } from '../workspace/services.ts'
import { share, sharedFileText, shareFile } from './share-sheet.tsx'

/** Android passes a shared text through a buffer of 1 MB, which it uses for other things too. */
export const sharedTextLengthMax = 100_000

export async function shareCurrentNote({
  bridge,
  router,
  notices,
  workspace,
}: Services): Promise<void> {
  const note = router.current()
  if (note === undefined) return
  // The open note may have keys that the worker has yet to get.
  const session = workspace.editors.session.get()
  const isOpen = session?.id === note.id && session.status.get().phase === 'open'
  try {
    const text = isOpen ? session.text : await bridge.call('links/text', { id: note.id })
    if (text === null) return notices.notify(t('Couldn’t share the note. It was deleted.'))
    const result = await shareNote(note, text)
    if (result.kind === 'begun' || result.kind === 'failed') notices.notify(sharedFileText(result))
  } catch (error) {
    notices.notify(errorMessage(error))
  }
}

/** As Markdown text, which every app takes; otherwise as a file. Properties, comments and attachments stay behind. */
export async function shareNote(
  note: Pick<NoteSummary, 'title' | 'dataKind'>,
  source: string,
): Promise<Exported> {
  const isText = note.dataKind === undefined && !isDrawing(source)
  const whole = isText ? withoutComments(source).text : source
  const body = isText ? whole.slice(frontMatterOf(whole)?.end ?? 0) : source
  const name = titleAfter(note.title, source, whole)
  const title = name || t('Untitled')
  if (isText && body.length <= sharedTextLengthMax) {
    // Many apps ignore `title`.
    const text = derivedTitle(body) === name ? body : `${title}\n\n${body}`
    const sharing = await share({ title, text }, title)
    if (sharing.kind !== 'refused') return sharing
  }
  return shareFile(body, portableFileName(`${title}.${note.dataKind ?? 'md'}`))
}
