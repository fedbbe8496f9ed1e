/** Finds the notes of an import's files: by manifest or key, and otherwise by asking the matcher. */

import { countsOf, pushTo } from '../../../../src-shared/basics/collections.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { nameKey } from '../../../../src-shared/markdown/paths.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import {
  type KnownNote,
  type NoteTexts,
  versionsOf,
} from '../../../core/note-files/reading/known-note.ts'
import {
  type FileToMatch,
  matchFiles,
  type NoteToMatch,
} from '../../../logic/matching/match-files.ts'
import { comparedWords, isVersion, isWordless } from '../../../logic/matching/resemblance.ts'
import type { WordCounts } from '../../../logic/matching/words.ts'
import { type FileName, type KnownFile, type KnownFiles, sharesOrigin } from './known-files.ts'
import { NumberedFiles } from './numbered-files.ts'
import { RewrittenFiles } from './rewritten-files.ts'
import { compare, type SameNote } from './same-note.ts'
import { type Listing, toFilePath, toOriginPath, type Vault, Vaults } from './vaults.ts'

/** A file that waits for the end of the listing. */
export interface HeldFile extends FileName {
  text(): Promise<string>
}

interface Match {
  readonly note: KnownNote
  /** The new path for the note's origin, if the file has moved. */
  readonly movedTo: string | null
}

/** `unsure`: it may be a note's file, but nothing shows which note's. */
export type Matched = Match | 'unsure' | null

interface Member {
  readonly vault: Vault
  /** The note's original and current path, as paths of this import. */
  readonly paths: readonly string[]
}

type Candidate = NoteToMatch & { readonly note: KnownNote }

export class FileMatcher {
  readonly #known: KnownFiles
  readonly #texts: NoteTexts
  readonly #rewritten: RewrittenFiles
  readonly numbered: NumberedFiles
  readonly #members = new Map<KnownNote, Member>()
  readonly #membersByPath = new Map<string, KnownNote[]>()
  readonly #sizes = new Map<Vault, number>()
  /** The notes whose files have been found. */
  readonly #found = new Set<KnownNote>()
  #vaults: readonly Vault[] = []
  /** Whether a note from an earlier import or from the mirror may have moved within this import. */
  readonly mayHaveMoves: boolean = false

