import { z } from 'zod'
import { type DeviceId, isDeviceId } from '../../../../src-shared/base/ids.ts'
import { keptNotesMessage } from '../../../../src-shared/ipc/kept-notes.ts'
import {
  addressSchema,
  codeSchema,
  confirmSchema,
  deviceIdSchema,
  deviceNameSchema,
  trimmedAddressSchema,
  votersSchema,
  welcomeSchema,
} from '../../../../src-shared/ipc/schemas.ts'
import type { MemberStatus, Status } from '../../../../src-shared/ipc/status.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { metricsText, metricsType } from '../metrics.ts'
import { ProblemError } from '../problem.ts'
import { type Api, bodyOf, type RouteContext } from '../request.ts'
import { json, unwrap } from '../responses.ts'

/** Not strict: a script may pass on the joiner's whole response to POST /v1/pairing. */
const addSchema = z
  .object({
    ref: addressSchema.optional(),
    address: addressSchema.optional(),
    code: codeSchema,
    notes: z.literal('bring').optional(),
  })
  .refine(({ ref, address }) => (ref === undefined) !== (address === undefined), {
    message: 'either ref or address is needed',
  })
const renameSchema = z.strictObject({ name: deviceNameSchema })
const reachSchema = z.strictObject({ address: trimmedAddressSchema })
const replaceSchema = z.strictObject({ by: deviceIdSchema })
const oneDeviceSchema = z.strictObject({ deviceId: deviceIdSchema })

const microsecondsPerSecond = 1_000_000

export function deviceRoutes(app: Api, device: Device): void {
  const { group, pairing } = device
  app.get('/v1/status', async () => json(statusOf(await device.status())))
  app.delete('/v1/status/notice', async () => {
    device.dismiss('keptNotes')
    return json(statusOf(await device.status()))
  })
  app.get('/v1/doctor', async () => json(await group.doctor()))
  app.get('/v1/discovery', async () => json({ devices: await pairing.nearby() }))

  app.get('/v1/pairing', async () => json(await pairing.state()))
  app.post('/v1/pairing', async () => {
    const { code, expiresAt, address, otherAddresses, opening } = unwrap(await pairing.open())
    return json({ code, expiresAt, address, otherAddresses, opening }, 201)
  })
  app.post('/v1/pairing/host', async () => json(unwrap(await pairing.host()), 201))
  app.post('/v1/pairing/answer', async (c) => {
    const { welcome } = await bodyOf(c, welcomeSchema)
    return json(await pairing.respond(welcome))
  })
  app.delete('/v1/pairing', async () => json(await pairing.close()))

  app.post('/v1/devices', async (c) => {
    const { ref = null, address = null, code, notes } = await bodyOf(c, addSchema)
    return json(unwrap(await pairing.add({ ref, address, code, bring: notes === 'bring' })), 201)
  })

  app.post('/v1/devices/:id/address', async (c) => {
    const id = deviceIdOf(c)
    const { address } = await bodyOf(c, reachSchema)
    return json(unwrap(await group.reach(id, address)))
  })

  app.patch('/v1/devices/:id', async (c) => {
    const id = deviceIdOf(c)
    const { name } = await bodyOf(c, renameSchema)
    unwrap(await group.rename(id, name))
    return json({ id, name })
  })

  app.delete('/v1/devices/:id', async (c) => {
    const id = deviceIdOf(c)
    unwrap(await group.remove(id))
    return json({ id })
  })

  app.post('/v1/devices/:id/replace', async (c) => {
    const id = deviceIdOf(c)
    const { by } = await bodyOf(c, replaceSchema)
    unwrap(await group.remove(id, by))
    return json({ id, by })
  })

  app.get('/v1/outbox', async () => json({ notes: await group.unsent() }))

  app.get('/v1/recover', async () => json(await group.recovering()))
  app.post('/v1/recover', async (c) => {
    const { confirm } = await bodyOf(c, confirmSchema)
    const { backup } = unwrap(await group.recover(confirm))
    const { device: self, cluster } = await device.status()
    return json({ deviceId: self.id, clusterId: cluster.id, backup })
  })
  app.get('/v1/erase', async () => json(await group.erasing()))
  app.post('/v1/erase', async (c) => {
    const { confirm } = await bodyOf(c, confirmSchema)
    unwrap(await group.erase(confirm))
    return json({ deviceId: (await device.status()).device.id })
  })

  app.get('/v1/metrics', async () => {
    const { user, system } = process.cpuUsage()
    const text = metricsText(await device.status(), {
      residentBytes: process.memoryUsage.rss(),
      cpuSeconds: (user + system) / microsecondsPerSecond,
    })
    return new Response(text, {
      headers: { 'content-type': metricsType, 'cache-control': 'no-store' },
    })
  })

  app.post('/v1/leader', async (c) => {
    const { deviceId } = await bodyOf(c, oneDeviceSchema)
    unwrap(await group.lead(deviceId))
    return json({ deviceId })
  })

  app.post('/v1/voters', async (c) => {
    const { deviceId } = await bodyOf(c, oneDeviceSchema)
    unwrap(await group.letVote(deviceId))
    return json({ deviceId })
  })
  app.put('/v1/voters', async (c) => {
    const { most } = await bodyOf(c, votersSchema)
    unwrap(await group.setVoterLimit(most))
    return json({ most })
  })
}

function deviceIdOf(c: RouteContext): DeviceId {
  const id = c.req.param('id') ?? ''
  if (isDeviceId(id)) return id
  throw new ProblemError('unknown-device', `there is no device ${id.slice(0, 64)}`)
}

/** The status without the fields that only the window needs. */
export function statusOf(status: Status) {
  const { device, cluster, outbox, sentence, version, trouble, loss, diagnostics } = status
  return {
    device,
    cluster,
    members: status.members.map(memberOf),
    voting: status.voting,
    notes: status.notes,
    outbox,
    sentence,
    version,
    trouble: trouble ?? diagnostics.store.failure ?? null,
    loss,
    backup: status.backup,
    mirror: status.mirror,
    ...(status.upgrade === undefined ? {} : { upgrade: status.upgrade }),
    notice: keptNotesMessage(status.keptNotes ?? [])?.text ?? null,
    keptNotes: status.keptNotes ?? [],
    ...(status.replacements === undefined ? {} : { replacements: status.replacements }),
    diagnostics,
  }
}

export function memberOf(member: MemberStatus) {
  const { id, name, role, online, matchIndex, holds, isLeader, isSelf, removed } = member
  const { addresses, lastSeen, version = null, isApart } = member
  const fields = { id, name, role, online, matchIndex, holds, isLeader, isSelf, removed }
  return { ...fields, ...(isApart ? { isApart } : {}), addresses, lastSeen, version }
}
