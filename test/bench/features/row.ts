/** A row of the table: one feature, with a cell for each way that offers it. */
import type { Page } from '@playwright/test'

export interface Note {
  readonly id: string
  readonly title: string
}

/** What the cells work on. All of it is in the first copy, or beside the copies. */
export interface Subjects {
  /** The most linked note. */
  readonly hub: Note
  /** The second most linked one. Its title changes. */
  readonly renamed: string
  /** Takes the writes. */
  readonly scratch: Note
  /** Shows `baseView`. */
  readonly view: Note
  /** An attachment's path. */
  readonly file: string
  /** Just after the import: the time, and the log's index. */
  readonly at: string
  readonly index: number
  /** A folder for files that a cell writes. */
  readonly dir: string
  /** Differs in each try. */
  readonly n: number
}

// biome-ignore lint/suspicious/noExplicitAny: a cell reads the few fields that it needs, from any build.
export type Answer = any
export type Call = (name: string, request?: unknown) => Promise<Answer>
export type Command = (...args: string[]) => Promise<string>

/** `begin` starts the clock anew, after what a cell has to prepare. */
export type Cell<Client> = (
  client: Client,
  subjects: Subjects,
  begin: () => void,
) => Promise<unknown>

export interface Row {
  readonly feature: string
  /** The previous release lacks it. */
  readonly isNew?: true
  /** It is slow or cannot be repeated, so each cell has one try. */
  readonly isOnce?: true
  /** The device restarts before each cell, and a phone's app is opened anew. */
  readonly isAfterStart?: true
  /** A phone's page lacks it. Its worker says by itself which calls it lacks. */
  readonly isNotOnPhone?: true
  /** In the window's page, and in a phone's. */
  readonly page?: Cell<Page>
  /** Over the window's socket, and to a phone's worker. */
  readonly call?: Cell<Call>
  /** The name is a method and a path. */
  readonly api?: Cell<Call>
  readonly command?: Cell<Command>
  readonly assistant?: Cell<Call>
}
