/** What each side inserted or moved between the blocks of the base. */
import { type Addition, additionOf } from './additions.ts'
import { isHeading, type Result, versionsIn } from './block-result.ts'
import type { Block } from './blocks.ts'
import { inOldLists } from './entries.ts'
import { sharesLineWith, type TextVersion, type TextVersions } from './fragments.ts'

/** The block index of each segment of a side; -1 for a new segment. */
function blocksBySide(
  { segments }: TextVersion,
  side: 'committed' | 'ours',
  blocks: readonly Block[],
): Int32Array {
  const blockOf = new Int32Array(segments.length).fill(-1)
  blocks.forEach((block, index) => {
    const became = block[side]
    if (became !== null) blockOf.fill(index, became.from, became.to)
  })
  return blockOf
}

/** Segments that one side added to a section or line that the other side moved. They move too. Keyed by the preceding block. */
export function followersOf(
  versions: TextVersions,
  side: 'committed' | 'ours',
  blocks: readonly Block[],
): ReadonlyMap<number, readonly Addition[]> {
  const followers = new Map<number, Addition[]>()
  const mover = side === 'ours' ? 'committed' : 'ours'
  if (!blocks.some((block) => block[mover]?.isMoved)) return followers
  const blockOf = blocksBySide(versions[side], side, blocks)
  let last = -1
  let isSectionMoved = false
  blockOf.forEach((index, at) => {
    const block = blocks[index]
    if (block !== undefined) {
      const isMoved = block[mover]?.isMoved === true && block[side]?.isMoved !== true
      if (isHeading(versions.base, block.from)) isSectionMoved = isMoved
      last = isMoved ? index : -1
    } else if (isHeading(versions[side], at)) isSectionMoved = false
    else if (last >= 0 && (isSectionMoved || sharesLineWith(versions[side], at, at - 1))) {
      followers.set(last, [...(followers.get(last) ?? []), additionOf(side, versions[side], at)])
    }
  })
  return followers
}

interface Settled {
  readonly blocks: readonly Block[]
  readonly results: readonly Result[]
  readonly followers: ReadonlyMap<number, readonly Addition[]>
}

/** One side's insertions before each block, and after the last: new segments and moved blocks. */
export function additionsOf(
  versions: TextVersions,
  side: 'committed' | 'ours',
  { blocks, results, followers }: Settled,
): readonly (readonly Addition[])[] {
  const found: Addition[][] = Array.from({ length: blocks.length + 1 }, () => [])
  const blockOf = blocksBySide(versions[side], side, blocks)
  const isDeleted = new Set(
    [...followers.values()].flat().flatMap(({ fragments }) => fragments[0]?.[side]?.from ?? []),
  )
  const isInOldList = inOldLists(
    versions[side],
    (at) => blocks[blockOf[at] as number]?.[side]?.isMoved === false,
  )
  let point = 0
  versions[side].segments.forEach((_, at) => {
    const index = blockOf[at] as number
    const block = blocks[index]
    const addition = (): Addition => ({
      ...additionOf(side, versions[side], at),
      isInOldList: isInOldList[at] === 1,
    })
    if (block === undefined) {
      if (!isDeleted.has(at)) found[point]?.push(addition())
    } else if (block[side]?.isMoved !== true) point = index + 1
    // A moved block goes to the position of its first segment. If both sides moved it, the committed move wins.
    else if (block[side].from === at && (side === 'committed' || !block.committed?.isMoved)) {
      const moved = movedTo(versions, addition(), block, results[index] as Result)
      const along = (followers.get(index) ?? []).flatMap(({ fragments }) => fragments)
      found[point]?.push({ ...moved, line: null, fragments: [...moved.fragments, ...along] })
    }
  })
  return found
}

/** The committed front matter lines whose key has a different own value. They are dropped because keys are unique. */
export function outdatedFields(
  committed: readonly Addition[],
  ours: readonly Addition[],
): ReadonlySet<Addition> {
  const given = new Map(ours.map((addition) => [addition.key, addition.fragments[0]?.text]))
  const outdated = new Set<Addition>()
  let isOutdated = false
  for (const addition of committed) {
    const { key, fragments } = addition
    if (key !== null) isOutdated = given.has(key) && given.get(key) !== fragments[0]?.text
    else if (!addition.isContinued) isOutdated = false
    if (isOutdated) outdated.add(addition)
  }
  return outdated
}

/** The merge result of a moved block, as an addition at its new position. */
function movedTo(
  versions: TextVersions,
  position: Addition,
  block: Block,
  result: Result,
): Addition {
  switch (result.kind) {
    case 'gone':
      return { ...position, fragments: [] }
    case 'stands':
      return { ...position, fragments: result.fragments, isShared: result.conflict !== null }
    case 'versions': {
      const sides = ['committed', 'ours'] as const
      const both = sides.flatMap((side) => versionsIn(versions, side, block))
      return { ...position, fragments: both.flatMap(({ fragments }) => fragments), isShared: true }
    }
  }
}
