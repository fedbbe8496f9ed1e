/** Takes the files of one pick into their note, so that the page may end at any point [V57]. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import type { AddedFile } from '../../../src-shared/ipc/files.ts'
import type { StoredFile, StoredPick } from '../../../src-shared/ipc/picks.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import { upload } from '../../editor/media/file-store.ts'
import { convertHeic } from '../../editor/media/heic-photos.ts'
import { addFiles, markdownFor } from '../../features/attachments/adding-files.ts'
import { textOf } from '../../session/difference.ts'
import type { NoteSession } from '../../session/session.ts'
import { whenAllDurable } from '../../session/unconfirmed.ts'
import { until } from '../../ui/store.ts'
import type { Services } from '../../workspace/services.ts'
import { holdNoteOf } from './note-of-pick.ts'
import {
  beginPick,
  hasBytes,
  isFull,
  removeBytes,
  savePick,
  storedBytes,
  writeBytes,
} from './pick-store.ts'
import { fullText, reasonOf } from './pick-text.ts'
import { endsOf, findPlace, placeIn } from './place.ts'

/** How often a file is passed to the engine, if one worker after another stops meanwhile. */
const uploadsMax = 3

export type PickPorts = Pick<Services, 'bridge' | 'sessions' | 'editRecovery' | 'additions'>

export class FilePick {
  #stored: StoredPick
  readonly #ports: PickPorts
  readonly #changed: () => void
  /** The ids of the files whose bytes this phone does not have. */
  readonly #lost = new Set<string>()
  /** By id, the files that the database has not taken. They are lost unless the engine takes them. */
  readonly #unstored = new Map<string, NamedBytes>()
  /** Why files have failed in this run, each cause once. */
  readonly #reasons = new Set<string>()
  #isRunning = false
  #problem: string | null = null

  constructor(ports: PickPorts, stored: StoredPick, changed: () => void) {
    this.#ports = ports
    this.#stored = stored
    this.#changed = changed
  }

  get stored(): StoredPick {
    return this.#stored
  }

  get isRunning(): boolean {
    return this.#isRunning
  }

  /** Why the last run has left files over. */
  get problem(): string | null {
    return this.#problem
  }

  /** The files that can still reach the note. */
  get waiting(): readonly StoredFile[] {
    return this.#stored.files.filter(({ id }) => !this.#lost.has(id))
  }

  get lost(): readonly StoredFile[] {
    return this.#stored.files.filter(({ id }) => this.#lost.has(id))
  }

