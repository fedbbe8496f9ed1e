/** What people have done to one copy of the notes, as plain data, and what two such copies must become together. */
import type { Dice } from '../editing/dice.ts'

export interface Page {
  /** The group writes in the first line, and the device that is away in the last. */
  readonly lines: readonly string[]
  readonly tags: readonly string[]
  readonly notebook: string | null
  readonly pinned: boolean
  readonly state: 'live' | 'trashed' | 'purged'
  /** The properties that were changed since the split, even if that was taken back. */
  readonly touched: readonly string[]
}

export type Side = 'group' | 'away'

/** How the device has spent its absence. Only of a copied folder is the split unknown. */
export type Absence = 'offline' | 'recovered' | 'copied'

const tagNames = ['paid', 'unpaid']
const notebooks = [null, 'Bills', 'Archive']

export function firstPage(dice: Dice, number: number): Page {
  return {
    lines: ['To do', '', `Invoice ${number}`, '', 'To do'],
    tags: tagNames.filter(() => dice.chance(50)),
    notebook: dice.pick(notebooks),
    pinned: dice.chance(50),
    state: 'live',
    touched: [],
  }
}

export function changedPage(dice: Dice, page: Page, side: Side): Page {
  const change = (name: string, patch: Partial<Page>): Page => ({
    ...page,
    ...patch,
    touched: [...page.touched, name],
  })
  if (page.state === 'trashed') return change('state', { state: dice.pick(['live', 'purged']) })
  switch (dice.pick(['write', 'write', 'tag', 'tag', 'move', 'pin', 'trash', 'purge'])) {
    case 'write': {
      const at = side === 'group' ? 0 : -1
      return change('lines', { lines: page.lines.with(at, `${page.lines.at(at)} ${side}`) })
    }
    case 'tag': {
      const tag = dice.pick(tagNames)
      return change(tag, {
        tags: tagNames.filter((each) => page.tags.includes(each) !== (each === tag)),
      })
    }
    case 'move':
      return change('notebook', {
        notebook: dice.pick(notebooks.filter((each) => each !== page.notebook)),
      })
    case 'pin':
      return change('pinned', { pinned: !page.pinned })
    case 'trash':
      return change('state', { state: 'trashed' })
    default:
      return change('state', { state: 'purged' })
  }
}

export interface Copies {
  readonly base: Page
  readonly group: Page
  readonly away: Page
  readonly absence: Absence
}

/** The notes that hold this invoice in the end: under the first id, and under new ones. */
export interface Found {
  readonly kept: Page | undefined
  readonly revived: readonly Page[]
}

/** What is wrong with the result; null if nothing is. */
export function faultOf(copies: Copies, { kept, revived }: Found): string | null {
  const { group, away } = copies
  if (group.state === 'purged') return kept ? 'it is back' : faultOfRevival(copies, revived)
  if (revived.length > 0) return 'it is there twice'
  if (away.state === 'purged') return faultOfDeletion(copies, kept)
  if (kept === undefined) return 'it is lost'
  if (kept.lines.join() !== group.lines.with(-1, away.lines.at(-1)).join())
    return 'its text is wrong'
  const [name] = Object.entries(valuesOf(kept)).find(
    ([name, value]) => !allowedValues(copies, name).includes(value),
  ) ?? [null]
  return name && `its ${name} is wrong`
}

function isWritten({ touched }: Page): boolean {
  return touched.includes('lines')
}

function faultOfRevival({ away, absence }: Copies, revived: readonly Page[]): string | null {
  const [page] = revived
  if (revived.length > 1) return 'it is back twice'
  const mayBeDoubted = absence === 'copied' && page?.state === 'trashed'
  if (away.state === 'purged' || !isWritten(away))
    return page === undefined || mayBeDoubted ? null : 'it is back under a new id'
  if (page?.lines.join() !== away.lines.join()) return 'the edit of a deleted note is lost'
  return page.state === away.state || mayBeDoubted ? null : 'the edit is in the wrong place'
}

function faultOfDeletion({ group, absence }: Copies, kept: Page | undefined): string | null {
  if (group.touched.length === 0) {
    const expected = absence === 'copied' ? 'trashed' : undefined
    return kept?.state === expected ? null : 'its deletion is not repeated as it should be'
  }
  if (kept?.lines[0] !== group.lines[0]) return 'the group’s edit is deleted'
  const isFree = absence === 'copied' || !isWritten(group)
  return isFree || kept.state === group.state ? null : 'the group’s edit does not win'
}

function valuesOf({ tags, notebook, pinned, state }: Page): Record<string, unknown> {
  const named = tagNames.map((tag) => [tag, tags.includes(tag)])
  return { ...Object.fromEntries(named), notebook, pinned, state }
}

function allowedValues({ base, group, away, absence }: Copies, name: string): readonly unknown[] {
  const [before, theirs, ours] = [base, group, away].map((page) => valuesOf(page)[name])
  const isEditedOutsideTrash = [group, away].some(
    (page) => page.state === 'live' && isWritten(page),
  )
  if (name === 'state' && isEditedOutsideTrash) return ['live']
  // Offline edits are applied one after the other, also those that were taken back.
  const isReplayed = absence === 'offline' && away.touched.includes(name)
  if (isReplayed && group.touched.includes(name)) return [theirs, ours]
  if (ours === before) return [theirs]
  return theirs === before ? [ours] : [theirs, ours]
}
