import { judge, type Operation } from '../../support/linearizable.ts'
import type { Word } from '../history.ts'

/** What one linearizable read found, by note. */
export interface Read {
  readonly member: number
  readonly called: number
  readonly returned: number
  readonly found: ReadonlyMap<string, readonly Word[]>
}

/** Limit on the recorded reads: checking them takes longer than the rest of a run. */
export const readsMax = 200

export interface Verdicts {
  /** Notes whose history cannot have happened in any order, and why. */
  readonly violated: readonly string[]
  /** Notes with so much at one time that nobody can try all orders. */
  readonly undecided: number
}

/**
 * Checks each note's writes and reads for linearizability. Words that were deleted, or rescued into another note, are left out of
 * both writes and reads.
 */
export function judgeNotes(
  words: readonly Word[],
  reads: readonly Read[],
  isOut: (noteId: string) => boolean,
): Verdicts {
  const homes = homesOf(words, reads)
  const isLeft = (word: Word, noteId: string): boolean => {
    const home = homes.get(word)
    return word.deletion === 'not' && home?.size === 1 && home.has(noteId)
  }
  const notes = new Set([...homes.values()].flatMap((home) => [...home]))
  const violated: string[] = []
  let undecided = 0
  for (const noteId of notes) {
    if (isOut(noteId)) continue
    const operations = words.filter((word) => isLeft(word, noteId)).map(writing)
    for (const read of reads) {
      const there = (read.found.get(noteId) ?? []).filter((word) => isLeft(word, noteId))
      operations.push(reading(read, there))
    }
    const verdict = judge(operations)
    if (verdict.kind === 'violated') violated.push(`note ${noteId}: ${JSON.stringify(verdict)}`)
    if (verdict.kind === 'undecided') undecided++
  }
  return { violated, undecided }
}

/** The notes that a word was ever in. */
function homesOf(words: readonly Word[], reads: readonly Read[]): Map<Word, Set<string>> {
  const homes = new Map<Word, Set<string>>()
  const add = (word: Word, noteId: string): void => {
    homes.set(word, (homes.get(word) ?? new Set()).add(noteId))
  }
  for (const word of words) if (word.noteId !== null) add(word, word.noteId)
  for (const { found } of reads) {
    for (const [noteId, there] of found) for (const word of there) add(word, noteId)
  }
  return homes
}

function writing({ character, member, called, returned }: Word): Operation {
  const name = `the word of ${member} at ${called}`
  return { action: { kind: 'append', token: character }, called, returned, name }
}

function reading({ member, called, returned }: Read, there: readonly Word[]): Operation {
  const found = there.map(({ character }) => character)
  return { action: { kind: 'read' }, called, returned, found, name: `a read of ${member}` }
}
