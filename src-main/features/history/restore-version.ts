/** "Restore this version": writes an old text as a new version, with its links on the targets that they had then. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { RestorePreview } from '../../../src-shared/ipc/history.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { ReturningLinks } from '../../core/link-keeping/returning-links.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Result } from '../../core/requests/errors.ts'
import type { HistoryView, VersionOption } from './history-view.ts'

interface RestorePorts {
  readonly historyView: Pick<HistoryView, 'versionInHistory' | 'document'>
  readonly links: { readonly keeper: Pick<LinkKeeper, 'returningFrom'> }
}

type Version = { readonly rev: number } & VersionOption

export async function restoreVersion(
  ports: RestorePorts,
  id: NoteId,
  version: Version,
  write: (text: string) => Result<Written>,
): Result<Written> {
  const found = await readReturning(ports, id, version)
  if (!found.ok) return found
  const { text, returning } = found.value
  const written = await write(returning.respelled(text))
  if (written.ok) await returning.pinMissing()
  return written
}

/** What `restoreVersion` would write. A window restores single passages from this text. */
export async function previewRestore(
  ports: RestorePorts,
  id: NoteId,
  version: Version,
): Result<RestorePreview> {
  const found = await readReturning(ports, id, version)
  if (!found.ok) return found
  const { returning } = found.value
  const text = returning.respelled(found.value.text)
  return ok({ text, hasMissingLinks: returning.hasMissing })
}

/** A window has put a passage of the preview into the text `before`. Its links that could not be respelled get their pins back. */
export async function pinRestoredPassage(
  ports: RestorePorts,
  id: NoteId,
  { before, ...version }: Version & { readonly before: string },
): Result<null> {
  const found = await readReturning(ports, id, version)
  if (!found.ok) return found
  const { returning } = found.value
  const document = await ports.historyView.document(id)
  returning.respelled(document?.text ?? before, before)
  await returning.pinMissing()
  return ok(null)
}

async function readReturning(
  { historyView, links }: RestorePorts,
  id: NoteId,
  { rev, ...option }: Version,
): Result<{ readonly text: string; readonly returning: ReturningLinks }> {
  const found = await historyView.versionInHistory(id, rev, option)
  if (!found.ok) return found
  const { history, version } = found.value
  return ok({ text: version.text, returning: await links.keeper.returningFrom(history, rev) })
}
