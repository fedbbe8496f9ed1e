import { expect, test } from 'vitest'
import { beatMs, silenceMsMax } from '../../../src-renderer/bridge/process-check.ts'
import {
  CallProblem,
  firstRetryMs,
  LostConnection,
  retryMsMax,
  type SocketLike,
  type SocketPorts,
  socketBridge,
} from '../../../src-renderer/bridge/socket-bridge.ts'

/** The four doors, owned by the test: sockets that it opens and closes, and a clock that stands still. */
class World implements SocketPorts {
  readonly sockets: FakeSocket[] = []
  readonly waiting: { ms: number; call: () => void }[] = []
  time = 0
  taken: 'yes' | 'no' | 'silent' = 'silent'

  connect(token: string): SocketLike {
    const socket = new FakeSocket(token)
    this.sockets.push(socket)
    return socket
  }
  async acceptsToken() {
    return this.taken
  }
  after(ms: number, call: () => void) {
    const timer = { ms, call }
    this.waiting.push(timer)
    return () => {
      const at = this.waiting.indexOf(timer)
      if (at >= 0) this.waiting.splice(at, 1)
    }
  }
  now() {
    return this.time
  }
  /** The timer that is due next fires, `late` ms after its time. */
  pass(late = 0): void {
    const [timer] = this.waiting.splice(0, 1)
    this.time += (timer?.ms ?? 0) + late
    timer?.call()
  }
  random() {
    return 1
  }
  get last(): FakeSocket {
    return this.sockets.at(-1)!
  }
  /** The last socket opens, and the device says who it is. */
  async visit(install = 'laptop'): Promise<void> {
    this.last.onopen?.()
    const hello = this.last.sent.shift()
    expect(hello?.call).toBe('status/alive')
    this.last.receive({ id: hello?.id, answer: { install } })
    await turn()
  }
  /** Closes the last socket and runs the retry that follows; the answer is its delay. */
  async fail(): Promise<number> {
    this.last.onclose?.()
    await turn()
    const [timer] = this.waiting.splice(0)
    timer?.call()
    return timer?.ms ?? -1
  }
}

class FakeSocket implements SocketLike {
  readonly sent: { id: number; call: string; ask: unknown }[] = []
  readonly token: string
  onopen: (() => void) | null = null
  onmessage: ((event: { readonly data: unknown }) => void) | null = null
  onclose: (() => void) | null = null
  constructor(token: string) {
    this.token = token
  }
  send(data: string) {
    this.sent.push(JSON.parse(data))
  }
  close() {}
  receive(frame: unknown) {
    this.onmessage?.({ data: JSON.stringify(frame) })
  }
}

const turn = () => new Promise((resolve) => setImmediate(resolve))

async function opened(world = new World()) {
  const bridge = socketBridge('a-token', world)
  await world.visit()
  return { world, bridge }
}

test('responses are matched to their calls in any order', async () => {
  const { world, bridge } = await opened()
  const first = bridge.call('notes/close', { id: 'a' })
  const second = bridge.call('notes/list', null)
  const [one, two] = world.last.sent
  expect(world.last.sent.map(({ call }) => call)).toEqual(['notes/close', 'notes/list'])
  world.last.receive({ id: two?.id, answer: [] })
  world.last.receive({ id: one?.id, answer: null })
  expect(await first).toBe(null)
  expect(await second).toEqual([])
})

test('a call before the first connection waits for it, and fails if that does', async () => {
  const world = new World()
  const other = new World()
  const [early, lost] = [world, other].map((each) =>
    socketBridge('a-token', each).call('notes/list', null),
  )
  await world.visit()
  world.last.receive({ id: world.last.sent[0]?.id, answer: [] })
  expect(await early).toEqual([])
  other.last.onclose?.()
  await expect(lost).rejects.toBeInstanceOf(LostConnection)
})

test('an error response rejects its call, with its kind', async () => {
  const { world, bridge } = await opened()
  const call = bridge.call('notes/list', null)
  world.last.receive({ id: world.last.sent[0]?.id, problem: { kind: 'malformed', message: 'no' } })
  await expect(call).rejects.toMatchObject({ kind: 'malformed', message: 'no' })
  await expect(call).rejects.toBeInstanceOf(CallProblem)
})

test('events reach their subscribers, and unknown events are ignored', async () => {
  const { world, bridge } = await opened()
  const received: unknown[] = []
  const stop = bridge.subscribe('notes', (event) => received.push(event))
  world.last.receive({ hear: 'notes', event: { changed: [], gone: ['a'] } })
  world.last.receive({ hear: 'something-new', event: 1 })
  stop()
  world.last.receive({ hear: 'notes', event: { changed: [], gone: ['b'] } })
  expect(received).toEqual([{ changed: [], gone: ['a'] }])
})

