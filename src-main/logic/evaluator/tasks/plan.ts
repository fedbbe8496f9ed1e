/** Translates the lines of a `tasks` fence into filters, keys and limits. Each line is used, or is named in a `Fault`. */
import { message } from '../../../../src-shared/i18n/message.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { Fault, overLimit, shorten, withPosition } from '../../../../src-shared/views/faults.ts'
import { sortKeysMax } from '../../../../src-shared/views/limits.ts'
import type { Run, Work } from '../run.ts'
import { readCondition } from './conditions.ts'
import { type Filter, type FilterContext, readFilter } from './filters.ts'
import { fixedParts, type Layout, shownParts } from './layout.ts'
import { instructionsIn, linesOf } from './lines.ts'
import { type Grouping, groupings, type SortKey, sortKeys, tagKey } from './orders.ts'

export interface Plan extends Layout {
  readonly filters: Filter[]
  /** The sign is -1 for `reverse`. */
  readonly sorts: { readonly key: SortKey; readonly sign: number }[]
  readonly groups: { readonly grouping: Grouping; readonly sign: number }[]
  limit: number
  groupLimit: number
  /** What has no effect, and does not change which tasks are found. */
  readonly remarks: Fault[]
}

/** `text` is in lower case. False: it is an instruction of another kind. */
type Reader = (text: string, plan: Plan) => boolean

function noEffect(text: string): Fault {
  const params = { text: shorten(text) }
  return new Fault(
    'written',
    message('view.tasks-no-effect', '“{text}” has no effect here.', params),
  )
}

const sortLine =
  /^sort by (\S+)(?: date)?( reverse)?(?: (\d+))?(?: asc(?:ending)?| (desc(?:ending)?))?$/

const readSort: Reader = (text, { sorts, remarks }) => {
  const [, name = '', reverse, position, descending] = sortLine.exec(text) ?? []
  const isTag = name === 'tag' || name === 'tags'
  const key = isTag ? tagKey(Number(position ?? 1)) : sortKeys.get(name)
  if (key === undefined || (position !== undefined && !isTag)) return false
  // The plug-in skips the word, so vaults have it and rely on the order without it.
  if (descending !== undefined) remarks.push(noEffect(descending))
  sorts.push({ key, sign: reverse ? -1 : 1 })
  return true
}

const readGroup: Reader = (text, { groups }) => {
  const [, name = '', reverse] = /^group by (\S+)( reverse)?$/.exec(text) ?? []
  const grouping = groupings.get(name)
  if (grouping !== undefined) groups.push({ grouping, sign: reverse ? -1 : 1 })
  return grouping !== undefined
}

const readLimit: Reader = (text, plan) => {
  const [, ofGroups, count] = /^limit (groups )?(?:to )?(\d+)(?: tasks?)?$/.exec(text) ?? []
  if (count !== undefined) plan[ofGroups ? 'groupLimit' : 'limit'] = Number(count)
  return count !== undefined
}

const readPart: Reader = (text, { hidden, remarks }) => {
  const [, verb, part = ''] = /^(hide|show) (.+)$/.exec(text.replace(/(?<=link|count)s$/, '')) ?? []
  const isShown = verb === 'show'
  if (fixedParts.get(part) === !isShown) remarks.push(noEffect(text))
  if (!shownParts.has(part)) return fixedParts.has(part)
  if (isShown) hidden.delete(part)
  else hidden.add(part)
  return true
}

const readMode: Reader = (text, plan) => {
  if (/^(?:short|full)(?: mode)?$/.test(text)) plan.isShort = text.startsWith('short')
  else if (text === 'explain') plan.remarks.push(noEffect(text))
  else return text === 'ignore global query' || text === 'view list'
  return true
}

const readers = [readSort, readGroup, readLimit, readPart, readMode]

export function* planOf(query: string, context: FilterContext, run: Run): Work<Plan> {
  if (query.length > baseLengthMax) throw overLimit('baseLengthMax', baseLengthMax, 0)
  const plan: Plan = {
    filters: [],
    sorts: [],
    groups: [],
    limit: Number.POSITIVE_INFINITY,
    groupLimit: Number.POSITIVE_INFINITY,
    hidden: new Set(['urgency']),
    isShort: false,
    remarks: [],
  }
  const readSingle = (text: string): Filter => readFilter(text, context)
  const payForStep = (): void => context.scope.budget.spend(1)
  for (const line of linesOf(query, run.scope.self)) {
    if (run.isTurnOver) yield
    const { self, budget } = run.scope.enter(null)
    const remarked = plan.remarks.length
    try {
      for (const written of instructionsIn(line.text, self)) {
        budget.spend(written.length)
        const text = written.toLowerCase().replace(/\s+/g, ' ')
        if (!readers.some((read) => read(text, plan)))
          plan.filters.push(readCondition(written, readSingle, payForStep))
      }
      if (plan.sorts.length + plan.groups.length > sortKeysMax)
        throw overLimit('sortKeysMax', sortKeysMax)
    } catch (error) {
      throw withPosition(error, line, 0)
    }
    for (const remark of plan.remarks.slice(remarked)) remark.at = line.offset
  }
  return plan
}
