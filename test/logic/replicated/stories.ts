/** Logs in which two devices write one list, with bundles, single commands and entries that leave the note alone. */
import * as fc from 'fast-check'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { change, command, create, one, setting, two } from './commands.ts'
import { Entries } from './entries.ts'

/** A word adds its line, also for a second time. `strike` removes the last line. A second `pin` or `tag` changes nothing. */
const acts = ['milk', 'tea', 'rice', 'strike', 'pin', 'tag', 'untag'] as const

export type Act = (typeof acts)[number]

/** Several acts are a bundle, and none is an entry that leaves the note alone. */
export interface Turn {
  readonly client: string
  readonly acts: readonly Act[]
}

export const stories: fc.Arbitrary<Turn[]> = fc.array(
  fc.record({
    client: fc.constantFrom(one, two),
    acts: fc.array(fc.constantFrom(...acts), { maxLength: 4 }),
  }),
  { minLength: 1, maxLength: 6 },
)

export const timeOf = (minute: number) => new Date(minute * 60_000).toISOString()

/** The first entry creates the note. */
export function writtenEntries(story: readonly Turn[]): Uint8Array[] {
  const seqs = { [one]: 1, [two]: 0 }
  let text = 'To buy\n\n- tea\n'
  let rev = 1
  let minute = 0
  const creation = create({ body: text, at: timeOf(minute) })
  const commandOf = (client: string, act: Act): NoteCommand => {
    const header = { client, seq: ++seqs[client], at: timeOf(++minute) }
    if (act === 'pin') return setting('pinned', true, header)
    if (act === 'tag') return command('note.tags', { ...header, add: ['shop'], remove: [] })
    if (act === 'untag') return command('note.tags', { ...header, add: [], remove: ['shop'] })
    const before = text
    const struck = act === 'strike' ? text.replace(/- \w+\n$/, '') : text
    text = struck === text ? `${text}- ${act}\n` : struck
    return change({ ...header, base: rev++, changes: diff(before, text) })
  }
  const later = story.flatMap(({ client, acts }) => {
    const commands = acts.map((act) => commandOf(client, act))
    if (commands.length === 0) return [new Uint8Array(0)]
    if (commands.length === 1) return encodeCommand(commands[0]).value
    return encodeBundle(commands, client).entries
  })
  return [...encodeCommand(creation).value, ...later]
}

/** As in a history file, its frames lack the commands that changed nothing. */
export function logAfter(entries: readonly Uint8Array[]): Entries {
  const log = new Entries()
  const idle = new Set<number>()
  log.onApplied = (step, index) => {
    if (step.kind === 'note' && step.note?.index !== index) idle.add(index)
  }
  log.apply(entries)
  log.frames.splice(0, Infinity, ...log.frames.filter(({ index }) => !idle.has(index)))
  return log
}
