import { createSocket, type Socket } from 'node:dgram'
import { isIPv4, isIPv6 } from 'node:net'
import { Bonjour, type Browser, type Service } from 'bonjour-service'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type {
  Advertised,
  Multicast,
  MulticastFailure,
  MulticastSession,
  Seen,
} from './multicast.ts'
import { type DnsPacket, type DnsRecord, packetBudget, trimPacket } from './multicast-guard.ts'

/** RFC 6763 §7: one name for the protocol, at most 15 characters. */
const serviceType = 'quire'
/** Limits the responses handled per query, against a flood of forged ones. */
const seenPerQuestionMax = 256

export interface NetworkInterface {
  readonly name: string
  /** The interface's zone id in link-local IPv6 addresses. */
  readonly zone: string
  readonly addresses: readonly string[]
}

/**
 * Multicast DNS through bonjour-service. By default the library uses only the interface of the default route, which with a VPN
 * is the tunnel. So we create one instance per interface and address family. The library also caches a service for eight hours
 * and misses address changes. So every query uses a new browser, and the caller replaces its session when the networks change.
 */
export function bonjourMulticast(
  interfaces: () => readonly NetworkInterface[],
  clock: Clock,
): Multicast {
  return {
    open: (failed) => {
      const sessions = interfaces().flatMap((networkInterface) =>
        socketsOn(networkInterface).map((options) =>
          session(instanceOn(networkInterface, guardSocket(options, clock), failed)),
        ),
      )
      return {
        advertise: (service) => {
          for (const each of sessions) each.advertise(service)
        },
        browse: (handlers) => {
          for (const each of sessions) each.browse(handlers)
        },
        close: async (goodbye) => {
          await Promise.all(sessions.map((each) => each.close(goodbye)))
        },
      }
    },
  }
}

type SocketOptions = { readonly socket: Socket } & Record<string, unknown>

/** One for IPv4 and one for IPv6, where the interface has such an address. */
function socketsOn({ zone, addresses }: NetworkInterface): readonly SocketOptions[] {
  const four = addresses.find(isIPv4)
  const sockets: SocketOptions[] = []
  if (four !== undefined) {
    // Wildcard bind: on Linux a socket bound to one address receives no multicast.
    const socket = createSocket({ type: 'udp4', reuseAddr: true })
    sockets.push({ interface: four, bind: '0.0.0.0', socket })
  }
  if (addresses.some(isIPv6)) {
    // The library's default socket would receive IPv4 packets as well.
    const socket = createSocket({ type: 'udp6', reuseAddr: true, ipv6Only: true })
    sockets.push({ type: 'udp6', ip: 'ff02::fb', interface: `::%${zone}`, bind: '::', socket })
  }
  return sockets
}

/** Drops packets beyond the budget before the library decodes them, and those that it throws on. */
function guardSocket(options: SocketOptions, clock: Clock): object {
  const { socket } = options
  const allows = packetBudget(clock)
  const emit = socket.emit.bind(socket) as (event: string, ...args: unknown[]) => boolean
  socket.emit = (event: string, ...args: unknown[]) => {
    if (event !== 'message') return emit(event, ...args)
    try {
      return allows((args[0] as Buffer).length) && emit(event, ...args)
    } catch {
      return false // Anybody can send one, so it must not end the process.
    }
  }
  return options
}

function instanceOn(
  { name, addresses }: NetworkInterface,
  options: object,
  failed: (failure: MulticastFailure) => void,
): Bonjour {
  const onError = (error: unknown) => {
    // An error without a code comes from a malformed incoming packet and is not our failure.
    const code = error instanceof Error && 'code' in error ? error.code : undefined
    if (typeof code === 'string') failed({ on: name, code })
  }
  // Send errors are handled below.
  const bonjour = new Bonjour(options, () => undefined)
  const { mdns } = (bonjour as unknown as { server: { mdns: Mdns } }).server
  // Without listeners, socket errors would be uncaught exceptions.
  mdns.on('error', onError)
  mdns.on('warning', onError)
  // The library hands this same object to its browser and its responder next.
  mdns.on('packet', (packet) =>
    Object.assign(packet, trimPacket(packet, `_${serviceType}._tcp.local`)),
  )
  const send = mdns.send.bind(mdns)
  mdns.send = (packet, to, settled) => {
    const [address, done] = typeof to === 'function' ? [null, to] : [to, settled]
    send(onlyWith(addresses, packet), address, (error) => {
      if (error) onError(error)
      done?.(error)
    })
  }
  return bonjour
}

/** The part of multicast-dns that bonjour-service does not expose in its types. */
interface Mdns {
  on(event: 'error' | 'warning', listener: (error: Error) => void): void
  on(event: 'packet', listener: (packet: DnsPacket) => void): void
  send(packet: DnsPacket, to?: unknown, settled?: Settled): void
}

type Settled = (error?: Error | null) => void

/** The library advertises every address of the machine, but those of other interfaces are unreachable from this one. */
function onlyWith(addresses: readonly string[], packet: DnsPacket): DnsPacket {
  const isOurs = ({ type, data }: DnsRecord) =>
    (type !== 'A' && type !== 'AAAA') || addresses.includes(String(data))
  const { answers = [], additionals = [] } = packet
  return { ...packet, answers: answers.filter(isOurs), additionals: additionals.filter(isOurs) }
}

function session(bonjour: Bonjour): MulticastSession {
  let service: Service | null = null
  let browser: Browser | null = null
  return {
    advertise: (advertised) => {
      const before = service
      service = null
      if (before !== null) before.stop()
      if (advertised !== null) service = publish(bonjour, advertised)
    },
    browse: (handlers) => {
      browser?.stop()
      browser?.removeAllListeners()
      const query = bonjour.find({ type: serviceType })
      browser = query
      let received = 0
      const onService = (service: Service) => {
        received += 1
        if (received > seenPerQuestionMax) query.stop()
        else handlers.seen(readService(service))
      }
      query.on('up', onService)
      query.on('srv-update', onService)
      query.on('txt-update', onService)
      query.on('down', (service: Service) => handlers.onGoodbye(service.name))
    },
    close: (goodbye) => {
      browser?.stop()
      browser = null
      return new Promise((settle) => {
        const destroy = () => bonjour.destroy(() => settle())
        // A service that was never announced calls back at once.
        if (goodbye && service !== null) service.stop(destroy)
        else destroy()
      })
    },
  }
}

function publish(bonjour: Bonjour, { instance, port, txt }: Advertised): Service {
  return bonjour.publish({
    name: instance,
    type: serviceType,
    port,
    // Not the host name, which often contains the owner's name.
    host: `${instance}.local`,
    txt: { ...txt },
    // The name is random, so it does not collide.
    probe: false,
  })
}

function readService(service: Service): Seen {
  const raw = 'rawTxt' in service ? service.rawTxt : []
  const chunks: readonly unknown[] = Array.isArray(raw) ? raw : []
  return {
    instance: service.name,
    addresses: service.addresses ?? [],
    port: service.port,
    sender: service.referer?.address ?? '',
    txt: service.txt ?? {},
    txtBytes: chunks.reduce<number>((sum, chunk) => sum + lengthOf(chunk), 0),
  }
}

/** With its length byte. */
function lengthOf(chunk: unknown): number {
  return chunk instanceof Uint8Array ? chunk.length + 1 : Number.POSITIVE_INFINITY
}
