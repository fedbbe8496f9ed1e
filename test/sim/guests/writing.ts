/** What people write on phones and computers, and what must become of it. */
import type { GuestMembership } from '../../../src-main/app/guest/guest-membership.ts'
import type { Membership } from '../../../src-main/app/membership/membership.ts'
import { loadedNote } from '../../../src-main/logic/replicated/state.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import type { Incarnation } from '../agenda.ts'
import { People, plansId, shoppingId, shoppingList } from '../carrying/people.ts'
import type { Machine } from '../joining/machine.ts'
import type { JoiningWorld } from '../joining/world.ts'
import type { Phone } from './phone.ts'

export type Member = Membership | GuestMembership

export interface Seat {
  readonly writer: Phone | Machine
  readonly member: Member
  readonly incarnation: Incarnation
}

/** `maybe`: it was never acknowledged, or its only copy was lost. */
type Certainty = 'maybe' | 'saved' | 'handed-over'

/** Only its writer revises a line. But a host that was put back may do so in two logs, and the merge then keeps both versions. */
interface Line {
  revisions: number
  /** Its last revision was made in a log that the host has lost. */
  isForked: boolean
  versionsMax: number
}

export interface Word {
  readonly text: string
  readonly noteId: string
  readonly writer: Phone | Machine
  line: Line
  written: Certainty
  /** Null: its writer has not taken it back. */
  deleted: Certainty | null
  /** The attachment that it links to. */
  readonly file?: NamedFile
  /** A revoked phone wrote it. */
  readonly isForbidden: boolean
}

const diaryId = 'd'.repeat(32)
const entryLines = '- [ ] run\n- [ ] read\n'

export function timesIn(text: string, word: Pick<Word, 'text'>): number {
  return text.split(word.text).length - 1
}

/** All notes as the device shows them. */
export async function screensOf({
  texts,
  machine,
  documents,
}: Member): Promise<Map<string, string>> {
  await texts.loadAll()
  const screens = new Map<string, string>()
  for (const id of machine.state.notes.keys()) screens.set(id, loadedNote(machine.state, id).body)
  for (const { noteId, text } of documents.withPending()) screens.set(noteId, text)
  return screens
}

export class Writing {
  readonly #world: JoiningWorld
  readonly people: People
  readonly words: Word[] = []
  readonly lists = ['a', 'c'].map((digit) => digit.repeat(32))
  /** Notes that somebody has tried to delete permanently. */
  readonly purged = new Set<string>()
  #count = 0

  constructor(world: JoiningWorld) {
    this.#world = world
    this.people = new People(world.dice)
  }

  async begin(member: Member): Promise<void> {
    const notes = [
      ...this.lists.map((id) => [id, '# List\n\n- tea\n- tea\n']),
      [diaryId, 'Log\n'],
      [plansId, this.people.plans],
      [shoppingId, shoppingList],
    ]
    for (const [id, body] of notes) await create(member, id, body)
  }

  async act(seat: Seat): Promise<void> {
    const { dice } = this.#world
    const { member } = seat
    const noteId = dice.pick(this.lists)
    const kind = dice.pick([
      'add',
      'add',
      'continue',
      'continue',
      'take-back',
      'diary',
      'people',
      'people',
      'rare',
    ])
    await member.texts.loadAll()
    if (member.self.writeBlocker() !== null) return
    if (kind === 'add') return this.#addLine(seat, noteId)
    if (kind === 'continue' || kind === 'take-back') return this.#revise(seat, kind)
    if (kind === 'diary') return this.#addEntry(seat)
    if (kind === 'people') return this.people.act(screenOf(member))
    return dice.chance(50) ? this.#addNote(seat) : this.#attach(seat, noteId)
  }

  /** Whoever deletes a note gives up the words that they see in it. */
  async purge({ member }: Seat): Promise<void> {
    const id = this.#world.dice.pick(this.lists)
    if (this.lists.length - this.purged.size < 2) return
    await member.writes().editMetadata(id, { kind: 'trash' }, { ms: 0 })
    const shown = (await screensOf(member)).get(id)
    if (shown === undefined) return
    this.#world.log(`${id.slice(0, 4)} is purged`)
    this.purged.add(id)
    for (const word of this.words) if (timesIn(shown, word) > 0) word.deleted = 'maybe'
    await member.writes().editMetadata(id, { kind: 'purge' }, { ms: 0 })
  }

  /** What is wrong with a device's screens at any time. */
  faultsOn(member: Member, screens: ReadonlyMap<string, string>, isFirstSync = false): string[] {
    // A join creates a note with its last tags, and then replays its versions. A first sync passes through that.
    const faults = this.people.faultsOn(screenOf(member), { trustsTags: !isFirstSync })
    for (const word of this.words) {
      // A rescued text has no common base with another.
      if (timesIn(screens.get(word.noteId) ?? '', word) > word.line.versionsMax)
        faults.push(`doubled: ${word.text}`)
    }
    const diary = screens.get(diaryId) ?? 'Log\n'
    const rest = diary.replaceAll(
      new RegExp(`\\n## w\\d+x\\n${entryLines.replace(/[[\]]/g, '\\$&')}`, 'g'),
      '',
    )
    return rest === 'Log\n' ? faults : [...faults, `fused: ${JSON.stringify(diary)}`]
  }

