/** Both sides of adding a device. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import {
  codeFields,
  collectionsFields,
  nearby,
  pairingState,
} from '../../../../src-shared/ipc/devices.ts'
import { boolean, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { addressSchema, codeLengthMax } from '../../../../src-shared/ipc/schemas.ts'
import { type JoinConfirmation, joinConfirmations } from '../join-confirmations.ts'
import { call, fallible, nothing, route, write } from '../operation.ts'
import { flag } from '../parameters.ts'
import { ProblemError } from '../problem.ts'
import { deviceParams, oneDevice } from './devices.ts'

const code = string.trim().min(1).max(codeLengthMax)
const addition = z.strictObject({
  address: addressSchema,
  code,
  bring: boolean,
  recover: boolean.optional(),
  queue: boolean.optional(),
  checkCollections: boolean.optional(),
  checkLeaving: boolean.optional(),
})
const hosting = z.strictObject({ queue: boolean }).nullable()
const answer = z.strictObject({ welcome: boolean })
const mergeCollections = boolean
  .optional()
  .describe('Confirms joining two collections with different names.')

function unconfirmed(warning: string, field: JoinConfirmation): ProblemError {
  return new ProblemError('to-confirm', `${warning} ${joinConfirmations[field]}`)
}

export const pairingOperations = [
  call('devices/nearby', nothing, (_, { pairing }) => pairing.nearby()).route(
    'GET /v1/discovery',
    'List the nearby devices that can be added',
    {
      output: object(() => ({ devices: z.array(nearby) })),
      present: (devices) => ({ devices }),
    },
  ),
  call('pairing/get', nothing, (_, { pairing }) => pairing.state()).route(
    'GET /v1/pairing',
    'Read the state of pairing',
    { output: pairingState },
  ),
  fallible('pairing/open', nothing, (_, { pairing }) => pairing.open()).route(
    'POST /v1/pairing',
    'On a new device: show a code',
    { output: object(codeFields), isCreated: true },
  ),
  call('pairing/close', nothing, (_, { pairing }) => pairing.close()).route(
    'DELETE /v1/pairing',
    'Cancel the code',
    { output: pairingState },
  ),
  fallible('pairing/host', hosting, (request, { pairing }) => pairing.host(request?.queue)),
  route('POST /v1/pairing/host', 'On a member: show a code for a new device to enter', {
    params: { queue: flag },
    output: pairingState,
    isCreated: true,
    run: ({ queue }, { pairing }) => pairing.host(queue === true),
  }),
  call('pairing/answer', answer, ({ welcome }, { pairing }) => pairing.respond(welcome)),
  route('POST /v1/pairing/answer', 'Accept or decline the device that asks to join', {
    body: answer.extend({ mergeCollections }),
    output: pairingState,
    run: async ({ welcome, mergeCollections }, { pairing }) => {
      const { collections = '', collectionsDiffer } = await pairing.state()
      if (welcome && collectionsDiffer && !mergeCollections)
        throw unconfirmed(collections, 'mergeCollections')
      return pairing.respond(welcome)
    },
  }),
  fallible('devices/add', addition, async (request, { pairing }, { window }) => {
    const added = await pairing.add({ ref: null, ...request }, pairing.attempts.signalOf(window))
    if (!added.ok) return added
    const { deviceId, ...rest } = added.value
    return ok({ id: deviceId, ...rest })
  }),
  // `devices/add` then responds at once: with an error, or with the device if it is too late.
  call('devices/cancel-add', nothing, (_, { pairing }, { window }) =>
    pairing.attempts.cancel(window),
  ),
  route('POST /v1/devices', 'Add the device that shows a code', {
    // Not strict: a script may pass on the joiner's whole response to POST /v1/pairing.
    body: z
      .object({
        ref: addressSchema.optional(),
        address: addressSchema.optional(),
        code,
        notes: z.literal('bring').optional(),
        recover: boolean.optional(),
        queue: boolean.optional(),
        mergeCollections,
        leaveGroup: boolean.optional().describe('Confirms that this device leaves its group.'),
      })
      .refine(({ ref, address }) => !ref !== !address, 'expected either ref or address'),
    output: object(() => ({
      deviceId: string,
      queued: z.literal(true).optional(),
      reconnected: z.literal(true).optional(),
      ...collectionsFields(),
    })),
    isCreated: true,
    isPending: ({ queued }) => queued === true,
    run: async (request, { pairing }, { http }) => {
      const { ref = null, address = null, notes, mergeCollections, leaveGroup, ...rest } = request
      const added = await pairing.add(
        {
          ...rest,
          ref,
          address,
          bring: notes === 'bring',
          checkCollections: !mergeCollections,
          checkLeaving: !leaveGroup,
        },
        http.req.raw.signal,
      )
      if (added.ok || added.error.kind !== 'to-confirm') return added
      const field = 'leaving' in added.error ? 'leaveGroup' : 'mergeCollections'
      throw unconfirmed(added.error.message, field)
    },
  }),
  write('pairing/cancel-queued', oneDevice, async ({ id }, device) => {
    await device.member()
    return device.pairing.queue.cancel(id)
  }).route('DELETE /v1/pairing/queue/{id}', 'Cancel an addition that waits for a majority', {
    params: deviceParams,
    output: object(() => ({ id: string })),
    present: (_, { id }) => ({ id }),
  }),
] as const
