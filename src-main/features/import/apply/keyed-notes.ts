/** [I20] Finds the notes of an app that has keys. A key that one note has names it, and twins are told apart by their texts. */
import { countsOf, pushTo } from '../../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { ImportedNote } from '../../../core/note-files/reading/imported-note.ts'
import type { KnownNote, NoteTexts } from '../../../core/note-files/reading/known-note.ts'
import type { HeldFile } from './file-matcher.ts'
import { KeyedIds } from './keyed-ids.ts'
import type { KnownFiles } from './known-files.ts'
import { hasTitleOf, hasVersionAmong, nameOf, RenamedNotes } from './renamed-notes.ts'
import { findTwins, withoutCounter } from './twins.ts'

interface Ports extends NoteTexts {
  isIdTaken(id: NoteId): boolean
}

export type Identity =
  | { readonly kind: 'known'; readonly id: NoteId; readonly isKeyGuessed: boolean }
  | { readonly kind: 'new'; readonly id: NoteId; readonly isUnsure: boolean }
  /** In both apps. */
  | { readonly kind: 'deleted' }

/** The existing notes that a key may mean, and the paths of the export's notes that may mean them. */
interface Family {
  readonly notes: Set<KnownNote>
  /** By `contentKeys` of their last import. */
  readonly byContent: Map<string, KnownNote[]>
  /** Trashed or purged. */
  readonly deleted: NoteId[]
  /** Those of them whose slot no later note has taken. */
  readonly vacated: NoteId[]
  readonly paths: string[]
}

/** A note of the export whose key, name or time is known from an earlier import. */
export interface Claim {
  readonly kind: 'claim'
  readonly ids: KeyedIds
  readonly family: Family
  readonly path: string
  readonly isKeyGuessed: boolean
  readonly isTrashed: boolean
  /** The existing notes with its creation time, if its key is guessed. It may be one of them under another name. */
  readonly contemporaries: readonly KnownNote[] | undefined
}

type ClaimedFile = Pick<HeldFile, 'path' | 'hash' | 'text'> & { readonly claim: Claim }

export class KeyedNotes {
  readonly #known: KnownFiles
  readonly #ports: Ports
  readonly #ids = new Map<string, KeyedIds>()
  readonly #families = new Map<KeyedIds | readonly KnownNote[], Family>()
  readonly #taken = new Set<NoteId>()
  #byName: Map<string, KnownNote[]> | null = null
  #renamed: RenamedNotes | null = null

  constructor(known: KnownFiles, ports: Ports) {
    this.#known = known
    this.#ports = ports
  }

  /** Call it in the export's order, so that two devices give the notes of one export the same ids. */
  claim(source: string, note: ImportedNote): Identity | Claim {
    const { path, isKeyGuessed = false, trashed: isTrashed = false } = note
    const key = `${source}\n${note.key}`
    const ids = this.#ids.get(key) ?? new KeyedIds(key, this.#ports.isIdTaken)
    this.#ids.set(key, ids)
    const namesakes = isKeyGuessed ? this.#namesakes(source, note) : undefined
    const contemporaries = isKeyGuessed ? this.#contemporaries(source, note) : undefined
    if (ids.given.length === 0 && (namesakes ?? contemporaries) === undefined)
      return this.#create(ids, false)
    const family = this.#familyOf(ids, namesakes)
    family.paths.push(path)
    return { kind: 'claim', ids, family, path, isKeyGuessed, isTrashed, contemporaries }
  }

