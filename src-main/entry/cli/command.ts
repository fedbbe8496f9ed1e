import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type * as Engine from './engine/entry.ts'
import type { Output } from './output.ts'

export const exitCodes = { done: 0, failed: 1, usage: 2, notRunning: 3 } as const

/** Ends the command with a message on standard error. */
export class CommandError extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode: number = exitCodes.failed) {
    super(message)
    this.exitCode = exitCode
  }
}

export function usageError(message: string): CommandError {
  return new CommandError(message, exitCodes.usage)
}

/** The value. An error ends the command with its message. */
export function orExit<T>(outcome: Outcome<T, string | { message: string }>, exitCode?: number): T {
  if (outcome.ok) return outcome.value
  const { error } = outcome
  throw new CommandError(typeof error === 'string' ? error : error.message, exitCode)
}

/** What a command gets from the process that runs it. */
export interface Host {
  /** Where relative paths start. */
  readonly cwd: string
  readonly env: Readonly<Record<string, string | undefined>>
  readonly platform: NodeJS.Platform
  /** The folder of the built files. */
  readonly dist: string
  /** Called only when input is needed. */
  stdin(): AsyncIterable<Uint8Array> & { readonly isTTY?: boolean }
  /** Loads the code of a whole device, which takes several times as long as most commands. */
  loadEngine(): Promise<typeof Engine>
}

export interface Context extends Host {
  readonly dataDir: string
  /** Whether `--data-dir` was given. */
  readonly isDataDirGiven: boolean
  /** What followed `--collection`. Null for the default collection. */
  readonly collection: string | null
  /** Has the secret of an encrypted folder. */
  readonly keyFile?: string | undefined
  readonly out: Output
}

/** One row of the command table. */
export interface Command<Options = never> {
  /** The name and arguments in commander's syntax: `show <note...>`. */
  readonly usage: string
  readonly summary: string
  /** Follows the summary in the command's own help. */
  readonly details?: string
  readonly examples: readonly string[]
  /** Descriptions by flags: `{ '--tag <tag>': '…' }`. */
  readonly options?: Readonly<Record<string, string>>
  /** Options that may be repeated, and arrive as a list. */
  readonly repeatable?: readonly string[]
  /** A later value of an option replaces an earlier one, as after a launcher's defaults. Otherwise two values are a usage error. */
  readonly mayOverride?: boolean
  readonly subcommands?: readonly Command[]
  /** Default: `exitCodes.usage`. */
  readonly usageExitCode?: number
  /** May return an exit code; the default is 0. */
  run?(context: Context, args: readonly string[], options: Options): Promise<unknown>
}

export function parseLimit(text: string | undefined, fallback: number): number {
  if (text === undefined) return fallback
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw usageError('--limit needs a whole number of 1 or more.')
}