  /** What is wrong with the group's notes in the end. */
  finalFaults(screens: ReadonlyMap<string, string>): string[] {
    return this.words.flatMap((word) => {
      const { text, written, deleted, noteId } = word
      const notes = [...screens.values()].filter((screen) => timesIn(screen, word) > 0).length
      if (word.isForbidden) return notes > 0 ? `arrived after revocation: ${text}` : []
      if (notes === 0) return written !== 'maybe' && deleted === null ? `lost: ${text}` : []
      if (this.purged.has(noteId)) return []
      if (notes > 1) return `in two notes: ${text}`
      if (word.line.versionsMax > 1) return [] // an edit wins over a deletion
      return deleted === null || deleted === 'maybe' ? [] : `came back: ${text}`
    })
  }

  #addLine(seat: Seat, noteId: string, file?: NamedFile): Promise<void> | undefined {
    const text = seat.member.documents.openFor(noteId, 'window')?.text
    if (text === undefined) return
    const ends = [...text.matchAll(/\n/g)].map(({ index }) => index + 1).slice(1)
    const at = this.#world.dice.pick(ends) ?? text.length
    const word = this.#word(seat, noteId, file)
    return this.#write(seat, word, at, `- ${word.text}${file ? ` ![](${file.path})` : ''}\n`)
  }

  /** Types on behind one of the writer's last words, or deletes it. */
  async #revise(seat: Seat, kind: 'continue' | 'take-back'): Promise<void> {
    const own = this.words.filter(
      (word) => word.writer === seat.writer && word.deleted === null && word.noteId !== diaryId,
    )
    const word = this.#world.dice.pick(own.slice(-2))
    const text = word && seat.member.documents.openFor(word.noteId, 'window')?.text
    const at = text?.indexOf(word.text) ?? -1
    if (at < 0) return
    const end = at + word.text.length
    const { line } = word
    line.revisions++
    if (line.isForked) line.versionsMax++
    line.isForked = false
    if (kind === 'continue') {
      const next = this.#word(seat, word.noteId)
      next.line = line
      return this.#write(seat, next, end, ` ${next.text}`)
    }
    word.deleted = 'maybe'
    this.#world.log(`${seat.writer.name} takes back ${word.text}`)
    const isWholeLine = text.slice(at - 3, end + 1) === `\n- ${word.text}\n`
    const range = isWholeLine ? { from: at - 2, to: end + 1 } : { from: at - 1, to: end }
    const isSaved = await type(seat, word.noteId, range, '')
    if (isSaved && !seat.writer.isRevoked) word.deleted = 'saved'
  }

  #addEntry(seat: Seat): Promise<void> | undefined {
    const text = seat.member.documents.openFor(diaryId, 'window')?.text
    if (text === undefined) return
    const word = this.#word(seat, diaryId)
    return this.#write(seat, word, text.length, `\n## ${word.text}\n${entryLines}`)
  }

  async #addNote(seat: Seat): Promise<void> {
    const id = String(this.#count + 1).padStart(32, '0')
    const word = this.#word(seat, id)
    const created = await create(seat.member, id, `# New\n\n- ${word.text}\n`)
    if (!created.ok || !seat.incarnation.isAlive) return
    word.written = 'saved'
    this.lists.push(id)
  }

  async #attach(seat: Seat, noteId: string): Promise<void> {
    const bytes = new TextEncoder().encode(
      `${++this.#count % 3 ? 'GIF89a' : 'scan'} photo ${this.#count}`,
    )
    const put = await seat.member.attachments
      .put({ source: '', path: 'photo.png' }, [bytes])
      .catch(() => null)
    if (put?.ok && seat.member.self.writeBlocker() === null)
      await this.#addLine(seat, noteId, put.value)
  }

  #word({ writer }: Seat, noteId: string, file?: NamedFile): Word {
    const text = `w${++this.#count}x`
    const isForbidden = writer.isRevoked === true
    const line = { revisions: 0, isForked: false, versionsMax: 1 }
    const word: Word = {
      text,
      noteId,
      writer,
      line,
      written: 'maybe',
      deleted: null,
      file,
      isForbidden,
    }
    this.words.push(word)
    this.#world.log(`${writer.name} writes ${text} in ${noteId.slice(-4)}`)
    return word
  }

  async #write(seat: Seat, word: Word, at: number, text: string): Promise<void> {
    if (await type(seat, word.noteId, { from: at, to: at }, text)) word.written = 'saved'
  }
}

function create(member: Member, id: string, body: string) {
  return member
    .writes()
    .create({ title: null, body, tags: [], fields: {}, origin: null }, { ms: 0 }, id)
}

/** True: a window would show it as saved. */
async function type(
  { member, incarnation }: Seat,
  id: string,
  { from, to }: { readonly from: number; readonly to: number },
  inserted: string,
): Promise<boolean> {
  const { documents } = member
  const { text, version } = documents.get(id)
  const steps = [{ author: 'editor', changes: replacing(text.length, from, to, inserted) }]
  if (!documents.push({ id, version, steps }, 'window').ok) return false
  const isDurable = await documents.whenDurable(id).then(
    () => true,
    () => false,
  )
  return isDurable && incarnation.isAlive && !member.proposer.isStopped
}

/** The membership as the people of the carrying world use a device. */
function screenOf(member: Member): Parameters<People['act']>[0] {
  const { documents, machine, self } = member
  return {
    id: member.selfId,
    hasLeader: self.leaderId !== null,
    documents,
    state: machine.state,
    writes: member.writes(),
    open: (id) => documents.openFor(id, 'window'),
    textOf: (id) => documents.pending(id)?.text ?? loadedNote(machine.state, id)?.body ?? null,
  }
}
