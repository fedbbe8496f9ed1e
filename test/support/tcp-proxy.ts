import { once } from 'node:events'
import {
  type AddressInfo,
  createConnection,
  createServer,
  type Server,
  type Socket,
} from 'node:net'

interface Pair {
  readonly near: Socket
  readonly far: Socket
}

/** The directions in which bytes are held back: to the far end, and back from it. */
export interface Stall {
  readonly there: boolean
  readonly back: boolean
}

const flowing: Stall = { there: false, back: false }

/** A proxy to a local port that can be cut, or can hold bytes back. Held bytes arrive late, and are never lost. */
export class TcpProxy {
  readonly #server: Server
  readonly #pairs = new Set<Pair>()
  #isCut = false
  #stall: Stall = flowing

  private constructor(target: number) {
    this.#server = createServer({ pauseOnConnect: true }, (near) => this.#join(near, target))
  }

  static async to(target: number): Promise<TcpProxy> {
    const proxy = new TcpProxy(target)
    proxy.#server.listen(0, '127.0.0.1')
    await once(proxy.#server, 'listening')
    return proxy
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  /** Resets what is connected, and whoever comes. */
  cut(): void {
    this.#isCut = true
    for (const { near, far } of this.#pairs) {
      near.resetAndDestroy()
      far.resetAndDestroy()
    }
  }

  /** Nobody is told: connections stay, new ones are taken. */
  stall(stall: Stall): void {
    this.#stall = stall
    for (const pair of this.#pairs) this.#turn(pair)
  }

  heal(): void {
    this.#isCut = false
    this.stall(flowing)
  }

  async close(): Promise<void> {
    this.cut()
    this.#server.close()
    await once(this.#server, 'close')
  }

  #join(near: Socket, target: number): void {
    if (this.#isCut) {
      near.on('error', () => undefined).resetAndDestroy()
      return
    }
    const far = createConnection({ host: '127.0.0.1', port: target })
    const pair: Pair = { near, far }
    this.#pairs.add(pair)
    carry(near, far, () => !this.#stall.there)
    carry(far, near, () => !this.#stall.back)
    for (const socket of [near, far]) {
      socket.setNoDelay(true)
      socket.on('error', () => undefined) // its close follows
      socket.on('close', () => {
        this.#pairs.delete(pair)
        near.destroy()
        far.destroy()
      })
    }
    this.#turn(pair)
  }

  #turn({ near, far }: Pair): void {
    if (this.#stall.there) near.pause()
    else near.resume()
    if (this.#stall.back) far.pause()
    else far.resume()
  }
}

function carry(from: Socket, to: Socket, isOpen: () => boolean): void {
  from.on('data', (bytes) => {
    if (!to.write(bytes)) from.pause()
  })
  to.on('drain', () => {
    if (isOpen()) from.resume()
  })
  from.on('end', () => to.end())
}

/** Node options that redirect a process's connections to these local ports to the mapped ports. */
export function detours(ports: ReadonlyMap<number, number>): readonly string[] {
  const source = `
    import net from 'node:net'
    const detours = new Map(${JSON.stringify([...ports])})
    const { connect } = net.Socket.prototype
    net.Socket.prototype.connect = function (...args) {
      const given = Array.isArray(args[0]) ? args[0][0] : args[0]
      const port = detours.get(Number(given?.port))
      if (port !== undefined && given.host === '127.0.0.1') given.port = port
      return connect.apply(this, args)
    }`
  return ['--import', `data:text/javascript,${encodeURIComponent(source)}`]
}

/** Ports that nobody listens on just now. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

/** A free port below the range that systems assign, so that no other test is given it while it is closed. */
export async function unassignedPort(): Promise<number> {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 10_000)
    const server = createServer().listen(port, '127.0.0.1')
    const isFree = await once(server, 'listening').then(
      () => true,
      () => false,
    )
    if (isFree) return once(server.close(), 'close').then(() => port)
  }
}