test('a call in flight when the connection is lost rejects, and so does one made meanwhile', async () => {
  const { world, bridge } = await opened()
  const call = bridge.call('notes/list', null)
  world.last.onclose?.()
  await expect(call).rejects.toBeInstanceOf(LostConnection)
  await expect(bridge.call('notes/list', null)).rejects.toBeInstanceOf(LostConnection)
  expect(bridge.connection.get()).toEqual({ kind: 'lost', attempt: 1 })
})

test('the reconnect delay doubles up to its limit and resets after a connection', async () => {
  const { world } = await opened()
  const waits: number[] = []
  for (let at = 0; at < 8; at += 1) waits.push(await world.fail())
  expect(waits.slice(0, 3)).toEqual([firstRetryMs, firstRetryMs * 2, firstRetryMs * 4])
  expect(waits.at(-1)).toBe(retryMsMax)
  await world.visit()
  expect(await world.fail()).toBe(firstRetryMs)
})

test('each connection gets a new number, so that subscribers reload', async () => {
  const { world, bridge } = await opened()
  expect(bridge.connection.get()).toEqual({ kind: 'open', visit: 1 })
  await world.fail()
  await world.visit()
  expect(bridge.connection.get()).toEqual({ kind: 'open', visit: 2 })
})

test('a token that is rejected locks the page until another one is given', async () => {
  const world = new World()
  const bridge = socketBridge('old', world)
  world.taken = 'no'
  await world.fail()
  expect(bridge.connection.get()).toEqual({ kind: 'locked' })
  bridge.unlock('new')
  expect(world.last.token).toBe('new')
  await world.visit()
  expect(bridge.connection.get().kind).toBe('open')
})

test('no connection is attempted without a token', () => {
  const world = new World()
  const bridge = socketBridge(null, world)
  expect(bridge.connection.get()).toEqual({ kind: 'locked' })
  expect(world.sockets).toEqual([])
})

test('an abandoned socket cannot close its replacement', async () => {
  const { world, bridge } = await opened()
  const old = world.last
  await world.fail()
  await world.visit()
  old.onclose?.()
  await turn()
  expect(bridge.connection.get()).toEqual({ kind: 'open', visit: 2 })
})

test('a process that hangs keeps its socket open, and is noticed within three seconds', async () => {
  const { world, bridge } = await opened()
  expect(beatMs + silenceMsMax).toBeLessThan(3_000)
  world.pass()
  const [beat] = world.last.sent
  expect(beat?.call).toBe('status/alive')
  world.last.receive({ id: beat?.id, answer: null })
  await turn()
  const push = bridge.call('notes/list', null)
  world.pass()
  world.pass()
  expect(bridge.connection.get().kind).toBe('lost')
  await expect(bridge.call('notes/list', null)).rejects.toBeInstanceOf(LostConnection)
  // It goes on: what was asked before is answered through the same socket, in its order.
  const [, request, second] = world.last.sent
  world.last.receive({ id: request?.id, answer: [] })
  world.last.receive({ id: second?.id, answer: null })
  expect(await push).toEqual([])
  await turn()
  expect(bridge.connection.get()).toEqual({ kind: 'open', visit: 2 })
  expect(world.sockets).toHaveLength(1)
})

test('a page that was suspended lets queued responses arrive before timing out', async () => {
  const { world, bridge } = await opened()
  world.pass()
  world.pass(3_600_000)
  expect(bridge.connection.get().kind).toBe('open')
  world.last.receive({ id: world.last.sent[0]?.id, answer: null })
  await turn()
  expect(bridge.connection.get()).toEqual({ kind: 'open', visit: 1 })
})

test('nothing is sent to a different device at the same address', async () => {
  const { world, bridge } = await opened()
  await world.fail()
  await world.visit('desktop')
  expect(bridge.connection.get()).toEqual({ kind: 'elsewhere' })
  await expect(bridge.call('notes/list', null)).rejects.toBeInstanceOf(LostConnection)
  expect(world.last.sent).toEqual([])
})

test('events from a different device at the same address are ignored, also before it identifies itself', async () => {
  const { world, bridge } = await opened()
  const received: unknown[] = []
  bridge.subscribe('status', (status) => received.push(status))
  await world.fail()
  world.last.onopen?.()
  world.last.receive({ hear: 'status', event: 'of a stranger' })
  await world.visit('desktop')
  world.last.receive({ hear: 'status', event: 'of a stranger' })
  expect(received).toEqual([])
})
