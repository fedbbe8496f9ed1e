import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { attempt } from '../../bridge/bridge.ts'
import { insertBlock } from '../../editor/formatting/block-commands.ts'
import type { Services } from '../../workspace/services.ts'

/** Creates a drawing in the list's notebook, and opens it. With `view`, that note embeds it, and has it in its notebook. */
export async function newDrawing(services: Services, view?: EditorView): Promise<boolean> {
  const { bridge, browse, layout, notices, router } = services
  const { date, time } = localTimeOf(new Date())
  const title = `${t('Drawing')} ${date} ${time.replaceAll(':', '.')}`
  const { filter } = browse.get()
  const listed = filter.kind === 'notebook' ? filter.notebook : null
  const notebook = view === undefined ? listed : (router.current()?.notebook ?? listed)
  if (view !== undefined) insertBlock(`![[${title}]]\n‸`)(view)
  const { newDrawingText } = await import('../../../src-shared/drawings/write.ts')
  const body = newDrawingText()
  const created = await attempt(bridge.call('notes/create', { title, notebook, body }))
  if (!created.ok) return notices.report(created.error)
  if (filter.kind === 'trash' || filter.kind === 'archive') browse.show({ kind: 'all' })
  layout.showNotes('main')
  router.openAt(created.value.id, { where: view === undefined ? 'here' : 'tab' })
  return true
}
