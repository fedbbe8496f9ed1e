import type { Duplex } from 'node:stream'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { hostHeader } from './address.ts'
import type { Address } from './address-syntax.ts'
import { connectTo } from './connect.ts'
import { handshakeMs } from './limits.ts'
import type { PeerNetworkOptions } from './network.ts'
import { bytesProtocol } from './upgrade.ts'

/** The receiving end of a pipe. The caller must close it. */
export interface PipeIn {
  /** Fills `into` with the next bytes; one call at a time. False if the pipe has ended. */
  fill(into: Uint8Array): Promise<boolean>
  close(): void
}

/** The sending end of a pipe. False if the pipe has ended. The buffer may be reused once the promise resolves. */
export type PipeOut = (bytes: Uint8Array) => Promise<boolean>

/** The response that opens a pipe. Only raw bytes follow, as requested over the link. */
const welcome = Buffer.from(
  'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: quire\r\n\r\n',
)

/**
 * Extra connections for the bytes of large files: framing and a new buffer per read cost several times as much as TLS. The
 * receiver dials, because only a dialed socket can read into one reused buffer. [N15] A pipe exists only between members that
 * have a link, at most one per direction, and ends with the link.
 */
export class Pipes {
  readonly #options: Pick<PeerNetworkOptions, 'channel' | 'clock'>
  readonly #in = new Map<DeviceId, Duplex>()
  readonly #out = new Map<DeviceId, Duplex>()
  /** Members whose pipe failed to open. No retry while the link lasts: each could cost a full handshake timeout. */
  readonly #unreached = new Set<DeviceId>()

  constructor(options: Pick<PeerNetworkOptions, 'channel' | 'clock'>) {
    this.#options = options
  }

  /** Opens a pipe from the member with this key; null if the member is unreachable at the address or refuses. */
  async from(id: DeviceId, pin: string, address: Address): Promise<PipeIn | null> {
    const { channel, clock } = this.#options
    if (this.#unreached.has(id)) return null
    this.#unreached.add(id)
    const pipe = new Filling()
    const onData = (bytes: Uint8Array) => pipe.append(bytes)
    const connected = await connectTo(channel, clock, { address, ms: handshakeMs, onData })
    if (!connected.ok) return null
    const { socket, proof } = connected.value
    pipe.begin(socket)
    replacePipe(this.#in, id, socket)
    if (proof.pin !== pin) pipe.close()
    else socket.write(requestTo(connected.value.address))
    const stopClock = clock.after(handshakeMs, () => pipe.close())
    const response = new Uint8Array(welcome.length)
    const isWelcome = (await pipe.fill(response)) && welcome.equals(response)
    stopClock()
    if (isWelcome) this.#unreached.delete(id)
    else pipe.close()
    return isWelcome ? pipe : null
  }

  accept(id: DeviceId, stream: Duplex): void {
    replacePipe(this.#out, id, stream)
    stream.resume() // otherwise the close event never fires
    stream.write(welcome)
  }

  /** Null if the member has not opened a pipe to us. */
  to(id: DeviceId): PipeOut | null {
    const stream = this.#out.get(id)
    if (stream === undefined) return null
    return (bytes) =>
      new Promise((settle) => {
        stream.write(bytes, (error) => settle(!error))
      })
  }

  /** Call when the member's last link is gone. */
  cut(id: DeviceId): void {
    this.#unreached.delete(id)
    this.#in.get(id)?.destroy()
    this.#out.get(id)?.destroy()
  }
}

/** A new pipe replaces the member's previous one. */
function replacePipe(pipes: Map<DeviceId, Duplex>, id: DeviceId, stream: Duplex): void {
  pipes.get(id)?.destroy()
  pipes.set(id, stream)
  stream.on('error', () => stream.destroy())
  stream.once('close', () => {
    if (pipes.get(id) === stream) pipes.delete(id)
  })
}

function requestTo(address: Address): string {
  const headers = [
    `Host: ${hostHeader(address)}`,
    'Connection: Upgrade',
    'Upgrade: quire',
    `Sec-WebSocket-Protocol: ${bytesProtocol}`,
  ]
  return `GET / HTTP/1.1\r\n${headers.join('\r\n')}\r\n\r\n`
}

class Filling implements PipeIn {
  #socket: Duplex | null = null
  #into: Uint8Array = new Uint8Array(0)
  #filled = 0
  #settle: (isFull: boolean) => void = () => undefined

  begin(socket: Duplex): void {
    this.#socket = socket
    socket.once('close', () => this.#settle(false))
  }

  fill(into: Uint8Array): Promise<boolean> {
    if (this.#socket?.destroyed !== false) return Promise.resolve(false)
    this.#into = into
    this.#filled = 0
    return new Promise((settle) => {
      this.#settle = settle
    })
  }

  append(bytes: Uint8Array): void {
    if (this.#filled + bytes.length > this.#into.length) return this.close() // more bytes than requested
    this.#into.set(bytes, this.#filled)
    this.#filled += bytes.length
    if (this.#filled === this.#into.length) this.#settle(true)
  }

  close(): void {
    this.#socket?.destroy()
  }
}
