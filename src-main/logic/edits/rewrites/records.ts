/**
 * Records the links and tags that renames have rewritten in a note, so that a merge can tell them from what a person wrote. The records
 * are note fields, which the state machine stores and replicates without understanding them.
 */
import { memoize, pushTo } from '../../../../src-shared/basics/collections.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { AppliedChange } from '../../../../src-shared/notes/replicated/note.ts'
import { insertedTextOf, type Section } from '../../../../src-shared/notes/replicated/splice.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'

/** The marks (short hashes) of the old and the new text of a link's path, heading or label, or of a `#tag`. */
export type Rewrite = readonly [before: string, after: string]

/** The most records per note and device, so that the field stays within `fieldLengthMax`. The oldest are dropped. */
export const rewritesMax = 300

/** A collision is harmless by itself: a rewrite counts only where the texts show that it took place. */
const markLength = 6
const prefix = 'rewrites'
const record = new RegExp(`([0-9a-f]{${markLength}})([0-9a-f]{${markLength}})`, 'g')

/** Records hold a hash instead of the text, so that deleting a note's history leaves none of its text behind. */
export function markOf(source: string): string {
  return textHash(foldName(source)).slice(0, markLength)
}

/** The rewrites of all devices, with those in commands that are still pending. */
export function rewritesIn(
  fields: FieldMap = {},
  pending: readonly NoteCommand[] = [],
): readonly Rewrite[] {
  const values = new Map(Object.entries(fields))
  for (const command of pending) {
    if (command.kind === 'note.set') values.set(command.field, command.value ?? '')
  }
  return [...values].flatMap(([field, value]) =>
    field.startsWith(prefix) ? decodeRewrites(value) : [],
  )
}

/** The setting that adds these replacements. Each device has its own field, so that concurrent rewrites keep all their records. */
export function recordRewrites(
  fields: FieldMap,
  device: DeviceId,
  replaced: readonly (readonly [before: string, after: string])[],
): FieldSetting {
  const field = rewritesField(device)
  const added = replaced.map(([before, after]) => markOf(before) + markOf(after))
  const earlier = decodeRewrites(fields[field] ?? '').map((marks) => marks.join(''))
  return { field, value: [...new Set([...added, ...earlier])].slice(0, rewritesMax).join('') }
}

/** A record that matches no text. It is saved together with one step of a rename, so that the step is not made again after a crash. */
export function stepRecord(step: string): readonly [before: string, after: string] {
  return [`before ${step}`, `after ${step}`]
}

/** Goes with the record of a repair. That concerns one link, and not all that are spelled like it. */
export function repairRecord(before: string, after: string): readonly [string, string] {
  return [`repair of ${before}`, after]
}

export function hasStep(fields: FieldMap, device: DeviceId, step: string): boolean {
  const [first, second] = stepRecord(step).map(markOf)
  return decodeRewrites(fields[rewritesField(device)] ?? '').some(
    ([before, after]) => before === first && after === second,
  )
}

function rewritesField(device: DeviceId): string {
  return deviceField(prefix, device)
}

/** The record of a tag or a heading has the `#`, which its edit leaves in place. */
const signs = ['', '#']

/** Whether the change only makes replacements that these fields record. */
export function isRewrite(
  { changes, removed }: Pick<AppliedChange, 'changes' | 'removed'>,
  fields: FieldMap,
): boolean {
  const recorded = new Set(rewritesIn(fields).map((marks) => marks.join('')))
  let end = 0
  return changes.every((part) => {
    if (typeof part === 'number') return true
    const before = removed.slice(end, end + part[0])
    end += part[0]
    return signs.some((sign) =>
      recorded.has(markOf(sign + before) + markOf(sign + insertedTextOf(part))),
    )
  })
}

/**
 * Without the changes that insert nothing but the links' parts in the record before them. Those are nobody's words. `applied`: the
 * note's fields, which have the record of a change that has become the first.
 */
export function withoutRewrites(
  commands: readonly NoteCommand[],
  applied: FieldMap = {},
): readonly NoteCommand[] {
  const keepsDate = commands.some(({ kind, at }) => kind === 'note.dates' && at === commands[0]?.at)
  return commands.filter((command, position) => {
    if (command.kind !== 'note.change') return true
    const record = commands[position - 1]
    const records = record ? rewritesIn({}, [record]) : rewritesIn(keepsDate ? applied : {})
    const marks = records.map(([, after]) => after)
    const isWritten = (part: Section) =>
      typeof part !== 'number' &&
      !signs.some((sign) => marks.includes(markOf(sign + insertedTextOf(part))))
    return marks.length === 0 || command.changes.some(isWritten)
  })
}

/** The name of a field that only this device sets. Field names hold letters only. */
export function deviceField(start: string, device: DeviceId): string {
  const letters = textHash(device).replace(/\d/g, (digit) => 'ABCDEFGHIJ'.charAt(Number(digit)))
  return start + letters.slice(0, 8)
}

function decodeRewrites(value: FieldMap[string]): readonly Rewrite[] {
  return Array.from(String(value).matchAll(record), ([, before = '', after = '']) => [
    before,
    after,
  ])
}

/** The records as a directed graph, with an edge from the mark of each old name to that of its new name. */
export class RewriteGraph {
  readonly #next = new Map<string, string[]>()
  readonly #families = new Map<string, string>()
  readonly #markOf = memoize(markOf)

  constructor(rewrites: readonly Rewrite[]) {
    const neighbors = new Map<string, string[]>()
    for (const [before, after] of rewrites) {
      pushTo(this.#next, before, after)
      pushTo(neighbors, before, after)
      pushTo(neighbors, after, before)
    }
    for (const mark of neighbors.keys()) {
      if (this.#families.has(mark)) continue
      for (const member of findReachable(neighbors, mark)) this.#families.set(member, mark)
    }
  }

  /** An id that is shared by all names which rewrites connect. Undefined for a name that is in no record. */
  familyOf(source: string): string | undefined {
    return this.#families.get(this.#markOf(source))
  }

  /** Whether one rewrite, or several in a row, turn `before` into `after`. */
  hasPath(before: string, after: string): boolean {
    return (
      before !== after && findReachable(this.#next, this.#markOf(before)).has(this.#markOf(after))
    )
  }

  /** Whether the way from `before` to `after` may begin with a repair. */
  isRepair(before: string, after: string): boolean {
    return this.hasPath(...repairRecord(before, after))
  }

  /** Whether rewrites may have changed one mark into the other, also on two devices at once. Only a person takes a rewrite back. */
  explains(before: string, after: string): boolean {
    const family = this.#families.get(before)
    if (family === undefined || family !== this.#families.get(after)) return false
    const leads = (from: string, to: string) => findReachable(this.#next, from).has(to)
    return leads(before, after) || !leads(after, before)
  }
}

/** The marks that can be reached from `start` over one edge or more. */
function findReachable(edges: ReadonlyMap<string, readonly string[]>, start: string): Set<string> {
  const marks = new Set(edges.get(start))
  for (const mark of marks) for (const next of edges.get(mark) ?? []) marks.add(next)
  return marks
}
