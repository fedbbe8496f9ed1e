/**
 * The simulated users' edits. Without rivals, nobody changes a line that another device wrote, so no merge has a reason to keep a
 * word twice.
 */
import { resolve } from '../../../src-main/logic/edits/resolving.ts'
import { templateMark } from '../../../src-main/logic/edits/template-creation.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import type { Dice } from '../editing/dice.ts'
import type { Device } from './device.ts'
import { plansId, shoppingId } from './people.ts'
import type { Fact, Promises } from './promises.ts'

export const diaryId = 'd'.repeat(32)
const dailyId = 'a'.repeat(32)
export const entryLines = ['- [ ] pills', '- [ ] walk', '', 'Slept well.', 'Rain all day.']
const template = '# Today\n\n## Tasks\n'
const prose = ['The sea was calm and', 'We took the train to', '- buy', '- [ ] call', 'Thanks,']
const blank = { title: null, tags: [], fields: {}, origin: null }
const now = { ms: 0 }

export interface Habits {
  readonly hasRivals: boolean
  /** In percent of the edits. */
  readonly purge: number
  readonly paste: number
}

export class Writer {
  readonly dice: Dice
  readonly promises: Promises
  readonly habits: Habits
  readonly wall: () => string
  #count = 0
  /** For each device, a word whose last letter is still to be typed. */
  readonly #unfinished = new Map<string, Fact>()
  readonly #authors = new Map<string, string>()
  readonly #purging = new Set<string>()
  /** These only add lines. Their own lost edits reach them as live typing, which is mapped by characters. */
  readonly restored = new Set<string>()

  constructor(dice: Dice, promises: Promises, habits: Habits, wall: () => string) {
    this.dice = dice
    this.promises = promises
    this.habits = habits
    this.wall = wall
  }

  act(device: Device): void {
    const { dice, habits } = this
    const unfinished = this.#unfinished.get(device.id)
    this.#unfinished.delete(device.id)
    if (unfinished !== undefined) return this.#finish(device, unfinished)
    const ids = device.noteIds.filter((id) => ![diaryId, plansId, shoppingId].includes(id))
    const id = ids.length === 0 ? null : dice.pick(ids)
    const roll = dice.below(100)
    if (id === null || (roll < 4 && ids.length < 4)) this.create(device)
    else if (roll < 8) this.#openDaily(device)
    else if (roll < 22) this.#writeDiary(device)
    else if (roll < 28) this.#tag(device, id)
    else if (roll < 34) this.#review(device, id)
    else if (roll < 38) device.close(id)
    else if (dice.chance(habits.purge)) this.#purge(device, id)
    else if (roll < 70 || this.restored.has(device.id)) this.#addLine(device, id)
    else this.#editLine(device, id)
  }

  create(device: Device, id: string | null = null, body?: string): void {
    const name = this.#name(device)
    const text = body ?? `# List\n\nFirst ${name}x came.\n\n- milk\n- bread\n`
    const noteId = id ?? String(this.#count).padEnd(32, 'f')
    const fact = body === undefined ? this.promises.add('word', noteId, name) : null
    void device.writes.create({ ...blank, body: text }, now, noteId).then(({ ok }) => {
      if (ok && !device.isStopped && !device.proposer.isStopped) fact?.keepers.add(device.id)
    })
  }

  #name(device: Device): string {
    const name = `w${++this.#count}`
    this.#authors.set(name, device.id)
    return name
  }

