/** A task as a Dataview query sees it. */
export interface QueriedTask {
  /** For `tasks/tick`. */
  readonly key: string
  /** The character in the box. */
  readonly status: string
  /** The source after the box, with the further lines of its paragraph. */
  readonly text: string
  /** The day that the list of tasks has for it. */
  readonly due: string | null
  /** The day on which it was done, if that was lately. Present only for a query that asks, and a written date goes before it. */
  readonly doneOn?: string | undefined
  /** Counted from 0. */
  readonly line: number
  /** The line of the list item that it is in. */
  readonly parent: number | null
  /** The nearest one above it. */
  readonly heading: string | null
  /** Without `#`. */
  readonly tags: readonly string[]
  /** It and all tasks below it have an `x`. */
  readonly isFullyCompleted: boolean
}
