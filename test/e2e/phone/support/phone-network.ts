import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect, type Server } from 'node:net'
import { type Lan, makeLan } from '../../../lan/namespaces.ts'
import { TcpProxy } from '../../../support/tcp-proxy.ts'

/** What the host's name resolves to in the phone's namespace. */
export const namedAddress = '127.0.0.2'

/** Opens a port, and hands it to the parent process. */
const listenAndHandOver = `
  const server = require('node:net').createServer()
  server.listen(Number(process.argv[2]), process.argv[1], () => process.send('', server, () => process.exit()))`

/** A network namespace for browsers, from which nothing can be reached but what `open` lets in. */
export class PhoneNetwork {
  readonly #lan: Lan = makeLan(1)
  readonly namespace = this.#lan.nameOf(1)

  constructor() {
    // An IPv6 address comes a second late, and Chromium then ends all its requests.
    this.#lan.cable(1, false)
    this.#lan.ip(1, 'link', 'set', 'eth0', 'addrgenmode', 'none')
    this.#lan.cable(1, true)
  }

  /** Joins this address in the namespace to the same port on the test's loopback. The bytes pass unchanged, TLS included. */
  async open(address: string, port: number): Promise<Route> {
    const command = [process.execPath, '-e', listenAndHandOver, address, String(port)]
    const child = spawn('ip', ['netns', 'exec', this.namespace, ...command], {
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    })
    const [, server] = (await once(child, 'message')) as [string, Server]
    const line = await TcpProxy.to(port)
    server.on('connection', (near) => {
      const far = connect(line.port, '127.0.0.1')
      for (const [one, other] of [
        [near, far],
        [far, near],
      ] as const) {
        one.setNoDelay(true).pipe(other)
        one.on('error', () => undefined).on('close', () => other.destroy())
      }
    })
    return {
      line,
      close: async () => {
        server.close()
        await line.close()
      },
    }
  }

  remove(): void {
    this.#lan.remove()
  }
}

export interface Route {
  /** Cuts or stalls it. */
  readonly line: TcpProxy
  close(): Promise<void>
}
