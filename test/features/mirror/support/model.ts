/**
 * A model of people and programs that use one mirror, and the expected outcome. Each note has a word `idNz` that says which one it
 * is, and each saved word `wNz` is unique; titles and other lines repeat.
 */
import { expect } from 'vitest'
import { pollMsMin, pollsPerScan } from '../../../../src-main/features/mirror/scan-schedule.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import type { DiskKind, Inode } from './memory-files.ts'
import type { WatchKind } from './memory-watches.ts'
import { MirroredDesk, root } from './mirrored-desk.ts'

const titles = ['Meeting', 'meeting', 'Plan', 'Books to read']
const folders = ['', 'Work/', 'work/', 'Trip/']
const cloudCodes = ['UNKNOWN', 'Unknown system error -11', 'ETIMEDOUT', 'EIO', 'EACCES']
const wordsIn = (text: string): string[] => text.match(/\bw\d+z\b/g) ?? []
const idIn = (text: string | undefined): string | undefined => text?.match(/\bid\d+z\b/)?.[0]
const pick = <T>(list: readonly T[], n: number): T | undefined => list[n % list.length]

export interface Step {
  readonly op: string
  readonly a: number
  readonly b: number
  /** How long to wait afterwards. */
  readonly ms: number
  /** An outside action comes just before this call of the mirror to the file system; 0: between two rounds. */
  readonly race: number
  /** What the cloud does next. */
  readonly cloud?: string
}

export interface Watching {
  readonly kind: WatchKind
  /** Whether each notification is lost, over and over. The probe's always arrive, so the mirror trusts them. */
  readonly losses: readonly boolean[]
}

/** `maybe`: another program overwrote it, perhaps before Quire saw it. */
type Fate = 'saved' | 'deleted' | 'maybe'

interface Buffer {
  readonly path: string
  text: string
  readonly mtimeMs: number
}

export class Model {
  readonly trace: string[] = []
  readonly #device: MirroredDesk
  readonly #words = new Map<string, { readonly id: string; fate: Fate }>()
  #notes = 0
  readonly #editors: Buffer[] = []
  readonly #copies: Buffer[] = []
  #writers: { id: string; inode: Inode; finish(): void }[] = []
  /** Notes with a file that Quire may not have seen at its path. A second file of such a note could be either a move or a copy. */
  readonly #unseen = new Set<string>()
  /** The text that an editor last opened or saved. If another program changes it before Quire looks, the two are one save to Quire. */
  readonly #held = new Map<string, Buffer>()
  /** The words that each copy got from its original. */
  readonly #inherited = new Map<string, string[]>()
  /** The file that another program last wrote or moved. */
  #touched = ''
  /** A file that becomes unreadable after the mirror has read it this often. */
  #leaving: { reads: number; readonly inode: Inode; readonly code: string } | null = null
  /** A file that moves to where Quire cannot even look at it counts as deleted. */
  #hasBlindSpot = false
  /** Nothing tells that an unreadable file was moved and then replaced, unless the running mirror saw it in between. */
  #hasReplacedMove = false
  /** Notes whose file was replaced since the mirror last settled, and whether it has moved after that. */
  readonly #replaced = new Map<string, boolean>()
  /** [I22] How often a note's old text was saved where its file no longer was. Each such save may become a note of its own. */
  readonly #strays = new Map<string, number>()
  /** A notification was lost since the mirror last settled. */
  #hasLoss = false
  #crashIn = 0
  #race: { calls: number; run(): void } | null = null

