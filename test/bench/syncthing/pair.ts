/** What the benchmark asks of two devices that keep the same notes and files. */
import { setTimeout as wait } from 'node:timers/promises'

export interface Collection {
  readonly notes: readonly Buffer[]
  readonly files: readonly Buffer[]
}

/** The first device runs and has the collection. The second has never run before `join`. */
export interface Pair {
  pids(): readonly number[]
  /** Starts the second device, and resolves when it has everything. */
  join(): Promise<void>
  /** Adds a line to a note on the first device, and resolves when the second one gives it to a reader. */
  edit(note: number, line: string): Promise<void>
  /** Stops the second device, and then adds a line to these notes on the first. */
  editWhileAway(notes: readonly number[], line: string): Promise<void>
  /** Starts the second device, and resolves when it has those lines. */
  catchUp(): Promise<void>
  /** Gives the first device a copy of this file, and resolves when the second has it. */
  addFile(name: string, source: string): Promise<void>
  removeFile(name: string): Promise<void>
  close(): Promise<void>
}

const waitMsMax = 240_000

/** Unlike `until`, it keeps one pace, so that a long wait is measured as exactly as a short one. */
export async function poll(
  what: string,
  everyMs: number,
  holds: () => Promise<boolean> | boolean,
): Promise<void> {
  const deadline = performance.now() + waitMsMax
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`waited ${waitMsMax} ms for ${what}`)
    await wait(everyMs)
  }
}
