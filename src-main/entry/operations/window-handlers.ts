import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { GuestCalls } from '../../../src-shared/ipc/guest.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Operation, WindowCall } from './operation.ts'
import { operations } from './operations.ts'
import { runCall } from './run-call.ts'

export type DeviceCallName = Exclude<CallName, keyof GuestCalls>

const calls = operations.flatMap(({ call }: Operation) => call ?? [])
const names: ReadonlySet<unknown> = new Set(calls.map(({ name }) => name))

export function isCallName(name: unknown): name is DeviceCallName {
  return names.has(name)
}

/** Run while the device still starts. */
const early: ReadonlySet<string> = new Set<CallName>(['status/alive', 'notes/first-text'])

export type Handlers = {
  readonly [N in DeviceCallName]: (
    request: unknown,
    window: WindowId,
  ) => Promise<Calls[N]['result']>
}

/** One handler per call. */
export function handlers(device: Device): Handlers {
  const handler =
    (call: WindowCall) =>
    async (request: unknown, window: WindowId): Promise<unknown> => {
      const opening = early.has(call.name) ? null : device.whenOpen()
      if (opening !== null) await opening
      return runCall(call, device, request, window)
    }
  return Object.fromEntries(calls.map((call) => [call.name, handler(call)])) as Handlers
}
