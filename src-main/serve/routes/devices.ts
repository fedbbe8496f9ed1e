import { z } from 'zod'
import { isDeviceId } from '../../../src-shared/base/ids.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/contract.ts'
import { keptNotesMessage } from '../../../src-shared/ipc/kept-notes.ts'
import {
  addressInputLengthMax,
  codeLengthMax,
  confirmSchema,
  deviceNameSchema,
  votersSchema,
} from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { metricsText, metricsType } from '../metrics.ts'
import { problemResponse } from '../problem.ts'
import { errorResponse, json, outcome } from '../responses.ts'

/** Not strict: a script may pass on the joiner's whole answer to POST /v1/pairing. */
const addSchema = z
  .object({
    ref: z.string().min(1).max(addressInputLengthMax).optional(),
    address: z.string().min(1).max(addressInputLengthMax).optional(),
    code: z.string().trim().min(1).max(codeLengthMax),
    notes: z.literal('bring').optional(),
  })
  .refine(({ ref, address }) => (ref === undefined) !== (address === undefined), {
    message: 'either ref or address is needed',
  })
const renameSchema = z.strictObject({ name: deviceNameSchema })
const reachSchema = z.strictObject({ address: z.string().trim().min(1).max(addressInputLengthMax) })
const welcomeSchema = z.strictObject({ welcome: z.boolean() })
const replaceSchema = z.strictObject({ by: z.string().refine(isDeviceId) })
/** Also used by POST /v1/voters. */
const leaderSchema = z.strictObject({ deviceId: z.string().refine(isDeviceId) })

const microsecondsPerSecond = 1_000_000

export function deviceRoutes(app: Api, device: Device): void {
  app.get('/v1/status', async () => json(statusOf(await device.status())))
  app.delete('/v1/status/notice', async () => {
    await device.whenOpen()
    device.dismiss('keptNotes')
    return json(statusOf(await device.status()))
  })
  app.get('/v1/doctor', async () => json(await device.group.doctor()))
  app.get('/v1/discovery', async () => json({ devices: await device.pairing.nearby() }))

  app.get('/v1/pairing', async () => json(await device.pairing.state()))
  app.post('/v1/pairing', async () => {
    const opened = await device.pairing.open()
    if (!opened.ok) return errorResponse(opened.error)
    const { code, expiresAt, address, otherAddresses, opening } = opened.value
    return json({ code, expiresAt, address, otherAddresses, opening }, 201)
  })
  app.post('/v1/pairing/host', async () => outcome(await device.pairing.host(), 201))
  app.post('/v1/pairing/answer', async (c) => {
    const request = await readJson(c.env.incoming, welcomeSchema)
    return request.ok ? json(await device.pairing.respond(request.value.welcome)) : request.error
  })
  app.delete('/v1/pairing', async () => json(await device.pairing.close()))

  app.post('/v1/devices', async (c) => {
    const request = await readJson(c.env.incoming, addSchema)
    if (!request.ok) return request.error
    const { ref, address, code, notes } = request.value
    const bring = notes === 'bring'
    const added = await device.pairing.add({
      ref: ref ?? null,
      address: address ?? null,
      code,
      bring,
    })
    return outcome(added, 201)
  })

  app.post('/v1/devices/:id/address', async (c) => {
    const id = c.req.param('id')
    if (!isDeviceId(id)) return noDevice(id)
    const request = await readJson(c.env.incoming, reachSchema)
    if (!request.ok) return request.error
    return outcome(await device.group.reach(id, request.value.address), 200)
  })

  app.patch('/v1/devices/:id', async (c) => {
    const id = c.req.param('id')
    if (!isDeviceId(id)) return noDevice(id)
    const request = await readJson(c.env.incoming, renameSchema)
    if (!request.ok) return request.error
    const renamed = await device.group.rename(id, request.value.name)
    return renamed.ok ? json({ id, name: request.value.name }) : errorResponse(renamed.error)
  })

  app.delete('/v1/devices/:id', async (c) => {
    const id = c.req.param('id')
    if (!isDeviceId(id)) return noDevice(id)
    const removed = await device.group.remove(id)
    return removed.ok ? json({ id }) : errorResponse(removed.error)
  })

  app.post('/v1/devices/:id/replace', async (c) => {
    const id = c.req.param('id')
    if (!isDeviceId(id)) return noDevice(id)
    const request = await readJson(c.env.incoming, replaceSchema)
    if (!request.ok) return request.error
    const replaced = await device.group.remove(id, request.value.by)
    return replaced.ok ? json({ id, by: request.value.by }) : errorResponse(replaced.error)
  })

  app.get('/v1/outbox', async () => json({ notes: await device.group.unsent() }))

  app.get('/v1/recover', async () => json(await device.group.recovering()))
  app.post('/v1/recover', async (c) => {
    const request = await readJson(c.env.incoming, confirmSchema)
    if (!request.ok) return request.error
    const recovered = await device.group.recover(request.value.confirm)
    if (!recovered.ok) return errorResponse(recovered.error)
    const { device: self, cluster } = await device.status()
    return json({ deviceId: self.id, clusterId: cluster.id, backup: recovered.value.backup })
  })
  app.get('/v1/erase', async () => json(await device.group.erasing()))
  app.post('/v1/erase', async (c) => {
    const request = await readJson(c.env.incoming, confirmSchema)
    if (!request.ok) return request.error
    const erased = await device.group.erase(request.value.confirm)
    if (!erased.ok) return errorResponse(erased.error)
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
    const request = await readJson(c.env.incoming, leaderSchema)
    if (!request.ok) return request.error
    const { deviceId } = request.value
    const led = await device.group.lead(deviceId)
    return led.ok ? json({ deviceId }) : errorResponse(led.error)
  })

  app.post('/v1/voters', async (c) => {
    const request = await readJson(c.env.incoming, leaderSchema)
    if (!request.ok) return request.error
    const { deviceId } = request.value
    const votes = await device.group.letVote(deviceId)
    return votes.ok ? json({ deviceId }) : errorResponse(votes.error)
  })
  app.put('/v1/voters', async (c) => {
    const request = await readJson(c.env.incoming, votersSchema)
    if (!request.ok) return request.error
    const result = await device.group.setVoterLimit(request.value.most)
    return result.ok ? json(request.value) : errorResponse(result.error)
  })
}

function noDevice(id: string): Response {
  return problemResponse('unknown-device', `there is no device ${id.slice(0, 64)}`)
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
    diagnostics,
  }
}

export function memberOf(member: MemberStatus) {
  const { id, name, role, online, matchIndex, holds, isLeader, isSelf, removed } = member
  const { addresses, lastSeen, isApart } = member
  const standing = { id, name, role, online, matchIndex, holds, isLeader, isSelf, removed }
  return { ...standing, ...(isApart ? { isApart } : {}), addresses, lastSeen }
}
