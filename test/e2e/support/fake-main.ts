import { randomBytes } from 'node:crypto'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'
import { serveAsset } from '../../../src-main/serve/assets.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type {
  CallError,
  Consequences,
  DestructiveAction,
  DoctorReport,
  Events,
  Nearby,
  PairingState,
  Presence,
  Status,
  Unsent,
} from '../../../src-shared/ipc/contract.ts'
import { renamedName } from '../../../src-shared/notes/replicated/renaming.ts'
import { windowUnderTest } from './build.ts'
import { fakeLinks } from './fake-links.ts'
import { FakeNotes } from './fake-notes.ts'
import type { StatusNow } from './worlds.ts'

/**
 * A main process in memory, behind the same address, tokens and frames as the real one. It puts the window into states
 * that real members are slow, or loath, to get into; what it does is told to it by the test.
 */
export interface FakeMain {
  readonly notes: FakeNotes
  /** What is answered and told; change it through `set`. */
  readonly state: {
    status: StatusNow
    pairing: PairingState
    presence: Presence
    nearby: readonly Nearby[]
  }
  setStatus(part: Partial<StatusNow>): void
  setPairing(part: Partial<PairingState>): void
  setPresence(part: Partial<Presence>): void
  /** Answers instead of the usual ones. */
  readonly answers: {
    [N in CallName]?: (request: Calls[N]['params']) => Promise<Calls[N]['result']>
  }
  /** Consequences of removing, whoever it is. */
  consequences: Consequences
  /** What recovering or erasing would mean. */
  destructiveAction: DestructiveAction
  unsent: readonly Unsent[]
  report: DoctorReport
  /** The address with its token, as it is printed. */
  readonly open: string
  /** Every call that came, in order. */
  readonly received: { readonly call: CallName; readonly ask: unknown }[]
  /** Cuts all windows off; until `listen`, nobody gets in. */
  cut(): void
  listen(): void
  close(): Promise<void>
}

function steadied(status: StatusNow): Status {
  const whole = status.members.filter(({ holds }) => holds === status.notes.total)
  const isWaiting = status.outbox.pending > 0
  const { sentence } = status
  return { ...status, steady: { sentence, isWaiting, whole: whole.map(({ id }) => id) } }
}

