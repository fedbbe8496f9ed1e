/** Finds the notes whose links may have been redirected since the last round. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { filesOf } from '../attachments/linked-files.ts'
import type { NameChange, NamedNote } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { isNameChange, keysOfNotes, mayRedirect, nameKeyOf } from './name-changes.ts'
import { hasPins } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { pathsOf } from './targets.ts'

export interface News {
  /** The notes that have changed, each with the names that it had. Null: those are unknown. */
  readonly notes: ReadonlyMap<NoteId, NamedNote | null>
  /** The files that the log has changed after this index count. Null: none has. */
  readonly filesAfter: number | null
  /** This device's changes that are new, or newly committed. */
  readonly changes: readonly NameChange[]
}

/** The names, and the notes that have moved or returned, whose links are to be looked at. */
class Search {
  readonly ids = new Set<NoteId>()
  readonly #noteKeys = new Set<string>()
  readonly #fileKeys = new Set<string>()
  readonly #ports: KeepingPorts

  constructor(ports: KeepingPorts) {
    this.#ports = ports
  }

  addNote(id: NoteId, before: NamedNote | null): void {
    const { index } = this.#ports
    const now = index.get(id) ?? null
    if (before !== null && (before.trashed || before.names.folder !== now?.names.folder))
      this.ids.add(id)
    if (!mayRedirect(index, before, now)) return
    const isFile = (before ?? now)?.names.dataKind !== undefined
    for (const key of keysOfNotes(before, now)) (isFile ? this.#fileKeys : this.#noteKeys).add(key)
  }

  /** `earlier`: the files that had the name before. */
  addFile(name: string, hash: string, earlier: readonly { readonly hash: string }[] = []): void {
    const namesakes = [...earlier, ...this.#ports.attachments.names.withName(name)]
    if (namesakes.some((file) => file.hash !== hash)) this.#fileKeys.add(nameKeyOf(name))
  }

  /** It waits for the link index only if a name is shared or lost. */
  async linkers(): Promise<readonly NoteId[]> {
    const ports = this.#ports
    const { index, notes } = ports
    if (this.#noteKeys.size > 0) await index.read()
    const keys = new Set([...this.#noteKeys, ...this.#fileKeys])
    const found = new Set([...this.ids, ...index.linkersWith(keys)])
    const slice = ports.slices()
    for (const id of this.#fileKeys.size > 0 ? new Set(notes.ids()) : []) {
      const paths = filesOf(ports, id, () => notes.note(id)?.origin ?? null).flatMap(pathsOf)
      if (paths.some((path) => this.#fileKeys.has(nameKeyOf(path)))) found.add(id)
      await slice()
    }
    return [...found]
  }
}

/** The names must be current. A link without a pin is the business of the device that has changed the name. */
export async function findSuspects(
  ports: KeepingPorts,
  memory: Memory,
  news: News,
): Promise<readonly NoteId[]> {
  const { index, notes, attachments } = ports
  const own = new Search(ports)
  const all = new Search(ports)
  const slice = ports.slices()
  let lastStep = 0
  for (const change of news.changes) {
    if (change.kind === 'note') own.addNote(change.id, change.before)
    else own.addFile(change.name, change.hash, change.before)
    lastStep = Math.max(lastStep, change.step)
    await slice()
  }
  for (const [id, before] of news.notes) {
    const now = index.get(id) ?? null
    if (before === null || isNameChange(before, now)) all.addNote(id, before)
    await slice()
  }
  for (const file of news.filesAfter === null ? [] : attachments.records()) {
    if (file.note !== undefined || file.changedAt <= (news.filesAfter ?? 0)) continue
    for (const path of pathsOf(file)) all.addFile(fileNameOf(path), file.hash)
  }
  const isPinned = (id: NoteId): boolean =>
    hasPins(notes.note(id)?.fields ?? {}) || memory.unwrittenPins.has(id)
  const isOlder = (id: NoteId): boolean => (memory.creationOf(id) ?? 0) < lastStep
  return [
    ...(await own.linkers()).filter((id) => isOlder(id) || isPinned(id)),
    ...(await all.linkers()).filter(isPinned),
  ]
}
