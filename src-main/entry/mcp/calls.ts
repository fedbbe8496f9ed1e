/** Runs the calls of one connection. */

import { randomUUID } from 'node:crypto'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import { type ApiClient, ApiError, type Connection } from '../serve/api-client.ts'
import { DeviceAccess } from './device-access.ts'
import { attemptsMax, choicesMax, waitingCallsMax } from './limits.ts'
import type { Tool } from './tool.ts'

export interface CallPorts {
  readonly notebooks?: NotebookLimit
  /** Finds or opens the device anew, and lets go of it after `work`. */
  withDevice(
    work: (connection: Connection) => Promise<string>,
    options: { readonly mayCreate: boolean },
  ): Promise<string>
  /** Reaches the user's log, and not the model. */
  warn(message: string): void
}

interface Call {
  readonly tool: Tool
  readonly args: Readonly<Record<string, unknown>>
  /** The name that the client gave itself. */
  readonly client: string
  readonly signal: AbortSignal
}

/** One at a time and in their order, so that each sees the writes before it. A call rejects with a message for the model. */
export class Calls {
  readonly #ports: CallPorts
  readonly #connectionId = randomUUID()
  readonly #lock = new Lock()
  #waiting = 0
  #hasCheckedNotebooks = false

  constructor(ports: CallPorts) {
    this.#ports = ports
  }

  async run(call: Call): Promise<string> {
    const input = parseArguments(call)
    if (this.#waiting === waitingCallsMax)
      throw new Error(
        `${waitingCallsMax} calls are waiting. Send this one again after their answers.`,
      )
    this.#waiting++
    return this.#lock.run(() => this.#attempt(call, input)).finally(() => this.#waiting--)
  }

  async settled(): Promise<void> {
    await this.#lock.settled()
  }

  async #attempt(call: Call, input: unknown, attempt = 1): Promise<string> {
    const { tool, client, signal } = call
    const { withDevice, notebooks } = this.#ports
    let answer: string | undefined
    const work = async (connection: Connection): Promise<string> => {
      await this.#checkNotebooks(connection.api)
      signal.throwIfAborted()
      const api = connection.api.actingFor({ id: this.#connectionId, client })
      answer = await tool.run(input as never, new DeviceAccess({ ...connection, api }, notebooks))
      return answer
    }
    try {
      signal.throwIfAborted()
      return await withDevice(work, {
        mayCreate: tool.effect !== 'reads' && !('note' in tool.input.shape),
      })
    } catch (error) {
      // What is saved stays saved, even if the folder could not be closed.
      if (answer !== undefined) return answer
      if (!(error instanceof ApiError)) throw error
      if (error.kind === 'disconnected' && attempt < attemptsMax)
        return this.#attempt(call, input, attempt + 1)
      throw new Error(explain(error, notebooks))
    }
  }

  /** A notebook without notes may be mistyped. That is no error, since the assistant may be meant to fill it. */
  async #checkNotebooks(api: ApiClient): Promise<void> {
    const { notebooks: within, warn } = this.#ports
    if (within === undefined || this.#hasCheckedNotebooks) return
    const { notebooks } = await api.call('GET /v1/notebooks', { dataNotes: true, within })
    this.#hasCheckedNotebooks = true
    const empty = within.filter((given) => !notebooks.some(({ name }) => isSameName(name, given)))
    for (const name of empty) warn(`Check --notebook: there are no notes in “${name}”.`)
  }
}

/** Some clients send null or "" for each optional argument that the model leaves out. */
function parseArguments({ tool: { name, input }, args }: Call): unknown {
  const names = Object.keys(input.shape)
  const optional = names.filter((key) => input.shape[key].safeParse(undefined).success)
  const given = Object.entries(args).filter(
    ([key, value]) => !optional.includes(key) || (value !== null && value !== ''),
  )
  const parsed = input.safeParse(Object.fromEntries(given))
  if (parsed.success) return parsed.data
  const usage = names.map((key) => (optional.includes(key) ? `${key}?` : key)).join(', ')
  const issues = parsed.error.issues
    .slice(0, choicesMax)
    .map(({ path, message }) => (path.length === 0 ? message : `${path.join('.')}: ${message}`))
  throw new Error([...issues, `Call it as ${name} {${usage}}.`].join('\n'))
}

function explain({ kind, message }: ApiError, notebooks: NotebookLimit): string {
  switch (kind) {
    case 'outside-notebooks':
      return `${message} Stay within ${JSON.stringify(notebooks)}, or ask the user to do this in Quire.`
    case 'name-taken':
      return `${message} Choose another title.`
    default:
      return message
  }
}
