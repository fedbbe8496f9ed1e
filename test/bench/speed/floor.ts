/**
 * The least that Node needs for a replicated write: HTTP in, TLS to two followers, one fdatasync on each for all that waits,
 * and the answer when the leader and one follower have it. No raft, no checks, no notes.
 *
 * `floor.ts DIR PORT` is a follower, `floor.ts DIR PORT FOLLOWER FOLLOWER` the leader.
 */
import { fdatasync, openSync, writeSync } from 'node:fs'
import { createServer as httpServer } from 'node:http'
import { join } from 'node:path'
import { connect, createServer as tlsServer } from 'node:tls'
import { newCredential } from '../../../src-main/network/identity/credential.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'

const [dir = '', port = '', ...followers] = process.argv.slice(2)
const host = '127.0.0.1'

/** `durable` hears how many bytes are on the disk in all. */
function openLog(durable: (bytes: number) => void, writing?: (batch: Buffer) => void) {
  const file = openSync(join(dir, port), 'w')
  const waiting: Buffer[] = []
  let size = 0
  let isBusy = false
  const drain = (): void => {
    isBusy = waiting.length > 0
    if (!isBusy) return
    const batch = Buffer.concat(waiting.splice(0))
    writing?.(batch)
    size += writeSync(file, batch)
    fdatasync(file, () => {
      durable(size)
      drain()
    })
  }
  return (bytes: Buffer): void => {
    waiting.push(bytes)
    if (!isBusy) drain()
  }
}

function follower() {
  const { keyPem: key, certificatePem: cert } = newCredential(systemRandom)
  return tlsServer({ key, cert, noDelay: true }, (socket) => {
    socket.on(
      'data',
      openLog((bytes) => socket.write(` ${bytes}`)),
    )
  })
}

function leader() {
  const requests: { readonly end: number; answer(): void }[] = []
  const held = { here: 0, elsewhere: 0 }
  const holds = (where: keyof typeof held, bytes: number): void => {
    held[where] = Math.max(held[where], bytes)
    const committed = Math.min(held.here, held.elsewhere)
    while (requests[0] !== undefined && requests[0].end <= committed) requests.shift()?.answer()
  }
  const sockets = followers.map((other) =>
    connect({ host, port: Number(other), rejectUnauthorized: false })
      .setNoDelay()
      .on('data', (data) => holds('elsewhere', Number(String(data).split(' ').at(-1)))),
  )
  const append = openLog(
    (bytes) => holds('here', bytes),
    (batch) => {
      for (const socket of sockets) socket.write(batch)
    },
  )
  let end = 0
  return httpServer({ keepAliveTimeout: 0 }, (request, response) => {
    request.once('data', (bytes: Buffer) => {
      end += bytes.length
      requests.push({ end, answer: () => response.end('{}') })
      append(bytes)
    })
  })
}

const server = followers.length === 0 ? follower() : leader()
server.listen(Number(port), host, () => console.log('listening'))
