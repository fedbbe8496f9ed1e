/** A link of limited bandwidth between two devices on loopback. All their connections share its two queues, as on a real one. */
import { once } from 'node:events'
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net'

export interface SlowLink {
  /** For each of the two ports, the one that leads to it over the link. */
  readonly detours: ReadonlyMap<number, number>
  close(): void
}

/** Each way. */
const latencyMs = 1

export async function slowLink(ports: readonly number[], megabits: number): Promise<SlowLink> {
  const queues = ports.map(() => queueOf((megabits * 1_000) / 8))
  const servers = ports.map((port, at) =>
    createServer({ noDelay: true }, (near) => {
      const far = createConnection({ host: '127.0.0.1', port, noDelay: true })
      carry(near, far, queues[at])
      carry(far, near, queues[1 - at])
    }).listen(0, '127.0.0.1'),
  )
  await Promise.all(servers.map((server) => once(server, 'listening')))
  return {
    detours: new Map(ports.map((port, at) => [port, (servers[at].address() as AddressInfo).port])),
    close: () => {
      for (const server of servers) server.close()
    },
  }
}

type Queue = (bytes: number, deliver: () => void) => void

function queueOf(bytesPerMs: number): Queue {
  const waiting: { readonly dueAt: number; deliver(): void }[] = []
  let freeAt = 0
  const deliverDue = (): void => {
    while (waiting.length > 0 && waiting[0].dueAt <= performance.now()) waiting.shift()?.deliver()
    if (waiting.length > 0) setTimeout(deliverDue, 1)
  }
  return (bytes, deliver) => {
    freeAt = Math.max(freeAt, performance.now()) + bytes / bytesPerMs
    if (waiting.push({ dueAt: freeAt + latencyMs, deliver }) === 1) deliverDue()
  }
}

function carry(from: Socket, to: Socket, queue: Queue): void {
  from.on('data', (bytes) => queue(bytes.length, () => to.write(bytes)))
  from.on('error', () => undefined) // its close follows
  from.on('close', () => queue(0, () => to.end()))
}
