/** Devices that edit one note apart, sync one at a time, and review its conflicts. */
import { withMerges } from '../../../../src-main/features/history/recorded-merges.ts'
import { withChoice } from '../../../../src-main/features/history/resolve-review.ts'
import { reviewsOf } from '../../../../src-main/features/history/reviews.ts'
import { advance } from '../../../../src-main/logic/edits/advance.ts'
import { noOffload } from '../../../../src-main/logic/scheduling/offload.ts'
import type { HistoryFrame } from '../../../../src-main/storage/history-files/frames.ts'
import { historyOf } from '../../../../src-main/storage/history-files/note-history.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { Desk } from '../../../logic/edits/desk.ts'
import { Log } from '../../../logic/replicated/commands.ts'

export const laptop = '1001'
export const desk = '1002'
export const phone = '1003'
export const tablet = '1004'

class RecordingLog extends Log {
  readonly frames: HistoryFrame[] = []

  override apply(command) {
    const applied = super.apply(command)
    const removed = applied.change?.removed ?? ''
    if (applied.result.kind === 'applied')
      this.frames.push({ kind: 'step', index: this.index, term: 1, command, removed })
    return applied
  }
}

export class Devices {
  readonly log = new RecordingLog()
  readonly #desks = new Map<string, Desk>()

  constructor(text: string) {
    Desk.create(this.log, '1009', text).settle()
    for (const id of [laptop, desk, phone, tablet]) this.#desks.set(id, Desk.open(this.log, id))
  }

  get text(): string {
    return this.log.note.body
  }

  of(id: string): Desk {
    return this.#desks.get(id) as Desk
  }

  write(id: string, text: string): this {
    this.of(id).edit(diff(this.of(id).text, text))
    return this
  }

  replace(id: string, old: string, by: string): this {
    return this.write(id, this.of(id).text.replace(old, by))
  }

  /** One after the other, the devices merge what they wrote offline. */
  sync(...ids: string[]): this {
    for (const each of ids.map((id) => this.of(id))) {
      each.document = advance(each.document, this.log.note, [], Number.POSITIVE_INFINITY)
      each.settle()
    }
    return this
  }

  /** Afterwards they all have the same text. */
  meet(...ids: string[]): this {
    return this.sync(...ids, ...ids)
  }

  history(id = laptop) {
    return withMerges(historyOf(this.of(id).document.note, this.log.frames), noOffload)
  }

  async reviews(id = laptop) {
    return reviewsOf(await this.history(id), this.of(id).document)
  }

  /** The choice stays pending until the device syncs. */
  async choose(id: string, review: string, as, places?): Promise<this> {
    const device = this.of(id)
    const history = await this.history(id)
    const chosen = withChoice(history, device.document, { review, as, places }, device.now)
    if (!chosen.ok) throw new Error(chosen.error.message)
    device.document = chosen.value
    return this
  }
}

/** What a review shows of one conflict: each text, the devices under whose names it stands, and the choice that keeps it. */
export function shownVersions(review, place) {
  const sides = [
    { text: place.theirs, deviceIds: review.others, choice: 'theirs' },
    { text: place.mine, deviceIds: [review.deviceId], choice: 'mine' },
  ]
  return place.versions?.map((each) => ({ ...each, choice: { version: each.id } })) ?? sides
}

/** The ways in which a note holds a value. Each gives the lines for the pairs of a name and a value. */
export const shapes: Record<string, (entries: readonly (readonly string[])[]) => string> = {
  lines: (all) => all.map(([name, value]) => `${name} is ${value}\n`).join(''),
  paragraphs: (all) => all.map(([name, value]) => `${name} is ${value}\n`).join('\n'),
  sentences: (all) => `${all.map(([name, value]) => `${name} is ${value} euros.`).join(' ')}\n`,
  items: (all) => all.map(([name, value]) => `- ${name} is ${value}\n`).join(''),
  numbers: (all) => all.map(([name, value], at) => `${at + 1}. ${name} is ${value}\n`).join(''),
  tasks: (all) => all.map(([name, value]) => `- [ ] ${name} is ${value}\r\n`).join(''),
  parents: (all) => all.map(([name, value]) => `- ${name} is ${value}\n  - ask Ann\n`).join(''),
  cells: (all) =>
    `| What | Cost |\n|---|---|\n${all.map(([name, value]) => `| ${name} | ${value} |\n`).join('')}`,
  properties: (all) =>
    `---\n${all.map(([name, value]) => `${name}: ${value}\n`).join('')}---\nPlan\n`,
  headings: (all) => all.map(([name, value]) => `# ${name} ${value}\n\nAsk Ann.\n`).join('\n'),
}
