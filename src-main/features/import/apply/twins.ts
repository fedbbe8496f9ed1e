/** [I20] What keys and numbered file names share: twins are told apart by their texts, and else the report says so. */
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import {
  type KnownNote,
  type NoteTexts,
  versionsOf,
} from '../../../core/note-files/reading/known-note.ts'
import { matchTwins, type TwinFile, type TwinNote } from '../../../logic/matching/match-twins.ts'
import { turns } from '../turns.ts'

export const unsureTwin = message(
  'import.unsure-twin',
  'Several notes have this name, and its text doesn’t show whether it is one of them. It was added as a new note.',
)

export interface TwinMatches<F, N> {
  readonly matches: ReadonlyMap<F, N>
  /** A note is left, to which a file without a match may belong. */
  readonly isUnsure: boolean
}

export async function findTwins<F extends TwinFile, N extends Pick<KnownNote, 'id' | 'origin'>>(
  files: readonly F[],
  notes: readonly N[],
  isFree: (note: N) => boolean,
  texts: NoteTexts,
): Promise<TwinMatches<F, N>> {
  const freeCount = notes.filter(isFree).length
  if (freeCount === 0 || files.length === 0) return { matches: new Map(), isUnsure: false }
  const slice = turns()
  const twins: (TwinNote & { readonly note: N })[] = []
  for (const note of notes) {
    const versions = await versionsOf(note, texts)
    if (versions.length > 0) twins.push({ note, isFree: isFree(note), versions })
    await slice()
  }
  const pairs = [...(await matchTwins(files, twins))]
  const matches = new Map(pairs.map(([file, { note }]) => [file, note]))
  return { matches, isUnsure: matches.size < freeCount }
}

/** `Bill (2).md` and `Bill(2).md` give `Bill.md`. */
export function withoutCounter(path: string): string {
  return path.normalize().replace(/(?: ?\(\d{1,6}\)){1,2}(?=\.\w+$)/, '')
}

/** An app with ids may export a part of its tree without the folders above it, so there only the file's name counts. */
export function isRenamed(before: string, after: string, isKeyGuessed: boolean): boolean {
  const nameOf = (path: string): string => withoutCounter(isKeyGuessed ? path : fileNameOf(path))
  return nameOf(before) !== nameOf(after)
}
