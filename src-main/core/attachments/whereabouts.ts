/**
 * Tells which devices hold a file, for badges, lists and warnings. The evidence is the peers' reports for a committed file (`Holders`),
 * their replies to offers for a pending one (`Exchange`), and their log positions for a data note.
 */

import { type DeviceId, isPhoneId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { addressOf, type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { LinkHome } from '../../../src-shared/markdown/paths.ts'
import { aliasOf } from '../../logic/edits/parcels/slots.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import type { Exchange } from './carried/exchange.ts'
import { isDataFile } from './data-notes/data-files.ts'
import type { Fetcher } from './fetcher.ts'
import { isRenameMarker } from './former-paths.ts'
import type { Holders } from './holders.ts'
import type { NoteLinks } from './note-links.ts'
import type { PendingChanges } from './pending/pending-changes.ts'

interface Parts {
  readonly pending: PendingChanges
  readonly links: NoteLinks
  readonly holders: Holders
  readonly exchange: Exchange
  /** Hashes of the contents on this device; null until they have been listed. */
  readonly here: ReadonlySet<string> | null
  readonly fetcher: Pick<Fetcher, 'backlog' | 'isAwaited'>
  isSkipped(hash: string): boolean
}

export class Whereabouts {
  readonly #ports: AttachmentsPorts
  readonly #parts: Parts

  constructor(ports: AttachmentsPorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
  }

  /**
   * The number of files with changes that only this device has: new contents and names, deletions, and new canvases and view specs. Other
   * new files are left out; `unsentAdditions` has them.
   */
  get unsentCount(): number {
    const { hasAny, naming, carried, replacements, overlay } = this.#parts.pending
    if (!hasAny) return 0
    const { selfId, memberIds } = this.#ports
    const shared = carried.records.filter((file) => file.client === selfId && isEditedInQuire(file))
    const added = [
      ...naming.unshared.filter(
        (file) => isEditedInQuire(file) && overlay.unchanged.committedAt(addressOf(file)) === null,
      ),
      ...shared.filter((file) => !memberIds().some((id) => this.#parts.exchange.has(id, file))),
    ]
    const keys = [...added, ...replacements.latest].map(fileKey)
    return new Set([...keys, ...overlay.changed.shown.keys()]).size
  }

  /** The new files that were added here and that no other device is known to have. */
  get unsentAdditions(): readonly FileRecord[] {
    const { hasAny, naming, carried } = this.#parts.pending
    if (!hasAny) return []
    const { selfId, memberIds } = this.#ports
    const members = memberIds()
    const isOnlyHere = (file: FileRecord): boolean =>
      file.client === selfId && !members.some((id) => this.#parts.exchange.has(id, file))
    return [...naming.unsharedRecords, ...carried.records.filter(isOnlyHere)].filter(
      (file) => !isRenameMarker(file),
    )
  }

  /** Returns a test for whether a member holds every file that the note links to; null if no member can lack one. */
  hasFiles(note: NoteId): ((member: DeviceId) => boolean) | null {
    // The usual case needs no parse of the note.
    if (!this.#parts.pending.hasAny && this.#parts.holders.isAllHeld) return null
    return (member) =>
      this.#parts.links
        .filesOf(note)
        .every((file) => isDataFile(file) || this.#parts.holders.has(member, file))
  }

  /** Filters `members` to those that are known to hold every file that the text links to, pending files included. */
  withFilesOf(text: string, home: LinkHome, members: readonly DeviceId[]): DeviceId[] {
    const { overlay } = this.#parts.pending
    const files = members.length === 0 ? [] : [...overlay.names.filesUsedBy(text, home)]
    return members.filter((id) => files.every((file) => isDataFile(file) || this.#holds(id, file)))
  }

  /** Whether this device has the file's bytes, and the member has not confirmed that it has them too. */
  isUnconfirmedBy(member: DeviceId, record: FileRecord): boolean {
    return (
      !isDataFile(record) &&
      this.#parts.here?.has(record.hash) !== false &&
      !this.#holds(member, record)
    )
  }

  /** Whether the member has added this pending file, and has not denied having it. A device stores the bytes before it names them. */
  isPendingFrom(member: DeviceId, record: FileRecord): boolean {
    return (
      record.client === member &&
      !Number.isFinite(record.changedAt) &&
      !this.#parts.exchange.lacks(member, record)
    )
  }

  #holds(member: DeviceId, record: FileRecord): boolean {
    if (!isDataFile(record)) {
      const known = record.beforeChanges ?? record
      return this.#parts.holders.has(member, known) || this.#parts.exchange.has(member, known)
    }
    const { selfId, documents, holdsNote } = this.#ports
    if (member === selfId) return true
    return documents.pending(record.note) === null && holdsNote(member, record.note)
  }

  info(record: FileRecord): FileInfo {
    const members = this.#ports.memberIds()
    const holders = members.filter((id) => this.#holds(id, record))
    const { hash, size, type, state } = record
    const changePendingSince = this.#changePendingSince(record)
    const isHere = isDataFile(record) || (this.#parts.here?.has(hash) ?? false)
    const deviceName = (id: DeviceId) => this.#ports.state().members.get(id)?.name ?? ''
    return {
      path: addressOf(record),
      hash,
      size,
      type,
      isTrashed: state === 'trashed',
      isHere,
      ...(isDataFile(record) && { note: record.note }),
      ...(changePendingSince !== undefined && { changePendingSince }),
      ...(!isHere && this.#parts.fetcher.backlog.lacksRoom(hash) && { lacksRoom: true }),
      ...(!isHere && this.#parts.isSkipped(hash) && { isSkipped: true }),
      ...(!isHere && this.#parts.fetcher.isAwaited(hash) && { isFetching: true }),
      holders: holders.length,
      members: members.length,
      on: holders.map(deviceName),
      // Only its host knows a phone's name.
      ...(holders.length === 0 && !isDataFile(record) && !isPhoneId(record.client)
        ? { addedOn: deviceName(this.#authorOf(record)) }
        : {}),
    }
  }

  /** The time of the file's oldest pending replacement or change. */
  #changePendingSince(record: FileRecord): string | undefined {
    const { overlay, replacements } = this.#parts.pending
    const key = fileKey(record.beforeChanges ?? record)
    const changedSince = record.beforeChanges && overlay.changed.since.get(key)
    return [changedSince, replacements.sinceAt(key)].filter((at) => at !== undefined).sort()[0]
  }

  /** Undoes the alias under which the pending files of a removed device are committed. */
  #authorOf({ client }: FileRecord): DeviceId {
    const { members } = this.#ports.state()
    if (members.has(client)) return client
    return [...members.keys()].find((id) => aliasOf(id) === client) ?? client
  }

  /** Names of the files whose bytes are not on this device. */
  missingHere(): readonly string[] {
    return [...this.#parts.pending.overlay.unchanged.attachmentRecords()]
      .filter(({ hash }) => this.#parts.here?.has(hash) === false)
      .map(({ path }) => fileNameOf(path))
  }

  /** Names of the files that this member may hold and no other member is known to hold. */
  onlyOn(member: DeviceId): readonly string[] {
    const others = this.#ports.memberIds().filter((id) => id !== member)
    return [...this.#parts.pending.overlay.unchanged.attachmentRecords()]
      .filter((record) => this.#parts.holders.mayHave(member, record))
      .filter((record) => !others.some((id) => this.#parts.holders.has(id, record)))
      .map(({ path }) => fileNameOf(path))
  }
}
