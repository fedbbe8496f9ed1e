import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import { describeIssues } from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Operation, WindowCall } from './operation.ts'
import { operations } from './operations.ts'

/** Thrown for a malformed request whose response type has no error. It means a bug in the window, or an attack. */
export class MalformedRequest extends Error {
  override readonly name = 'MalformedRequest'
}

const calls = operations.flatMap(({ call }: Operation) => call ?? [])
const names: ReadonlySet<unknown> = new Set(calls.map(({ name }) => name))

export function isCallName(name: unknown): name is CallName {
  return names.has(name)
}

/** Run while the device still starts. */
const early: ReadonlySet<string> = new Set<CallName>(['status/alive', 'notes/first-text'])

export type Handlers = {
  readonly [N in CallName]: (request: unknown, window: WindowId) => Promise<Calls[N]['result']>
}

/** One handler per call: validates the request, then runs the operation. */
export function handlers(device: Device): Handlers {
  const handler =
    ({ name, input, mayFail, toWindow, run }: WindowCall) =>
    async (request: unknown, window: WindowId): Promise<unknown> => {
      const opening = early.has(name) ? null : device.whenOpen()
      if (opening !== null) await opening
      const parsed = input.safeParse(request)
      if (!parsed.success) {
        const message = describeIssues(parsed.error)
        if (mayFail) return fail<ApiError>({ kind: 'malformed', message })
        throw new MalformedRequest(`${name}: ${message}`)
      }
      const result = await run(parsed.data as never, device, { window, wait: { ms: 0 } })
      if (toWindow === undefined) return result ?? null
      const outcome = result as Outcome<never, unknown>
      return outcome.ok ? ok(toWindow(outcome.value)) : outcome
    }
  return Object.fromEntries(calls.map((call) => [call.name, handler(call)])) as Handlers
}
