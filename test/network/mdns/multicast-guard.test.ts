import { expect, test } from 'vitest'
import {
  bytesPerSecondMax,
  packetBudget,
  packetBytesMax,
  pointersMax,
  questionsMax,
  recordsMax,
  trimPacket,
} from '../../../src-main/network/mdns/multicast-guard.ts'
import { ManualClock } from '../transport/manual-clock.ts'

const service = '_quire._tcp.local'

function recordsOf(instance: string, of = service) {
  const name = `${instance}.${of}`
  const target = `${instance}.local`
  return [
    { type: 'PTR', name: of, data: name },
    { type: 'SRV', name, data: { port: 4711, target } },
    { type: 'TXT', name, data: [] },
    { type: 'A', name: target, data: '192.0.2.7' },
  ]
}

const many = <T>(length: number, make: (at: number) => T) =>
  Array.from({ length }, (_, at) => make(at))

test('the filter passes a device’s records in any letter case and drops a printer’s', () => {
  const printer = recordsOf('printer', '_ipp._tcp.local').slice(0, 3)
  const packet = { answers: printer, additionals: recordsOf('Ab12', '_Quire._tcp.local') }
  expect(trimPacket(packet, service).answers).toEqual(recordsOf('ab12'))
})

test('a packet gives `pointersMax` devices and `recordsMax` records at most', () => {
  const retained = (devices: number) =>
    trimPacket({ answers: many(devices, (at) => recordsOf(`d${at}`)).flat() }, service).answers
  expect(retained(pointersMax)).toHaveLength(4 * pointersMax)
  expect(retained(pointersMax + 1).filter(({ type }) => type === 'PTR')).toHaveLength(pointersMax)
  expect(retained(2 * pointersMax)).toHaveLength(recordsMax)
})

test('questions are deduplicated and capped at `questionsMax`, keeping ours', () => {
  const ours = { type: 'PTR', name: service }
  const others = many(questionsMax, (at) => ({ type: 'PTR', name: `_s${at}._tcp.local` }))
  const { questions } = trimPacket({ questions: [...others, ours, ours] }, service)
  expect(questions).toEqual([ours, ...others.slice(0, -1)])
})

test('traffic is limited by `packetBytesMax` and `bytesPerSecondMax`', () => {
  const clock = new ManualClock()
  const allows = packetBudget(clock)
  expect([allows(packetBytesMax + 1), allows(packetBytesMax)]).toEqual([false, true])
  expect(many(bytesPerSecondMax - packetBytesMax, () => allows(1))).not.toContain(false)
  expect(allows(1)).toBe(false)
  clock.advance(1_000)
  expect(allows(1)).toBe(true)
})
