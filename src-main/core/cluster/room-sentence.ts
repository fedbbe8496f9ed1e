/** What the status says of a device that lacks disk space. */
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { RoomShortage } from '../../../src-shared/ipc/status.ts'

export function roomSentence(
  { name, isSelf }: { readonly name: string; readonly isSelf: boolean },
  { bytes, files, isFull }: RoomShortage,
): Message {
  const size = sizeText(bytes)
  // This follows the device's own failure, which says the rest.
  if (isFull && isSelf) return message('room.needed', '{name} needs {size}.', { name, size })
  if (isFull) {
    return message(
      'room.full',
      '{name} can’t sync because its disk is full. Free up {size} on it.',
      {
        name,
        size,
      },
    )
  }
  if (files === 0)
    return message('room.low', '{name} is low on disk space. Free up {size} on it.', { name, size })
  return message(
    'room.files',
    '{name} has no room for {files, plural, one {# attachment} other {# attachments}}. Free up {size} on it.',
    { name, files, size },
  )
}

/** Rounded up, so that freeing this much is enough. */
function sizeText(bytes: number): Message {
  const megabytes = Math.ceil(bytes / 1e6)
  return megabytes < 1_000
    ? message('room.megabytes', '{count, number} MB', { count: megabytes })
    : message('room.gigabytes', '{count, number} GB', { count: Math.ceil(megabytes / 100) / 10 })
}
