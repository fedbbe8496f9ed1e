/** Random edits by an assistant and a person, with a model of the notes as the person alone would have left them. */
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { value } from '../../app/support/devices.ts'
import { linksOn, run } from '../../app/support/operations.ts'
import type { Assistant } from '../../entry/mcp/support.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { create, now, shown } from './support.ts'

const people =
  'Ada Bo Cem Dora Emil Fay Gus Hana Ivo Jo Kai Lena Max Nia Olga Pia Rui Sam Tom Uma Vic Wim Yara Zoe'.split(
    ' ',
  )
const jobs = ['Call', 'Pay', 'Meet']
const repeated = '- water the plants'
const properties = ['days', 'price', 'rooms']

type Shown = Awaited<ReturnType<typeof shown>>

export interface Modeled {
  readonly id: string
  readonly isCreated: boolean
  readonly first: Shown
  readonly expected: Shown
  /** The subjects of the lines, the properties and the fields that each has changed. */
  readonly byAssistant: Set<string>
  readonly byPerson: Set<string>
  /** Numbers that the person has removed. A concurrent edit of the assistant's may have kept them. */
  readonly removed: string[]
  lineCount: number
}

/** A line keeps its subject through all edits. */
export const subjectOf = (line: string) => /(Call|Pay|Meet) \w+|^\w+(?=:)/.exec(line)?.[0] ?? line

/** The person's numbers are 1xx, and the assistant's 7xx. */
export class Story {
  readonly notes: Modeled[] = []
  readonly log: string[] = []
  readonly dice: Dice
  readonly #seed: number
  #count = 0

  constructor(seed: number) {
    this.dice = new Dice(seed)
    this.#seed = seed
  }

