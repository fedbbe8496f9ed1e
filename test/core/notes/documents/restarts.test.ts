import { expect, test } from 'vitest'
import { diskRetryMs } from '../../../../src-main/core/notes/documents/disk-retry.ts'
import { type Document, shownNoteOf } from '../../../../src-main/logic/edits/document.ts'
import { asLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { replacing } from '../../../../src-shared/notes/replicated/splice.ts'
import { Desk, FakeLog, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { luck } from '../../../support/lying-disk.ts'
import { seededRandom } from '../../../support/seeded-random.ts'
import { seedRange } from '../../../support/volume.ts'

const now = { ms: 0 }

/** The log as far as somebody knows it to be agreed. */
function upTo(log: FakeLog, index: number): FakeLog {
  const known = new FakeLog()
  known.entries.push(...log.entries.slice(0, index))
  return known
}

function visibleNote(
  desk: Desk,
  id: string,
): { readonly text: string; readonly title: string | null } {
  const document = desk.documents.get(id)
  const shown = document === undefined ? null : shownNoteOf(document)
  const note = desk.machine.state.notes.get(id)
  if (shown !== null) return { text: shown.text, title: shown.title }
  return note === undefined
    ? { text: '', title: null }
    : { text: asLoaded(note).body, title: note.title }
}

function wordsIn(text: string): string[] {
  return text.match(/<\d+>/g) ?? []
}

/** What its person wrote on the device that is killed, by note, and what another device wrote. */
interface Written {
  readonly local: string[]
  /** The disk was full: it is in memory only. */
  readonly unsaved: Set<string>
  readonly others: string[]
  title: string
}

/** A device that is killed again and again, and another one that may write into the same notes. */
class Scene {
  readonly #dice: Dice
  readonly #luck: () => boolean
  readonly #isShared: boolean
  readonly #log = new FakeLog()
  readonly #other: Desk
  readonly #written = new Map<string, Written>()
  /** Words of notes that the other device deleted forever, and those of them that it had seen. */
  readonly #lost = { words: new Set<string>(), seen: new Set<string>() }
  #desk: Desk
  /** How far the log of the device knows that it is agreed. */
  #known = 0
  #words = 0

  private constructor(seed: number, desk: Desk, other: Desk) {
    this.#dice = new Dice(seed)
    this.#luck = luck(seededRandom(seed))
    this.#isShared = this.#dice.chance(50)
    this.#desk = desk
    this.#other = other
  }

  static async open(seed: number): Promise<Scene> {
    return new Scene(seed, await Desk.open('1'), await Desk.open('2'))
  }

  async run(steps: number): Promise<void> {
    await this.#create()
    const actions = [
      () => this.#write(),
      () => this.#type(),
      () => this.#type(),
      () => this.#fill(),
      () => this.#retitle(),
      () => this.#create(),
      () => this.#agree(),
      () => this.#agree(),
      () => this.#writeElsewhere(),
      () => this.#flush(),
      () => this.#kill(),
      () => this.#purgeElsewhere(),
    ]
    for (let step = 0; step < steps; step++) await this.#dice.pick(actions)()
    await this.#heal()
  }

  /**
   * Each stands on a line of its own: where two devices wrote on one line while they were apart, that may be there in two
   * versions, and its words twice.
   */
  #word(): string {
    this.#words++
    return `<${this.#words}>`
  }

  #someNote(): [string, Written] {
    return this.#dice.pick([...this.#written])
  }

  async #create(): Promise<void> {
    if (this.#written.size > 2 || this.#desk.disk.capacity === 0) return
    const body = this.#word()
    const title = this.#word()
    const note = { title, body: `${body}\n`, tags: [], fields: {}, origin: null }
    const { id } = value(await this.#desk.writes.create(note, now))
    this.#written.set(id, { local: [body], unsaved: new Set(), others: [], title })
  }

  /** A script writes, and is told that it is saved; or that it is not. */
  async #write(): Promise<void> {
    const [id, written] = this.#someNote()
    const word = this.#word()
    const { text } = visibleNote(this.#desk, id)
    const body = this.#dice.chance(50) ? `${text}${word}\n` : `${word}\n${text}`
    const { ok } = await this.#desk.writes.putText(id, { body, baseRev: null }, now)
    this.#wrote(written, word, ok)
  }

  /** A window types a few letters, and is answered when they are durable. */
  async #type(): Promise<void> {
    const [id, written] = this.#someNote()
    const { documents, disk, clock } = this.#desk
    for (let left = this.#dice.below(4); left > 0; left--) {
      const { version, text } = documents.openFor(id, 'w') as Document
      const word = this.#word()
      const steps = [{ author: 'w', changes: replacing(text.length, 0, 0, `${word}\n`) }]
      value(documents.push({ id, version, steps }, 'w'))
      const isFull = disk.capacity === 0
      if (!isFull) await documents.whenDurable(id)
      this.#wrote(written, word, !isFull)
      clock.advance(this.#dice.below(60))
    }
    if (this.#dice.chance(50)) documents.closeFor(id, 'w')
  }

  #wrote({ local, unsaved }: Written, word: string, isSaved: boolean): void {
    local.push(word)
    if (isSaved) unsaved.clear()
    else unsaved.add(word)
  }

  async #fill(): Promise<void> {
    const { disk, clock, proposer } = this.#desk
    await turns() // What the disk refuses is known before it has space again.
    const isFull = disk.capacity === 0
    disk.capacity = isFull || this.#dice.chance(50) ? Number.POSITIVE_INFINITY : 0
    clock.advance(diskRetryMs)
    proposer.tick()
    await turns()
    if (isFull) for (const { unsaved } of this.#written.values()) unsaved.clear()
  }

  async #retitle(): Promise<void> {
    const [id, written] = this.#someNote()
    const title = this.#word()
    if (this.#desk.disk.capacity === 0) return
    value(await this.#desk.writes.edit(id, { title }, now))
    written.title = title
    written.unsaved.clear()
  }

  async #writeElsewhere(): Promise<void> {
    const [id, { others }] = this.#someNote()
    await this.#other.learn(this.#log)
    const note = this.#other.machine.state.notes.get(id)
    if (!this.#isShared || note === undefined) return
    const { body } = asLoaded(note)
    const word = this.#word()
    value(await this.#other.writes.putText(id, { body: `${word}\n${body}`, baseRev: null }, now))
    others.push(word)
    await turns()
    await this.#other.commit(this.#log)
  }

  async #purgeElsewhere(): Promise<void> {
    const [id, { local, unsaved }] = this.#someNote()
    await this.#other.learn(this.#log)
    const note = this.#other.machine.state.notes.get(id)
    const mayGo = this.#isShared && this.#written.size > 1 && this.#dice.chance(40)
    if (!mayGo || note === undefined) return
    for (const word of wordsIn(asLoaded(note).body)) this.#lost.seen.add(word)
    for (const word of local) if (!unsaved.has(word)) this.#lost.words.add(word)
    value(await this.#other.writes.editMetadata(id, { kind: 'purge' }, now))
    this.#written.delete(id)
    await turns()
    await this.#other.commit(this.#log)
  }

  async #agree(): Promise<void> {
    await turns()
    await this.#desk.commit(this.#log)
  }

  /** The disk learns how far the log is agreed to. */
  async #flush(): Promise<void> {
    this.#known = this.#desk.machine.index
    if (this.#dice.chance(50)) await turns()
  }

  /** It starts alone, with what its disk knows, and hears of the others later. */
  async #kill(): Promise<void> {
    const { machine } = this.#desk
    const image = this.#desk.disk.crash(this.#luck)
    this.#desk = await Desk.open('1', image, this.#log, this.#known)
    for (const [id, { local, unsaved, title }] of this.#written) {
      const { text, title: titleNow } = visibleNote(this.#desk, id)
      for (const word of local.filter((each) => !unsaved.has(each))) expect(text).toContain(word)
      if (!this.#isShared) expect(titleNow).toBe(title)
      for (const word of unsaved) if (!text.includes(word)) local.splice(local.indexOf(word), 1)
      unsaved.clear()
    }
    if (this.#dice.chance(50)) await this.#desk.learn(upTo(this.#log, machine.index))
  }

  async #heal(): Promise<void> {
    this.#desk.disk.capacity = Number.POSITIVE_INFINITY
    for (let round = 0; round < 60; round++) {
      this.#desk.clock.advance(2_000)
      this.#desk.proposer.tick()
      await this.#agree()
      if (this.#desk.proposer.sizes.commands === 0) break
    }
    expect(this.#desk.proposer.sizes.commands).toBe(0)
    for (const [id, { local, others, title }] of this.#written) {
      const end = visibleNote(this.#desk, id)
      expect(end.title).toBe(title)
      expect(wordsIn(end.text).sort()).toEqual([...local, ...others].sort())
    }
    // Nobody can have meant to delete what he had not seen: it is in a note of its own.
    const notes = [...this.#desk.machine.state.notes.values()]
    const there = notes.flatMap((note) => wordsIn(asLoaded(note).body))
    for (const word of this.#lost.words) {
      const times = there.filter((each) => each === word).length
      expect(times, word).toBeLessThanOrEqual(1)
      if (!this.#lost.seen.has(word)) expect(times, word).toBe(1)
    }
  }
}

test('a device killed at any moment shows its user’s edits when restarted alone, and the group gets each once', async () => {
  for (const seed of seedRange(60)) {
    const scene = await Scene.open(seed)
    await scene.run(40).catch((error: unknown) => {
      throw new Error(`seed ${seed}`, { cause: error })
    })
  }
})
