/**
 * [I70] A key that is made of a note's time and name changes with its title or its notebook. Such a note is found among those with
 * its creation time, by its words. Where they do not tell, the file becomes a new note, because a wrong match would replace a text.
 */
import { countsOf, pushTo } from '../../../../src-shared/basics/collections.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import {
  type KnownNote,
  type NoteTexts,
  versionsOf,
} from '../../../core/note-files/reading/known-note.ts'
import { comparedWords, differsBy, isVersion } from '../../../logic/matching/resemblance.ts'
import type { WordCounts } from '../../../logic/matching/words.ts'
import { turns } from '../turns.ts'
import type { HeldFile } from './file-matcher.ts'
import { findTwins, withoutCounter } from './twins.ts'

type File = Pick<HeldFile, 'path' | 'hash' | 'text'>

export class RenamedNotes {
  readonly #texts: NoteTexts
  readonly #isFree: (note: KnownNote) => boolean
  readonly #byTime = new Map<string, KnownNote[]>()
  /** How many notes each notebook of the other app has here, and the notebooks in this export. Both by `notebookKey`. */
  readonly #sizes: ReadonlyMap<string, number>
  readonly #exported = new Set<string>()

  constructor(known: Iterable<KnownNote>, texts: NoteTexts, isFree: (note: KnownNote) => boolean) {
    this.#texts = texts
    this.#isFree = isFree
    const imported = [...known].filter(({ origin }) => origin !== null)
    for (const note of imported)
      pushTo(this.#byTime, `${placeOf(note).source}\n${note.createdAt}`, note)
    this.#sizes = countsOf(imported.map((note) => notebookKey(placeOf(note))))
  }

  /** Call it for each note of the export. Returns the existing notes with its time, as one array for all of that time. */
  register(file: VaultPath, createdAt: string | undefined): readonly KnownNote[] | undefined {
    this.#exported.add(notebookKey(file))
    return createdAt === undefined ? undefined : this.#byTime.get(`${file.source}\n${createdAt}`)
  }

  /** `byTime`: the changed and new files, by what `register` has returned. Each match is a note under another name. */
  async find<F extends File>(
    byTime: ReadonlyMap<readonly KnownNote[], readonly F[]>,
  ): Promise<readonly (readonly [F, KnownNote])[]> {
    const matches: (readonly [F, KnownNote])[] = []
    const slice = turns()
    for (const [notes, files] of byTime) {
      for (const match of await this.#findAmong(files, notes)) matches.push(match)
      await slice()
    }
    // A notebook that the export lacks may still have the note, and the file is a copy. It was renamed if most of its notes are here.
    const counts = countsOf(matches.map(([, note]) => notebookKey(placeOf(note))))
    return matches.filter(([, note]) => {
      const key = notebookKey(placeOf(note))
      return this.#exported.has(key) || 2 * (counts.get(key) ?? 0) > (this.#sizes.get(key) ?? 0)
    })
  }

  async #findAmong<F extends File>(
    files: readonly F[],
    notes: readonly KnownNote[],
  ): Promise<readonly (readonly [F, KnownNote])[]> {
    const free = notes.filter(this.#isFree)
    if (free.length === 0) return []
    const candidates = await this.#findCandidates(files, notes, free)
    const unmatched = Map.groupBy(
      files.filter((file) => !candidates.has(file)),
      (file) => withoutCounter(file.path),
    )
    const fileCounts = countsOf(files.map(({ hash }) => hash))
    const noteCounts = countsOf(free.map(({ origin }) => origin?.imported.text))
    const matches: (readonly [F, KnownNote])[] = []
    for (const [file, note] of candidates) {
      if (withoutCounter(file.path) === nameOf(note)) continue
      // Notes with one text are told apart only by their titles.
      if (fileCounts.get(file.hash) !== 1 || noteCounts.get(note.origin?.imported.text) !== 1)
        continue
      // If the note is still there under its name, the file is a copy of it.
      const isCopy = await hasVersionAmong(note, unmatched.get(nameOf(note)) ?? [], this.#texts)
      if (!isCopy && (await hasVersionAmong(note, [file], this.#texts))) matches.push([file, note])
    }
    return matches
  }

  /** By the words that only one note has. Of the rest, one file and one note may be left without a namesake. */
  async #findCandidates<F extends File>(
    files: readonly F[],
    notes: readonly KnownNote[],
    free: readonly KnownNote[],
  ): Promise<ReadonlyMap<F, KnownNote>> {
    const { matches } = await findTwins(files, notes, this.#isFree, this.#texts)
    const matched = new Set(matches.values())
    const filesLeft = files.filter((file) => !matches.has(file))
    const notesLeft = free.filter((note) => !matched.has(note))
    const fileNames = new Set(filesLeft.map(({ path }) => withoutCounter(path)))
    const noteNames = new Set(notesLeft.map(nameOf))
    const [file, otherFile] = filesLeft.filter(({ path }) => !noteNames.has(withoutCounter(path)))
    const [note, otherNote] = notesLeft.filter((each) => !fileNames.has(nameOf(each)))
    return file && note && !otherFile && !otherNote ? new Map([...matches, [file, note]]) : matches
  }
}

/** Whether one of the files has mostly the words of a version of the note. */
export async function hasVersionAmong(
  note: KnownNote,
  files: readonly File[],
  texts: NoteTexts,
): Promise<boolean> {
  if (files.length === 0) return false
  const versions = (await versionsOf(note, texts)).map(wordsIn)
  for (const file of files) {
    const words = wordsIn(await file.text())
    if (versions.some((version) => sharesMostWords(version, words))) return true
  }
  return false
}

function sharesMostWords(before: WordCounts, after: WordCounts): boolean {
  return differsBy(before, after) < 0.5 || isVersion(before, after)
}

const attachmentLink = /\[[^[\]\n]*\]\(((?:\.\.\/)*attachments\/[^()\s]*)\)/g

/** An attachment counts as one word, or any two scans called `scan.pdf` would share most. */
function wordsIn(text: string): WordCounts {
  return comparedWords(
    text.replace(attachmentLink, (_, path: string) => ` ${path.replace(/[^\p{L}\p{N}]/gu, '')} `),
  )
}

function placeOf({ origin, path }: KnownNote): VaultPath {
  return { source: origin?.imported.source ?? '', path: origin?.path ?? path }
}

/** The path that the note had in the other app, without a twin's number. */
export function nameOf(note: KnownNote): string {
  return withoutCounter(placeOf(note).path)
}

/** In whichever notebook. */
export function hasTitleOf(note: KnownNote, path: string): boolean {
  return fileNameOf(nameOf(note)) === fileNameOf(withoutCounter(path))
}

function notebookKey({ source, path }: VaultPath): string {
  return `${source}\n${folderOf(path)}`
}
