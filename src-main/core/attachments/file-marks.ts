/** Trashes, restores and purges a file, or the data note that it has become. */
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { notNow, type Result } from '../requests/errors.ts'
import type { Wait } from '../requests/wait.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import type { Changed, FileChanges } from './changes/file-changes.ts'
import type { Conversion } from './data-notes/conversion.ts'
import { isDataFile } from './data-notes/data-files.ts'
import type { DataWriter } from './data-notes/data-writer.ts'
import { notCommitted, purgeNeedsGroup } from './errors.ts'
import type { FileRenames } from './file-renames.ts'
import type { PendingChanges } from './pending/pending-changes.ts'
import type { Purges } from './purges.ts'

interface Parts {
  readonly pending: PendingChanges
  readonly changes: FileChanges
  readonly renames: FileRenames
  readonly purges: Purges
  readonly conversion: Conversion
  readonly dataWriter: DataWriter
}

export class FileMarks {
  readonly #ports: AttachmentsPorts
  readonly #parts: Parts

  constructor(ports: AttachmentsPorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
  }

  /** With `queue`, trashing and restoring need no majority, and wait that long for one. */
  async mark(
    record: FileRecord,
    as: FileRecord['state'],
    queue?: Wait,
  ): Result<Pick<Changed, 'state'>> {
    const { proposalBlocker, isCutOff, mayPropose } = this.#ports
    const { pending, changes, dataWriter } = this.#parts
    const error = proposalBlocker?.()
    if (error) return fail(error)
    const address = addressOf(record)
    if (queue !== undefined && as !== 'purged') {
      if (isDataFile(record)) return dataWriter.queueMark(record, as, queue)
      return changes.request(address, { kind: as === 'trashed' ? 'trash' : 'restore' }, queue)
    }
    if (queue !== undefined && isCutOff()) return fail(purgeNeedsGroup(address))
    const isClear = await changes.untilCommitted(address)
    // If the file's rename was dropped, its address may be another file's now.
    const file = record.beforeChanges === undefined ? record : pending.overlay.at(address)
    const marked =
      isClear && file?.hash === record.hash ? await this.markInGroup(file, as) : fail(notCommitted)
    if (marked.ok) return ok({})
    return as === 'purged' && !mayPropose() ? fail(purgeNeedsGroup(address)) : marked
  }

  /** Needs a majority, and a file without pending changes. */
  async markInGroup(record: FileRecord, as: FileRecord['state']): Result<null> {
    const { pending, renames, purges, conversion, dataWriter } = this.#parts
    const note = isDataFile(record) ? record : await conversion.awaitNoteOf(record)
    if (note !== null) return dataWriter.mark(note, as)
    const waiting = pending.overlay.unchanged.pendingReplacement(addressOf(record))
    if (waiting !== null) return fail(notNow(waiting.reason))
    if (as === 'purged' && !(await renames.purgeLeftovers(record))) return fail(notCommitted)
    const mark = () => pending.naming.mark(record, as)
    const isDone = await (as === 'purged' ? purges.runUserPurge(record, mark) : mark())
    return isDone ? ok(null) : fail(notCommitted)
  }
}
