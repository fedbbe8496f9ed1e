import type {
  PhoneListenerOptions,
  PhonePort,
  PhonesState,
} from '../../../../src-shared/ipc/phones.ts'
import {
  type ErrorMessage,
  errorMessageOf,
  unlessLost,
  type WindowBridge,
} from '../../../bridge/bridge.ts'
import { useCall } from '../../../bridge/use-call.ts'

/** Null until the device has answered. */
export function usePhones(): PhonesState | null {
  return useCall('phones/get', null, { follows: { event: 'phones' } }).data
}

/** Null until the device has answered, and if phones were never turned on. */
export function usePhonePort(): PhonePort | null {
  return useCall('phones/port', null, { follows: { event: 'phones' } }).data
}

/** Starts the listener, and leaves no code open: one is shown only after the fingerprint was compared. */
export async function turnPhonesOn(
  { call }: WindowBridge,
  options: PhoneListenerOptions = {},
): Promise<ErrorMessage> {
  const error = await errorMessageOf(call('phones/invite', options))
  if (error === null) await call('phones/cancel', null).catch(unlessLost)
  return error
}
