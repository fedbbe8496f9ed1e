import { z } from 'zod'
import { listOf, sentences } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { unlessTransient } from '../../storage/disk/durable.ts'
import {
  type JsonFile,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import { commandCount } from '../../storage/outbox/update.ts'

/**
 * Records how many edits were in the outbox at shutdown, so that a deleted or truncated outbox can be detected. That is why it
 * is stored with the identity. The file exists only while the device is stopped, when the count cannot change.
 *
 * {"version": 1, "commands": 3}
 */
export const unsentMarkFile: JsonFile<{ readonly commands: number }> = {
  path: 'identity/unsent.json',
  version: 1,
  schema: z.object({ commands: z.int().min(0) }),
}

/** Call after closing the outbox, with the number of commands left in it. */
export async function markUnsent(disk: Disk, commands: number): Promise<void> {
  if (commands === 0) return
  await writeJsonFile(disk, unsentMarkFile, { commands })
}

/** Call before writing to the outbox again. If the disk is not writable, mark and outbox both stay unchanged. */
export async function forgetUnsentMark(disk: Disk): Promise<void> {
  await unlessTransient(removeJsonFile(disk, unsentMarkFile))
}

/** How many of the edits recorded at shutdown are missing from the outbox now. */
export async function unsentMissing(disk: Disk, pending: readonly PendingNote[]): Promise<number> {
  const mark = await readJsonFileOrNull(disk, unsentMarkFile)
  return Math.max(0, (mark?.commands ?? 0) - commandCount(pending))
}

/** Message for the user; null if nothing is known to be lost. `quarantined`: the new names of the damaged files. */
export function lossMessage(missing: number, quarantined: readonly string[]): Message | null {
  if (missing === 0 && quarantined.length === 0) return null
  return sentences(
    message(
      'loss.edits',
      '{missing, plural, =0 {Some unsynced edits} one {# unsynced edit} other {# unsynced edits}} on this device can no longer be read.',
      { missing },
    ),
    quarantined.length === 0
      ? null
      : message('loss.kept-as', 'The damaged file is kept as {files}.', {
          files: listOf(quarantined),
        }),
    message('loss.rest-intact', 'All other notes and edits are intact.'),
  )
}
