import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { GuestCalls } from '../../../src-shared/ipc/guest.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Operation, WindowCall } from './operation.ts'
import { operations } from './operations.ts'
import { runWhenOpen } from './run-call.ts'

export type DeviceCallName = Exclude<CallName, keyof GuestCalls>

const calls = operations.flatMap(({ call }: Operation) => call ?? [])
const names: ReadonlySet<unknown> = new Set(calls.map(({ name }) => name))

export function isCallName(name: unknown): name is DeviceCallName {
  return names.has(name)
}

export type Handlers = {
  readonly [N in DeviceCallName]: (
    request: unknown,
    window: WindowId,
  ) => Promise<Calls[N]['result']>
}

/** One handler per call. */
export function handlers(device: Device): Handlers {
  const handler = (call: WindowCall) => (request: unknown, window: WindowId) =>
    runWhenOpen(call, device, request, window)
  return Object.fromEntries(calls.map((call) => [call.name, handler(call)])) as Handlers
}
