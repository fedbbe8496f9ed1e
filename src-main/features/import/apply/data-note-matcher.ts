/** [I49] Says which canvas or view spec in Quire a file is. README.md has the order of the rules. */
import { countsOf, pushTo } from '../../../../src-shared/basics/collections.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { readCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { wordsOf } from '../../../../src-shared/canvas/cards.ts'

export interface DataFileToMatch {
  /** The `fileKey` of each address that it may have. */
  readonly keys: readonly string[]
  readonly text: string
  /** Null for an empty or default content, which proves nothing. */
  readonly hash: string | null
  /** The sources of which this import is a later state, so that a file that it lacks is gone. */
  readonly vaults: readonly string[]
}

export interface DataNoteToMatch {
  readonly source: string
  readonly isTrashed: boolean
  /** Each a `fileKey`: of its path, of its file at the last import, and of its former paths. */
  readonly key: string
  readonly fileKey: string | null
  readonly formerKeys: readonly string[]
  /** An import has seen its file under another name than the first. */
  readonly hasMoved: boolean
  readonly text: string
  /** Of its text, and of its file at the last import. */
  readonly hashes: readonly string[]
}

/** Apps give cards random ids of 16 digits, and scripts count them. A shorter id is the same card only with the same words. */
export const randomIdLengthMin = 12

export function matchDataNotes<F extends DataFileToMatch, N extends DataNoteToMatch>(
  files: readonly F[],
  notes: readonly N[],
): ReadonlyMap<F, N> {
  const matches = new Map<F, N>()
  const left = new Set(notes)
  const isOpen = ({ file, note }: Pair<F, N>): boolean => !matches.has(file) && left.has(note)
  const take = (pair: Pair<F, N>): void => {
    if (isOpen(pair) && left.delete(pair.note)) matches.set(pair.file, pair.note)
  }
  const evidence = new Evidence(notes)
  const byPath = pairByPath(files, notes)
  for (const pair of byPath) if (isOpen(pair) && evidence.shareOf(pair) > 0) take(pair)

  const withReusedName = new Set(byPath.map(({ note }) => note))
  const moved: (Pair<F, N> & { readonly share: number })[] = []
  for (const file of files.filter((each) => !matches.has(each))) {
    for (const note of left) {
      const isReused = withReusedName.has(note)
      if (!isReused && !file.vaults.includes(note.source)) continue
      const share = evidence.shareOf({ file, note })
      if (isReused ? share > 0 : share >= 1 / 2) moved.push({ file, note, share })
    }
  }
  moved.sort(
    (a, b) =>
      b.share - a.share ||
      Number(a.note.isTrashed) - Number(b.note.isTrashed) ||
      Number(sharesFolder(b)) - Number(sharesFolder(a)),
  )
  for (const pair of [...moved, ...byPath]) take(pair)
  return matches
}

interface Pair<F, N> {
  readonly file: F
  readonly note: N
}

/** Copies of one file are told apart by their folders. */
function sharesFolder({ file, note }: Pair<DataFileToMatch, DataNoteToMatch>): boolean {
  return file.keys.some((key) => folderOf(key) === folderOf(note.fileKey ?? note.key))
}

/** The likeliest first. */
function pairByPath<F extends DataFileToMatch, N extends DataNoteToMatch>(
  files: readonly F[],
  notes: readonly N[],
): readonly Pair<F, N>[] {
  const byKey = new Map<string | null, N[]>()
  for (const note of notes) {
    for (const key of new Set([note.key, note.fileKey, ...note.formerKeys]))
      pushTo(byKey, key, note)
  }
  const pairs = files.flatMap((file) =>
    file.keys.flatMap((key) => {
      const namesakes = byKey.get(key) ?? []
      return namesakes.flatMap((note) => {
        const rank = rankOf(note, key, namesakes, file.vaults.includes(note.source))
        return rank === null ? [] : { file, note, rank }
      })
    }),
  )
  return pairs.sort(
    (a, b) => Number(a.note.isTrashed) - Number(b.note.isTrashed) || a.rank - b.rank,
  )
}

/** Lower is likelier. An export has the names that Quire gave, and a vault has its own. */
function rankOf(
  note: DataNoteToMatch,
  key: string,
  namesakes: readonly DataNoteToMatch[],
  isOfVault: boolean,
): number | null {
  const isOthersFile = namesakes.some((other) => other !== note && other.fileKey === key)
  if (note.key === key && !(isOfVault && isOthersFile)) return 0
  if (note.fileKey === key) return 1
  if (note.key === key) return 2
  return isOfVault && note.hasMoved ? null : 3
}

/** Reads a canvas only if the hashes don't tell, and then once. */
class Evidence {
  readonly #notes: readonly DataNoteToMatch[]
  readonly #cards = new Map<string, ReadonlySet<string>>()
  #counts: ReadonlyMap<string, number> | undefined

  constructor(notes: readonly DataNoteToMatch[]) {
    this.#notes = notes
  }

  /** The share of the note's own cards that the file has, or more than 1 for the same content. A template's cards are nobody's own. */
  shareOf({ file, note }: Pair<DataFileToMatch, DataNoteToMatch>): number {
    if (file.hash === null) return 0
    if (note.hashes.includes(file.hash)) return 2
    this.#counts ??= countsOf(this.#notes.flatMap(({ text }) => [...this.#cardsIn(text)]))
    const own = [...this.#cardsIn(note.text)].filter((card) => this.#counts?.get(card) === 1)
    const cards = this.#cardsIn(file.text)
    return own.filter((card) => cards.has(card)).length / Math.max(1, own.length)
  }

  #cardsIn(text: string): ReadonlySet<string> {
    const known = this.#cards.get(text)
    if (known !== undefined) return known
    const cards = (readCanvas(text)?.nodes ?? []).map((card) =>
      card.id.length >= randomIdLengthMin ? card.id : `${card.id}\n${wordsOf(card)}`,
    )
    const distinct = new Set(cards)
    this.#cards.set(text, distinct)
    return distinct
  }
}
