/** Each note has a hash chain over the commands that have changed it. */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { commandToTuple } from './command-tuple.ts'

export interface LogPosition {
  readonly index: number
  readonly term: number
}

/** The chain before the first command. */
export const chainStart = ''

/**
 * The next hash of the chain: SHA-256 over the previous hash, the log position and the command. With a note's newest hash a
 * device can verify a history from anywhere.
 */
export function chainAfter(previous: string, command: NoteCommand, at: LogPosition): string {
  const { index, term } = at
  const known = links.get(command)
  if (known?.previous === previous && known.index === index && known.term === term)
    return known.chain
  const chain = sha256Hex(JSON.stringify([previous, index, term, commandToTuple(command)]))
  links.set(command, { previous, index, term, chain })
  return chain
}

/** The arguments and the result of one `chainAfter`. */
export interface ChainLink extends LogPosition {
  readonly previous: string
  readonly chain: string
}

/** The state machine and the history both need a command's link, which is hashed only once. */
const links = new WeakMap<NoteCommand, ChainLink>()

/** Caches a chain link that another thread has computed. */
export function rememberLink(command: NoteCommand, link: ChainLink): void {
  links.set(command, link)
}
