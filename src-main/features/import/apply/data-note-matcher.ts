/** [I49] Says which canvas or view spec in Quire a file is. README.md has the order of the rules. */
import { countsOf, pushTo } from '../../../../src-shared/basics/collections.ts'
import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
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

/** The share of a file that has a note's very content. It is more than all of the note's parts. */
const sameContent = 2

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
      // Unrelated view specs have lines in common, so where no name is reused, only the same content counts.
      const shareMin = dataKindOfPath(note.key) === 'base' ? sameContent : 1 / 2
      if (isReused ? share > 0 : share >= shareMin) moved.push({ file, note, share })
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

/** Reads a text only if the hashes don't tell, and then once. */
class Evidence {
  readonly #notes: readonly DataNoteToMatch[]
  readonly #parts = new Map<string, ReadonlySet<string>>()
  #counts: ReadonlyMap<string, number> | undefined

  constructor(notes: readonly DataNoteToMatch[]) {
    this.#notes = notes
  }

  /** The share of the note's own parts that the file has, or `sameContent`. A template's parts are nobody's own. */
  shareOf({ file, note }: Pair<DataFileToMatch, DataNoteToMatch>): number {
    if (file.hash === null) return 0
    if (note.hashes.includes(file.hash)) return sameContent
    this.#counts ??= countsOf(this.#notes.flatMap(({ text }) => [...this.#partsIn(text)]))
    const own = [...this.#partsIn(note.text)].filter((part) => this.#counts?.get(part) === 1)
    const parts = this.#partsIn(file.text)
    return own.filter((part) => parts.has(part)).length / Math.max(1, own.length)
  }

  #partsIn(text: string): ReadonlySet<string> {
    const parts = this.#parts.get(text) ?? new Set(partsOf(text))
    this.#parts.set(text, parts)
    return parts
  }
}

/** What any view spec may say: a key without a value, a setting from a short list, or something about all files. */
const commonLine =
  /^(?:|\S+:|(?:type|direction|limit): .*|name: Table|(?:property: )?file\.\w+|file\.ext\b.*)$/

/** The cards of a canvas, or the telling lines of a view spec. */
function partsOf(text: string): readonly string[] {
  const cards = readCanvas(text)?.nodes.map((card) =>
    card.id.length >= randomIdLengthMin ? card.id : `${card.id}\n${wordsOf(card)}`,
  )
  if (cards !== undefined) return cards
  const lines = text.split('\n').map((line) => line.trim().replace(/^- /, ''))
  return lines.filter((line) => !commonLine.test(line))
}
