/**
 * Merges a view spec, the YAML of a `base` fence or a `.base` file, by key and at any depth. A part is a key with its value, or an item
 * of a list (see yaml-parts.ts).
 *
 * Invariant: the result is valid YAML without repeated keys. It holds both sides' changes, except where a conflict is listed, and
 * a key or item that neither side changed keeps its lines.
 */
import type { LineRange, MergedLines } from '../structures/merged-lines.ts'
import { orderOf } from '../structures/order.ts'
import { areAllDifferent, mapThree, pickChangedOrKept, type Three } from '../three.ts'
import { asGroups } from './filters.ts'
import { byId, nameOf } from './part-ids.ts'
import {
  type Collection,
  emptyCollection,
  indentOf,
  type Opened,
  openPart,
  type Part,
  parseYaml,
  readBlock,
  shiftIndent,
  writeBlock,
  writeFlow,
} from './yaml-parts.ts'

/** Of one version, in UTF-16 units. A longer fence merges by lines. */
export const fenceLengthMax = 20_000
/** Each level parses its lines again. A deeper collection counts as one value. */
export const mergedDepthMax = 12

type Versions = Three<Part | undefined>

/** `isAmbiguous`: a conflict cannot be reviewed by swapping single parts, so the whole enclosing part or fence is listed. */
type Merged = Pick<MergedLines, 'lines' | 'conflicts'> & { readonly isAmbiguous?: boolean }

/** Keys that are removed with their last entry, so that removing one says nothing about another side's additions. */
const containers = new Set([
  'filters',
  'and',
  'or',
  'not',
  'sort',
  'columnSize',
  'summaries',
  'formulas',
  'properties',
])

/** The lines include the fences. Null if a version is too long, or no valid mapping. */
export function mergeViewSpec(
  fences: Three<readonly string[]>,
  lengthMax = fenceLengthMax,
): MergedLines | null {
  if (fences.some((lines) => lines.join('\n').length > lengthMax)) return null
  const [base, committed, ours] = mapThree(fences, (lines) => readBlock(lines.slice(1, -1), 1))
  if (!base || !committed || !ours) return null
  const roots = [base, committed, ours] as const
  if (roots.some(({ kind }) => kind === 'list')) return null
  const merged = mergeCollections(roots, '', 0, 0)
  const [open = '', close = ''] = changedLines(
    mapThree(fences, (lines) => [lines[0] ?? '', lines.at(-1) ?? '']),
  )
  if (parseYaml(merged.lines) === null)
    return { lines: fences[2], conflicts: [], isAmbiguous: true }
  const whole = { lines: [open, ...merged.lines, close], conflicts: shiftConflicts(merged, 1) }
  return merged.isAmbiguous ? { ...whole, isAmbiguous: true } : whole
}

const textOf = (lines: readonly string[] = []): string => lines.map((line) => `${line}\n`).join('')
const dataOf = (part: Part | undefined): string | undefined => JSON.stringify(part?.data)

function changedLines(versions: Three<readonly string[]>): readonly string[] {
  return textOf(versions[2]) === textOf(versions[0]) ? versions[1] : versions[2]
}

/** Lines of comments. If both sides changed them, the new lines of both are kept. */
function mergeRemarks(versions: Three<readonly string[]>): readonly string[] {
  if (!areAllDifferent(mapThree(versions, textOf))) return changedLines(versions)
  const [base, committed, ours] = mapThree(versions, (lines) => new Set(lines))
  return [
    ...versions[1].filter((line) => ours.has(line) || !base.has(line)),
    ...versions[2].filter((line) => !committed.has(line) && !base.has(line)),
  ]
}

function shiftConflicts({ conflicts }: Merged, by: number): Merged['conflicts'] {
  return conflicts.map(({ sides, merged: [from, to] }) => ({ sides, merged: [from + by, to + by] }))
}

function mergeCollections(
  versions: Three<Collection>,
  parent: string | null,
  defaultIndent: number,
  depth: number,
): Merged {
  const indent =
    pickChangedOrKept(mapThree(versions, (each) => each.indent ?? undefined)) ?? defaultIndent
  const sides = mapThree(versions, (each) => {
    const by = indent - (each.indent ?? 0)
    const parts = each.parts.map((part) => ({
      ...part,
      lead: shiftIndent(part.lead, by),
      lines: shiftIndent(part.lines, by),
    }))
    return byId(versions[0].parts, parts, parent)
  })
  const lines = [...mergeRemarks(mapThree(versions, ({ head }) => head))]
  const conflicts: Merged['conflicts'][number][] = []
  const names: string[] = []
  for (const id of orderOf(mapThree(sides, (side) => [...side.keys()]))) {
    const parts = mapThree(sides, (side) => side.get(id))
    const merged = mergePart(parts, depth)
    // A comment goes with its part, unless the other side has just written it.
    const leads = mapThree(
      parts,
      (part) => (merged.lines.length > 0 ? (part ?? parts[0]) : part)?.lead ?? [],
    )
    lines.push(...mergeRemarks(leads))
    conflicts.push(...shiftConflicts(merged, lines.length))
    lines.push(...merged.lines)
    if (parent === 'views' && merged.lines.length > 0)
      names.push(pickChangedOrKept(mapThree(parts, (part) => part && nameOf(part))) ?? '')
  }
  lines.push(...mergeRemarks(mapThree(versions, ({ tail }) => tail)))
  // A side's lines at another indentation would not fit into the result.
  const isMoved = versions.slice(1).some((each) => each.parts.length > 0 && each.indent !== indent)
  const repeats = (all: readonly string[]) => new Set(all).size < all.length
  const sharesName = repeats(names) && !versions.some(({ parts }) => repeats(parts.map(nameOf)))
  return { lines, conflicts, isAmbiguous: sharesName || (isMoved && conflicts.length > 0) }
}

