/** What people have written and deleted, and whether the devices and their files agree with that. It knows nothing of how erasing works. */
import type { Computer } from '../clashes/computer.ts'

interface Word {
  readonly text: string
  readonly writer: Computer
  /** It was typed, or was still pending at its writer's next edit, so the two may be one version. */
  mayShareVersion?: boolean
}

export interface Written {
  readonly id: string
  /** In the order of writing. Each was one edit, and stands in a line of its own. */
  readonly words: Word[]
  /** Taken out again, and then deleted with the older versions. */
  readonly slips: string[]
  /** Versions from before this many words may be deleted. */
  forgotten: number
  /** The text that its deleter saw. */
  deletedAs?: string
  /** The revision after the last slip. */
  slippedUpTo?: number
  /** Its deleter had not seen that, so the note may be kept or not. */
  hasMissedSlip?: boolean
}

const unseenIn = ({ words, deletedAs }: Written) =>
  words.filter(({ text }) => !deletedAs?.includes(text))

/** An edit that the deleter had not seen keeps the note, or is rescued with all of its text [G13]. */
export const isGone = (note: Written) =>
  note.deletedAs !== undefined && !note.hasMissedSlip && unseenIn(note).length === 0

export const deletedWords = (note: Written): string[] => [
  ...note.slips,
  ...(isGone(note) ? note.words.map(({ text }) => text) : []),
]

/** A write that a power cut has torn is put aside, and is deleted only when the user confirms. */
export function checkErased({ name, machine }: Computer, words: string[], only = /^(?!set-aside)/) {
  for (const [file, bytes] of machine.disk.files()) {
    const word = only.test(file) && words.find((each) => bytes.includes(each))
    if (word) throw new Error(`not erased: ${word} is in ${file} on ${name}`)
  }
}

export async function checkKept(on: Computer, notes: readonly Written[]): Promise<void> {
  const texts = new Map<string, string>()
  for (const { id } of await on.call('notes/list', {})) texts.set(id, await on.textOf(id))
  const all = [...texts.values()].join('\n')
  for (const note of notes) {
    const back = deletedWords(note).find((word) => all.includes(word))
    if (back) throw new Error(`brought back: ${back} on ${on.name}`)
    const isDeleted = note.deletedAs !== undefined
    const text = isDeleted ? all : (texts.get(note.id) ?? '')
    for (const word of unseenIn(note)) {
      const count = text.split(word.text).length - 1
      // Two devices' edits of a deleted note may be rescued apart.
      if (count === 0 || (count > 1 && !isDeleted))
        throw new Error(`${count === 0 ? 'lost' : 'doubled'}: ${word.text} on ${on.name}`)
    }
    if (!isDeleted && !on.isPhone) await checkVersions(on, note)
  }
}

/** Each word has a version that has it, and lacks its writer's next one. */
async function checkVersions(on: Computer, { id, words, forgotten }: Written): Promise<void> {
  const versions = await on.versionsOf(id, false).catch((error) => {
    throw new Error(`lost version: ${words[0].text} on ${on.name}: ${error.message}`)
  })
  for (const [at, word] of [...words.entries()].slice(forgotten)) {
    if (word.mayShareVersion) continue
    const next = words.slice(at + 1).find(({ writer }) => writer === word.writer)
    const isIt = ({ text }) => text?.includes(word.text) && !(next && text.includes(next.text))
    if (!versions.some(isIt)) throw new Error(`lost version: ${word.text} on ${on.name}`)
  }
}
