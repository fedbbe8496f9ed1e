/**
 * A device that joins a group replays its notes' versions as its own commands. Before the versions that another device wrote, it
 * sets a note field to that device's id and name, and it unsets the field at the end. Every release stores such a field.
 */
import { type DeviceId, isDeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { AuthorOf } from '../../logic/edits/parcels/authors.ts'

export const authorField = 'versionAuthor'
/** Of a note that was created by such a replay: the time of its last replayed version. */
export const broughtField = 'broughtUntil'

/** The device that wrote a version. `deviceName` is given if it was no member of this group. */
export interface Author {
  readonly deviceId: DeviceId
  readonly deviceName?: string
}

/** Names the replaying device too: a value that changes nothing would be missing from the history. */
export function authorValue(client: DeviceId, { deviceId, deviceName }: Required<Author>): string {
  return `${client} ${deviceId} ${deviceName}`
}

/** Follows the commands of one note, in order. */
export class Authors {
  readonly #replayed = new Map<DeviceId, Author>()
  readonly #authorOf: AuthorOf
  #ofNext: Author | undefined

  constructor(authorOf: AuthorOf = ({ client }) => client) {
    this.#authorOf = authorOf
  }

  /** In a trimmed history, the first frame stands in for the forgotten command that named the author of the next command. */
  resume(author: Author | undefined): void {
    this.#ofNext = author
  }

  of(command: NoteCommand): Author {
    if (this.#ofNext !== undefined) this.#replayed.set(command.client, this.#ofNext)
    this.#ofNext = undefined
    if (command.kind === 'note.create') this.#set(command.client, command.fields[authorField])
    if (command.kind === 'note.set' && command.field === authorField) {
      this.#set(command.client, command.value)
    }
    return this.#replayed.get(command.client) ?? { deviceId: this.#authorOf(command) }
  }

  #set(client: DeviceId, value: unknown): void {
    const [, deviceId = '', ...name] = typeof value === 'string' ? value.split(' ') : []
    if (isDeviceId(deviceId)) this.#replayed.set(client, { deviceId, deviceName: name.join(' ') })
    else this.#replayed.clear()
  }
}
