/** What a device shows through the local API, using only fields that every release has. */
import { type HeadlessDevice, until } from '../../support/headless-device.ts'

export async function get(device: HeadlessDevice, path: string) {
  const { status, body } = await device.call('GET', path)
  if (status !== 200) throw new Error(`GET ${path} on ${device.name}: ${JSON.stringify(body)}`)
  return body
}

/** A write that must be accepted. */
export async function send(device: HeadlessDevice, method: string, path: string, body?: unknown) {
  const response = await device.call(method, path, body)
  if (response.status > 202) throw new Error(`${method} ${path}: ${JSON.stringify(response.body)}`)
  return response.body
}

export async function create(device: HeadlessDevice, note: object, query = ''): Promise<string> {
  return (await send(device, 'POST', `/v1/notes${query}`, note)).id
}

/** Changes the text as the device shows it. */
export async function edit(
  device: HeadlessDevice,
  id: string,
  change: (text: string) => string,
  query = '',
) {
  const { body, draft } = await get(device, `/v1/notes/${id}`)
  await send(device, 'PUT', `/v1/notes/${id}${query}`, { body: change(draft ?? body) })
}

export async function join(member: HeadlessDevice, joiner: HeadlessDevice) {
  const { code, address } = await send(joiner, 'POST', '/v1/pairing')
  const { deviceId } = await send(member, 'POST', '/v1/devices', { code, address, notes: 'bring' })
  await until('the newcomer to be a member', () => joiner.deviceId === deviceId)
}

/** All are voters of one group, have nothing pending, and have applied the same entries. */
export async function settled(...devices: HeadlessDevice[]) {
  await until('the devices to agree', async () => {
    const statuses = await Promise.all(devices.map((device) => get(device, '/v1/status')))
    const positions = statuses.map(({ cluster }) => `${cluster.id} ${cluster.appliedIndex}`)
    const isIdle = ({ cluster, outbox, members }) =>
      cluster.leaderId !== null &&
      outbox.pending === 0 &&
      members.filter(({ removed, role }) => !removed && role === 'voter').length === devices.length
    return new Set(positions).size === 1 && statuses.every(isIdle)
  })
}

export interface Version {
  readonly at: string
  readonly device: string
  readonly body: string
}

/** Oldest first. */
export async function versionsOf(device: HeadlessDevice, id: string): Promise<Version[]> {
  const { members } = await get(device, '/v1/status')
  const versions: Version[] = []
  for (let cursor = ''; cursor !== null;) {
    const page = await get(device, `/v1/notes/${id}/history?limit=100&cursor=${cursor}`)
    if (!page.complete) throw new Error(`the history of ${id} is incomplete on ${device.name}`)
    for (const { rev, at, deviceId, deviceName } of page.versions) {
      const { body } = await get(device, `/v1/notes/${id}/history/${rev}`)
      const name = deviceName ?? members.find((member) => member.id === deviceId)?.name
      versions.unshift({ at, device: name, body })
    }
    cursor = page.cursor
  }
  return versions
}

export async function observeNote(device: HeadlessDevice, id: string) {
  const note = await get(device, `/v1/notes/${id}`)
  const { title, tags, pinned, notebook, trashed, createdAt, updatedAt } = note
  const { receipts } = await get(device, `/v1/notes/${id}/receipts`)
  return {
    id,
    title,
    tags,
    pinned,
    notebook,
    trashed,
    createdAt,
    updatedAt,
    text: note.draft ?? note.body,
    versions: await versionsOf(device, id),
    receipts: receipts.map(sidesOf).sort((a, b) => a.kind.localeCompare(b.kind)),
  }
}

/** Only the words that differ: how much context a conflict has depends on the release. */
function sidesOf({ kind, lost, places }) {
  if (kind === 'title') return { kind, sides: [lost] }
  const only = (text: string, other: string) =>
    (text.match(/\w+/g) ?? []).filter((word) => !other.includes(word)).join(' ')
  return {
    kind,
    sides: places?.flatMap(({ mine, theirs }) => [only(mine, theirs), only(theirs, mine)]),
  }
}

export type Observed = Awaited<ReturnType<typeof observeNote>>

/** Every note, also those in the trash, sorted by id. */
export async function observe(device: HeadlessDevice): Promise<Observed[]> {
  const ids: string[] = []
  for (const trashed of [false, true]) {
    const { notes } = await get(device, `/v1/notes?limit=100&trashed=${trashed}`)
    ids.push(...notes.map(({ id }) => id))
  }
  return Promise.all(ids.sort().map((id) => observeNote(device, id)))
}

/** Every attachment, also those in the trash, sorted by path. */
export async function observeAttachments(device: HeadlessDevice) {
  const { files } = await get(device, '/v1/files')
  return files
    .map(({ path, hash, trashed }) => ({ path, hash, trashed }))
    .sort((a, b) => a.path.localeCompare(b.path))
}
