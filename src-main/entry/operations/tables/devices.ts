/** Managing the members of the group, and leaving it. */

import { z } from 'zod'
import { type DeviceId, isDeviceId } from '../../../../src-shared/basics/ids.ts'
import {
  destructiveAction,
  doctorReport,
  reached,
  unsent,
} from '../../../../src-shared/ipc/devices.ts'
import { object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { addressSchema, deviceNameSchema } from '../../../../src-shared/ipc/schemas.ts'
import { voterLimit } from '../../../../src-shared/ipc/status.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { listUnsent } from '../../../features/pairing/recovery.ts'
import { call, fallible, nothing, onMember, route, write } from '../operation.ts'
import { parameter } from '../parameters.ts'
import { ProblemError, unwrap } from '../problem.ts'

const confirmLengthMax = 256

const deviceId = string.refine(isDeviceId, 'expected the id of a device')
export const oneDevice = z.strictObject({ id: deviceId })
const newAddress = oneDevice.extend({ address: string.trim().pipe(addressSchema) })
export const newName = oneDevice.extend({ name: deviceNameSchema })
const removal = oneDevice.extend({ successor: deviceId.nullable() })
/** Must be the device's name. The handler checks that, so that its error can state the expected text. */
const confirmation = z.strictObject({ confirm: string.max(confirmLengthMax) })
const loss = z.strictObject({ answers: z.record(deviceId, z.enum(['lost', 'meets', 'apart'])) })
const voters = z.strictObject({ most: voterLimit })

export const deviceParams = {
  id: parameter({ type: 'string' }, (id) => {
    if (id !== null && isDeviceId(id)) return id
    throw new ProblemError('unknown-device', `there is no device ${id?.slice(0, 64)}`)
  }),
}
const params = deviceParams
const namedDevice = object(() => ({ deviceId: string }))
/** For a route that names the device in its body, and returns that. */
const byDeviceId = {
  body: z.strictObject({ deviceId }).transform(({ deviceId }) => ({ id: deviceId })),
  output: namedDevice,
  present: (_: unknown, { id }: { readonly id: string }) => ({ deviceId: id }),
}

const remove = (device: Device, id: DeviceId, successor: DeviceId | null) =>
  device.group.change(({ group }) => group.remove(id, successor))

export const deviceOperations = [
  fallible('devices/reach', newAddress, ({ id, address }, { group }) =>
    group.change((member) => member.memberAddresses.at(id, address)),
  ).route('POST /v1/devices/{id}/address', 'Set the address of a member, and try to reach it', {
    params,
    output: reached,
  }),
  write('devices/rename', newName, ({ id, name }, { group }) => group.rename(id, name)).route(
    'PATCH /v1/devices/{id}',
    'Rename a device',
    { params, output: object(() => ({ id: string, name: string })), present: (_, named) => named },
  ),
  // The consequences of removing a device, shown before the user confirms.
  onMember.call('devices/consequences', oneDevice, ({ id }, member) => member.reports.removal(id)),
  // `successor`: the learner that replaces the removed voter; null: any suitable one.
  write('devices/remove', removal, ({ id, successor }, device) => remove(device, id, successor)),
  route('DELETE /v1/devices/{id}', 'Remove a device permanently', {
    params,
    output: object(() => ({ id: string })),
    run: async ({ id }, device) => unwrap(await remove(device, id, null)) ?? { id },
  }),
  route('POST /v1/devices/{id}/replace', 'Remove a voter, and promote a learner in its place', {
    params,
    body: z.strictObject({ by: deviceId }),
    output: object(() => ({ id: string, by: string })),
    run: async ({ id, by }, device) => unwrap(await remove(device, id, by)) ?? { id, by },
  }),
  write('devices/lead', oneDevice, ({ id }, device) =>
    device.group.change(({ group }) => group.lead(id)),
  ).route('POST /v1/leader', 'Transfer leadership', byDeviceId),
  // At the limit of voters, the learner replaces the voter with the least uptime.
  write('devices/vote', oneDevice, ({ id }, device) =>
    device.group.change(({ group }) => group.letVote(id)),
  ).route('POST /v1/voters', 'Promote a learner', byDeviceId),
  write('devices/voters', voters, ({ most }, device) =>
    device.group.change(({ group }) => group.setVoterLimit(most)),
  ).route('PUT /v1/voters', 'Set the maximum number of voters', {
    output: voters,
    present: (_, limit) => limit,
  }),
  call('devices/doctor', nothing, (_, { group }) => group.doctor()).route(
    'GET /v1/doctor',
    'Diagnose the connections to the other devices',
    { output: doctorReport },
  ),
  onMember
    .call('devices/unsent', nothing, (_, { view, machine }) =>
      listUnsent(view, machine.state.members),
    )
    .route('GET /v1/outbox', 'List the notes with edits that have not reached the other devices', {
      output: object(() => ({ notes: z.array(unsent) })),
      present: (notes) => ({ notes }),
    }),

  call('devices/loss-plan', loss, ({ answers }, { group }) => group.lossPlan(answers)),
  write('devices/mark-lost', loss, ({ answers }, { group, lost }) =>
    group.change(() => lost.mark(answers)),
  ),
  call('devices/recovering', nothing, (_, { group }) => group.recovering()).route(
    'GET /v1/recover',
    'Read the consequences of recovering',
    { output: destructiveAction },
  ),
  fallible('devices/recover', confirmation, ({ confirm }, { group }) => group.recover(confirm)),
  route('POST /v1/recover', 'Start a group of one with the data of this device', {
    body: confirmation,
    output: object(() => ({ deviceId: string, clusterId: string, backup: string })),
    run: async ({ confirm }, device) => {
      const { backup } = unwrap(await device.group.recover(confirm))
      const { device: self, cluster } = await device.status()
      return { deviceId: self.id, clusterId: cluster.id, backup }
    },
  }),
  call('devices/erasing', nothing, (_, { group }) => group.erasing()).route(
    'GET /v1/erase',
    'Read the consequences of erasing',
    { output: destructiveAction },
  ),
  write('devices/erase', confirmation, ({ confirm }, { group }) => group.erase(confirm)),
  route('POST /v1/erase', 'Delete all data of a removed device', {
    body: confirmation,
    output: object(() => ({ deviceId: string, mirrorFolder: string.optional() })),
    run: async ({ confirm }, device) => {
      const { mirrorFolder } = await device.group.erasing()
      unwrap(await device.group.erase(confirm))
      return { deviceId: (await device.status()).device.id, ...(mirrorFolder && { mirrorFolder }) }
    },
  }),
] as const
