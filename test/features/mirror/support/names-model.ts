/** People who create, fill, rename and swap files of three names. The model knows which file is which, and none of the mirror's rules. */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { dataKindField } from '../../../../src-shared/basics/data-kind.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { MirroredDesk, root } from './mirrored-desk.ts'
import type { TextWith } from './new-files.ts'

export const names = ['Untitled', 'Books', 'Plan']
const inFolder = ['new', 'new', 'new', 'write', 'write', 'replace', 'clear', 'move', 'move', 'swap']
const inQuire = ['create', 'type', 'rename', 'trash']

const step = fc.record({
  op: fc.constantFrom(...inFolder, ...inQuire, 'stop', 'crash'),
  name: fc.constantFrom('Untitled', ...names),
  pick: fc.nat(5),
  /** Otherwise the next step follows before the mirror has looked. */
  isSeen: fc.boolean(),
})
export const stepsApart = fc.array(step, { maxLength: 5, size: 'max' })
export const nameSteps = fc.array(step, { minLength: 4, maxLength: 16, size: 'max' })
/** Forms are also copied, filed in a folder, and moved by programs that copy and delete. */
export const formSteps = fc.array(
  fc.record({
    op: fc.constantFrom(...inFolder, ...inQuire, 'rename', 'copy', 'transfer', 'stop', 'crash'),
    name: fc.constantFrom('Plan', 'Plan', 'Books', 'Paid/Plan'),
    pick: fc.nat(5),
    isSeen: fc.boolean(),
  }),
  { minLength: 8, maxLength: 20, size: 'max' },
)

export const wordsIn = (text: string): string[] => text.match(/w\d+z/g) ?? []

function placeOf(name: string) {
  return { notebook: folderOf(name) || null, naming: { title: fileNameOf(name) } }
}

/** `transferred`: it was copied and deleted. */
type Change = 'moved' | 'replaced' | 'transferred'

interface Thing {
  words: string[]
  /** Every word that it has had. */
  readonly own: Set<string>
  /** Null: it is in Trash. */
  path: string | null
  /** Null until the mirror has seen it. */
  id: string | null
  /** What has happened to its file since the mirror last looked. */
  readonly unseen: Set<Change>
  /** Its path when the mirror last looked. */
  seenAt?: string | null
  /** Somebody works on it at another device, so it is left alone here. */
  isTheirs?: boolean
}

export class NamesModel {
  readonly #device: MirroredDesk
  readonly #ending: string
  readonly #textWith: TextWith
  readonly #things: Thing[] = []
  readonly #writtenByQuire = new Set<Thing>()
  #words: number

  /** `words`: the number after which new words are counted. */
  constructor(device: MirroredDesk, ending: string, textWith: TextWith, words = 0) {
    this.#words = words
    this.#device = device
    this.#ending = ending
    this.#textWith = textWith
  }

  static async run(ending: string, textWith: TextWith, steps): Promise<void> {
    const model = new NamesModel(await MirroredDesk.open(), ending, textWith)
    await model.#settle()
    await model.play(steps)
    await model.#settle()
  }

