/** "Restore this version": writes an old text as a new version, with its links and views on the targets that they had then. */

import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { RestorePreview } from '../../../src-shared/ipc/history.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { ReturningLinks } from '../../core/link-keeping/returning-links.ts'
import type { BulkRenames } from '../../core/notes/renaming/bulk-renames.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Result } from '../../core/requests/errors.ts'
import type { HistoryView, VersionOption } from './history-view.ts'

interface RestorePorts {
  readonly historyView: Pick<HistoryView, 'versionInHistory' | 'document'>
  readonly links: { readonly keeper: Pick<LinkKeeper, 'returningFrom'> }
  readonly renames: Pick<BulkRenames, 'withPresentNames'>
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
  const { returning, restoredText } = found.value
  const written = await write(await restoredText())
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
  const { returning, restoredText } = found.value
  const text = await restoredText()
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
  { historyView, links, renames }: RestorePorts,
  id: NoteId,
  { rev, ...option }: Version,
): Result<{ readonly returning: ReturningLinks; restoredText(): Promise<string> }> {
  const found = await historyView.versionInHistory(id, rev, option)
  if (!found.ok) return found
  const { history, version } = found.value
  const returning = await links.keeper.returningFrom(history, rev)
  const { index = 0, pending = false } = history.known.get(rev)?.version ?? {}
  const since = pending ? Number.POSITIVE_INFINITY : index
  const kind = dataKindOf(history.note.fields)
  const restoredText = () =>
    renames.withPresentNames(kind, returning.respelled(version.text), since)
  return ok({ returning, restoredText })
}
