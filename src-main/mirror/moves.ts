/** Finds the notes whose files another program has moved or renamed. */
import { posix } from 'node:path'
import { countWords, distance, isClose, type WordCounts } from './distance.ts'
import type { Records } from './records.ts'

/** A note's file at a path without a record. */
export interface NewFile {
  readonly path: string
  readonly inode: string | null
  readonly hash: string
}

export interface Move {
  readonly from: string
  readonly to: string
}

/** Texts are compared only while at most this many pairs of a missing and a new file are left. */
export const comparedPairsMax = 2_500

interface MovePorts {
  readonly records: Pick<Records, 'contents' | 'entry'>
  inodeOf(path: string): string | null
  textOf(path: string): Promise<string>
}

/** Pairs missing and new files by inode, then by content and name, by content, by a unique name, and by resemblance. */
export async function findMoves(
  missing: readonly string[],
  added: readonly NewFile[],
  { records, inodeOf, textOf }: MovePorts,
): Promise<readonly Move[]> {
  const sources = new Set<NewFile>(
    missing.map((path) => ({
      path,
      inode: inodeOf(path),
      hash: records.contents.get(path)?.hash ?? '',
    })),
  )
  const targets = new Set(added)
  const moves: Move[] = []
  const pair = (source: NewFile, target: NewFile): void => {
    sources.delete(source)
    targets.delete(target)
    moves.push({ from: source.path, to: target.path })
  }
  const pairBy = (keyOf: (file: NewFile) => string | null, mustBeUnique = false): void => {
    const byKey = new Map<string | null, NewFile[]>()
    for (const file of sources) byKey.set(keyOf(file), [...(byKey.get(keyOf(file)) ?? []), file])
    byKey.delete(null)
    for (const target of [...targets]) {
      const alike = byKey.get(keyOf(target)) ?? []
      const source = mustBeUnique && alike.length > 1 ? undefined : alike.shift()
      if (source !== undefined) pair(source, target)
    }
  }
  pairBy(({ inode }) => inode)
  pairBy(({ hash, path }) => `${hash} ${posix.basename(path)}`)
  pairBy(({ hash }) => hash)
  pairBy(({ path }) => posix.basename(path), true)
  if (sources.size === 0 || sources.size * targets.size > comparedPairsMax) return moves
  const candidates: { source: NewFile; target: NewFile; apart: number }[] = []
  const words = new Map<NewFile, WordCounts>()
  for (const target of targets) words.set(target, countWords(await textOf(target.path)))
  for (const source of targets.size === 0 ? [] : sources) {
    const before = countWords((await records.entry(source.path))?.base?.text ?? '')
    for (const [target, after] of words) {
      if (isClose(before, after))
        candidates.push({ source, target, apart: distance(before, after) })
    }
  }
  for (const { source, target } of candidates.sort((a, b) => a.apart - b.apart)) {
    if (sources.has(source) && targets.has(target)) pair(source, target)
  }
  return moves
}
