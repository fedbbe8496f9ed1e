/**
 * fuzzer.ts ADDRESS SEED COUNT: sends COUNT multicast packets: nearly valid, truncated, bit-flipped and spliced responses, and
 * random bytes. Prints a line when all were sent, and ends.
 */
import { createSocket } from 'node:dgram'
import { setTimeout as wait } from 'node:timers/promises'
import { seededRandom } from '../support/seeded-random.ts'
import { encodeAnswers, pointer, serviceOf } from './dns-packet.ts'

const [address = '', seed = '1', count = '1000'] = process.argv.slice(2)
const random = seededRandom(Number(seed))
const socket = createSocket({ type: 'udp4', reuseAddr: true })
await new Promise<void>((settle) => socket.bind(5353, '0.0.0.0', settle))
socket.setMulticastInterface(address)

function right(): Uint8Array {
  const instance = Buffer.from(random.bytes(8)).toString('hex')
  const service = serviceOf(instance, { address, port: random.below(65_536), ttl: random.below(9) })
  return encodeAnswers(random.below(4) === 0 ? [pointer(instance, 0)] : service)
}

/** One record with arbitrary content, under the name of our service or under none. */
function odd(): Uint8Array {
  const name = ['_quire._tcp.local', 'x.local', '', '_services._dns-sd._udp.local'][random.below(4)]
  const types = [1, 12, 16, 28, 33, 41, 47, 255, random.below(65_536)]
  const type = types[random.below(types.length)] ?? 1
  const data = random.bytes(random.below(40))
  return encodeAnswers([{ name: name ?? '', type, ttl: random.below(120), data }])
}

function spoilt(packet: Uint8Array): Uint8Array {
  const bytes = Uint8Array.from(packet)
  switch (random.below(4)) {
    case 0:
      return bytes.subarray(0, random.below(bytes.length))
    case 1:
      for (let at = 0; at < 3; at++) bytes[random.below(bytes.length)] = random.below(256)
      return bytes
    case 2: {
      const from = random.below(bytes.length)
      return Uint8Array.from([
        ...bytes.subarray(0, from),
        ...random.bytes(9),
        ...bytes.subarray(from),
      ])
    }
    default:
      // A name that points at itself, or behind the end.
      bytes[12 + random.below(8)] = 0xc0 | random.below(64)
      return bytes
  }
}

const makers = [
  right,
  odd,
  () => spoilt(right()),
  () => spoilt(odd()),
  () => random.bytes(random.below(1_200)),
]
for (let at = 0; at < Number(count); at++) {
  const packet = makers[random.below(makers.length)]?.() ?? right()
  await new Promise<void>((settle) => socket.send(packet, 5353, '224.0.0.251', () => settle()))
  if (at % 500 === 0) await wait(20)
}
process.stdout.write(`${JSON.stringify({ seed, count })}\n`)
socket.close()
