import { assert } from '../../../src-shared/basics/assert.ts'
import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { GuestCalls } from '../../../src-shared/ipc/guest.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Operation, WindowCall } from './operation.ts'
import { operations } from './operations.ts'
import { runCall, runWhenOpen } from './run-call.ts'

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

/** For the shell's own use of the notes, whose answer reaches no page. The device must be open. */
export function handlerIgnoringLock<N extends DeviceCallName>(
  device: Device,
  name: N,
): Handlers[N] {
  const call = calls.find((each) => each.name === name)
  assert(call !== undefined, `${name} is a call`)
  return ((request, window) => runCall(call, device, request, window)) as Handlers[N]
}
