/** What people write, delete permanently and rename, and where each of these changes must therefore be found. */
import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { Result } from '../../../src-main/core/requests/errors.ts'
import { notesOn } from '../../app/support/operations.ts'
import type { Computer, ShownNote } from './computer.ts'
import type { HouseholdWorld } from './world.ts'

interface Made {
  readonly author: Computer
  /** False: it was not acknowledged, or was lost with the only computer that had it. It may still turn up. */
  isOwed: boolean
}

interface Sentence extends Made {
  readonly kind: 'sentence'
  readonly text: string
}

interface Agreed extends Made {
  /** Its author has shown nothing pending since. */
  isCommitted: boolean
  /** Its author has lost its data since, so the change has to come back from elsewhere. */
  isForgotten: boolean
}

interface Purge extends Agreed {
  readonly kind: 'purge'
  readonly text: string
  readonly noteId: string
  /** A computer has changed groups since. In doubt the note then goes to Trash, or is listed as kept. */
  mayBeInDoubt: boolean
}

interface Rename extends Agreed {
  readonly kind: 'rename'
  /** The notebook is now "Trips" with this number. */
  readonly number: number
  /** The notes that were in it. */
  readonly texts: readonly string[]
}

export type Change = Sentence | Purge | Rename

const atOnce = { ms: 0 }
const listTitle = 'Shopping'
const sentencePattern = /Sentence \d+\./g

export class Changes {
  readonly all: Change[] = []
  readonly #world: HouseholdWorld
  /** How many ids each computer had had when it was last looked at. */
  readonly #idCounts = new Map<Computer, number>()
  #written = 0

  constructor(world: HouseholdWorld) {
    this.#world = world
  }

  /** A new note, or two more lines in a list that all devices share. */
  async write(author: Computer): Promise<void> {
    const { dice } = this.#world
    const text = `Sentence ${++this.#written}.`
    const list = author.notes.find(({ body }) => body.startsWith(listTitle))
    const where = dice.pick(['list', 'list', 'notebook', 'loose'])
    const notebook = where === 'notebook' ? (notebookOn(author) ?? 'Trips 0') : null
    const lines = `\n- milk\n- ${text}\n`
    const write = ({ notes }: Device) => {
      if (where !== 'list') return notes.create({ body: text, notebook }, atOnce)
      if (list === undefined) return notes.create({ body: `${listTitle}\n${lines}` }, atOnce)
      return notes.appendText(list.id, lines, atOnce)
    }
    const sentence: Sentence = { kind: 'sentence', author, text, isOwed: false }
    await this.#make(sentence, `writes "${text}" (${notebook ?? where})`, write)
  }

