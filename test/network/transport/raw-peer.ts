import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { connect as connectSecurely } from 'node:tls'
import { WebSocket } from 'ws'
import {
  decodeFrame,
  encodeFrame,
  type PeerFrame,
} from '../../../src-main/network/transport/frame.ts'
import { memberProtocol } from '../../../src-main/network/transport/upgrade.ts'
import { credentialFor } from './examples.ts'

/** Whose key a raw caller shows when the test does not say: a member that every scene knows. */
const usual = '2'

function keyOf(id: string) {
  const { keyPem: key, certificatePem: cert } = credentialFor(id)
  return { key, cert, rejectUnauthorized: false }
}

/** A WebSocket peer that sends whatever the test wants, valid or not. */
export class RawPeer {
  readonly socket: WebSocket
  readonly received: PeerFrame[] = []
  closed: number | null = null

  constructor(socket: WebSocket) {
    this.socket = socket
    socket.on('message', (data) => {
      const decoded = decodeFrame(data as Buffer)
      if (decoded.ok) this.received.push(decoded.value)
    })
    socket.on('close', (code) => {
      this.closed = code
    })
    socket.on('error', () => undefined)
  }

  send(frame: PeerFrame): void {
    this.socket.send(encodeFrame(frame))
  }
}

export async function rawPeer(
  address: string,
  options: object = {},
  protocol: string = memberProtocol,
  id: string = usual,
): Promise<RawPeer> {
  const socket = new WebSocket(`wss://${address}/`, protocol, {
    ...keyOf(id),
    perMessageDeflate: false,
    ...options,
  })
  const peer = new RawPeer(socket)
  await once(socket, 'open')
  return peer
}

/** The status with which an upgrade is answered; null: the socket is closed without one. */
export async function upgradeStatus(
  address: string,
  headers: Readonly<Record<string, string | undefined>>,
  id: string = usual,
): Promise<number | null> {
  const lines = {
    Host: address,
    Connection: 'Upgrade',
    Upgrade: 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': 'AAAAAAAAAAAAAAAAAAAAAA==',
    'Sec-WebSocket-Protocol': memberProtocol,
    ...headers,
  }
  const request = Object.entries(lines)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${value}\r\n`)
    .join('')
  const response = await rawExchange(address, `GET / HTTP/1.1\r\n${request}\r\n`, id)
  const status = /^HTTP\/1\.1 ([0-9]{3}) /.exec(response)
  return status === null ? null : Number(status[1])
}

/** Sends bytes and returns the first that come back, or nothing if the socket is closed. */
export async function rawExchange(
  address: string,
  text: string,
  id: string = usual,
): Promise<string> {
  const socket = connectSecurely({ ...splitAddress(address), ...keyOf(id) })
  socket.on('error', () => undefined)
  socket.write(text)
  const response = await new Promise<string>((settle) => {
    socket.once('data', (data) => settle(data.toString('latin1')))
    socket.once('close', () => settle(''))
  })
  socket.destroy()
  return response
}

function splitAddress(address: string): { host: string; port: number } {
  const [host = '', port] = address.split(':')
  return { host, port: Number(port) }
}

/** Connects and completes the TLS handshake with a member's key, and nothing more. */
export async function rawSecure(address: string, id: string = usual): Promise<Socket> {
  const socket = connectSecurely({ ...splitAddress(address), ...keyOf(id) })
  socket.on('error', () => undefined)
  await once(socket, 'secureConnect')
  return socket
}

/** Opens a TCP connection, and sends nothing. */
export async function rawSocket(address: string): Promise<Socket> {
  const socket = connect(splitAddress(address))
  socket.on('error', () => undefined)
  await once(socket, 'connect')
  return socket
}