export async function startFakeMain(status: StatusNow): Promise<FakeMain> {
  const token = randomBytes(32).toString('base64url')
  const windows = new Set<WebSocket>()
  const opened = new Map<WebSocket, Set<string>>()
  let isListening = true
  const emit = <N extends keyof Events>(hear: N, event: Events[N]): void => {
    for (const window of windows) {
      const isFor = hear !== 'note' || opened.get(window)?.has((event as Events['note']).id)
      if (isFor) window.send(JSON.stringify({ hear, event }))
    }
  }
  const sockets = new WebSocketServer({ noServer: true, handleProtocols: () => 'quire.window.v1' })
  const server = createServer((request, response) => {
    if (!isListening) request.socket.destroy()
    else void servePage(request, response, token)
  })
  const main: FakeMain = {
    notes: new FakeNotes(emit),
    state: {
      status,
      pairing: closedPairing,
      presence: { on: true, present: [] },
      nearby: [],
    },
    answers: {},
    consequences: { allowed: true, lines: [] },
    destructiveAction: { allowed: true, lines: [], confirm: 'Laptop' },
    unsent: [],
    report: { at: new Date().toISOString(), findings: [] },
    received: [],
    open: '',
    setStatus: (part) => {
      main.state.status = { ...main.state.status, ...part }
      emit('status', steadied(main.state.status))
    },
    setPairing: (part) => {
      main.state.pairing = { ...main.state.pairing, ...part }
      emit('pairing', main.state.pairing)
    },
    setPresence: (part) => {
      main.state.presence = { ...main.state.presence, ...part }
      emit('presence', main.state.presence)
    },
    cut: () => {
      isListening = false
      for (const window of windows) window.terminate()
    },
    listen: () => {
      isListening = true
    },
    close: async () => {
      for (const window of windows) window.terminate()
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
  server.on('upgrade', (request, socket, head) => {
    const protocols = (request.headers['sec-websocket-protocol'] ?? '').split(/, */)
    if (!isListening) return void socket.destroy()
    if (!protocols.includes(`quire.token.${token}`)) {
      socket.end('HTTP/1.1 401 Unauthorized\r\n\r\n')
      return
    }
    sockets.handleUpgrade(request, socket, head, (window) => {
      windows.add(window)
      opened.set(window, new Set())
      window.on('close', () => windows.delete(window))
      window.on(
        'message',
        (data) => void handleCall(main, window, opened.get(window)!, String(data)),
      )
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return Object.assign(main, { open: `http://127.0.0.1:${port}/#token=${token}` })
}

async function servePage(request: IncomingMessage, response: ServerResponse, token: string) {
  const path = new URL(request.url ?? '/', 'http://localhost').pathname
  if (path.startsWith('/v1/')) {
    const isAllowed = request.headers.authorization === `Bearer ${token}`
    response.writeHead(isAllowed ? 200 : 401, { 'content-type': 'application/json' })
    const body = path === '/v1/downloads' ? { address: '/', name: 'Quire.zip' } : {}
    response.end(JSON.stringify(isAllowed ? body : { title: 'the token is wrong or missing' }))
    return
  }
  const reply = await serveAsset(windowUnderTest, path)
  response.writeHead(reply.status, Object.fromEntries(reply.headers))
  response.end(Buffer.from(await reply.arrayBuffer()))
}

async function handleCall(main: FakeMain, window: WebSocket, open: Set<string>, data: string) {
  const { id, call, ask } = JSON.parse(data) as { id: number; call: CallName; ask: never }
  main.received.push({ call, ask })
  if (call === 'notes/open') open.add((ask as { id: string }).id)
  if (call === 'notes/close') open.delete((ask as { id: string }).id)
  window.send(JSON.stringify({ id, answer: await responseOf(main, call, ask) }))
}

/** What the main process would say, whatever carries it. */
export async function responseOf(
  main: FakeMain,
  call: CallName,
  request: unknown,
): Promise<unknown> {
  const special = main.answers[call] as ((request: unknown) => Promise<unknown>) | undefined
  const usual = defaultHandlers(main)[call] as (request: unknown) => unknown
  return special === undefined ? usual(request) : await special(request)
}

const closedPairing: PairingState = {
  state: 'closed',
  code: null,
  expiresAt: null,
  address: null,
  detail: null,
  progress: null,
}

function defaultHandlers(main: FakeMain): {
  [N in CallName]: (request: Calls[N]['params']) => Calls[N]['result'] | Promise<Calls[N]['result']>
} {
  const { notes, state } = main
  const chosen = chosenFiles.get(main) ?? []
  return {
    'status/get': () => steadied(state.status),
    'status/alive': () => ({ install: 'fake', window: 'page-1' }),
    'notes/first': () => [],
    'notes/first-text': () => null,
    'notes/list': () => notes.list(),
    'notes/open': ({ id }) => notes.open(id),
    'notes/close': () => null,
    'notes/kept': () => ok(null),
    'notes/push': (push) => notes.push(push),
    'notes/pull': ({ id, version }) => notes.pull(id, version),
    'notes/create': ({ id: expected, title, body, tags }) => {
      if (expected !== undefined && notes.all.has(expected)) return ok({ id: expected })
      const id = notes.add({
        ...(expected === undefined ? {} : { id: expected }),
        body: body ?? '',
        ...(title === undefined ? {} : { title }),
        ...(tags === undefined ? {} : { tags }),
      })
      const note = notes.all.get(id)
      if (note !== undefined) notes.touched(note)
      return ok({ id })
    },
    'notes/edit': (edit) => notes.edit(edit),
    'notes/edit-all': ({ edits }) => {
      for (const edit of edits) notes.edit(edit)
      return ok(null)
    },
    'names/rename': (change) => {
      const renamed = (name: string) => renamedName(name, change)
      for (const { id, notebook, tags } of notes.list()) {
        if (change.what === 'tag') {
          const remove = tags.filter((tag) => renamed(tag) !== tag)
          if (remove.length > 0) notes.edit({ id, tags: { add: remove.map(renamed), remove } })
        } else if (notebook !== null && renamed(notebook) !== notebook) {
          notes.edit({ id, notebook: renamed(notebook) })
        }
      }
      return ok(null)
    },
    'notes/trash': ({ ids }) => notes.setTrashed(ids, true),
    'notes/restore': ({ ids }) => notes.setTrashed(ids, false),
    'notes/purge': ({ ids }) => notes.purge(ids),
    'notes/history': () =>
      ok({
        versions: [],
        cursor: null,
        isComplete: true,
        kept: { from: 1, at: null, policy: 'everything' },
      }),
    'notes/version': () => noVersion,
    'notes/forget': () => ok(null),
    'notes/reviews': () => ok([]),
    'notes/resolve': () => ok(null),
    'notes/search': (request) => notes.search(request),
    ...fakeLinks(notes),
    'daily/open': () => fail({ kind: 'not-now', message: 'Daily notes need a real device.' }),
    'tasks/list': () => ({ tasks: [], total: 0 }),
    'tasks/tick': () => ok(null),
    'imports/add': ({ isFirst, parts }) => {
      chosenFiles.set(main, [...(isFirst ? [] : chosen), ...parts])
      return ok(null)
    },
    'imports/preview': () => {
      const refused = chosen
        .filter(({ path }) => !path.endsWith('.md'))
        .map(({ path }) => ({ path, reason: 'not Markdown' }))
      const counts = {
        notes: chosen.length - refused.length,
        unchanged: 0,
        trashed: 0,
        notebooks: 0,
        attachments: 0,
      }
      return ok({
        formats: [{ format: 'markdown', label: 'Markdown' }],
        ...counts,
        refused,
        warnings: [],
        codePage: null,
      })
    },
    'imports/start': () => ok(importAll(main, chosen)),
    'imports/progress': () => ({ done: 0, total: chosen.length }),
    'imports/cancel': () => null,
    'imports/undo': () => fail({ kind: 'not-found', message: 'There is no such import.' }),
    'files/import': ({ files }) => ok(importAll(main, files)),
    'files/zip': () => fail({ kind: 'malformed', message: 'This is not a zip.' }),
    'files/attach': () => fail({ kind: 'stopped', message: 'There is no space on the disk.' }),
    'files/add': () => fail({ kind: 'stopped', message: 'There is no space on the disk.' }),
    'files/look': ({ links }) => links.map(() => null),
    'files/want': () => null,
    'files/keep': () => fail({ kind: 'stopped', message: 'There is no space on the disk.' }),
    'files/past': () => ({}),
    'files/missing': () => [],
    'files/list': () => [],
    'files/mark': () => ok(null),
    'presence/get': () => state.presence,
    'presence/tell': () => null,
    'presence/turn': ({ on }) => {
      main.setPresence(on ? { on } : { on, present: [] })
      return state.presence
    },
    'devices/nearby': () => state.nearby,
    'devices/add': () => ok({ id: '44' }),
    'devices/reach': ({ address }) =>
      ok({
        detail: `It isn’t responding at ${address}. Quire will keep trying this address.`,
      }),
    'devices/rename': ({ id, name }) => {
      const members = state.status.members.map((member) =>
        member.id === id ? { ...member, name } : member,
      )
      main.setStatus({ members })
      return ok(null)
    },
    'devices/consequences': () => main.consequences,
    'devices/remove': () => ok(null),
    'devices/recovering': () => main.destructiveAction,
    'backups/list': () => [],
    'devices/recover': () => ok({ backup: '/home/ann/.config/Quire/old/before-recovery-11' }),
    'devices/erasing': () => main.destructiveAction,
    'devices/erase': () => ok(null),
    'devices/unsent': () => main.unsent,
    'devices/doctor': () => main.report,
    'devices/lead': ({ id }) => {
      const members = state.status.members.map((member) => ({
        ...member,
        isLeader: member.id === id,
      }))
      main.setStatus({ members, cluster: { ...state.status.cluster, leaderId: id } })
      return ok(null)
    },
    'devices/vote': () => ok(null),
    'devices/voters': ({ most }) => {
      main.setStatus({ voting: { ...state.status.voting, most } })
      return ok(null)
    },
    'status/dismiss': (notice) => {
      main.setStatus({ [notice]: null })
      return null
    },
    'pairing/get': () => state.pairing,
    'pairing/open': () => {
      const expiresAt = new Date(Date.now() + 120_000).toISOString()
      main.setPairing({ state: 'waiting', code: '481906', expiresAt, address: '127.0.0.1:47110' })
      return ok(state.pairing)
    },
    'pairing/host': () => ok(state.pairing),
    'pairing/answer': () => state.pairing,
    'pairing/close': () => {
      main.setPairing(closedPairing)
      return state.pairing
    },
  }
}

const chosenFiles = new WeakMap<FakeMain, Calls['imports/add']['params']['parts']>()

function importAll(main: FakeMain, files: Calls['files/import']['params']['files']) {
  const refused: { path: string; reason: string }[] = []
  const created: string[] = []
  for (const { path, bytes } of files) {
    if (/\.md$/.test(path)) {
      const id = main.notes.add({ body: Buffer.from(bytes, 'base64').toString('utf8') })
      const note = main.notes.all.get(id)
      if (note !== undefined) main.notes.touched(note)
      created.push(path)
    } else {
      refused.push({ path, reason: 'not Markdown' })
    }
  }
  const filed = { created, changed: [], unchanged: [], attached: [] }
  return { imported: created.length, unchanged: 0, refused, files: filed }
}

const noVersion = fail<CallError>({ kind: 'not-found', message: 'There is no such version.' })