  constructor(known: KnownFiles, texts: NoteTexts, source: string, listing: Listing | null) {
    this.#known = known
    this.#texts = texts
    this.#rewritten = new RewrittenFiles(known.all, source, listing)
    this.numbered = new NumberedFiles(known.all, texts, source, listing)
    if (listing === null) return
    const vaults = new Vaults(source, listing)
    for (const note of known.all) {
      const vault = vaults.of(note.origin, note.path)
      if (vault === null) continue
      const own = new Set([note.origin?.path ?? note.path, note.path])
      const paths = [...own].map((path) => toFilePath(vault, path).normalize())
      this.#members.set(note, { vault, paths })
      this.#sizes.set(vault, (this.#sizes.get(vault) ?? 0) + 1)
      for (const path of paths) pushTo(this.#membersByPath, path, note)
      this.mayHaveMoves ||= note.origin !== null
    }
  }

  get hasFoundAny(): boolean {
    return this.#found.size > 0
  }

  hasFound(note: KnownNote): boolean {
    return this.#found.has(note)
  }

  /** After `matchRest`: the vaults that this import is a later state of, the one with the most files first. */
  get vaults(): readonly Vault[] {
    return this.#vaults
  }

  /** Twins with one text may differ in their pictures, so such a file goes to `matchRest` without `identify`. */
  dependsOnAttachments(file: KnownFile): boolean {
    return this.mayHaveMoves && file.text.includes('](') && this.numbered.hasTwinsFor(file)
  }

  /** For each file that skips `identify`. */
  countUnidentified(): void {
    this.#rewritten.count()
  }

  /** The note that a manifest or a key names, or else one at the file's path for which the file holds nothing new. */
  async identify(file: KnownFile): Promise<SameNote | null> {
    if (file.keyedId === undefined) this.#rewritten.count()
    const named = this.#known.get(file.keyedId ?? file.entry?.id)
    const members = this.#membersByPath.get(file.path.normalize()) ?? []
    const atPath = () =>
      new Set([...this.#known.at(file), ...this.#known.findMirrored(file), ...members])
    for (const note of named ? [named] : file.keyedId === undefined ? atPath() : []) {
      const same = await compare(file, note, this.#texts)
      if (same === null || (same.isChanged && note !== named)) continue
      this.#found.add(note)
      return same
    }
    return null
  }

  /** Whether the rest of the listing may change which note the file is. */
  dependsOnRest(file: FileName): boolean {
    if (this.mayHaveMoves || this.#rewritten.hasNoteAt(file)) return true
    if (this.numbered.hasNotesFor(file)) return true
    return this.#members.size > 0 && this.#known.hasNameOf(file.path)
  }

  /** Among the notes at the file's path only, because it is not known which files are gone. */
  async matchAtPath(file: HeldFile & Pick<KnownFile, 'entry'>): Promise<Matched> {
    const { entry } = file
    const at = this.#known.at(file)
    const imported = [...new Set([...at, ...this.#known.findMirrored(file)])].filter((note) =>
      entry === null ? note.origin !== null : sharesOrigin(note, entry),
    )
    if (entry !== null && imported.length === 0) return null
    const sure = imported.find(({ origin }) => origin?.imported.text === entry?.imported)
    if (sure === undefined && this.numbered.hasTwinsFor(file)) return 'unsure'
    const notes = (sure ? [sure] : imported).map((note) =>
      this.#candidate(note, 'none', [file.path], at.has(note) ? file.path : null),
    )
    if (notes.length === 0) return null
    const [match] = (await matchFiles([toMatch(file)], notes)).values()
    if (match !== undefined) this.#found.add(match.note)
    return match === undefined ? null : { note: match.note, movedTo: null }
  }

  /** For the files that `identify` has left, once all files are known. `unread`: the paths of rejected files, which are not gone. */
  async matchRest<F extends HeldFile>(
    held: readonly F[],
    unread: readonly string[],
  ): Promise<ReadonlyMap<F, Matched>> {
    const rejected = new Set(unread.map((path) => path.normalize()))
    const files = held.map(toMatch)
    const fileAt = new Map<KnownNote, string>()
    for (const file of held)
      for (const note of this.#known.at(file)) if (note.origin !== null) fileAt.set(note, file.path)
    const isOpen = (note: KnownNote) =>
      !this.#found.has(note) && !this.#members.get(note)?.paths.some((p) => rejected.has(p))
    const open = [...new Set([...fileAt.keys(), ...this.#members.keys()])].filter(isOpen)
    const match = (isSame: (vault: Vault) => boolean, isTrial: boolean) => {
      const notes = open.flatMap((note) => {
        const { vault, paths = [] } = this.#members.get(note) ?? {}
        const isMember = vault !== undefined && isSame(vault)
        const at = fileAt.get(note) ?? null
        if (note.origin === null)
          return isMember && !isTrial ? this.#candidate(note, 'none', paths, null) : []
        if (isMember) return this.#candidate(note, 'gone', paths, at ?? paths[0] ?? null)
        return isTrial || at !== null ? this.#candidate(note, 'none', isTrial ? paths : [], at) : []
      })
      return matchOneEach(files, notes)
    }
    // The files that keep their names show which vaults these are. Only then is a missing file known to be gone.
    const isNamed = (vault: Vault) => vault.isNamed
    const isSure = [...this.#sizes.keys()].every(isNamed)
    const trial = await match(isNamed, !isSure)
    const fileCount = this.#found.size + held.length
    const vaults = this.#recognizeVaults([...trial.values()], fileCount)
    const final = isSure ? trial : await match((vault) => vaults.includes(vault), false)
    this.#vaults = vaults
    const notes = new Map([...final].map(([{ file }, { note }]) => [file, note]))
    const unmatched = held.filter((file) => !notes.has(file))
    const found = new Set([...this.#found, ...notes.values()])
    for (const [file, note] of this.#rewritten.match(unmatched, found)) notes.set(file, note)
    const unsure = await this.numbered.correct(held, notes, (note) => !this.#found.has(note))
    const matches = new Map<F, Matched>([...unsure].map((file) => [file, 'unsure']))
    for (const [file, note] of notes) {
      this.#found.add(note)
      matches.set(file, { note, movedTo: this.#newPathOf(file, note) })
    }
    return matches
  }

  /** Those with this import's name, and those that half of its files belong to, or that it has half of. */
  #recognizeVaults(matched: readonly Candidate[], fileCount: number): Vault[] {
    const notes = [...this.#found, ...matched.map(({ note }) => note)]
    const counts = countsOf(notes.map((note) => this.#members.get(note)?.vault))
    const countOf = (vault: Vault) => counts.get(vault) ?? 0
    return [...this.#sizes]
      .filter(([vault, size]) => {
        const count = countOf(vault)
        return vault.isNamed || (count > 0 && 2 * count >= Math.min(size, fileCount))
      })
      .map(([vault]) => vault)
      .sort((a, b) => countOf(b) - countOf(a))
  }

  #newPathOf(file: HeldFile, note: KnownNote): string | null {
    const member = this.#members.get(note)
    if (member === undefined || note.origin === null) return null
    if (this.numbered.isRenumbered(file, note)) return null
    const isInPlace = member.paths.includes(file.path.normalize()) || this.#known.at(file).has(note)
    return isInPlace ? null : toOriginPath(member.vault, file.path)
  }

  #candidate(
    note: KnownNote,
    file: NoteToMatch['file'],
    paths: readonly string[],
    originPath: string | null,
  ): Candidate {
    const { origin } = note
    const hashes = origin === null ? [] : [contentKey(origin.imported.text, origin.path)]
    const versions = () => versionsOf(note, this.#texts)
    return { note, file, paths, originPath, hashes, versions }
  }
}

/**
 * The matcher may give a note a moved file and one at its path, which may be a late save. An import has no late saves: the file at
 * the path is the original, and the other is a copy or another note's file. Only if it has no words is it a new file under the old name.
 */
async function matchOneEach<F extends FileToMatch>(
  files: readonly F[],
  notes: readonly Candidate[],
): Promise<ReadonlyMap<F, Candidate>> {
  const pairs: [F, Candidate][] = []
  for (const [file, note] of await matchFiles(files, notes))
    if (!(await sharesOnlyPictureNames(file, note))) pairs.push([file, note])
  const counts = countsOf(pairs.map(([, note]) => note))
  const ranks = new Map<F, number>()
  for (const [file, note] of pairs) {
    const isMoved = ![...note.paths, note.originPath?.normalize()].includes(file.path.normalize())
    if (isMoved) ranks.set(file, 1)
    else if (counts.get(note) !== 1 && isWordless(await file.text())) ranks.set(file, 2)
  }
  const rankOf = ([file]: (typeof pairs)[number]): number => ranks.get(file) ?? 0
  const matches = new Map<F, Candidate>()
  const left = new Set(notes)
  const seconds: F[] = []
  for (const [file, note] of pairs.sort((a, b) => rankOf(a) - rankOf(b))) {
    if (left.delete(note)) matches.set(file, note)
    else seconds.push(file)
  }
  if (seconds.length === 0) return matches
  return new Map([...matches, ...(await matchOneEach(seconds, [...left]))])
}

/** The target of an embed, apart from its folders. */
const embedTarget = /(!\[[^[\]\n]*\]\(|!\[\[)(?:[^()[\]|\n]*\/)?([^()[\]|\n/]*)/g

/** [I48] For a file under another name than its note's. `image-1.png` and `image-2.png` are no words in common. */
async function sharesOnlyPictureNames(file: FileToMatch, note: Candidate): Promise<boolean> {
  const nameOf = (path: string): string => nameKey(fileNameOf(path))
  const names = [...note.paths, note.originPath ?? ''].map(nameOf)
  if (names.includes(nameOf(file.path)) || note.hashes.includes(file.hashes[0] ?? '')) return false
  const text = await file.text()
  if (!text.includes('![')) return false
  const wordsIn = (each: string): WordCounts =>
    comparedWords(
      each.replace(embedTarget, (_, start, name) => start + name.replace(/[^\p{L}\p{N}]/gu, '')),
    )
  const words = wordsIn(text)
  return !(await note.versions()).some((version) => isVersion(wordsIn(version), words))
}

function toMatch<F extends HeldFile>(file: F): FileToMatch & { readonly file: F } {
  const { path, hash } = file
  return { file, path, hashes: [contentKey(hash, path)], text: () => file.text() }
}

const emptyHash = textHash('')

/** An empty file says nothing but its name. */
function contentKey(hash: string, path: string): string {
  return hash === emptyHash ? `${hash} ${fileNameOf(path).normalize()}` : hash
}
