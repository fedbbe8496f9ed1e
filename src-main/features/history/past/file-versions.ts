/**
 * The contents that an attachment has had. The file table keeps no past, but a replacement leaves the former content under Deleted, with
 * the time at which it was added and the log index at which it was replaced.
 */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../../../src-shared/basics/compare.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { addLabel } from '../../../../src-shared/files/choosing.ts'
import { type FileRecord, type FileTable, fileKey } from '../../../../src-shared/files/file.ts'
import type { Moment } from '../../../../src-shared/ipc/past.ts'
import type { Entry } from '../../../consensus/raft/entry.ts'
import { shownFiles } from '../../../core/attachments/former-paths.ts'
import { decodeEntry } from '../../../logic/replicated/command-codec.ts'
import type { Dated } from './moments.ts'

const replacedLabel = / \(replaced \d{4}-\d\d-\d\d\)(?:-\d+)?(?=(?:\.[^./]+)?$)/
const anyDate = 'replaced'

export function isReplacedContent({ path }: FileRecord): boolean {
  return replacedLabel.test(path)
}

/** Valid for one state of the table. */
export class FileVersions {
  /** By their key, without the date and the number in its label. */
  readonly #replaced = new Map<string, FileRecord[]>()

  constructor(table: FileTable) {
    for (const copy of [...table.values()].filter(isReplacedContent)) {
      const path = copy.path.replace(replacedLabel, ` (${anyDate})`)
      pushTo(this.#replaced, fileKey({ ...copy, path }), copy)
    }
  }

  /** Oldest first, also the purged ones, and those from before a rename. */
  before({ source, path, formerPaths = [] }: FileRecord): readonly FileRecord[] {
    if (this.#replaced.size === 0) return []
    const keys = [path, ...formerPaths].map((each) => {
      const name = fileNameOf(each)
      return fileKey({ source, path: each.slice(0, -name.length) + addLabel(name, anyDate) })
    })
    const copies = [...new Set(keys)].flatMap((key) => this.#replaced.get(key) ?? [])
    const isUntouched = copies.every(({ state }) => state === 'trashed')
    // The log has the true order, unless a copy was restored or purged since.
    return copies.sort(
      (a, b) => (isUntouched ? 0 : compareCodeUnits(a.at, b.at)) || a.changedAt - b.changedAt,
    )
  }
}

/** The one of `versions`, which are oldest first and end with today's, that the file had at the moment. */
export function versionAt(versions: readonly FileRecord[], moment: Moment): FileRecord | undefined {
  return versions.find((version, at) => {
    const next = versions[at + 1]
    if (next === undefined) return true
    if (versions.slice(at).some(({ changedAt }) => changedAt <= moment.index)) return false
    // Restoring or purging a copy overwrites the index of its replacement, so only the time is left.
    return version.state === 'trashed' || next.at > (moment.at ?? '')
  })
}

/** When attachments were replaced, so that a moment can lie between two replacements without a change of a note. */
export function replacementStamps(table: FileTable): readonly Dated[] {
  const versions = new FileVersions(table)
  return shownFiles(table).flatMap((file) =>
    versions.before(file).flatMap((copy, at, copies) => {
      const time = Date.parse((copies[at + 1] ?? file).at)
      const isKnown = copy.state === 'trashed' && Number.isFinite(time)
      return isKnown ? [{ indexes: [copy.changedAt], times: [time] }] : []
    }),
  )
}

/** When attachments were deleted. `recorded` lacks the deletions that an earlier release has applied, which the log may still have. */
export function deletionStamps(
  table: FileTable,
  recorded: ReadonlyMap<number, string>,
  entryAt: (index: number) => Entry | null,
): readonly Dated[] {
  return shownFiles(table).flatMap(({ state, changedAt }) => {
    const at = recorded.get(changedAt)
    if (at !== undefined) return [{ indexes: [changedAt], times: [Date.parse(at)] }]
    const entry = state === 'trashed' ? entryAt(changedAt) : null
    const decoded = entry?.data ? decodeEntry(entry.data) : null
    if (!decoded?.ok || decoded.value.kind !== 'command') return []
    const { command } = decoded.value
    if (command.kind !== 'files.mark') return []
    return [{ indexes: [changedAt], times: [Date.parse(command.at)] }]
  })
}
