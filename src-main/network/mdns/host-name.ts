/** Answers for the name under which phones reach this device. bonjour-service cannot: it never answers by unicast. */
import { createSocket, type RemoteInfo, type Socket, type SocketOptions } from 'node:dgram'
import { BlockList, isIPv4 } from 'node:net'
import { type Answer, AUTHORITATIVE_ANSWER, decode, encode, type Question } from 'dns-packet'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { isLinkLocal } from '../transport/address.ts'
import { packetBudget, questionsMax } from './multicast-guard.ts'

/** An address of this machine. */
interface Network {
  readonly address: string
  /** How many bits of the address name the network. */
  readonly prefix: number
  /** The interface, as a link-local IPv6 address names it. */
  readonly zone: string
}

export interface HostNameOptions {
  readonly name: string
  /** The addresses that the name stands for now. */
  readonly networks: () => readonly Network[]
  readonly clock: Clock
  readonly log: Log
  readonly openSocket?: (options: SocketOptions) => Socket
}

const mdnsPort = 5353
const groups = { udp4: '224.0.0.251', udp6: 'ff02::fb' } as const
type Family = keyof typeof groups

/** RFC 6762 §10, and §6.7 for simple resolvers. */
const ttlSeconds = 120
const legacyTtlSeconds = 10
/** RFC 6762 §6. */
export const multicastGapMs = 1_000
/** The sockets are reopened at this interval, to join the group on new interfaces. */
export const reopenMs = 20_000
/** Class IN with the bit that asks for a unicast response (RFC 6762 §5.4), as dns-packet names it. */
const unicastClass: string = 'UNKNOWN_32769'

export function answerHostName(options: HostNameOptions): { close(): Promise<void> } {
  const open = () => [listen('udp4', options), listen('udp6', options)]
  const close = (sockets: readonly Socket[]) =>
    Promise.all(sockets.map((socket) => new Promise<void>((done) => socket.close(done))))
  let sockets = open()
  const stop = options.clock.every(reopenMs, () => {
    const before = sockets
    sockets = open()
    void close(before)
  })
  return {
    close: async () => {
      stop()
      await close(sockets.splice(0))
    },
  }
}

function listen(family: Family, options: HostNameOptions): Socket {
  const { name, networks, clock, log, openSocket = createSocket } = options
  const socket = openSocket({ type: family, reuseAddr: true, ipv6Only: family === 'udp6' })
  const logFailure = (error: unknown) => log.debug(`net: name for phones: ${String(error)}`)
  /** Neither an interface that has gone nor a malformed packet may end the process. */
  const attempt = (step: () => void): void => {
    try {
      step()
    } catch (error) {
      logFailure(error)
    }
  }
  const interfaceOf = ({ address, zone }: Network) => (family === 'udp4' ? address : `::%${zone}`)
  const multicastAt = new Map<string, number>()

  const respond = (bytes: Buffer, from: RemoteInfo): void => {
    const { id, type, questions: all = [] } = decode(bytes)
    const questions = all.filter((each) => each.name.toLowerCase() === name).slice(0, questionsMax)
    if (type !== 'query' || questions.length === 0) return
    const local = networks()
    const link = local.find((network) => isNeighbor(from.address, network))
    if (link === undefined) return
    const addresses = local
      .filter(({ zone, address }) => zone === link.zone && !isLinkLocal(address))
      .map(({ address }) => address)
    if (addresses.length === 0) return
    // Android asks from another port, and hears only a conventional response (RFC 6762 §6.7).
    if (from.port !== mdnsPort) {
      return socket.send(legacyResponse(id, questions, addresses), from.port, from.address)
    }
    const response = fullResponse(name, addresses)
    if (questions.every((each) => each.class === unicastClass)) {
      return socket.send(response, from.port, from.address)
    }
    if (clock.now() < (multicastAt.get(link.zone) ?? -multicastGapMs) + multicastGapMs) return
    multicastAt.set(link.zone, clock.now())
    socket.setMulticastInterface(interfaceOf(link))
    socket.send(response, mdnsPort, groups[family])
  }

  const allows = packetBudget(clock)
  socket.on('error', logFailure)
  socket.on('message', (bytes, from) => allows(bytes.length) && attempt(() => respond(bytes, from)))
  socket.bind(mdnsPort, () => {
    attempt(() => {
      socket.setTTL(255) // RFC 6762 §11
      socket.setMulticastTTL(255)
    })
    const usable = networks().filter(({ address }) => family === 'udp6' || isIPv4(address))
    for (const each of new Set(usable.map(interfaceOf)))
      attempt(() => socket.addMembership(groups[family], each))
  })
  return socket
}

/** Only a machine on one of our links gets an answer (RFC 6762 §5.5). */
function isNeighbor(sender: string, { address, prefix, zone }: Network): boolean {
  if (isLinkLocal(sender)) return sender.endsWith(`%${zone}`)
  if (isIPv4(sender) !== isIPv4(address)) return false
  const family = isIPv4(address) ? 'ipv4' : 'ipv6'
  const subnet = new BlockList()
  subnet.addSubnet(address, prefix, family)
  return subnet.check(sender, family)
}

function typeOf(address: string): 'A' | 'AAAA' {
  return isIPv4(address) ? 'A' : 'AAAA'
}

/** Without an answer if there is no address of that type, so that the resolver does not wait for one. */
function legacyResponse(
  id: number | undefined,
  asked: readonly Question[],
  addresses: readonly string[],
): Buffer {
  const questions = asked.slice(0, 1).map(({ name, type }) => ({ name, type }))
  const answers = questions.flatMap(({ name, type }) =>
    addresses
      .filter((address) => [typeOf(address), 'ANY'].includes(type))
      .map((data): Answer => ({ name, type: typeOf(data), ttl: legacyTtlSeconds, data })),
  )
  return encode({ type: 'response', id, flags: AUTHORITATIVE_ANSWER, questions, answers })
}

/** All addresses whatever was asked (RFC 6762 §6.2), and a record that says that there are no other types (§6.1). */
function fullResponse(name: string, addresses: readonly string[]): Buffer {
  const record = { name, ttl: ttlSeconds, flush: true }
  const answers = addresses.map((data): Answer => ({ ...record, type: typeOf(data), data }))
  const rrtypes = [...new Set(addresses.map(typeOf))]
  const additionals: Answer[] = [{ ...record, type: 'NSEC', data: { nextDomain: name, rrtypes } }]
  return encode({ type: 'response', flags: AUTHORITATIVE_ANSWER, answers, additionals })
}
