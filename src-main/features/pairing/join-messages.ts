/** Messages for the user of a device that joins a group. */

import { listOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'

export function noResponseMessage(host: string): Message {
  return message(
    'joining.host-silent',
    '{host} stopped responding while adding this device. Joining will continue when one of your devices is online; nothing has changed here.',
    { host },
  )
}

export function queuedMessage(host: string): Message {
  return message(
    'joining.queued',
    '{host} will add this device when enough of your devices are online together. Joining then finishes as soon as this device meets one of them. You can keep writing. A device that is only switched off needs no recovery. Only if one is gone for good, choose “This device is lost” on its card on {host}.',
    { host },
  )
}

export function stillQueuedMessage(host: string): Message {
  return message(
    'joining.still-queued',
    'This device is waiting to join the group of {host}. Cancel that under Devices first.',
    { host },
  )
}

export function revokedMessage(host: string): Message {
  return message(
    'joining.cancelled',
    '{host} couldn’t reach this device and canceled adding it. Your notes are unchanged; show a new code to try again.',
    { host },
  )
}

export const noRoom = message(
  'joining.no-room',
  'This device couldn’t join, because its disk has no room for your notes. Its own notes are unchanged. Free up some space on it, and try again.',
)

/** `hosts`: the addresses from which the wrong codes came. */
export function burntMessage(hosts: readonly string[]): Message {
  return message(
    'pairing.guessed',
    'A wrong code was entered three times from {hosts}. If that wasn’t you, someone on this network may be guessing; the next code will have ten digits.',
    { hosts: listOf(hosts) },
  )
}

export function joinedMessage(host: string): Message {
  return message('joining.joined', 'This device is now in a group with {host}.', { host })
}

export function reconnectedMessage(host: string): Message {
  return message(
    'joining.reconnected',
    'This device was already in a group with {host}. They are connected again.',
    { host },
  )
}

export function alreadyMemberMessage(host: string): Message {
  return message(
    'joining.already',
    'This device is already in a group with {host}. Keep both online for a moment and they will reconnect.',
    { host },
  )
}

export function addingMessage(host: string): Message {
  return message('joining.adding', '{host} is adding this device.', { host })
}

export const expired = message('joining.expired', 'The code has expired. Show a new one.')

export const alsoAdding = message(
  'joining.busy-adding',
  'This device is adding another device right now. Try again when that is done.',
)

export const hasLocalNotes = message(
  'joining.has-notes',
  'This device already has notes. To join, include its notes; the code is still valid.',
)

export function leavingMessage(names: Text, host: string): Message {
  return message(
    'joining.stops-syncing',
    'This device will leave its group and stop syncing with {names}. It will bring its notes to the group of {host}.',
    { names, host },
  )
}
