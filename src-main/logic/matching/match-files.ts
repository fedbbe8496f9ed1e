/** Matches files to notes, for the mirror and for imports. README.md has the order of the rules. */

import { pushTo } from '../../../src-shared/basics/collections.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import {
  comparedWords,
  differsBy,
  isBeginning,
  isClose,
  isVersion,
  resembles,
} from './resemblance.ts'
import type { WordCounts } from './words.ts'

/** Texts of files and notes with different names are compared only while at most this many pairs are left. */
export const comparedPairsMax = 250_000

export interface FileToMatch {
  readonly path: string
  /** Hashes of the content, of the kinds that the notes have. None for a blank file, which says nothing. */
  readonly hashes: readonly string[]
  /** The title that its first line gives. */
  readonly title?: string
  readonly inode?: string | null
  text(): Promise<string>
}

export interface NoteToMatch {
  /** The present path, then the former ones. */
  readonly paths: readonly string[]
  /** The path of the file that it was imported from, if that may be among the files. */
  readonly originPath?: string | null
  /** Hashes of its versions. */
  readonly hashes: readonly string[]
  readonly inode?: string | null
  /** `present`: a file elsewhere is a copy. `gone`: it may have moved. `none`: it never had one among these files. */
  readonly file: 'present' | 'gone' | 'none'
  versions(): Promise<readonly string[]>
}

/**
 * Files without a match are new notes. A note gets further files only at its own paths; its most certain match comes first.
 * `mayBe` can rule out any pair that has no inode in common.
 */
export async function matchFiles<F extends FileToMatch, N extends NoteToMatch>(
  files: readonly F[],
  notes: readonly N[],
  mayBe: (file: F, note: N) => Promise<boolean> = async () => true,
): Promise<ReadonlyMap<F, N>> {
  const matches = new Map<F, N>()
  const taken = new Set<N>()
  const words = new WordCache()
  const isFree = (note: N) => note.file !== 'present' && !taken.has(note)
  const isGone = (note: N) => note.file === 'gone' && !taken.has(note)
  const anyNote = () => true

  /** Among the pairs that share a key, takes the closest first. `apart`: null if the pair does not fit. */
  async function pairBy(
    keys: Keys,
    mayTake: (note: N) => boolean,
    apart: (file: F, note: N) => Promise<number | null> | number | null,
  ): Promise<void> {
    const byKey = new Map<string, N[]>()
    for (const note of notes.filter(mayTake))
      for (const key of new Set(keys.ofNote(note))) pushTo(byKey, key, note)
    const pairs: { file: F; note: N; apart: number }[] = []
    const take = (file: F, note: N) => {
      if (matches.has(file) || !mayTake(note)) return
      matches.set(file, note)
      taken.add(note)
    }
    let compared = 0
    for (const file of files.filter((each) => !matches.has(each))) {
      for (const note of new Set(keys.ofFile(file).flatMap((key) => byKey.get(key) ?? []))) {
        if (!mayTake(note) || matches.has(file)) continue
        const found = ++compared > comparedPairsMax + files.length ? null : await apart(file, note)
        if (found === null || (keys !== inodes && !(await mayBe(file, note)))) continue
        if (found === 0) take(file, note)
        else pairs.push({ file, note, apart: found })
      }
    }
    for (const { file, note } of pairs.sort((a, b) => a.apart - b.apart)) take(file, note)
  }

  const same = () => 0
  await pairBy(inodes, isGone, same)
  await pairBy(both(paths, hashes), anyNote, same)
  await pairBy(both(names, hashes), isFree, same)
  await pairBy(hashes, isGone, same)
  await pairBy(paths, anyNote, async (file, note) => {
    const isOrigin =
      note.file !== 'present' && note.originPath?.normalize() === file.path.normalize()
    const apart = await words.apart(file, note, isVersion)
    if (apart !== null || !isOrigin) return apart
    const text = await file.text()
    return (await note.versions()).some((version) => resembles(version, text)) ? 1 : null
  })
  await pairBy(names, isFree, (file, note) =>
    words.apart(file, note, note.file === 'gone' ? isVersion : isClose),
  )
  await pairBy(names, isGone, async (file, note) => {
    const text = await file.text()
    return (await note.versions()).some((version) => isBeginning(version, text)) ? 1 : null
  })
  const pairsLeft = (files.length - matches.size) * notes.filter(isGone).length
  if (pairsLeft <= comparedPairsMax)
    await pairBy(anything, isGone, (file, note) => words.apart(file, note, isClose))
  return matches
}

interface Keys {
  ofFile(file: FileToMatch): readonly string[]
  ofNote(note: NoteToMatch): readonly string[]
}

const pathsOf = (note: NoteToMatch) => [
  ...note.paths,
  ...(note.originPath ? [note.originPath] : []),
]
const stemOf = (path: string) => foldCase(splitNoteEnding(fileNameOf(path)).stem.normalize())
const inodeOf = ({ inode }: FileToMatch | NoteToMatch) => (inode ? [inode] : [])

const anything: Keys = { ofFile: () => [''], ofNote: () => [''] }
const inodes: Keys = { ofFile: inodeOf, ofNote: inodeOf }
const hashes: Keys = { ofFile: (file) => file.hashes, ofNote: (note) => note.hashes }
/** Some systems store names decomposed (NFD). */
const paths: Keys = {
  ofFile: ({ path }) => [path.normalize()],
  ofNote: (note) => pathsOf(note).map((path) => path.normalize()),
}
const names: Keys = {
  ofFile: ({ path, title }) => [stemOf(path), ...(title ? [foldCase(title.normalize())] : [])],
  ofNote: (note) => pathsOf(note).map(stemOf),
}

function both(one: Keys, other: Keys): Keys {
  const product = (a: readonly string[], b: readonly string[]) =>
    a.flatMap((first) => b.map((second) => `${first}\n${second}`))
  return {
    ofFile: (file) => product(one.ofFile(file), other.ofFile(file)),
    ofNote: (note) => product(one.ofNote(note), other.ofNote(note)),
  }
}

/** Reads each text once. */
class WordCache {
  readonly #files = new Map<FileToMatch, WordCounts>()
  readonly #notes = new Map<NoteToMatch, readonly WordCounts[]>()

  /** How far the file is from the closest version that `fits`; null if none does. */
  async apart(
    file: FileToMatch,
    note: NoteToMatch,
    fits: (before: WordCounts, after: WordCounts) => boolean,
  ): Promise<number | null> {
    const after = this.#files.get(file) ?? comparedWords(await file.text())
    this.#files.set(file, after)
    const versions = this.#notes.get(note) ?? (await note.versions()).map(comparedWords)
    this.#notes.set(note, versions)
    const fitting = versions.filter((before) => fits(before, after))
    return fitting.length === 0 ? null : Math.min(...fitting.map((each) => differsBy(each, after)))
  }
}
