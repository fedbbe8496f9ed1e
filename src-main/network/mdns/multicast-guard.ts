/**
 * Bounds the work that other machines can cause with multicast DNS. bonjour-service 1.4.4 sets no limit on what it takes from a
 * packet, and its work grows faster than the packet: unguarded, it held up the whole process.
 */
import type { Clock } from '../../../src-shared/basics/clock.ts'

/** RFC 6762 §17 allows no larger packet. */
export const packetBytesMax = 9_000
/** Per socket. Packets beyond it are dropped unread. */
export const bytesPerSecondMax = 64 * 1024
/** Of one packet. A device answers for itself, and a repeater for a whole group at most. */
export const pointersMax = 32
export const recordsMax = 160
export const questionsMax = 32

export interface DnsRecord {
  readonly type: string
  readonly name: string
  readonly data?: unknown
}

export interface DnsPacket {
  readonly questions?: readonly DnsRecord[]
  readonly answers?: readonly DnsRecord[]
  readonly additionals?: readonly DnsRecord[]
}

/** Returns the test whether a packet of so many bytes may be decoded now. */
export function packetBudget(clock: Pick<Clock, 'now'>): (bytes: number) => boolean {
  let second = 0
  let spent = 0
  return (bytes) => {
    const now = Math.floor(clock.now() / 1_000)
    if (now !== second) {
      second = now
      spent = 0
    }
    if (bytes > packetBytesMax || spent + bytes > bytesPerSecondMax) return false
    spent += bytes
    return true
  }
}

/** What the library gets of a packet: each question once, and the records that can describe `service`, within the limits. */
export function trimPacket(packet: DnsPacket, service: string): Required<DnsPacket> {
  const { questions = [], answers = [], additionals = [] } = packet
  const uniqueQuestions = new Map(
    questions.map(lowerCaseNames).map((each) => [`${each.type} ${each.name}`, each]),
  )
  const isOurs = ({ name }: DnsRecord) => name.endsWith(service)
  const others = [...uniqueQuestions.values()].filter((each) => !isOurs(each))
  const records = [...answers, ...additionals].map(lowerCaseNames)
  const pointers = records.filter(({ type, name }) => type === 'PTR' && name === service)
  const details = records.filter((each) => ['SRV', 'TXT'].includes(each.type) && isOurs(each))
  const addresses = records.filter(({ type }) => type === 'A' || type === 'AAAA')
  return {
    questions: [...[...uniqueQuestions.values()].filter(isOurs), ...others].slice(0, questionsMax),
    answers: [...pointers.slice(0, pointersMax), ...details, ...addresses].slice(0, recordsMax),
    additionals: [],
  }
}

/** DNS names are equal whatever their case (RFC 4343). */
function lowerCaseNames(record: DnsRecord): DnsRecord {
  const { type, name, data } = record
  const lower = { ...record, name: name.toLowerCase() }
  if (type === 'PTR' && typeof data === 'string') return { ...lower, data: data.toLowerCase() }
  if (type !== 'SRV' || data === undefined) return lower
  const service = data as { readonly target: string }
  return { ...lower, data: { ...service, target: service.target.toLowerCase() } }
}
