/** [I20] Files whose names differ only in a counter. An exporter numbers its twins anew each time, so such a path names no note. */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import type { KnownNote, NoteTexts } from '../../../core/note-files/reading/known-note.ts'
import type { TwinFile } from '../../../logic/matching/match-twins.ts'
import { mirrorSource } from '../../../logic/matching/mirrored-files.ts'
import type { FileName } from './known-files.ts'
import { findTwins, withoutCounter } from './twins.ts'
import { type Listing, toFilePath, Vaults } from './vaults.ts'

/** `Bill 2.md`, `Bill-2.md` and `Bill_2.md`, but no year and no day of a date. */
const bareCounter = /(?:(?<!\d{4}[-_]\d\d)[-_]| )[1-9]\d{0,2}(?=\.\w+$)/

export class NumberedFiles {
  /** The path that each note's file had, as a path of this import. */
  readonly #paths = new Map<KnownNote, string>()
  readonly #usedPaths = new Set<string>()
  readonly #families = new Map<string, KnownNote[]>()
  readonly #texts: NoteTexts

  constructor(
    known: Iterable<KnownNote>,
    texts: NoteTexts,
    source: string,
    listing: Listing | null,
  ) {
    this.#texts = texts
    // The files of a vault and of the mirror keep their names.
    if (listing?.isVault) return
    const vaults = new Vaults(source, listing ?? { top: '' })
    for (const note of known) {
      const vault = note.origin && vaults.of(note.origin, note.path)
      if (note.origin === null || vault === null || vault.source === mirrorSource) continue
      const path = toFilePath(vault, note.origin.path).normalize()
      this.#paths.set(note, path)
      this.#usedPaths.add(path.toLowerCase())
    }
    for (const [note, path] of this.#paths) pushTo(this.#families, this.#familyOf(path), note)
  }

  /** Whether notes were imported under this name, with any counter or none. */
  hasNotesFor({ path }: FileName): boolean {
    return this.#families.has(this.#familyOf(path))
  }

  hasTwinsFor({ path }: FileName): boolean {
    const notes = this.#families.get(this.#familyOf(path)) ?? []
    return notes.some((note) => areNumbered([path, this.#paths.get(note)]))
  }

  /** The files with a twin among the notes, and the twins of those files. */
  twinsAmong<F extends FileName>(files: readonly F[]): readonly F[] {
    const twins = files.filter((file) => this.hasTwinsFor(file))
    const families = new Set(twins.map(({ path }) => this.#familyOf(path)))
    return files.filter(({ path }) => families.has(this.#familyOf(path)))
  }

  pathOf(note: KnownNote): string {
    return this.#paths.get(note) ?? note.path
  }

  /** Whether the note has twins, and its file another counter. The note then keeps its name, and links keep their meaning. */
  isRenumbered({ path }: FileName, note: KnownNote): boolean {
    const own = this.#paths.get(note)?.toLowerCase()
    const now = path.normalize().toLowerCase()
    if (own === undefined || own === now) return false
    const family = this.#familyOf(now)
    return this.#familyOf(own) === family && (this.#families.get(family)?.length ?? 0) > 1
  }

  /**
   * Decides again, by the texts alone, what `matches` says among twins. Returns the files that are left without a note, although one may
   * be theirs. `isFree`: no file but those in `held` can be the note's.
   */
  async correct<F extends FileName & TwinFile>(
    held: readonly F[],
    matches: Map<F, KnownNote>,
    isFree: (note: KnownNote) => boolean,
  ): Promise<ReadonlySet<F>> {
    const byFamily = new Map<string, F[]>()
    const movedAway = new Set<KnownNote>()
    for (const file of held) {
      const family = this.#familyOf(file.path)
      const note = matches.get(file)
      if (note && this.#familyOf(this.#paths.get(note) ?? '') !== family) movedAway.add(note)
      else pushTo(byFamily, family, file)
    }
    const unsure = new Set<F>()
    for (const [family, files] of byFamily) {
      const notes = this.#families.get(family) ?? []
      const names = [notes.map((note) => this.#paths.get(note)), files.map(({ path }) => path)]
      if (!names.some(areNumbered)) continue
      const isLeft = (note: KnownNote) => isFree(note) && !movedAway.has(note)
      const found = await findTwins(files, notes, isLeft, this.#texts)
      for (const file of files) {
        const note = found.matches.get(file)
        if (note === undefined) matches.delete(file)
        else matches.set(file, note)
        if (note === undefined && found.isUnsure) unsure.add(file)
      }
    }
    return unsure
  }

  /** A bare number is a counter only beside a note without it: `Chapter 1` and `Chapter 2` are no twins. */
  #familyOf(path: string): string {
    const name = withoutCounter(path).toLowerCase()
    const bare = name.replace(bareCounter, '')
    return this.#usedPaths.has(bare) ? bare : name
  }
}

/** For paths of one family. */
function areNumbered(paths: readonly (string | undefined)[]): boolean {
  return new Set(paths.map((path) => path?.normalize().toLowerCase())).size > 1
}
