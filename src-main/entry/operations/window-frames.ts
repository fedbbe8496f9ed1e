/** The frames between a page and its device or worker. Their field names are part of the documented protocol. */
import { z } from 'zod'
import { causeOf, TextError, type UserError, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import { type DeviceEvent, isForWindow } from '../../app/device/device-events.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { MalformedRequest } from './run-call.ts'
import { LockedOut, lockedError } from './while-locked.ts'

export const callFrame = z.object({ id: z.int(), call: z.string(), ask: z.unknown().optional() })

export type Frame =
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly problem: UserError }
  | { readonly hear: string; readonly event: unknown }

/** Null: the event is not for this window. */
export function eventFrame(event: DeviceEvent, window: WindowId): Frame | null {
  return isForWindow(event, window) ? { hear: event.name, event: event.event } : null
}

/** Sends the call's answer, or its problem. */
export function respond(
  id: number,
  answering: Promise<unknown>,
  send: (frame: Frame) => void,
  log: Log,
): Promise<void> {
  return answering
    .then((answer) => send({ id, answer }))
    .catch((error: unknown) => send({ id, problem: problemOf(error, log) }))
}

function problemOf(error: unknown, log: Log): UserError {
  if (error instanceof MalformedRequest) return { kind: 'malformed', message: error.message }
  if (error instanceof LockedOut) return lockedError
  log.error(`serve: a call failed: ${error instanceof Error ? error.stack : String(error)}`)
  if (error instanceof TextError) return userError('broken', causeOf(error))
  return userError(
    'broken',
    message('device.internal', 'Something went wrong. Your saved notes are safe.'),
  )
}
