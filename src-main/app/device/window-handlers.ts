import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { stateFrom } from '../../../src-shared/files/codec.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { type CallName, type Calls, calls } from '../../../src-shared/ipc/calls.ts'
import { bulkConfirmMin, type WindowId } from '../../../src-shared/ipc/contract.ts'
import { describeIssues } from '../../../src-shared/ipc/schemas.ts'
import { type ApiError, failWith } from '../../core/requests/errors.ts'
import { historyPageVersions } from '../../features/history/history-view.ts'
import type { Device } from './open-device.ts'

/** Thrown for a malformed request whose response type has no error. It means a bug in the window, or an attack. */
export class MalformedRequest extends Error {
  override readonly name = 'MalformedRequest'
}

/** A window does not wait for the group: its answer comes once the command is saved here. */
const saved = { ms: 0 } as const

type CallHandlers = {
  readonly [N in CallName]: (
    request: Calls[N]['params'],
    window: WindowId,
  ) => Promise<Calls[N]['result']>
}

/** What the device does for each call. */
function createCallHandlers(device: Device): CallHandlers {
  const staged = async () => (await device.transfer.importing()).staged
  return {
    'status/get': () => device.status(),
    'status/alive': async (_request, window) => ({ install: device.install, window }),
    'status/dismiss': async (notice) => {
      device.dismiss(notice)
      return null
    },
    'notes/first': () => device.notes.first(),
    'notes/first-text': ({ id }) => device.notes.firstText(id),
    'notes/list': () => device.notes.all(),
    'notes/open': (request, window) => device.windows.open(request.id, window),
    'notes/close': async (request, window) => {
      device.windows.close(request.id, window)
      return null
    },
    'notes/push': (request, window) => device.windows.push(request, window),
    'notes/kept': ({ id }) => device.windows.whenDurable(id),
    'notes/pull': async (request) => device.windows.pull(request.id, request.version),
    'notes/create': async (request) => {
      const written = await device.notes.create(request, saved)
      return written.ok ? ok({ id: written.value.id }) : written
    },
    'notes/edit': ({ id, ...edit }) => withoutValue(device.notes.edit(id, edit, saved)),
    'notes/edit-all': ({ edits }) => device.notes.editAll(edits),
    'notes/trash': (request) => deleteEach(request, (id) => device.notes.trash(id, saved)),
    'notes/restore': ({ ids }) => each(ids, (id) => device.notes.restore(id, saved)),
    'notes/purge': (request) => deleteEach(request, (id) => device.notes.purge(id, saved)),
    'names/rename': (change) => withoutValue(device.notes.renameAll(change, saved)),
    'notes/history': ({ id, cursor }) =>
      device.versions.list(id, { limit: historyPageVersions, cursor }),
    'notes/version': ({ id, rev }) => device.versions.read(id, rev),
    'notes/forget': ({ id, before }) => withoutValue(device.versions.forget(id, before, saved)),
    'notes/reviews': ({ id }) => device.versions.reviews(id),
    'notes/resolve': ({ id, ...request }, window) =>
      withoutValue(device.versions.resolve(id, request, saved, window)),
    'notes/search': (request) => device.notes.search(request),
    'mirror/choose': ({ folder, confirm }) => device.mirror.choose(folder, confirm),
    'backups/list': ({ folder }) => device.backup.list(folder),
    'backups/create': ({ folder }) => device.backup.create(folder),
    'backups/schedule': ({ folder }) => device.backup.schedule(folder),
    'backups/passphrase': ({ passphrase }) => device.backup.setPassphrase(passphrase),
    'backups/verify': ({ path, passphrase }) => device.backup.verify(path, passphrase),
    'backups/notes': async ({ path, passphrase }) => {
      const read = await device.backup.contents(path, { passphrase })
      return read.ok ? ok(read.value.notes) : read
    },
    'backups/contents': ({ path, passphrase }) =>
      device.backup.contents(path, { passphrase, partial: true }),
    'backups/restore': async ({ path, ids, passphrase }) => {
      const result = await device.backup.restore(path, ids, { passphrase })
      return result.ok ? ok(result.value.restored) : result
    },
    'backups/restore-partial': ({ path, ids, passphrase }) =>
      device.backup.restore(path, ids, { passphrase, partial: true }),
    'links/resolve': (request) => device.links.resolve(request),
    'links/backlinks': (request) => device.links.backlinks(request),
    'links/mentions': (request) => device.links.mentions(request),
    'links/link-mention': (request) => device.links.linkMention(request),
    'links/name-block': (request) => device.links.nameBlock(request),
    'links/graph': (request) => device.links.graph(request),
    'links/names': (request) => device.links.names(request),
    'links/tasks': () => device.links.tasks(),
    'links/aliases': () => device.links.aliases(),
    'links/tags': () => device.links.tags(),
    'links/text': ({ id }) => device.links.text(id),
    'links/rename': ({ id, name }) => device.links.rename(id, name),
    'links/title-left': ({ id }) => device.links.titleLeft(id),
    'links/undo': ({ undo }) => device.links.undo(undo),
    'daily/open': async (day) => {
      const opened = await device.daily.open(day, saved)
      if (!opened.ok) return opened
      const { written: _written, ...note } = opened.value
      return ok(note)
    },
    'tasks/list': (request) => device.daily.tasks(request),
    'tasks/tick': (tick) => withoutValue(device.daily.tick(tick, saved)),
    'imports/add': async ({ run, isFirst, parts }, window) =>
      (await staged()).add(window, run, isFirst, parts.map(withBytes)),
    'imports/preview': async ({ run, language, codePage = null, confirmed = false }, window) =>
      (await staged()).preview(window, run, { language, codePage, isConfirmed: confirmed }),
    'imports/start': async ({ run, notebook }, window) =>
      (await staged()).start(window, run, notebook),
    'imports/progress': async (_request, window) => (await staged()).progress(window),
    'imports/cancel': async (_request, window) => {
      ;(await staged()).cancel(window)
      return null
    },
    'imports/undo': async ({ id }) => (await device.transfer.importing()).undo(id),
    'files/import': ({ files, ...run }, window) =>
      device.transfer.importFiles(run, files.map(withBytes), window),
    'files/zip': (chunk, window) => device.transfer.zipUploads.add(withBytes(chunk), window),
    'files/attach': (chunk, window) =>
      device.transfer.attachmentUploads.add(withBytes(chunk), window),
    'files/add': (chunk, window) => device.files.addChunk(withBytes(chunk), window),
    'files/look': ({ note, links }) => device.files.resolveLinks(note, links),
    'files/want': async ({ address }) => {
      device.files.requested.add(address)
      return null
    },
    'files/keep': ({ note, address }) => device.files.saveFromWeb(note, address),
    'files/missing': ({ ids }) => device.transfer.missingFiles(ids),
    'files/list': async () => {
      const files = await device.files.list({ note: null, unused: null })
      return files.toSorted((a, b) => b.size - a.size)
    },
    'files/past': () => device.files.inOlderVersions(),
    'files/mark': ({ path, as }) => withoutValue(device.files.mark(path, stateFrom(as))),
    'presence/get': async () => device.windows.presence(),
    'presence/tell': async (request, window) => {
      device.windows.reportPresence(request, window)
      return null
    },
    'presence/turn': async ({ on }) => device.windows.turnPresence(on),
    'devices/nearby': () => device.pairing.nearby(),
    'devices/add': async ({ address, code, bring }) => {
      const added = await device.pairing.add({ ref: null, address, code, bring })
      return added.ok ? ok({ id: added.value.deviceId }) : added
    },
    'devices/reach': ({ id, address }) => device.group.reach(id, address),
    'devices/rename': ({ id, name }) => device.group.rename(id, name),
    'devices/consequences': ({ id }) => device.group.consequences(id),
    'devices/remove': ({ id, successor }) => device.group.remove(id, successor),
    'devices/doctor': () => device.group.doctor(),
    'devices/lead': ({ id }) => device.group.lead(id),
    'devices/vote': ({ id }) => device.group.letVote(id),
    'devices/voters': ({ most }) => device.group.setVoterLimit(most),
    'devices/recovering': () => device.group.recovering(),
    'devices/recover': ({ confirm }) => device.group.recover(confirm),
    'devices/erasing': () => device.group.erasing(),
    'devices/erase': ({ confirm }) => device.group.erase(confirm),
    'devices/unsent': () => device.group.unsent(),
    'pairing/get': () => device.pairing.state(),
    'pairing/open': () => device.pairing.open(),
    'pairing/close': () => device.pairing.close(),
    'pairing/host': () => device.pairing.host(),
    'pairing/answer': ({ welcome }) => device.pairing.respond(welcome),
  }
}

