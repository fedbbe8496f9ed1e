import type { AddFiles, FileCommand, FileResult, MarkFile } from './command.ts'
import { type FileRecord, fileKey, validateFile } from './file.ts'

/** Keyed by `fileKey`. */
export type FileTable = ReadonlyMap<string, FileRecord>

/**
 * Applies a command to the file table. Deterministic, and never throws. The caller checks that the proposing device is still a
 * member, and stores the changed records in the state.
 *
 * [F1] A name refers to the same content until it is purged.
 * [F2] A file is deleted or restored only by an explicit command whose proposer saw the current record.
 * [F3] A late duplicate of an addition changes nothing, even if the file was purged since.
 */
export function applyToFiles(table: FileTable, command: FileCommand, index: number): FileResult {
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

function mark(table: FileTable, command: MarkFile, index: number): FileResult {
  const { base, as } = command
  const record = table.get(fileKey(command))
  if (record === undefined || record.state === 'purged') return { kind: 'no-file' }
  if (record.changedAt !== base) return { kind: 'stale' }
  if (record.state === as) return { kind: 'applied', index, changed: [] }
  return { kind: 'applied', index, changed: [{ ...record, state: as, changedAt: index }] }
}
