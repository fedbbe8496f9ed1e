/** Moves what only a guest has, from a log that its host has lost into the host's present one [V21]. */
import type { ClusterId, DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { type FileRecord, fileKey, toNamedFile } from '../../../../src-shared/files/file.ts'
import type { Storage } from '../../../consensus/raft/log/storage.ts'
import { bringFiles } from '../../../core/attachments/bring-files.ts'
import { type NoteSide, sideOf } from '../../../core/notes/diverged/note-side.ts'
import { begunBundles } from '../../../core/notes/diverged/shared-index.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { TextEviction } from '../../../core/state/text-eviction.ts'
import { applyMetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { openDocument } from '../../../logic/edits/opening.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import type { History } from '../../../storage/history-files/history.ts'
import { bringAttachments, bringParcels, type GuestSide } from '../bringing.ts'
import type { Brought } from '../guest-table.ts'
import { lostParcels } from './lost-parcels.ts'
import type { Sides } from './lost-text.ts'

/** A guest's membership on either log. */
interface ForkedGuest extends GuestSide {
  readonly identity: { readonly clusterId: ClusterId }
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly files: { readonly storage: Storage }
  readonly documents: GuestSide['documents'] & Pick<Documents, 'pending' | 'find' | 'edit'>
  readonly texts: Pick<TextEviction, 'load' | 'note'>
  readonly history: Pick<History, 'frames'>
  readonly fetcher: { fetch(id: NoteId): Promise<boolean> }
  readonly network: { isOnline(id: DeviceId): boolean }
}

/** A history that does not come in this many rounds is one that the host lacks. Each round follows an answered greeting. */
export const historyRoundsMax = 3

/** In its methods, `shared` is an index up to which the host is known to have had the lost log. */
export class LostLog {
  readonly #from: ForkedGuest
  readonly #to: ForkedGuest
  readonly #failedRounds = new Map<NoteId, number>()

  constructor(from: ForkedGuest, to: ForkedGuest) {
    this.#from = from
    this.#to = to
  }

  /** The host's histories tell which edits it has. False: call it again. */
  async fetchHistories(shared: number): Promise<boolean> {
    const { texts, history, fetcher, network, hostId } = this.#to
    let isDone = true
    for (const id of this.#doubtful(shared)) {
      const failed = this.#failedRounds.get(id) ?? 0
      const note = await texts.note(id)
      if (note === undefined || failed === historyRoundsMax) continue
      if (sideOf(note, await history.frames(id)).hasStepsAfter(0) || (await fetcher.fetch(id)))
        continue
      if (!network.isOnline(hostId)) return false
      this.#failedRounds.set(id, failed + 1)
      isDone = false
    }
    return isDone
  }

  /** Resolves when all is durable in the new membership. False: the host had lost nothing that was committed. */
  async bringBack(shared: number, brought: Brought): Promise<boolean> {
    const files = await this.#lostFiles(shared)
    await this.#nameAgain(files)
    await this.#to.links.keeper.takeOver(this.#from.links.keeper, this.#doubtful(shared))
    await bringAttachments(this.#from, this.#to, { hasForked: true })
    let hasFound = files.length > 0
    const begun = begunBundles(this.#from.files.storage, shared)
    for (const id of this.#doubtful(shared)) {
      const proven = begun === null ? 0 : (begun.get(id) ?? shared)
      const isBrought = this.#isBrought(shared, brought[id] ?? 0)
      if (await this.#bringNote(id, { shared, proven, isBrought })) hasFound = true
    }
    if (await this.#trashAgain(shared)) hasFound = true
    this.#to.attachments.rescueAll()
    return hasFound
  }

  /** The host is still in the group, so both logs count their indices alike, and keep their tombstones. */
  get #isSameGroup(): boolean {
    return this.#from.identity.clusterId === this.#to.identity.clusterId
  }

  /** The notes of which the host may lack something. */
  #doubtful(shared: number): ReadonlySet<NoteId> {
    const { machine, documents } = this.#from
    const ids = new Set(Array.from(documents.withPending(), ({ noteId }) => noteId))
    for (const note of machine.state.notes.values()) {
      const isOther = this.#to.machine.state.notes.get(note.id)?.chain !== note.chain
      if (isOther && (this.#isSameGroup || touchedAt(note) > shared)) ids.add(note.id)
    }
    return ids
  }

  /** The host's history cannot tell: a join replays neither changes of metadata nor those that merged into nothing. */
  #isBrought(shared: number, broughtSeq: number): Sides['isBrought'] {
    const { hostId, selfId, machine } = this.#from
    // A host that does not know this copy of the log may have counted the seqs of another.
    if (hostId === this.#to.hostId || shared === 0) return () => false
    return ({ client, seq }) => (client === selfId ? seq <= broughtSeq : machine.index <= shared)
  }

  async #bringNote(
    noteId: NoteId,
    known: Pick<Sides, 'shared' | 'proven' | 'isBrought'>,
  ): Promise<boolean> {
    const from = this.#from
    const to = this.#to
    const mine = await readSide(from, noteId)
    const theirs = await readSide(to, noteId)
    const opening = {
      noteId,
      client: from.selfId,
      note: mine?.note ?? null,
      pending: null,
      version: 0,
    }
    const document = from.documents.pending(noteId) ?? openDocument(opening)
    const purged = to.machine.state.purged.get(noteId) ?? null
    const sides = { ...known, mine, theirs, purged, isSameGroup: this.#isSameGroup }
    const { list, hasLost } = lostParcels(document, sides)
    await bringParcels(document, from.attachments.dataFiles.of(noteId), to, list)
    return hasLost
  }

  /**
   * The backup may have notes that were deleted permanently later. A guest may not repeat that [V14], so they go to Trash, unless
   * they were edited after the lost log's end. False: there are none.
   */
  async #trashAgain(shared: number): Promise<boolean> {
    const { texts, documents, clock } = this.#to
    const { notes, purged } = this.#from.machine.state
    const endedAt =
      Array.from(notes.values(), ({ updatedAt }) => updatedAt)
        .sort()
        .at(-1) ?? ''
    let hasFound = false
    for (const { id, index } of purged.values()) {
      const note = index > shared ? await texts.note(id) : undefined
      if (note === undefined || note.trashed) continue
      const isUnchanged = this.#isSameGroup && note.index <= shared
      const open = isUnchanged || note.updatedAt <= endedAt ? documents.find(id) : null
      const trashed = open && applyMetadataEdit(open.document, { kind: 'trash' }, clock.wall())
      if (open === null || !trashed?.ok) continue
      await documents.edit(open, trashed.value)
      hasFound = true
    }
    return hasFound
  }

  /** Only those whose bytes are here. A content that the host has deleted or replaced is still in its table. */
  async #lostFiles(shared: number): Promise<readonly FileRecord[]> {
    const { machine, options } = this.#from
    const here = await options.contents.hashes()
    const { files } = this.#to.machine.state
    const known = new Set(Array.from(files.values(), ({ hash }) => hash))
    const isLost = (file: FileRecord): boolean =>
      file.changedAt > shared && !(files.has(fileKey(file)) && known.has(file.hash))
    return [...machine.state.files.values()].filter(
      (file) => file.state === 'active' && here.has(file.hash) && isLost(file),
    )
  }

  /** As the pending files of a member that rejoins its group. The host may have given a name to another content. */
  #nameAgain(files: readonly FileRecord[]): Promise<unknown> {
    const { clusterId } = this.#to.identity
    const last = {
      clusterId,
      state: this.#from.machine.state,
      pendingFiles: files.map(toNamedFile),
    }
    const noData = { arrived: new Map(), isDone: () => false }
    return bringFiles(last, this.#to, { index: 0, notes: [] }, async () => noData)
  }
}

async function readSide(
  { history, texts, machine }: ForkedGuest,
  id: NoteId,
): Promise<NoteSide | null> {
  const frames = await history.frames(id)
  await texts.load(id)
  const note = loadedNote(machine.state, id)
  return note === undefined ? null : sideOf(note, frames)
}