/** Answered while the device still reads its log. */
const early: ReadonlySet<string> = new Set<CallName>([
  'status/alive',
  'notes/first',
  'notes/first-text',
])

export type Handlers = {
  readonly [N in CallName]: (request: unknown, window: WindowId) => Promise<Calls[N]['result']>
}

/** One handler per call: validates the request, then passes it to the device. */
export function handlers(device: Device): Handlers {
  const callHandlers = createCallHandlers(device)
  const gated = Object.entries(calls).map(([name, { params: schema, mayFail }]) => {
    const handler = callHandlers[name as CallName] as (
      request: unknown,
      window: WindowId,
    ) => Promise<unknown>
    return [
      name,
      async (request: unknown, window: WindowId) => {
        const opening = early.has(name) ? null : device.whenOpen()
        if (opening !== null) await opening
        const parsed = schema.safeParse(request)
        if (parsed.success) return handler(parsed.data, window)
        const message = describeIssues(parsed.error)
        if (mayFail) return fail<ApiError>({ kind: 'malformed', message })
        throw new MalformedRequest(`${name}: ${message}`)
      },
    ]
  })
  return Object.fromEntries(gated) as Handlers
}

/** Bytes travel as base64. */
function withBytes<T extends { readonly bytes: string }>({
  bytes,
  ...rest
}: T): Omit<T, 'bytes'> & { bytes: Buffer } {
  return { ...rest, bytes: Buffer.from(bytes, 'base64') }
}

type Result<T = unknown> = Promise<Outcome<T, ApiError>>

async function withoutValue(running: Result): Result<null> {
  const result = await running
  return result.ok ? ok(null) : result
}

/** Tries all writes, and returns the first error. */
async function each(ids: readonly NoteId[], write: (id: NoteId) => Result): Result<null> {
  const results = await Promise.all(ids.map(write))
  return results.find((result) => !result.ok) ?? ok(null)
}

/** Like `each`, but many notes need a confirmation. */
async function deleteEach(
  { ids, confirmed }: Calls['notes/trash']['params'],
  write: (id: NoteId) => Result,
): Result<null> {
  if (ids.length <= bulkConfirmMin || confirmed === true) return each(ids, write)
  return failWith(
    'not-now',
    message(
      'note.confirm-many',
      'Confirm that you want to delete {notes, plural, one {# note} other {# notes}}.',
      { notes: ids.length },
    ),
  )
}