function mergePart(parts: Versions, depth: number): Merged {
  const [base, committed, ours] = parts
  const versions = mapThree(parts, (part) => part?.lines ?? [])
  if (!areAllDifferent(mapThree(versions, textOf)))
    return { lines: changedLines(versions), conflicts: [] }
  const kept = ours ?? committed
  const isDeleted = committed === undefined || ours === undefined
  if (kept === undefined || (isDeleted && dataOf(kept) === dataOf(base)))
    return { lines: [], conflicts: [] }
  // An edit wins over a deletion.
  const edited = { lines: kept.lines, conflicts: [] }
  if (isDeleted && !containers.has(kept.key ?? '')) return edited
  const inner = depth < mergedDepthMax ? mergeValues(parts, kept.key, depth) : null
  if (inner === null) return isDeleted ? edited : mergeScalars(parts)
  return inner.isAmbiguous ? asConflict(parts, inner.lines) : inner
}

function asConflict(parts: Versions, lines: readonly string[]): Merged {
  const sides = mapThree(
    parts,
    (part): LineRange => (part ? [part.start, part.start + part.lines.length] : [0, 0]),
  )
  return { lines, conflicts: [{ sides, merged: [0, lines.length] }] }
}

/** Our value wins, as the later one. A side that changed only quotes or spaces yields. */
function mergeScalars(parts: Versions): Merged {
  const values = mapThree(parts, (part) => `${part?.key} ${dataOf(part)}`)
  const remarks = mapThree(
    parts,
    (part) =>
      textOf(part?.lines)
        .match(/(?<=\s)#.*/g)
        ?.join() ?? '',
  )
  const isOursIdle = values[2] === values[0] && values[1] !== values[0]
  const takesCommitted = isOursIdle || (values[1] === values[2] && remarks[2] === remarks[0])
  const [winner, loser] = takesCommitted ? ([1, 2] as const) : ([2, 1] as const)
  const isLost = (all: Three<string>) => all[loser] !== all[0] && all[loser] !== all[winner]
  const lines = parts[winner]?.lines ?? []
  return isLost(values) || isLost(remarks) ? asConflict(parts, lines) : { lines, conflicts: [] }
}

/** Null unless the versions are collections of one kind. */
function mergeValues(given: Versions, key: string | null, depth: number): Merged | null {
  const parts = key === 'filters' ? asGroups(given) : given
  const [base, committed, ours] = mapThree(parts, (part) => part && openPart(part))
  if (base === null || committed === null || ours === null) return null
  const opened: Three<Opened | undefined> = [base, committed, ours]
  const [kind, otherKind] = new Set(opened.flatMap((each) => each?.kind ?? []))
  if (kind === undefined || otherKind !== undefined) return null
  const pick = <T>(read: (each: Opened) => T) =>
    pickChangedOrKept(mapThree(opened, (each) => each && read(each)))
  const marker = pick((each) => each.marker) ?? ''
  const collections = mapThree(opened, (each) => each ?? emptyCollection)
  const inner = mergeCollections(collections, key, indentOf(marker) + 2, depth + 1)
  const isEmpty = inner.lines.every((line) => /^\s*(?:#|$)/.test(line))
  if (isEmpty && (committed === undefined || ours === undefined))
    return { lines: [], conflicts: [] }

  const remark = pick((each) => each.remark) ?? ''
  const isFlow = remark === '' && pick(({ flow }) => flow !== null)
  const flows = opened.flatMap((each) => (each?.flow && each.parts.length > 0 ? each.flow : []))
  const flow = flows.find(({ close }) => close !== base?.flow?.close) ?? flows[0]
  const inFlow = isFlow && flow && !isEmpty ? writeFlow(marker, flow, inner.lines) : null
  const brackets = kind === 'map' ? ' {}' : ' []'
  const lines =
    inFlow ??
    (isEmpty
      ? [marker + brackets + remark, ...inner.lines]
      : writeBlock(marker, remark, inner.lines))

  const conflicts = shiftConflicts(inner, lines.length - inner.lines.length)
  // A line with the item's dash can stand in only for another such line.
  const mixesDashes = conflicts.some(
    ({ sides, merged }) =>
      new Set([merged[0] === 0, sides[1][0] === parts[1]?.start, sides[2][0] === parts[2]?.start])
        .size > 1,
  )
  const isRewritten = parts.some((part, side) => part !== given[side])
  const keys = mapThree(parts, (part) => part?.key)
  const clashes =
    areAllDifferent(mapThree(opened, (each) => each?.remark ?? '')) ||
    (committed !== undefined && ours !== undefined && areAllDifferent(keys))
  const isAmbiguous =
    inner.isAmbiguous || clashes || mixesDashes || (isRewritten && conflicts.length > 0)
  return { lines, conflicts, isAmbiguous }
}
