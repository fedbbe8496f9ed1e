import { constants, randomBytes, type X509Certificate } from 'node:crypto'
import type { Server } from 'node:http'
import { createServer } from 'node:https'
import type { Duplex } from 'node:stream'
import { connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { type Credential, pinOf } from '../identity/credential.ts'
import type { ChannelProof, Connected, SecureChannel } from './channel.ts'
import { handshakeMs } from './limits.ts'
import { type NameResolver, systemResolver } from './name-resolver.ts'

/**
 * Mutual TLS 1.3 without a certificate authority. The handshake proves that the peer holds a key, and only the pin of that key
 * is trusted. The caller checks whether the pin belongs to a member.
 */
export function tlsChannel(
  clock: Clock,
  credential: Credential,
  resolver: NameResolver = systemResolver,
): SecureChannel {
  /** Saved at the handshake: later, Node does not always have the certificate any more. */
  const proofs = new WeakMap<Duplex, ChannelProof>()
  /** Shared, because reading the key is most of what an unanswered attempt costs. */
  let context: SecureContext | undefined
  return {
    createServer: (options) => {
      const server = createServer({
        ...options,
        ...settings(credential),
        ...checkedByPin,
        requestCert: true,
        handshakeTimeout: handshakeMs,
      })
      // Runs before the HTTP parser, so that a client without a certificate gets no response.
      server.prependListener('secureConnection', (socket: TLSSocket) => {
        const proof = proofOf(socket)
        if (proof === null) socket.destroy()
        else proofs.set(socket, proof)
      })
      return server as Server
    },
    accepted: (socket) => {
      const proof = proofs.get(socket)
      return proof === undefined ? fail('it presented no certificate') : ok(proof)
    },
    resolve: (name) => resolver.resolve(name, clock),
    connect: (...target) => {
      context ??= createSecureContext(settings(credential))
      return connectSecurely(clock, context, ...target)
    },
  }
}

/** Pins are checked by us; there is no authority that Node could ask. */
const checkedByPin = { rejectUnauthorized: false } as const

function settings({ keyPem, certificatePem }: Credential) {
  return {
    key: keyPem,
    cert: certificatePem,
    minVersion: 'TLSv1.3',
    maxVersion: 'TLSv1.3',
    // Without this Node parses all its root certificates, which takes a sixth of a start.
    ca: [] as string[],
    // A resumed session presents no certificate, and its proof may predate a change of the member table.
    secureOptions: constants.SSL_OP_NO_TICKET,
  } as const
}

/** Null: the handshake has not proven a key. Called once, right after it. */
function proofOf(socket: TLSSocket): ChannelProof | null {
  const certificate: X509Certificate | undefined = socket.getPeerX509Certificate()
  if (certificate === undefined || socket.isSessionReused()) return null
  if (socket.getProtocol() !== 'TLSv1.3') return null
  const pin = pinOf(certificate.publicKey.export({ type: 'spki', format: 'der' }))
  return {
    pin,
    // The peer can close at any moment, and then Node throws. Random bytes fit no proof.
    exported: (label, length) =>
      new Uint8Array(
        socket.destroyed
          ? randomBytes(length)
          : socket.exportKeyingMaterial(length, label, Buffer.alloc(0)),
      ),
  }
}

function connectSecurely(
  clock: Clock,
  secureContext: SecureContext,
  ...[host, port, ms, onData]: Parameters<SecureChannel['connect']>
): Promise<Outcome<Connected, string>> {
  return new Promise((settle) => {
    const socket = connect({
      secureContext,
      ...checkedByPin,
      ...(onData && readingInto(onData)),
      host,
      port,
      // Host names do not identify a peer, so they are neither sent nor verified.
      servername: '',
      checkServerIdentity: () => undefined,
    })
    socket.setNoDelay(true)
    const end = (outcome: Outcome<Connected, string>) => {
      stopClock()
      socket.off('secureConnect', onConnect)
      socket.off('error', onError)
      socket.off('close', onClose)
      if (!outcome.ok) socket.on('error', () => undefined).destroy() // already reported
      settle(outcome)
    }
    const onConnect = () => {
      const proof = proofOf(socket)
      end(proof === null ? fail('it presented no certificate') : ok({ socket, proof }))
    }
    // Prefer the error code: the message contains the full address, which must not be logged.
    const onError = (error: NodeJS.ErrnoException) => end(fail(error.code ?? 'it failed'))
    const onClose = () => end(fail('closed during the handshake'))
    const stopClock = clock.after(ms, () => end(fail('no answer in time')))
    socket.on('secureConnect', onConnect)
    socket.on('error', onError)
    socket.on('close', onClose)
  })
}

/** Largest payload of a TLS record, and so of one read. */
const recordBytesMax = 16 * 1024

/** Reuses one buffer: a new buffer per read triggers garbage collections, and each of them scans all notes. */
function readingInto(onData: (bytes: Uint8Array) => void) {
  const callback = (count: number, buffer: Uint8Array): boolean => {
    onData(buffer.subarray(0, count))
    return true
  }
  return { onread: { buffer: new Uint8Array(recordBytesMax), callback } }
}