  /** `picked`: the bytes of the pick's files, in their order. */
  begin(session: NoteSession, picked: readonly NamedBytes[]): Promise<string | null> {
    return this.#run(async () => {
      const storing = this.#store(picked)
      try {
        return await this.#link(session, this.#stored.place.at, storing)
      } finally {
        await storing
      }
    })
  }

  /** Finds the files that an earlier page has not stored whole. */
  async check(): Promise<void> {
    for (const file of this.#stored.files) {
      // If the database does not answer, the bytes may still be there.
      const isHere = file.added !== undefined || (await hasBytes(file).catch(() => true))
      if (!isHere) this.#lost.add(file.id)
    }
  }

  /** Goes on where an earlier page or run has stopped. */
  async resume(): Promise<string | null> {
    if (this.#isRunning || this.waiting.length === 0) return null
    const resuming = this.#run(async () => {
      const { session, release } = await holdNoteOf(this.#ports, this.#stored)
      try {
        await this.#forgetLinked(session.futureId)
        const at = findPlace(session.state.doc.toString(), this.#stored.place)
        return await this.#link(session, at, Promise.resolve())
      } finally {
        release()
      }
    })
    return this.#ports.additions.track({ id: this.#stored.note }, resuming)
  }

  /** Gives up these files. */
  async forget(files: readonly StoredFile[], place = this.#stored.place): Promise<void> {
    const left = this.#stored.files.filter((each) => !files.some(({ id }) => id === each.id))
    this.#stored = { ...this.#stored, place, files: left }
    this.#changed()
    // If the record stays, the next page finds the link in the text, or names the file again.
    await savePick(this.#stored, files).catch(() =>
      Promise.allSettled(files.map((file) => removeBytes(file))),
    )
  }

  /** Stops asking for the lost files that `later` brings, so that nobody picks them a third time. */
  forgetPickedAgain(later: StoredPick): void {
    const again = this.lost.filter((file) =>
      later.files.some(({ name, size }) => name === file.name && size === file.size),
    )
    if (again.length > 0 && !this.#isRunning && later.note === this.#stored.note)
      void this.forget(again)
  }

  async #run(work: () => Promise<string | null>): Promise<string | null> {
    this.#isRunning = true
    this.#changed()
    this.#reasons.clear()
    const errors = await work().catch(errorMessage)
    this.#problem = errors && ([...this.#reasons].join(' ') || errors)
    for (const { id, added } of this.#stored.files)
      if (this.#unstored.has(id) && added === undefined) this.#lost.add(id)
    this.#unstored.clear()
    this.#isRunning = false
    this.#changed()
    return this.#problem
  }

  /** Drops the files whose link got into the note before the page ended. The engine is asked, since a session may lag behind it. */
  async #forgetLinked(id: NoteId): Promise<void> {
    const opened = await this.#ports.bridge.call('notes/open', { id })
    if (!opened.ok) throw new Error(errorText(opened.error))
    const text = textOf(opened.value.text).toString()
    for (const file of this.#stored.files) {
      if (file.added === undefined) continue
      const ends = endsOf(text, markdownFor(file.added, this.#stored.total === 1))
      if (ends.length > file.added.links) await this.forget([file], placeIn(text, ends.at(-1) ?? 0))
    }
  }

  /** Never rejects. */
  async #store(picked: readonly NamedBytes[]): Promise<void> {
    const { files } = this.#stored
    const begun = beginPick(this.#stored)
    for (const [index, file] of files.entries()) {
      const bytes = picked[index] as NamedBytes
      try {
        await begun
        await writeBytes(file, bytes)
      } catch (error) {
        if (isFull(error)) this.#lost.add(file.id)
        else this.#unstored.set(file.id, bytes)
        await removeBytes(file).catch(() => undefined) // `forget` tries again
        this.#changed()
      }
    }
  }

  #link(session: NoteSession, at: number, storing: Promise<void>): Promise<string | null> {
    const { total, files } = this.#stored
    const text = (): string => session.state.doc.toString()
    return addFiles<StoredFile>(
      session,
      {
        add: async (note, file) => {
          await storing
          const added = await this.#add(note, file)
          if (!added.ok) this.#reasons.add(reasonOf(added.error))
          return added
        },
        beforeLink: (file, added, link) =>
          this.#saveAdded({ ...file, added: { ...added, links: endsOf(text(), link).length } }),
        afterLink: async (file, behind) => {
          const place = placeIn(text(), behind)
          await whenAllDurable(session)
          await this.forget([file], place)
        },
      },
      { files: this.waiting, at, isAlone: total === 1, isFurther: files.length < total },
    )
  }

  async #add(note: NoteId, file: StoredFile): Promise<Outcome<AddedFile, string>> {
    if (file.added !== undefined) return ok(file.added)
    if (this.#lost.has(file.id)) return fail(fullText)
    const { bridge } = this.#ports
    const { connection } = bridge
    const picked = this.#unstored.get(file.id) ?? storedBytes(file, this.#stored.pickedAt)
    const bytes = await convertHeic(picked)
    for (let uploads = 1; ; uploads++) {
      await until(connection, () => connection.get().kind === 'open')
      const before = connection.get()
      const added = await upload(bridge, note, bytes)
      if (added.ok || connection.get() === before || uploads === uploadsMax) return added
    }
  }

  /** The engine has the bytes now, so their copy goes. */
  async #saveAdded(file: StoredFile): Promise<void> {
    const files = this.#stored.files.map((each) => (each.id === file.id ? file : each))
    this.#stored = { ...this.#stored, files }
    // Without this record, a later page would link the file a second time.
    await savePick(this.#stored, [file]).catch((error: unknown) => {
      if (isFull(error)) throw new Error(fullText)
    })
  }
}