  async play(steps): Promise<void> {
    for (const each of steps) {
      if (inQuire.includes(each.op)) await this.#inQuire(each)
      else await this.#inFolder(each)
      if (each.isSeen && this.#device.mirror.status !== null) await this.#settle()
    }
  }

  /** Goes on from the notes that the device has. */
  inherit(isTheirs: (id: string) => boolean): void {
    for (const id of this.#device.ids()) {
      const { text, trashed } = this.#device.note(id)
      const thing = this.#add(trashed ? null : this.#pathOf(id), id)
      this.#fill(thing, wordsIn(this.#device.histories.get(id).join(' ')))
      Object.assign(thing, { words: wordsIn(text), seenAt: thing.path, isTheirs: isTheirs(id) })
      this.#writtenByQuire.add(thing)
    }
  }

  /** What is worked on here, and not in Trash. */
  get ours(): readonly Thing[] {
    return this.#live().filter(({ isTheirs }) => !isTheirs)
  }

  async #inFolder({ op, name, pick }): Promise<void> {
    const device = this.#device
    const path = `${name}.${this.#ending}`
    const there = this.#things.find((each) => each.path === path)
    const thing = this.#pick(pick)
    if (op === 'stop') await device.choose(null)
    else if (op === 'crash') device.crash()
    else if (there?.isTheirs) return
    else if (op === 'new') {
      // People make room for a new file by renaming the one that has its name.
      if (there !== undefined && !(await this.#moveAway(there))) return
      this.#save(this.#add(path, null), pick % 2 === 0 ? [] : [this.#newWord()])
    } else if (thing === undefined) return
    else if (op === 'clear') {
      if (thing.unseen.has('transferred')) await this.#settle()
      // [I7] After Quire has written the file, or together with new words, the save could be an older copy.
      if (!this.#writtenByQuire.has(thing)) this.#save(thing, [])
      await this.#settle()
    } else if (op === 'write' || op === 'replace') {
      if (thing.unseen.has('transferred')) await this.#settle()
      // Beside a new blank form, a new file with other words in place of `NAME` could as well be the second form.
      const isAlone = op === 'replace' && this.#textWith().includes('NAME')
      if (isAlone) await this.#settle()
      if (op === 'replace') await this.#mark(thing, 'replaced')
      if (op === 'replace') device.files.remove(`${root}/${thing.path}`)
      this.#save(thing, [...thing.words, this.#newWord()])
      if (isAlone) await this.#settle()
    } else if (op === 'copy') {
      if (there === undefined) await this.#copyAndEdit(thing, path)
    } else if (op === 'transfer') {
      if (there === undefined && thing.words.length > 0) await this.#transfer(thing, path)
    } else if (there === undefined) await this.#move([thing, path])
    else if (op === 'swap' && there !== thing) await this.#move([thing, path], [there, thing.path])
    if (op === 'stop' || op === 'crash') await device.pass(1)
  }

  async #inQuire({ op, name, pick }): Promise<void> {
    const device = this.#device
    await this.#settle()
    const thing = this.#pick(pick)
    if (op === 'create') {
      const fields = this.#ending === 'md' ? {} : { [dataKindField]: this.#ending }
      const id = await device.create(this.#textWith(), fields)
      await device.rename({ id, ...placeOf(name) })
      this.#add('', id)
    } else if (thing === undefined) return
    else if (op === 'rename') {
      this.#writtenByQuire.add(thing)
      await device.rename({ id: thing.id, ...placeOf(name) })
    } else if (op === 'type') {
      this.#writtenByQuire.add(thing)
      this.#fill(thing, [...thing.words, this.#newWord()])
      await device.put(thing.id, this.#textWith(...thing.words))
    } else {
      await device.edit(thing.id, { kind: 'trash' })
      thing.path = null
    }
    await device.settle()
    // Quire chooses the names, around those that are taken or reserved.
    for (const each of this.#live()) {
      each.path = this.#pathOf(each.id)
      each.seenAt = each.path
    }
    this.#check()
  }

  async #copyAndEdit(original: Thing, path: string): Promise<void> {
    await this.#settle()
    const copy = this.#add(path, null)
    this.#save(copy, original.words)
    await this.#settle()
    this.#save(copy, [this.#newWord()])
  }

  /** Only its text is left to know the file by. */
  async #transfer(thing: Thing, path: string): Promise<void> {
    await this.#settle()
    await this.#mark(thing, 'transferred')
    this.#device.files.remove(`${root}/${thing.path}`)
    thing.path = path
    this.#save(thing, thing.words)
  }

  async #moveAway(thing: Thing): Promise<boolean> {
    const free = names
      .map((name) => `${name}.${this.#ending}`)
      .find((path) => !this.#things.some((each) => each.path === path))
    if (free !== undefined) await this.#move([thing, free])
    return free !== undefined
  }

  async #move(...moves: [Thing, string][]): Promise<void> {
    const { files } = this.#device
    for (const [thing] of moves) await this.#mark(thing, 'moved')
    for (const [at, [thing]] of moves.entries())
      files.rename(`${root}/${thing.path}`, `${root}/.${at}`)
    for (const [at, [thing, path]] of moves.entries()) {
      files.makeFolder(folderOf(`${root}/${path}`))
      files.rename(`${root}/.${at}`, `${root}/${path}`)
      thing.path = path
    }
  }

  /** Nothing is left to know a file by if it gets another name, inode and text at once. */
  async #mark(thing: Thing, change: Change): Promise<void> {
    if ([...thing.unseen].some((each) => each !== change)) await this.#settle()
    thing.unseen.add(change)
  }

  #save(thing: Thing, words: string[]): void {
    this.#fill(thing, words)
    this.#device.files.save(`${root}/${thing.path}`, this.#textWith(...words))
  }

  #fill(thing: Thing, words: string[]): void {
    thing.words = words
    for (const word of words) thing.own.add(word)
  }

  #add(path: string | null, id: string | null): Thing {
    const thing = { words: [], own: new Set<string>(), path, id, unseen: new Set<never>() }
    this.#things.push(thing)
    return thing
  }

  #newWord(): string {
    return `w${++this.#words}z`
  }

  #live(): Thing[] {
    return this.#things.filter(({ path }) => path !== null)
  }

  #pick(n: number): Thing | undefined {
    return this.ours[n % this.ours.length]
  }

  /** The path whose stored record names the note. */
  #pathOf(id: string): string | undefined {
    return this.#records().find(({ now }) => now?.noteId === id)?.path
  }

  #records() {
    return [...this.#device.desk.disk.files()]
      .filter(([name]) => name.endsWith('.record'))
      .map(([, bytes]) => JSON.parse(Buffer.from(bytes).toString()))
  }

  async #settle(): Promise<void> {
    const device = this.#device
    if (device.mirror.status === null) await device.choose(root)
    await device.settle()
    for (const thing of this.#things) {
      thing.id ??= this.#records().find(({ path }) => path === thing.path)?.now?.noteId
      thing.unseen.clear()
      thing.seenAt = thing.path
    }
    this.#check()
  }

  #check(): void {
    const device = this.#device
    const ids = this.#things.map(({ id }) => id)
    expect(device.ids().sort(), 'the notes').toEqual(ids.sort())
    const paths = this.#live().map(({ path }) => path)
    expect(device.files.paths(root), 'the files').toEqual(paths.sort())
    for (const { id, path, words, own } of this.#things) {
      const { text, trashed } = device.note(id)
      const had = wordsIn(device.histories.get(id)?.join(' ') ?? '')
      expect([...own], `the history of ${path}`).toEqual(expect.arrayContaining(had))
      expect([text, trashed], `the note of ${path}`).toEqual([this.#textWith(...words), !path])
      if (path === null) continue
      expect([this.#pathOf(id), device.files.text(`${root}/${path}`)]).toEqual([path, text])
    }
  }
}
