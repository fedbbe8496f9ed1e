/** Plays the actions of a story on one device, and remembers which of its notes and files each number means. */

import assert from 'node:assert/strict'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { importLoose } from '../../features/import/loose-files.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { type Desk, hashOf, Refusal } from './desk.ts'
import { type Action, sentencePattern } from './story.ts'

const reactionMs = 200

type Of<Kind> = Action & { kind: Kind }

const pick = <T>(items: readonly T[], number: number) => items.at(number % items.length)
const withDay = (text: string, day: string) => text.replace(/on \w+\./, `on ${day}.`)

export class Player {
  readonly desk: Desk
  /** In the order of their creation, as the story counts them. */
  readonly notes: string[] = []
  readonly canvases: string[] = []
  /** The hashes of the attachments. Each has a content of its own. */
  readonly files: string[] = []
  /** For each note and canvas, the sentences that stood through a break, or until a slip. */
  readonly owed = new Map<string, Set<string>>()
  #cards = 0
  #imports = 0

  constructor(desk: Desk) {
    this.desk = desk
  }

  /** Resolves to the reason if the device refuses. */
  async play(action: Action): Promise<string | null> {
    // A person is slower than the repair of links after the last action. A kill is not.
    if (!['kill', 'power-cut'].includes(action.kind)) await this.desk.world.run(reactionMs)
    try {
      await this.#act(action)
      return null
    } catch (error) {
      if (error instanceof Refusal) return error.message
      throw error
    }
  }

  async #act(action: Action): Promise<unknown> {
    const { desk } = this
    switch (action.kind) {
      case 'create': {
        const { id } = await desk.call('notes/create', { body: '' })
        this.notes.push(id)
        await desk.world.run(reactionMs)
        return desk.type(id, `# ${action.title}`, `# ${action.title}\n\n${action.line}`)
      }
      case 'type':
      case 'put':
      case 'reword':
      case 'replace-all':
      case 'delete-paragraph':
        return this.#write(action)
      case 'rename-note':
        return desk.call('links/rename', { id: pick(this.notes, action.note), name: action.title })
      case 'trash-note':
        return desk.call('DELETE /v1/notes/{id}', { id: pick(this.notes, action.note) })
      case 'restore-note':
        return desk.call('POST /v1/notes/{id}/restore', { id: pick(this.notes, action.note) })
      case 'create-canvas': {
        const text = canvasText([this.#newCard(action.line)])
        const canvas = { kind: 'canvas', name: action.title, text }
        return this.canvases.push((await desk.call('files/new-text', canvas)).note)
      }
      case 'add-card':
      case 'reword-card':
      case 'delete-card':
        return this.#changeCanvas(action)
      case 'attach':
        return this.#attach(action)
      case 'link-file':
      case 'rename-file':
      case 'trash-file':
      case 'restore-file':
        return this.#actOnFile(action)
      case 'import':
        return this.#import(action)
      default:
        return this.#takeBreak(action)
    }
  }

  async #write(action: Of<'type' | 'put' | 'reword' | 'replace-all' | 'delete-paragraph'>) {
    const { desk } = this
    const id = pick(this.notes, action.note)
    const paragraphs = (await desk.textOf(id)).split('\n\n')
    // The first paragraph is the title.
    const at = 1 + (action.at % paragraphs.length)
    const inserting = (line: string) => paragraphs.toSpliced(at, 0, line).join('\n\n')
    const existing = Math.min(at, paragraphs.length - 1)
    switch (action.kind) {
      case 'type':
        return desk.type(id, inserting(action.line.slice(0, 5)), inserting(action.line))
      case 'put':
        return desk.call('PUT /v1/notes/{id}', { id, body: inserting(action.line) })
      case 'reword': {
        const reworded = withDay(paragraphs[existing], action.day)
        return desk.type(id, paragraphs.with(existing, reworded).join('\n\n'))
      }
      case 'replace-all':
        await this.#owe(id)
        return desk.type(id, 'v', `# Notes\n\n${action.line}`)
      case 'delete-paragraph':
        await this.#owe(id, paragraphs[existing])
        return desk.type(id, paragraphs.toSpliced(existing, 1).join('\n\n'))
    }
  }