  #openDaily(device: Device): void {
    if (device.documents.isIdTaken(dailyId)) return
    const note = { ...blank, body: template, fields: templateMark(template) }
    void device.writes.create(note, now, dailyId)
  }

  #type(device: Device, id: string, [from, to]: number[], insert: string, fact?: Fact): void {
    const document = device.open(id)
    if (document === null) return
    const changes = replacing(document.text.length, from, to, insert)
    const request = { id, version: document.version, steps: [{ author: 'editor', changes }] }
    const pushed = device.documents.push(request, 'window')
    if (!pushed.ok) throw new Error(`an edit was refused: ${JSON.stringify(pushed.error)}`)
    device.documents.whenDurable(id).then(
      () => device.isStopped || device.proposer.isStopped || fact?.keepers.add(device.id),
      () => undefined, // the power failed
    )
  }

  #addLine(device: Device, id: string): void {
    const { dice } = this
    const text = device.textOf(id) as string
    const starts = [...text.matchAll(/\n/g)].map(({ index }) => index + 1)
    const at = dice.chance(60) || starts.length === 0 ? text.length : dice.pick(starts)
    const fact = this.promises.add('word', id, this.#name(device))
    const isWhole = dice.chance(70)
    if (!isWhole) this.#unfinished.set(device.id, fact)
    const paste = dice.chance(this.habits.paste) ? `\n${'.'.repeat(70_000)} ${this.#count}\n` : ''
    const line = `${dice.pick(prose)} ${fact.name}${isWhole ? 'x' : ''}\n${paste}`
    this.#type(device, id, [at, at], line, fact)
  }

  #finish(device: Device, { noteId, name }: Fact): void {
    const found = new RegExp(`${name}(?![\\dx])`).exec(device.textOf(noteId) ?? '')
    if (found === null) return
    const at = found.index + name.length
    this.#type(device, noteId, [at, at], 'x')
  }

  #editLine(device: Device, id: string): void {
    const { dice } = this
    const words = [...(device.textOf(id) as string).matchAll(/(w\d+)x/g)].filter(
      ([, name]) => this.habits.hasRivals || this.#authors.get(name) === device.id,
    )
    if (words.length === 0) return
    const { index, 0: word } = dice.pick(words)
    const isReplaced = dice.chance(35)
    if (isReplaced) this.promises.delete(word)
    const fact = this.promises.add('word', id, this.#name(device))
    const range = [index, isReplaced ? index + word.length : index]
    this.#type(device, id, range, `${fact.name}x${isReplaced ? '' : ' and '}`, fact)
  }

  #writeDiary(device: Device): void {
    const text = device.textOf(diaryId)
    if (text === null) return
    const fact = this.promises.add('entry', diaryId, `## Day ${++this.#count}`)
    const entry = `\n${[fact.name, ...entryLines].join('\n')}\n`
    this.#type(device, diaryId, [text.length, text.length], entry, fact)
  }

  #tag(device: Device, id: string): void {
    const fact = this.promises.add('tag', id, `t${++this.#count}`)
    const edit = { kind: 'tags', add: [fact.name], remove: [] } as const
    void device.writes.editMetadata(id, edit, now).then(({ ok }) => {
      if (ok && !device.isStopped && !device.proposer.isStopped) fact.keepers.add(device.id)
    })
  }

  /** The choice takes one word out. It is undone if another device's choice came first. */
  #review(device: Device, id: string): void {
    const open = device.documents.find(id)
    if (open === null) return
    const { note, text } = open.document
    const word = /w\d+x/.exec(text)
    const record = note?.conflicts[0]
    const changes = word && replacing(text.length, word.index, word.index + word[0].length, '')
    const choice = { receipt: record?.index ?? 0, as: 'mine', changes } as const
    const resolved = this.habits.hasRivals ? resolve(open.document, choice, this.wall()) : null
    if (!resolved?.ok) return device.documents.release(open)
    this.promises.delete(word?.[0] ?? '')
    device.documents.edit(open, resolved.value).catch(() => undefined) // the power failed
  }

  #purge(device: Device, id: string): void {
    if (this.#purging.has(id) || id === dailyId) return
    this.#purging.add(id)
    this.promises.delete(device.textOf(id) as string)
    for (const fact of this.promises.facts)
      fact.isDeleted ||= fact.kind === 'tag' && fact.noteId === id
    device.close(id)
    void device.writes.editMetadata(id, { kind: 'purge' }, now)
  }
}