  async begin(device: Device): Promise<void> {
    for (let index = 0; index < 4; index++) {
      const body = [
        ...(index % 2 === 0 ? ['---', 'days: 3', '---'] : []),
        `See [[${this.#title((index + 1) % 4)}]].`,
        '',
        'Meet Ann at 5.',
        '',
        ...['Call Ann', 'Pay Ann', 'Call Ben', 'Pay Ben'].map((subject) => `- [ ] ${subject} at 5`),
        repeated,
        '',
        '## Later',
        '',
        '- [ ] Meet Ben at 9',
        repeated,
        '',
      ].join('\n')
      await this.#add(
        device,
        await create(device, body, { title: this.#title(index), tags: ['home'] }),
        false,
      )
    }
  }

  /** Calls a tool. Refusals, such as for a note in Trash, are part of the story. `device` null: Quire is stopped. */
  async assistantActs(assistant: Assistant, device: Device | null): Promise<void> {
    const { dice } = this
    const note = dice.pick(this.notes)
    const number = 700 + this.#count++
    const name = dice.pick(properties)
    const call = async (subject: string, tool: string, args = {}) => {
      const { isError } = await assistant.attempt(tool, { note: note.id, ...args })
      if (isError) return
      note.byAssistant.add(subject)
      this.log.push(`${note.id} assistant: ${tool} ${JSON.stringify(args)}`)
    }
    const edit = async () => {
      const { text = '' } = await assistant.call('read_note', { note: note.id })
      const { subject, line, change } = this.#lineEdit(note, text, number)
      if (line !== undefined)
        await call(subject, 'edit_note', { find: line, replace: change(line) })
    }
    const append = () => {
      const text = this.#newLine(note, number)
      return call(subjectOf(text), 'append_to_note', { text: `${text}\n` })
    }
    const check = async () => {
      const tasks = Object.values(await assistant.call('list_tasks', { note: note.id })).find(
        Array.isArray,
      )
      if (!tasks?.length) return
      const { text, task } = dice.pick(tasks)
      await call(subjectOf(text), 'check_task', { task })
    }
    const make = async (tool: string, args: object) => {
      if (device !== null) await this.#add(device, (await assistant.call(tool, args)).id, true)
    }
    const date = new Date(Date.UTC(2030, 0, (this.#seed % 10_000) * 100 + this.#count))
      .toISOString()
      .slice(0, 10)
    await dice.pick([
      edit,
      edit,
      edit,
      edit,
      append,
      append,
      check,
      () => call(name, 'set_property', { name, value: number }),
      () => call(name, 'remove_property', { name }),
      () => call('tag', 'edit_tags', { add: [`t${number}`], remove: ['home'] }),
      () => call('title', 'rename_note', { title: this.#title(number) }),
      () => call('notebook', 'move_note', { notebook: `Box ${number}` }),
      () => call('trashed', dice.pick(['trash_note', 'restore_note'])),
      () =>
        dice.chance(50)
          ? make('daily_note', { date })
          : make('create_note', {
              title: this.#title(this.#count + 10),
              text: '- [ ] Call Ann at 5\n',
            }),
    ])()
  }

  async personActs(device: Device): Promise<void> {
    const { dice } = this
    const note = dice.pick(this.notes)
    const { id, expected } = note
    const { text, trashed } = await shown(device, id)
    const number = 100 + this.#count++
    const did = (subject: string, outcome, change: Partial<Shown>) => {
      value(outcome)
      note.byPerson.add(subject)
      Object.assign(expected, change)
      this.log.push(`${id} person: ${subject} ${number}`)
    }
    const type = async (subject: string, body: string, modeled: string) =>
      did(subject, await device.notes.putText(id, { body, baseRev: null }, now), { text: modeled })
    const edit = async () => {
      const { subject, line, change } = this.#lineEdit(note, text, number)
      if (line === undefined) return
      note.removed.push(...line.match(/\d+/g).filter((each) => !change(line).includes(each)))
      const own = linesOf(expected.text).find((each) => subjectOf(each) === subjectOf(line))
      // A new line below one of the assistant's has no place in the model, and goes to the end.
      const added = subject === subjectOf(line) ? '' : change('')
      await type(
        subject,
        text.replace(line, change),
        own ? expected.text.replace(own, change) : expected.text + added,
      )
    }
    const append = () => {
      const line = this.#newLine(note, number)
      const withLine = (each: string) => `${each.replace(/[^\n]$/, '$&\n')}${line}\n`
      return type(subjectOf(line), withLine(text), withLine(expected.text))
    }
    const name = dice.pick(properties)
    const change = { kind: 'set', value: number } as const
    const title = this.#title(number)
    const notebook = `Box ${number}`
    const tag = `t${number}`
    if (trashed) return did('trashed', await device.notes.mark('restore', id, now), {})
    await dice.pick([
      edit,
      edit,
      edit,
      edit,
      append,
      append,
      async () =>
        did(name, await run(device, 'notes/set-property', { id, name, change }), {
          text: value(setProperty(expected.text, name, change)).text,
        }),
      async () =>
        did(tag, await device.notes.edit(id, { tags: { add: [tag], remove: [] } }, now), {
          tags: [...expected.tags, tag],
        }),
      async () => did('title', await linksOn(device).rename(id, title), { title }),
      async () => did('notebook', await device.notes.edit(id, { notebook }, now), { notebook }),
    ])()
  }

  #lineEdit(note: Modeled, text: string, number: number) {
    const lines = linesOf(text)
    const line = lines.length === 0 ? undefined : this.dice.pick(lines)
    const subject = subjectOf(line ?? '')
    const added = this.#newLine(note, number)
    return {
      line,
      ...this.dice.pick([
        { subject, change: (each: string) => each.replace(/\d+/, String(number)) },
        { subject, change: (each: string) => each.replace('\n', ` in room ${number}\n`) },
        { subject, change: () => '' },
        { subject: subjectOf(added), change: (each: string) => `${each}${added}\n` },
      ]),
    }
  }

  #newLine(note: Modeled, number: number): string {
    return this.dice.chance(20)
      ? repeated
      : `- [ ] ${this.dice.pick(jobs)} ${people[note.lineCount++]} at ${number}`
  }

  #title(number: number): string {
    return `Plan s${this.#seed} ${number}`
  }

  async #add(device: Device, id: string, isCreated: boolean): Promise<void> {
    const first = await shown(device, id)
    this.notes.push({
      id,
      isCreated,
      first,
      expected: { ...first },
      byAssistant: new Set(),
      byPerson: new Set(),
      removed: [],
      lineCount: 0,
    })
  }
}

function linesOf(text: string): string[] {
  return text.match(/^.* at \d.*\n/gm) ?? []
}
