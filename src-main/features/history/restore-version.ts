/** "Restore this version": writes an old text as a new version, with its links on the targets that they had then. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Result } from '../../core/requests/errors.ts'
import type { HistoryView, VersionOption } from './history-view.ts'

interface RestorePorts {
  readonly historyView: Pick<HistoryView, 'versionInHistory'>
  readonly links: { readonly keeper: Pick<LinkKeeper, 'returningFrom'> }
}

export async function restoreVersion(
  { historyView, links }: RestorePorts,
  id: NoteId,
  { rev, ...option }: { readonly rev: number } & VersionOption,
  write: (text: string) => Result<Written>,
): Result<Written> {
  const found = await historyView.versionInHistory(id, rev, option)
  if (!found.ok) return found
  const { history, version } = found.value
  const returning = await links.keeper.returningFrom(history, rev)
  const written = await write(splice(version.text, returning.respelling(version.text)))
  if (written.ok) await returning.pinMissing()
  return written
}
