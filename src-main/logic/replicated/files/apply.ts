/** The replicated state machine for attachments. Its table maps each name to a content hash; the bytes travel outside the log. */
import type {
  AddFiles,
  FileCommand,
  FileResult,
  MarkFile,
  ReplaceFile,
} from '../../../../src-shared/files/command.ts'
import {
  type FileRecord,
  type FileTable,
  fileKey,
  validateFile,
} from '../../../../src-shared/files/file.ts'

/**
 * Applies a command to the file table. Deterministic, and never throws. The caller checks that the proposing device is still a
 * member, and stores the changed records in the state.
 *
 * [F1] A name refers to the same content until it is purged or replaced.
 * [F2] A file is deleted or restored only by an explicit command whose proposer saw the current record.
 * [F3] A late duplicate of an addition changes nothing, even if the file was purged since.
 * [F4] A replacement removes no content from the table, and its duplicate changes nothing.
 */
export function applyToFiles(
  table: FileTable,
  command: FileCommand | ReplaceFile,
  index: number,
): FileResult {
  if (command.kind === 'files.replace') return replace(table, command, index)
  return command.kind === 'files.add' ? add(table, command, index) : mark(table, command, index)
}

function add(table: FileTable, { files, client, at }: AddFiles, index: number): FileResult {
  for (const file of files) {
    const error = validateFile(file)
    if (error !== null) return { kind: 'invalid', reason: error }
  }
  const changed = new Map<string, FileRecord>()
  for (const { source, path, hash, size, type } of files) {
    const named = { source, path, hash, size, type }
    const key = fileKey(named)
    const before = changed.get(key) ?? table.get(key)
    const isRepeat = before?.client === client && before.at === at
    if (before !== undefined && (before.state !== 'purged' || isRepeat)) continue
    changed.set(key, { ...named, state: 'active', client, at, changedAt: index })
  }
  return { kind: 'applied', index, changed: [...changed.values()] }
}

/** Gives a name new content, if its record is still the one that the proposer saw. The old content gets the name `former`. */
function replace(table: FileTable, command: ReplaceFile, index: number): FileResult {
  const { file, base, former, client, at } = command
  const error = validateFile(file)
  if (error !== null) return { kind: 'invalid', reason: error }
  const before = table.get(fileKey(file))
  if ((before?.changedAt ?? 0) !== base) return { kind: 'stale' }
  const record: FileRecord = { ...file, state: 'active', client, at, changedAt: index }
  if (before === undefined || before.state === 'purged')
    return { kind: 'applied', index, changed: [record] }
  const renewed = { ...record, source: before.source, path: before.path }
  if (before.hash === file.hash) return { kind: 'applied', index, changed: [renewed] }
  const displaced = { ...before, ...former, source: file.source, changedAt: index }
  const formerError = validateFile(displaced)
  if (formerError !== null) return { kind: 'invalid', reason: formerError }
  if (table.has(fileKey(displaced))) return { kind: 'stale' }
  return { kind: 'applied', index, changed: [renewed, displaced] }
}

function mark(table: FileTable, command: MarkFile, index: number): FileResult {
  const { base, as } = command
  const record = table.get(fileKey(command))
  if (record === undefined || record.state === 'purged') return { kind: 'no-file' }
  if (record.changedAt !== base) return { kind: 'stale' }
  if (record.state === as) return { kind: 'applied', index, changed: [] }
  return { kind: 'applied', index, changed: [{ ...record, state: as, changedAt: index }] }
}
