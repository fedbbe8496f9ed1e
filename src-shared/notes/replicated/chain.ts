import type { NoteCommand } from './command.ts'
import { commandToTuple } from './command-tuple.ts'
import { sha256Hex } from './sha256.ts'

/** Where an entry stands in the log. */
export interface LogPlace {
  readonly index: number
  readonly term: number
}

/** The chain before the first command. */
export const chainStart = ''

/**
 * The next link: SHA-256 over the link before it, the command's place in the log and the command. Whoever holds a note's
 * newest link can check any history of it that he is given, command by command, whoever gives it.
 */
export function chainAfter(previous: string, command: NoteCommand, at: LogPlace): string {
  const link = [previous, at.index, at.term, commandToTuple(command)]
  return sha256Hex(JSON.stringify(link))
}