  constructor(device: MirroredDesk) {
    this.#device = device
    device.files.before = (call, path) => {
      const leaving = this.#leaving
      if (
        call === 'read' &&
        leaving &&
        leaving.inode === device.files.inode(path) &&
        leaving.reads-- === 0
      )
        leaving.inode.unreadable = { part: 'content', code: leaving.code }
      if (--this.#crashIn === 0) device.crash()
      // Nothing can be done about a rename between a check and its action.
      if (this.#race !== null && !call.endsWith('Sync') && --this.#race.calls <= 0) this.#race.run()
    }
  }

  static async run(kind: DiskKind, steps: readonly Step[], watching?: Watching): Promise<void> {
    const model = new Model(await MirroredDesk.open(kind))
    if (watching) model.#watch(watching)
    try {
      await model.#run(steps)
    } catch (error) {
      throw new Error(`${error.message}\n${model.trace.join('\n')}\n${model.#state()}`, {
        cause: error,
      })
    }
  }

  #watch({ kind, losses }: Watching): void {
    const { watches } = this.#device.files
    let count = 0
    watches.kind = kind
    watches.isLost = (path) => {
      const isLost = !path.includes('/.') && losses[count++ % losses.length] === true
      this.#hasLoss ||= isLost
      return isLost
    }
  }

  async #run(steps: readonly Step[]): Promise<void> {
    const device = this.#device
    for (const n of [0, 1]) await device.create(this.#newText(n))
    device.files.save(`${root}/Plan.md`, this.#newText(2))
    await this.#settle()
    if (device.files.watches.kind !== 'none') await device.pass(2 * pollMsMin)
    for (const step of steps) {
      this.trace.push(`${step.op} (then ${step.ms} ms)`)
      await (this.#inQuire(step) ?? this.#outside(step))
      this.#inCloud(step)
      await device.pass(step.ms)
      expect(device.mirror.status?.error ?? null, 'why the mirror has stopped').toBeNull()
    }
    await this.#settle()
    this.#check()
    // The probe comes at the first poll after the mirror is up to date.
    if (device.files.watches.kind !== 'none') await device.pass(2 * pollMsMin)
    const writes = () => [device.files.changes, device.desk.disk.files(), device.desk.machine.index]
    const before = writes()
    await device.pass(5_000)
    expect(writes(), 'an idle mirror writes nothing').toEqual(before)
  }

  #check(): void {
    const device = this.#device
    const notes = device.ids().map((noteId) => {
      const history = device.histories.get(noteId) ?? []
      return { noteId, history, id: history.map(idIn).findLast(Boolean), ...device.note(noteId) }
    })
    const expected = Array.from({ length: this.#notes }, (_, n) => `id${n + 1}z`)
    const byId = Map.groupBy(notes, ({ id }) => id)
    expect([...byId.keys()].sort(), 'the notes').toEqual(expected.sort())
    for (const [id, { length }] of byId)
      expect(length, `the notes of ${id}`).toBeLessThanOrEqual(1 + (this.#strays.get(id) ?? 0))
    for (const [word, { id, fate }] of this.#words) {
      const places = {
        saved: byId.get(id).flatMap(({ noteId, text }) => [text, ...device.conflicts(noteId)]),
        deleted: byId.get(id).flatMap(({ history }) => history),
        maybe: [word],
      }[fate]
      expect(wordsIn(places.join(' ')), `${word} of ${id}, ${fate}`).toContain(word)
    }
    for (const { id, text } of notes)
      for (const word of this.#ownWords(text))
        expect(this.#words.get(word)?.id, `the note of ${word}`).toBe(id)
    const files = device.files.paths(root).map((path) => this.#text(path))
    const texts = notes.filter(({ trashed }) => !trashed).map(({ text }) => text)
    expect(files.sort(), 'the folder').toEqual(texts.sort())
    expect(device.files.harmed, 'the unreadable files that were touched').toEqual([])
  }

  #inCloud({ op, cloud, a, b }: Step): void {
    const { files } = this.#device
    const path = this.#touched || (pick(files.paths(root), a) ?? '')
    this.#touched = ''
    if (cloud === 'download') this.#download()
    if (!cloud || cloud === 'download') return
    const target = cloud === 'folder' ? folderOf(path) : path
    const inode = files.inode(`${root}/${target}`)
    const isBlind = cloud === 'all' || cloud === 'folder'
    if (target === '' || inode === undefined || (isBlind && this.#unseen.size > 0)) return
    // With a new inode, time and name, an unreadable file has nothing in common with its record.
    if (this.#replaced.get(idIn(this.#text(path)))) return
    if (op.endsWith('by rename') && this.#unseen.has(idIn(this.#text(path)))) {
      const isListed = this.#device.mirror.status?.skipped.some((file) => file.path === path)
      if (!isListed || this.#crashIn > 0) return
      this.#hasReplacedMove = true
    }
    const code = pick(cloudCodes, b)
    this.trace.push(`  unreadable (${cloud}): ${target}`)
    this.#hasBlindSpot ||= isBlind
    if (cloud === 'soon') this.#leaving = { reads: 1 + (b % 3), inode, code }
    else inode.unreadable = { part: cloud === 'all' ? 'all' : 'content', code }
  }

  /** Only a running mirror that has seen the unreadable replacement can follow it. */
  #beforeMoveOfReplaced(id: string, path: string): void {
    this.#replaced.set(id, true)
    const isListed = this.#device.mirror.status?.skipped.some((file) => file.path === path)
    if (isListed && this.#crashIn <= 0) this.#hasReplacedMove = true
    else this.#download()
  }

  #download(): void {
    this.trace.push('  all is readable')
    this.#device.files.download()
    this.#leaving = null
    this.#hasBlindSpot = false
    this.#hasReplacedMove = false
  }

  /** Null: it is no step in Quire. */
  #inQuire({ op, a, b }: Step): Promise<unknown> | null {
    const device = this.#device
    const id = pick(device.ids(), a)
    const { text, trashed } = device.note(id)
    const edit = (change: (text: string) => string) => {
      if (idIn(text) === undefined || trashed) return Promise.resolve()
      const edited = change(text)
      this.#saved(edited, text)
      this.trace.push(`  Quire: ${JSON.stringify(edited)}`)
      return device.put(id, edited)
    }
    this.trace.push(...(['rename', 'trash', 'notebook'].includes(op) ? [`  ${idIn(text)}`] : []))
    if (this.#hasReplacedMove && (op === 'stop' || op === 'crash')) this.#download()
    switch (op) {
      case 'create':
        return device.create(this.#newText(b))
      case 'edit':
        return edit((before) => this.#edited(before, b))
      case 'type':
        return edit((before) =>
          before.replace(/\bw\d+z$/m, (word) => `${word} ${this.#newWord(idIn(before))}`),
        )
      case 'rename':
        return device.rename({ id, naming: { title: pick(titles, b) } })
      case 'notebook':
        return device.rename({ id, notebook: pick(folders, b).slice(0, -1) || null })
      case 'trash':
        return device.edit(id, { kind: trashed ? 'restore' : 'trash' })
      case 'stop':
        this.#crashIn = 0
        return device.choose(device.mirror.status === null ? root : null)
      case 'crash':
        this.#crashIn = 1 + ((a * 7 + b) % 60)
        return device.pass(1)
      default:
        return null
    }
  }

  async #outside(step: Step): Promise<void> {
    const action = await this.#prepare(step)
    if (action === null) return
    const run = () => {
      this.#race = null
      action()
    }
    this.#race = { calls: step.race, run }
    for (let ms = 0; step.race > 0 && this.#race !== null && ms < 2_000; ms += 250)
      await this.#device.pass(250)
    this.#race?.run()
  }

  /** Waits until the step can have only one meaning. Returns its action, which looks at the folder anew. */
  async #prepare({ op, a, b }: Step): Promise<(() => void) | null> {
    const { files } = this.#device
    const chosen = () => pick(files.paths(root), a) ?? ''
    const fresh = `${pick(folders, b)}${pick(titles, b >> 2)}.md`
    const isFree = () => files.inode(`${root}/${fresh}`) === undefined
    const buffer =
      op === 'old copy'
        ? pick(this.#copies, a)
        : op.startsWith('stale')
          ? pick(this.#editors, a)
          : undefined
    const id = idIn(buffer?.text ?? this.#text(chosen()))
    // A new file in the place of one that was just deleted is a save of that one.
    if (op === 'new' && this.#unseen.has('deleted')) await this.#settle()
    if (op === 'new') return () => isFree() && this.#write(fresh, this.#newText(a), '', true)
    if (id === undefined || (buffer === undefined && /stale|old/.test(op))) return null
    for (const writer of this.#writers.filter((each) => each.id === id || op === 'finish'))
      writer.finish()
    const isElsewhere = buffer !== undefined && idIn(this.#text(buffer.path)) !== id
    const needsSettling = isElsewhere || /move|delete|copy$/.test(op)
    if (op === 'move' && this.#hasBlindSpot) this.#download()
    const held = this.#held.get(id)
    const coversUnseen =
      held !== undefined &&
      held !== buffer &&
      ![...this.#device.histories.values()].flat().includes(held.text)
    if (coversUnseen || (needsSettling && this.#unseen.size > 0)) await this.#settle()
    return () => {
      const path = buffer?.path ?? files.paths(root).find((each) => idIn(this.#text(each)) === id)
      if (path === undefined) return
      const at = `${root}/${path}`
      const text = buffer?.text ?? this.#text(path)
      const now = { path, text, mtimeMs: files.inode(at)?.mtimeMs ?? 0 }
      switch (op) {
        case 'open':
        case 'back up':
          // Quire cannot know a path or a text that was gone before it looked.
          if (this.#unseen.has(id)) return
          this.#held.set(id, now)
          ;(op === 'open' ? this.#editors : this.#copies).push(now)
          return
        case 'old copy':
          return this.#write(path, text, text, false, b % 2 === 0 ? buffer.mtimeMs : undefined)
        case 'save':
        case 'save by rename':
        case 'stale':
        case 'stale by rename': {
          const edited = b % 7 === 6 ? text : this.#edited(text, b)
          if (buffer !== undefined) this.#held.set(id, Object.assign(buffer, { text: edited }))
          return this.#write(path, edited, text, op.endsWith('rename'))
        }
        case 'slow':
          return this.#writeSlowly(path, id, this.#edited(text, b), b)
        case 'append':
          return this.#holdOpen(id, files.inode(at), (inode) => {
            const line = `${this.#newWord(id)}\n`
            files.rewrite(inode, `${inode.bytes}${inode.bytes.at(-1) === 10 ? '' : '\n'}${line}`)
            this.#saved(line, '')
          })
        case 'copy':
          // At a former path of its original it would be an edit.
          this.#unseen.add(id)
          return this.#write(
            `${pick(folders, b)}Copy ${this.#notes}.md`,
            this.#copyOf(text),
            '',
            true,
          )
        case 'delete':
          this.trace.push(`  rm ${path}`)
          this.#overwrite(path, '')
          this.#unseen.add(id).add('deleted')
          return files.remove(at)
        case 'move':
          if (!isFree() && fresh.toLowerCase() !== path.toLowerCase()) return
          if (fresh !== path && files.inode(`${root}/${fresh}`) !== files.inode(at) && !isFree())
            return
          if (this.#replaced.has(id)) this.#beforeMoveOfReplaced(id, path)
          this.trace.push(`  mv ${path} ${fresh}`)
          files.makeFolder(`${root}/${pick(folders, b)}`.replace(/\/$/, ''))
          this.#unseen.add(id)
          this.#touched = fresh
          return files.rename(at, `${root}/${fresh}`)
      }
    }
  }

  #write(path: string, text: string, from: string, byRename: boolean, mtimeMs?: number): void {
    const { files } = this.#device
    const at = `${root}/${path}`
    const other = idIn(this.#text(path))
    // Overwriting a file of another note that Quire never saw would leave no trace of that note.
    if (
      other !== idIn(text) &&
      files.inode(at) !== undefined &&
      (other === undefined || this.#unseen.has(other))
    )
      return
    for (const writer of this.#writers.filter(({ inode }) => inode === files.inode(at)))
      writer.finish()
    this.trace.push(
      `  ${path}: ${JSON.stringify(text)}${mtimeMs === undefined ? '' : ' with its old time'}`,
    )
    if (other !== idIn(text)) this.#unseen.add(idIn(text))
    if (other !== idIn(text) && from !== '')
      this.#strays.set(idIn(text), (this.#strays.get(idIn(text)) ?? 0) + 1)
    this.#overwrite(path, text)
    this.#saved(text, from)
    if (byRename && other !== undefined)
      this.#replaced.set(other, this.#replaced.get(other) ?? false)
    if (byRename) files.remove(at)
    files.save(at, text, mtimeMs)
    this.#touched = path
  }

  /** Empties the file or writes a part of it, and writes the rest some steps later. */
  #writeSlowly(path: string, id: string, text: string, cut: number): void {
    const { files } = this.#device
    const from = this.#text(path)
    const part = text.slice(0, cut % 2 === 0 ? 0 : (cut * 5) % text.length)
    this.trace.push(`  ${path} begins: ${JSON.stringify(part)} of ${JSON.stringify(text)}`)
    this.#overwrite(path, text)
    this.#holdOpen(id, files.save(`${root}/${path}`, part), (inode) => {
      files.rewrite(inode, text)
      this.#saved(text, from)
    })
  }

  #holdOpen(id: string, inode: Inode, write: (inode: Inode) => void): void {
    const finish = () => {
      this.#writers = this.#writers.filter((each) => each.finish !== finish)
      write(inode)
      this.trace.push(`  finished: ${JSON.stringify(inode.bytes.toString())}`)
    }
    this.#writers.push({ id, inode, finish })
  }

  async #settle(): Promise<void> {
    this.#crashIn = 0
    this.#download()
    for (const { finish } of this.#writers) finish()
    await this.#device.pass(1)
    if (this.#device.mirror.status === null) await this.#device.choose(root)
    if (this.#hasLoss) await this.#device.pass(pollsPerScan * pollMsMin)
    await this.#device.settle()
    this.#hasLoss = false
    this.#unseen.clear()
    this.#held.clear()
    this.#replaced.clear()
    this.trace.push(
      `  settled: ${this.#device.files.paths(root).map((path) => `${path}=${idIn(this.#text(path))}`)}`,
    )
  }

  /** Another program destroys a file's content. */
  #overwrite(path: string, text: string): void {
    for (const word of this.#ownWords(this.#text(path))) {
      const isTaken = this.#device
        .ids()
        .some((id) => this.#ownWords(this.#device.note(id).text).includes(word))
      if (!wordsIn(text).includes(word) && !isTaken)
        this.#words.get(word).fate = this.#isInHistory(word) ? 'deleted' : 'maybe'
    }
  }

  /** Somebody who saw `from` has saved `text`. */
  #saved(text: string, from: string): void {
    for (const word of this.#ownWords(text))
      if (!wordsIn(from).includes(word)) this.#words.get(word).fate = 'saved'
    for (const word of this.#ownWords(from).filter((each) => !wordsIn(text).includes(each)))
      this.#words.get(word).fate = this.#isInHistory(word) ? 'deleted' : 'maybe'
  }

  #ownWords(text: string): string[] {
    return wordsIn(text).filter((word) => !this.#inherited.get(idIn(text))?.includes(word))
  }

  #isInHistory(word: string): boolean {
    return [...this.#device.histories.values()]
      .flat()
      .some((text) => this.#ownWords(text).includes(word))
  }

  /** Adds a line, deletes one, or changes the heading. */
  #edited(text: string, n: number): string {
    const lines = text.split('\n')
    const deletable = lines.flatMap((line, at) => (at > 4 && wordsIn(line).length > 0 ? at : []))
    if (n % 5 === 0 && deletable.length > 0) lines.splice(pick(deletable, n >> 2), 1)
    else if (n % 5 === 1 && lines[0].startsWith('# ')) lines[0] = `# ${pick(titles, n >> 2)}`
    else
      lines.splice(
        Math.min(lines.length - 1, 5 + ((n >> 2) % lines.length)),
        0,
        `${n % 2 ? '- [ ] ' : ''}${this.#newWord(idIn(text))}`,
      )
    return lines.join('\n')
  }

  #newText(n: number): string {
    const id = `id${++this.#notes}z`
    const words = (count: number) =>
      Array.from({ length: count }, () => this.#newWord(id, 'saved')).join(' ')
    return `# ${pick(titles, n)}\n\n${id} ${words(11)}\n\n- [ ] pay\n${words(2)}\n- [ ] pay\n`
  }

  /** It differs from its original only in its id. */
  #copyOf(text: string): string {
    const id = `id${++this.#notes}z`
    this.#inherited.set(id, wordsIn(text))
    return text.replace(idIn(text), id)
  }

  #newWord(id: string, fate: Fate = 'maybe'): string {
    const word = `w${this.#words.size}z`
    this.#words.set(word, { id, fate })
    return word
  }

  #text(path: string): string {
    return this.#device.files.text(`${root}/${path}`) ?? ''
  }

  #state(): string {
    const device = this.#device
    const files = device.files
      .paths(root)
      .map((path) => `${path}: ${JSON.stringify(this.#text(path))}`)
    const notes = device
      .ids()
      .map((id) => JSON.stringify([device.histories.get(id), device.conflicts(id)], null, 1))
    return ['Files:', ...files, 'Histories and conflicts:', ...notes].join('\n')
  }
}
