import type { NoteCommand } from './command.ts'
import { commandToTuple } from './command-tuple.ts'
import { sha256Hex } from './sha256.ts'

export interface LogPlace {
  readonly index: number
  readonly term: number
}

/** The chain before the first command. */
export const chainStart = ''

/**
 * The next hash of the chain: SHA-256 over the previous hash, the log position and the command. With a note's newest hash a
 * device can verify a history from any source.
 */
export function chainAfter(previous: string, command: NoteCommand, at: LogPlace): string {
  const link = [previous, at.index, at.term, commandToTuple(command)]
  return sha256Hex(JSON.stringify(link))
}
