/** An attachment in a phone's zip takes back no deletion, replacement or rename that was made here [I31]. */
import { fail, type Outcome, ok } from '../../../../../src-shared/basics/outcome.ts'
import { addressOf, type NamedFile } from '../../../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../../../src-shared/files/media.ts'
import { copyKindOf } from '../../../../../src-shared/files/replacing.ts'
import { causeOf } from '../../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../../src-shared/i18n/message.ts'
import type { Attachments } from '../../../../core/attachments/attachments.ts'
import type { FileLineage } from '../../../../core/note-files/manifest.ts'
import type { Reason } from '../../../../core/note-files/reading/report-lines.ts'

/** The value is a line for the report. Null: it is imported like any attachment. */
export async function takeCopiedAttachment(
  attachments: Attachments,
  file: NamedFile,
  { formerNames, formerHashes }: FileLineage,
): Promise<Outcome<Reason | null, Reason> | null> {
  const status = attachments.naming.statusOf(file)
  if (status === 'has') return null
  if (status === 'trashed') return ok(deletedHere)
  if (status === 'taken' && isEditedInQuire(file)) return null
  const address = addressOf(file)
  const present = attachments.at(address)
  const names = [file.path, ...formerNames, ...(present?.formerPaths ?? [])]
  const addresses = names.map((path) => addressOf({ ...file, path }))
  const earlier = attachments.naming
    .recordsWithHash(file.hash)
    .filter((each) =>
      addresses.some((at) => addressOf(each) === at || copyKindOf(addressOf(each), at) !== null),
    )
  if (present === null) {
    const former = earlier.find(
      ({ state, path }) => state === 'active' && formerNames.includes(path),
    )
    if (former === undefined) return earlier.length > 0 ? ok(deletedHere) : null
    const renamed = await attachments.renames.rename(addressOf(former), file.path)
    return renamed.ok ? renamed : null
  }
  if (present.state === 'active' && earlier.length === 0 && formerHashes.includes(present.hash)) {
    const done = await attachments.replace(address, attachments.stream(file.hash, 0, file.size))
    return done.ok ? ok(null) : fail(causeOf(done.error))
  }
  if (earlier.length > 0) return ok(null)
  await attachments.dataWriter.addCopy(file, 'conflict')
  return ok(putBeside)
}

const deletedHere = message('import.copy-file-deleted', 'It was deleted here, and stays deleted.')
export const putBeside = message(
  'import.attachment-conflict',
  'It has changed both there and in Quire. Quire keeps its version, and has put this one beside it with “conflict” in its name.',
)
