/** Builds and proposes the commands that change the replicated table of attachments. */
import type { FileCommand } from '../../../src-shared/files/command.ts'
import type { FileRecord, NamedFile } from '../../../src-shared/files/file.ts'
import { encodeCommand } from '../../logic/replicated/command-codec.ts'
import type { PendingPorts } from './pending/ports.ts'

/** A file command fits into one entry. The proposal may be rejected or lost, so the caller retries until the table shows the change. */
export function proposeCommand(ports: Pick<PendingPorts, 'propose'>, command: FileCommand): void {
  const entries = encodeCommand(command)
  if (entries.ok) ports.propose(entries.value[0])
}

/** Trashes, restores or purges exactly this version of a record. */
export function markCommand(
  { clock, selfId }: Pick<PendingPorts, 'clock' | 'selfId'>,
  { source, path, changedAt }: FileRecord,
  as: FileRecord['state'],
): FileCommand {
  return { kind: 'files.mark', client: selfId, at: clock.wall(), source, path, base: changedAt, as }
}

/** How a file is shown until its command is committed. `changedAt` is a log index, and no peer counts as holding an infinite one. */
export function pendingRecordOf(
  { client, at }: Pick<FileRecord, 'client' | 'at'>,
  file: NamedFile,
): FileRecord {
  return { ...file, state: 'active', client, at, changedAt: Number.POSITIVE_INFINITY }
}
