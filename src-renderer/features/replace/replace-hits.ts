/** Carries out a preview, and reports it with its Undo. */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { Replaced } from '../../../src-shared/ipc/replace.ts'
import { attempt, type WindowBridge } from '../../bridge/bridge.ts'
import { withUnchangedQueries } from '../../notes/rename-notice.ts'
import { type Notices, undoAction } from '../../ui/announce.ts'

/** Resolves to the error if nothing was changed. Anything else has its notice. */
export async function replaceHits(
  bridge: WindowBridge,
  notices: Notices,
  replacement: string,
  hits: readonly number[],
): Promise<string | null> {
  const undo = async (): Promise<string | null> => {
    notices.notify(t('Undoing…'))
    const undone = await attempt(bridge.call('replace/undo', { replacement }))
    if (!undone.ok) return undone.error
    const count = undone.value.notes.filter((note) => note.undo === 'conflict').length
    if (count === 0) return null
    return t(
      'Undone, but later edits changed the same text in {count, plural, one {# note, or gave its name} other {# notes, or gave their names}} to another note. Check the result in Activity.',
      { count },
    )
  }
  const done = await attempt(bridge.call('replace/apply', { replacement, hits }))
  if (done.ok) {
    const summary = summaryOf(done.value)
    const text = withUnchangedQueries(summary, done.value.unchangedQueries)
    notices.notify(text, done.value.replaced > 0 ? undoAction(undo, summary) : null)
    return null
  }
  const records = await bridge.call('assistants/list', null).catch(() => null)
  if (!records?.connections.some(({ id }) => id === replacement)) return done.error
  notices.notify(done.error, undoAction(undo, t('Replace in all notes')))
  return null
}

function summaryOf({ replaced, skipped, notes }: Replaced): string {
  return t(
    'Replaced {replaced, plural, one {# match} other {# matches}} in {notes, plural, one {# note} other {# notes}}.{skipped, plural, =0 {} one { # was no longer there.} other { # were no longer there.}}',
    { replaced, skipped, notes: notes.length },
  )
}