  /** Of a note that nobody else changes, so that nothing rescues it. */
  async purge(author: Computer): Promise<void> {
    const isLoose = ({ body, notebook }: ShownNote) =>
      notebook === null && !body.startsWith(listTitle) && this.#purgeOf(body) === undefined
    const note = this.#world.dice.pick(author.notes.filter(isLoose))
    if (note === undefined) return
    const text = note.body
    const purge: Purge = {
      kind: 'purge',
      ...unmade(author),
      text,
      noteId: note.id,
      mayBeInDoubt: false,
    }
    await this.#make(purge, `deletes "${text}" permanently`, (device) =>
      notesOn(device).purge(note.id, atOnce),
    )
  }

  /** Only after the last rename has reached `everyone`: two that cross have no one right result. */
  async rename(author: Computer, everyone: readonly Computer[]): Promise<void> {
    const from = notebookOn(author)
    const renames = this.all.filter((change) => change.kind === 'rename')
    const hasLast = (each: Computer) => notebookOn(each) === `Trips ${renames.length}`
    if (from === null || (renames.length > 0 && !everyone.every(hasLast))) return
    const number = renames.length + 1
    const to = `Trips ${number}`
    const texts = author.notes.filter(({ notebook }) => notebook === from).map(({ body }) => body)
    const rename: Rename = { kind: 'rename', ...unmade(author), number, texts }
    await this.#make(rename, `renames "${from}" to "${to}"`, (device) =>
      notesOn(device).renameAll({ what: 'notebook', from, to }, atOnce),
    )
  }

  async #make(
    change: Change,
    what: string,
    make: (device: Device) => Result<unknown>,
  ): Promise<void> {
    const world = this.#world
    const { author } = change
    this.all.push(change)
    const made = await world.call(author, make)
    await world.readNotes(author)
    change.isOwed = made?.ok === true
    world.log(`${author.name} ${what}${made?.ok === false ? `: ${made.error.message}` : ''}`)
    if (change.isOwed) world.count(`${change.kind}s`)
    if (made?.ok !== false) return
    this.all.pop()
    if (!author.isStopped && author.status?.trouble === null)
      world.fail('a device that shows no trouble takes changes', `${author.name} ${what}`)
  }

  #purgeOf(text: string): Purge | undefined {
    return this.all.find((change) => change.kind === 'purge' && change.text === text) as Purge
  }

  /** Whether the computer showed the change when it was last looked at. */
  hasArrived(change: Change, { notes }: Pick<Computer, 'notes'>): boolean {
    const holding = (text: string) => notes.filter(({ body }) => body.includes(text))
    switch (change.kind) {
      case 'sentence':
        if (this.#purgeOf(change.text) !== undefined) return true
        return holding(change.text).some(({ isTrashed }) => !isTrashed)
      case 'purge':
        return holding(change.text).every(({ isTrashed }) => isTrashed && change.mayBeInDoubt)
      case 'rename':
        return change.texts.flatMap(holding).every((note) => numberOf(note) >= change.number)
    }
  }

  /** Call when the computer has been looked at. */
  onSeen(computer: Computer): void {
    const { status } = computer
    // An addition that has waited changes the group days after its code.
    if (this.#idCounts.getOrInsert(computer, 1) < computer.ids.size) this.onJoin()
    this.#idCounts.set(computer, computer.ids.size)
    const isIdle = status?.outbox.pending === 0 && status.cluster.leaderId !== null
    for (const change of this.all) {
      if (change.kind === 'sentence' || change.author !== computer) continue
      change.isCommitted ||= isIdle
      const isKept =
        change.kind === 'purge' && status?.keptNotes?.some(({ id }) => id === change.noteId)
      if (isKept && change.mayBeInDoubt) change.isOwed = false
    }
  }

  onJoin(): void {
    for (const change of this.all) if (change.kind === 'purge') change.mayBeInDoubt = true
  }

  /** The computer loses its data. What it has called safe, and what one of the `survivors` has shown, is still owed. */
  onLoss(computer: Computer, survivors: readonly Pick<Computer, 'notes'>[]): void {
    const safe = { notes: computer.notes.filter(({ isSafe }) => isSafe) }
    for (const change of this.all.filter(({ isOwed }) => isOwed)) {
      const isOn = (each: Pick<Computer, 'notes'>) => this.hasArrived(change, each)
      if (change.kind === 'sentence')
        change.isOwed = !isOn(computer) || [safe, ...survivors].some(isOn)
      else if (change.author === computer) {
        change.isOwed = change.isCommitted
        change.isForgotten = true
      }
      if (!change.isOwed) this.#world.log(`lost with it: ${nameOf(change)}`)
    }
  }
}

function unmade(author: Computer): Agreed {
  return { author, isOwed: false, isCommitted: false, isForgotten: false }
}

function numberOf({ notebook }: ShownNote): number {
  return Number(notebook?.split(' ')[1] ?? -1)
}

/** The newest name of the notebook on this computer. */
function notebookOn({ notes }: Computer): string | null {
  const number = Math.max(-1, ...notes.map(numberOf))
  return number < 0 ? null : `Trips ${number}`
}

export function nameOf(change: Change): string {
  const what = change.kind === 'rename' ? `to "Trips ${change.number}"` : `"${change.text}"`
  return `the ${change.kind} ${what} by ${change.author.name}`
}

/** With repetitions. */
export function sentencesIn(texts: readonly string[]): string[] {
  return texts.flatMap((text) => text.match(sentencePattern) ?? [])
}