  /** Null: it depends on the rest of the export. */
  identify(claim: Claim, hash: string): Identity | null {
    const { family, path, isKeyGuessed, isTrashed, contemporaries } = claim
    for (const key of contentKeys(hash, path)) {
      const equal = family.byContent.get(key) ?? []
      for (let note = equal.pop(); note !== undefined; note = equal.pop())
        if (this.#isFree(note)) return this.#take(claim, note)
    }
    const isNew = family.notes.size === 0 && contemporaries === undefined
    if (isNew && !isTrashed) return this.#create(claim.ids, false)
    return isKeyGuessed ? null : this.#withoutTwins(claim)
  }

  /** For a note that cannot wait for the rest of the export. */
  identifyNow(claim: Claim): Identity {
    const { notes, vacated } = claim.family
    const isUnsure = notes.size > 0 || (claim.isTrashed && vacated.length > 0)
    return this.#withoutTwins(claim) ?? this.#create(claim.ids, isUnsure)
  }

  /** For the notes that `identify` has left, once all are known. */
  async identifyRest<F extends ClaimedFile>(held: readonly F[]): Promise<ReadonlyMap<F, Identity>> {
    const identities = await this.#identifyRenamed(held)
    const rest = held.filter((file) => !identities.has(file))
    releaseFormerKeys(rest)
    const byFamily = new Map<Family, F[]>()
    for (const file of rest) {
      const [note] = file.claim.family.notes
      const isSole = note !== undefined && file.claim.family.paths.length === 1
      const identity = this.#withoutTwins(file.claim, isSole && (await this.#mayBe(file, note)))
      if (identity === null) pushTo(byFamily, file.claim.family, file)
      else identities.set(file, identity)
    }
    for (const [family, files] of byFamily) {
      const left = () => files.filter((file) => !identities.has(file))
      const titled = notesWithOwnTitle(family)
      for (const file of files) {
        const note = titled.get(withoutCounter(file.claim.path))
        if (note && this.#isFree(note)) identities.set(file, this.#take(file.claim, note))
      }
      const notes = [...family.notes, ...family.vacated.map(withoutOrigin)]
      const found = await findTwins(left(), notes, (note) => this.#isFree(note), this.#ports)
      for (const [file, note] of found.matches)
        if (await this.#mayBe(file, note)) identities.set(file, this.#take(file.claim, note))
      for (const file of await this.#findDeletedHere(left(), family))
        identities.set(file, { kind: 'deleted' })
      const isUnsure = found.isUnsure && (notes.length > 1 || family.paths.length > 1)
      for (const file of left()) identities.set(file, this.#create(file.claim.ids, isUnsure))
    }
    return identities
  }

  async #identifyRenamed<F extends ClaimedFile>(held: readonly F[]): Promise<Map<F, Identity>> {
    const byTime = new Map<readonly KnownNote[], F[]>()
    for (const file of held) {
      const { contemporaries } = file.claim
      if (contemporaries !== undefined) pushTo(byTime, contemporaries, file)
    }
    const matches = (await this.#renamed?.find(byTime)) ?? []
    // A note that was only renamed to this name is no twin of those that have had it.
    for (const [{ claim }, note] of matches) {
      const { notes, paths } = claim.family
      if (!notes.has(note)) paths.splice(paths.indexOf(claim.path), 1)
    }
    return new Map(matches.map(([file, note]) => [file, this.#take(file.claim, note)]))
  }

  #contemporaries(source: string, note: ImportedNote): readonly KnownNote[] | undefined {
    this.#renamed ??= new RenamedNotes(this.#known.all, this.#ports, (each) => this.#isFree(each))
    return this.#renamed.register({ source, path: note.path }, note.createdAt)
  }

  /** [I70] Two notes may have one time, so a guessed key also needs the same title, or mostly the same words. */
  async #mayBe(file: ClaimedFile, { id }: Pick<KnownNote, 'id'>): Promise<boolean> {
    const note = this.#known.get(id)
    if (note === undefined) return false
    return isNamed(file.claim, note) || hasVersionAmong(note, [file], this.#ports)
  }

  /** Null if the export or Quire has several notes with the key, or if only the time speaks for the note. */
  #withoutTwins(claim: Claim, hasItsWords = false): Identity | null {
    const { notes, vacated, paths } = claim.family
    if (paths.length > 1 || notes.size + vacated.length > 1) return null
    const [note] = notes
    if (note === undefined)
      return claim.isTrashed && vacated.length > 0 ? { kind: 'deleted' } : null
    const isSame = hasItsWords || isNamed(claim, note)
    return isSame && this.#isFree(note) ? this.#take(claim, note) : null
  }

  /** Those in the other app's trash that are deleted here too. A purged note has no text, and may be any of them. */
  async #findDeletedHere<F extends ClaimedFile>(files: readonly F[], family: Family): Promise<F[]> {
    const trashed = files.filter(({ claim }) => claim.isTrashed)
    if (trashed.length === 0) return []
    const deleted = family.deleted.map(withoutOrigin)
    const { matches } = await findTwins(trashed, deleted, () => true, this.#ports)
    let purged = 0
    for (const { id } of deleted) if ((await this.#ports.text(id)) === null) purged++
    return [...matches.keys(), ...trashed.filter((file) => !matches.has(file)).slice(0, purged)]
  }

  #isFree({ id }: Pick<KnownNote, 'id'>): boolean {
    return this.#known.get(id) !== undefined && !this.#taken.has(id)
  }

  #take({ isKeyGuessed }: Claim, { id }: Pick<KnownNote, 'id'>): Identity {
    this.#taken.add(id)
    return { kind: 'known', id, isKeyGuessed }
  }

  #create(ids: KeyedIds, isUnsure: boolean): Identity {
    return { kind: 'new', id: ids.next((id) => this.#known.get(id) !== undefined), isUnsure }
  }

  /** The ids miss a twin behind a slot that was never filled, and one whose key had a counter up to 0.5.0. */
  #namesakes(source: string, note: ImportedNote): readonly KnownNote[] | undefined {
    const keyOf = (from: string, path: string, time = '') =>
      `${from}\n${time}\n${withoutCounter(path)}`
    if (this.#byName === null) {
      this.#byName = new Map()
      for (const known of this.#known.all) {
        const { origin, createdAt } = known
        if (origin !== null)
          pushTo(this.#byName, keyOf(origin.imported.source, origin.path, createdAt), known)
      }
    }
    return this.#byName.get(keyOf(source, note.path, note.createdAt ?? note.updatedAt))
  }

  /** The notes of each key and of each name are added only once. */
  #familyOf(ids: KeyedIds, namesakes: readonly KnownNote[] | undefined): Family {
    const families = this.#families
    const family = families.get(ids) ?? (namesakes && families.get(namesakes)) ?? emptyFamily()
    for (const slot of families.has(ids) ? [] : ids.given) {
      const deleted = slot.filter((id) => this.#known.get(id) === undefined)
      family.deleted.push(...deleted)
      if (deleted.length === slot.length) family.vacated.push(...deleted.slice(-1))
      // A note that came back from the trash has a later copy in its slot, which is no twin.
      const [note] = slot.flatMap((id) => this.#known.get(id) ?? [])
      if (note !== undefined) addNote(family, note)
    }
    families.set(ids, family)
    if (namesakes === undefined || families.has(namesakes)) return family
    const inSlots = new Set(ids.given.flat())
    for (const note of namesakes) if (!inSlots.has(note.id)) addNote(family, note)
    families.set(namesakes, family)
    return family
  }
}

function isNamed({ isKeyGuessed, path }: Claim, note: KnownNote): boolean {
  return !isKeyGuessed || hasTitleOf(note, path)
}

/** A renamed note keeps the id of its first key. It leaves that key's family if a file has its present name. */
function releaseFormerKeys(files: readonly ClaimedFile[]): void {
  const families = new Set(files.map(({ claim }) => claim.family))
  const namesIn = new Map(
    Array.from(families, (each) => [each, new Set(each.paths.map(withoutCounter))]),
  )
  const named = new Set<KnownNote>()
  for (const [{ notes }, names] of namesIn)
    for (const note of notes) if (names.has(nameOf(note))) named.add(note)
  for (const [{ notes }, names] of namesIn)
    for (const note of notes) if (named.has(note) && !names.has(nameOf(note))) notes.delete(note)
}

function emptyFamily(): Family {
  return { notes: new Set(), byContent: new Map(), deleted: [], vacated: [], paths: [] }
}

function addNote({ notes, byContent }: Family, note: KnownNote): void {
  notes.add(note)
  if (note.origin === null) return
  for (const key of contentKeys(note.origin.imported.text, note.origin.path))
    pushTo(byContent, key, note)
}

/** Of twins with one text, each keeps its name. */
function contentKeys(hash: string, path: string): readonly string[] {
  return [`${hash} at ${path}`, `${hash} as ${withoutCounter(path)}`]
}

function withoutOrigin(id: NoteId): Pick<KnownNote, 'id' | 'origin'> {
  return { id, origin: null }
}

/** Google Keep's key has no title, so that may tell twins apart. Those of deleted notes are not known. */
function notesWithOwnTitle({ notes, vacated, paths }: Family): ReadonlyMap<string, KnownNote> {
  if (vacated.length > 0) return new Map()
  const named = [...notes].map((note) => [withoutCounter(note.origin?.path ?? ''), note] as const)
  const here = countsOf(named.map(([name]) => name))
  const there = countsOf(paths.map(withoutCounter))
  return new Map(named.filter(([name]) => here.get(name) === 1 && there.get(name) === 1))
}
