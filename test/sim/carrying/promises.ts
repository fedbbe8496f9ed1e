/** Tracks what was written, and which devices have acknowledged it. */
import { carriersOf } from '../../../src-main/core/notes/carrying/carrier-rules.ts'
import type { Device } from './device.ts'

export interface Fact {
  readonly noteId: string
  /** A word or a tag that nothing else equals, or the first line of a diary entry. */
  readonly name: string
  readonly kind: 'word' | 'tag' | 'entry'
  /** Devices that showed it as saved, or that a badge named as holding it. It must last if one of them does. */
  readonly keepers: Set<string>
  /** Devices whose disk was replaced since it was written. A badge cannot know that. */
  readonly replaced: Set<string>
  /** Somebody deleted it, or its note. */
  isDeleted: boolean
}

export class Promises {
  readonly facts: Fact[] = []
  /** How often a badge made a promise for another device. */
  carried = 0

  add(kind: Fact['kind'], noteId: string, name: string): Fact {
    const fact = {
      kind,
      noteId,
      name,
      keepers: new Set<string>(),
      replaced: new Set<string>(),
      isDeleted: false,
    }
    this.facts.push(fact)
    return fact
  }

  /** "Saved here and on Laptop" [G9]. A fact that is no longer pending is committed, and lasts anyway. */
  readBadges(device: Device, members: readonly string[]): void {
    for (const { noteId, pending } of device.documents.withPending()) {
      const carriers = carriersOf(pending, members)
      for (const fact of carriers.length === 0 ? [] : this.facts) {
        if (fact.noteId !== noteId || !fact.keepers.has(device.id)) continue
        const news = carriers.filter((id) => !fact.keepers.has(id) && !fact.replaced.has(id))
        for (const id of news) fact.keepers.add(id)
        this.carried += news.length
      }
    }
  }

  release(deviceId: string): void {
    for (const { keepers, replaced } of this.facts) {
      keepers.delete(deviceId)
      replaced.add(deviceId)
    }
  }

  delete(text: string): void {
    for (const fact of this.facts) fact.isDeleted ||= timesIn(text, fact) > 0
  }
}

/** A word counts also without its last letter, which is typed later. */
export function timesIn(text: string, { name }: Pick<Fact, 'name'>): number {
  let times = 0
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    if (!/\d/.test(text[at + name.length] ?? '')) times++
  }
  return times
}
