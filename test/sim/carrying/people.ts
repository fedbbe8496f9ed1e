/**
 * Two notes that are edited as people edit: digits and letters change, two devices make the same change, and changes are taken back.
 * Only devices without a leader write here, because live typing is mapped by characters.
 */

import { shownNoteOf } from '../../../src-main/logic/edits/document.ts'
import { loadedNote, type NotesState } from '../../../src-main/logic/replicated/state.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { humanEdit, humanNote, wordsIn } from '../../shared/merging/human-edits.ts'
import type { Dice } from '../editing/dice.ts'
import type { Device } from './device.ts'

export const plansId = 'e'.repeat(32)
export const shoppingId = 'b'.repeat(32)
export const shoppingList = '- [ ] tea\n'

const goods = ['milk', 'eggs', 'soap', 'rice', 'jam', 'salt', 'figs', 'oil', 'leeks', 'honey']

interface Item {
  readonly line: string
  /** A tag follows each addition. Who shows the tag has seen that addition, although the lines are equal. */
  readonly witnesses: string[]
  isDeleted: boolean
  /** The tag that follows its deletion. */
  readonly deletion: string
}

export class People {
  readonly counts = { retyped: 0, equalChanges: 0, takenBack: 0 }
  readonly plans: string
  readonly #dice: Dice
  readonly #written = new Set<string>()
  readonly #edits: { before: string; after: string }[] = []
  readonly #items: Item[] = goods.map((name) => {
    return { line: `- [ ] ${name}\n`, witnesses: [], isDeleted: false, deletion: `no-${name}` }
  })

  constructor(dice: Dice) {
    this.#dice = dice
    this.plans = humanNote(this.#random)
    for (const word of wordsIn(this.plans)) this.#written.add(word)
  }

  readonly #random = () => this.#dice.below(2 ** 32) / 2 ** 32

  act(device: Device): void {
    if (device.hasLeader) return
    if (this.#dice.chance(50)) this.#editPlans(device)
    else this.#shop(device)
  }

  /** What is wrong with the two notes as this device shows them. */
  faultsOn(device: Device, { trustsTags } = { trustsTags: true }): string[] {
    const edited = device.documents.pending(shoppingId)
    const shopping = edited === null ? loadedNote(device.state, shoppingId) : shownNoteOf(edited)
    const tags = trustsTags ? shopping?.tags : []
    const faults = this.#faults(device.textOf(plansId), device.textOf(shoppingId), tags)
    return faults.map((fault) => `${fault} on ${device.id}`)
  }

  faultsIn(state: NotesState): string[] {
    const shopping = loadedNote(state, shoppingId)
    return this.#faults(loadedNote(state, plansId).body, shopping.body, shopping.tags)
  }

  #faults(plans: string | null, shopping: string | null, tags: readonly string[] = []): string[] {
    const invented = wordsIn(plans ?? '').filter((word) => !this.#written.has(word))
    const faults = invented.map((word) => `invented: ${word}`)
    for (const { line, witnesses, isDeleted, deletion } of shopping === null ? [] : this.#items) {
      const count = shopping.split(line).length - 1
      if (count > 1) faults.push(`doubled: ${line}`)
      if (count > 0 && tags.includes(deletion)) faults.push(`came back: ${line}`)
      const isAdded = witnesses.some((tag) => tags.includes(tag))
      if (count === 0 && isAdded && !isDeleted) faults.push(`lost: ${line}`)
    }
    return faults
  }

  #editPlans(device: Device): void {
    const dice = this.#dice
    const before = device.textOf(plansId)
    if (before === null) return
    const recent = this.#edits.at(-1 - dice.below(3))
    const kind = recent ? dice.pick(['retyped', 'retyped', 'equalChanges', 'takenBack']) : 'retyped'
    const after = {
      retyped: () => humanEdit(before, this.#random),
      equalChanges: () => cleanly(recent.before, before, recent.after),
      takenBack: () => cleanly(recent.after, before, recent.before),
    }[kind]()
    if (after === before) return
    this.counts[kind]++
    this.#edits.push({ before, after })
    const shown = new Set(wordsIn(before))
    for (const word of wordsIn(after)) if (!shown.has(word)) this.#written.add(word)
    type(device, plansId, after)
  }

  #shop(device: Device): void {
    const document = device.open(shoppingId)
    const item = this.#dice.pick(this.#items.filter(({ isDeleted }) => !isDeleted).slice(0, 2))
    if (document === null || item === undefined) return
    const { text } = document
    const { tags } = shownNoteOf(document)
    if (!text.includes(item.line)) {
      if (item.witnesses.length > 0) this.counts.equalChanges++
      item.witnesses.push(`${item.deletion.slice(3)}-${item.witnesses.length}`)
      type(device, shoppingId, text + item.line)
      tag(device, item.witnesses.at(-1))
    } else if (item.witnesses.every((each) => tags.includes(each))) {
      this.counts.takenBack++
      item.isDeleted = true
      type(device, shoppingId, text.replace(item.line, ''))
      tag(device, item.deletion)
    }
  }
}

/** `text` with the change from `before` to `after`, if it applies there unambiguously. */
function cleanly(before: string, text: string, after: string): string {
  const merged = merge(before, text, after)
  return merged.conflicts.length === 0 ? merged.text : text
}

function type(device: Device, id: string, after: string): void {
  const { text, version } = device.open(id)
  const steps = [{ author: 'editor', changes: diff(text, after) }]
  const pushed = device.documents.push({ id, version, steps }, 'window')
  if (!pushed.ok) throw new Error(`an edit was refused: ${JSON.stringify(pushed.error)}`)
}

function tag(device: Device, name: string): void {
  void device.writes.editMetadata(shoppingId, { kind: 'tags', add: [name], remove: [] }, { ms: 0 })
}