  #newCard(text: string) {
    return card(`card-${++this.#cards}`, { text, y: 100 * this.#cards })
  }

  async #changeCanvas(action: Of<'add-card' | 'reword-card' | 'delete-card'>): Promise<void> {
    const id = pick(this.canvases, action.note)
    if (id === undefined) return
    const { nodes } = readCanvas(await this.desk.textOf(id))
    if (action.kind === 'add-card')
      return this.desk.type(id, canvasText([...nodes, this.#newCard(action.line)]))
    if (nodes.length === 0) return
    const at = action.at % nodes.length
    const text = String(nodes[at].text)
    if (action.kind === 'reword-card') {
      const reworded = { ...nodes[at], text: withDay(text, action.day) }
      return this.desk.type(id, canvasText(nodes.with(at, reworded)))
    }
    await this.#owe(id, text)
    return this.desk.type(id, canvasText(nodes.toSpliced(at, 1)))
  }

  #newContent(): Buffer {
    const content = `attachment ${this.files.length}`
    this.files.push(hashOf(content))
    return Buffer.from(content)
  }

  async #attach({ note, name }: Of<'attach'>): Promise<void> {
    const { desk } = this
    const id = pick(this.notes, note)
    const added = await desk.done(
      'attaching',
      desk.device.files.add(id, name, [this.#newContent()]),
    )
    if (!added.ok) throw new Refusal(added.error.message)
    await this.#appendLink(id, added.value.link)
  }

  async #appendLink(id: string, target: string): Promise<void> {
    await this.desk.type(id, `${await this.desk.textOf(id)}\n\n[file](${target})`)
  }

  async #actOnFile(action: Of<'link-file' | 'rename-file' | 'trash-file' | 'restore-file'>) {
    const { desk } = this
    const hash = pick(this.files, action.file)
    const file = (await desk.call('files/list', null)).find((each) => each.hash === hash)
    if (file === undefined) throw new Refusal('The file is not listed.')
    const { path } = file
    switch (action.kind) {
      case 'link-file':
        return this.#appendLink(pick(this.notes, action.note), path.replace(/^Vault \d+\//, ''))
      case 'rename-file':
        return desk.call('PATCH /v1/files/{+path}', {
          path,
          to: action.to,
          queue: true,
        })
      case 'trash-file':
        return desk.call('DELETE /v1/files/{+path}', { path, queue: true })
      case 'restore-file':
        return desk.call('POST /v1/files/{+path}/restore', { path: `${path}/restore`, queue: true })
    }
  }

  /** Each import is a folder of its own, whose names the others have too. */
  async #import({ path, line, attachment }: Of<'import'>): Promise<void> {
    const { desk } = this
    const source = `Vault ${++this.#imports}`
    const target = `${path.includes('/') ? '../' : ''}${attachment}`
    const files = [
      { path, bytes: Buffer.from(`From ${source}\n\n${line}\n\n[file](${target})`) },
      { path: attachment, bytes: this.#newContent() },
    ]
    const report = await desk.done('importing', importLoose(desk.device, source, files))
    if (!report.ok) throw new Refusal(report.error.message)
    assert.deepEqual(report.value.files.attached, [attachment])
    const ids: string[] = await desk.call('notes/ids', null)
    this.notes.push(...ids.filter((id) => !this.notes.includes(id)))
    if (report.value.refused.length > 0) throw new Refusal(report.value.refused[0].reason)
  }

  async #takeBreak(action: Of<'pause' | 'sleep' | 'restart' | 'kill' | 'power-cut'>) {
    for (const id of [...this.notes, ...this.canvases]) await this.#owe(id)
    if (action.kind === 'pause') return this.desk.world.run(action.ms)
    if (action.kind === 'sleep') return this.desk.sleep(action.ms)
    return this.desk.restart(action.kind)
  }

  async #owe(id: string, text?: string): Promise<void> {
    const sentences = (text ?? (await this.desk.textOf(id))).match(sentencePattern) ?? []
    this.owed.set(id, new Set([...(this.owed.get(id) ?? []), ...sentences]))
  }
}
