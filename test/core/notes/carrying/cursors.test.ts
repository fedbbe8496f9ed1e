import { expect, test } from 'vitest'
import {
  carriedPresenceRequest,
  cursorsMax,
  PresenceExchange,
  presenceGapMs,
  presenceRequest,
} from '../../../../src-main/core/notes/documents/presence.ts'
import { Peers } from '../../../../src-main/network/transport/peer-requests.ts'
import { fail } from '../../../../src-shared/basics/outcome.ts'
import { turns } from '../../../app/support/desk.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'
import type { Device } from '../../../sim/carrying/device.ts'
import { blank, id, now, Stage } from './stage.ts'

const list = '# Trip\n\n- tent\n\nWe leave on Monday.\n'
const add = (lines: string) => (text: string) => `${text}${lines}`
const swap = (from: string, to: string) => (text: string) => text.replace(from, to)

/** Presence between two devices of a stage, on a link of its own that is always up. */
function linked(a: Device, b: Device, { note = id } = {}) {
  const clock = new ManualClock()
  const sent: { name: string; body: unknown }[] = []
  const ends = new Map<string, { peers: Peers; presence: PresenceExchange }>()
  for (const [device, other] of [
    [a, b],
    [b, a],
  ]) {
    const peers = new Peers({
      online: () => [other.id],
      request: async (to, name, body) => {
        sent.push({ name, body })
        const reply = await ends.get(to).peers.handleFromPeer(device.id, name, body)
        return reply.ok ? reply : fail({ kind: 'rejected', error: reply.error })
      },
    })
    const presence = new PresenceExchange({
      clock,
      peers,
      isOn: () => true,
      document: (each) => device.documents.get(each),
      changed: () => undefined,
    })
    ends.set(device.id, { peers, presence })
  }
  return {
    sent,
    ends,
    /** The device's window puts its cursor behind these words. */
    point(device: Device, words: string): void {
      const { text, version } = device.open(note)
      const at = text.indexOf(words) + words.length
      const cursors = [{ anchor: at, head: at }]
      ends.get(device.id).presence.report('window', { id: note, version, cursors })
    },
    /** The line in which the device draws the other's cursor, with a bar for it. */
    async drawnOn(device: Device): Promise<string | null> {
      const { text } = device.open(note)
      for (const { presence } of ends.values()) presence.onTextChanged(note)
      for (let round = 0; round < 3; round++) {
        clock.advance(presenceGapMs)
        await turns()
      }
      const head = ends.get(device.id).presence.present()[0]?.cursors[0]?.head
      if (head === undefined) return null
      return `${text.slice(0, head).split('\n').at(-1)}|${text.slice(head).split('\n')[0]}`
    },
  }
}

test('a cursor within carried lines is drawn there, in both directions and below new typing', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  await stage.write(a, add('Day one.\nDay two.\n'))
  await stage.write(b, swap('- tent', '- tent\n- stove\n- mats'))
  await stage.meet(a, b)
  const { point, drawnOn } = linked(a, b)
  point(a, 'Day two')
  point(b, 'Day one')
  expect([await drawnOn(b), await drawnOn(a)]).toEqual(['Day two|.', 'Day one|.'])
  await stage.write(a, swap('# Trip', '# Our trip\nby train'))
  await stage.write(b, swap('- tent', '- map\n- tent'))
  point(a, '- sto')
  expect([await drawnOn(b), await drawnOn(a)]).toEqual(['- sto|ve', 'Day one|.'])
})

test('a cursor follows its typing once that has arrived, and stays when the edits are committed', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  const { point, drawnOn, sent } = linked(a, b)
  point(a, 'Monday.\n')
  await stage.write(a, add('Day one.\nDay tw'))
  await stage.meet(a, b)
  expect(await drawnOn(b)).toBe('Day tw|')
  point(a, 'Day o')
  await stage.lead(a)
  await stage.lead(b)
  expect(await drawnOn(b)).toBe('Day o|ne.')
  expect(sent.at(-1)?.name).toBe(presenceRequest)
})

test('while the devices hold different parcels a cursor stays where it was, and a new one is not drawn', async () => {
  const { stage, a, b, home } = await Stage.withNote(list)
  home.setHasLeader(false)
  await stage.write(a, add('Day one.\nDay two.\n'))
  await stage.meet(a, b)
  const { point, drawnOn } = linked(a, b)
  point(a, 'Day two')
  expect(await drawnOn(b)).toBe('Day two|.')
  await stage.write(b, swap('- tent', '- tent\n- stove\n- mats'))
  await stage.meet(b, home)
  point(b, '- mats')
  expect([await drawnOn(b), await drawnOn(a)]).toEqual(['Day two|.', null])
  await stage.meet(a, b)
  expect([await drawnOn(b), await drawnOn(a)]).toEqual(['Day two|.', '- mats|'])
})

test('a cursor is drawn in a note that was created on the trip', async () => {
  const { stage, a, b } = await Stage.withNote(list)
  const note = '2'.repeat(32)
  await a.writes.create({ ...blank, body: 'Postcard\nDear all\n' }, now, note)
  await stage.meet(a, b)
  const { point, drawnOn } = linked(a, b, { note })
  point(a, 'Dear')
  expect(await drawnOn(b)).toBe('Dear| all')
})

test('carried presence with too many cursors or a malformed hash is rejected', async () => {
  const { a, b } = await Stage.withNote(list)
  const { peers } = linked(a, b).ends.get(a.id)
  const isTaken = async (hash: string, count: number) => {
    const carried = { hash, cursors: Array.from({ length: count }, () => [0, 0]) }
    const body = { places: [{ note: id, rev: 1, cursors: [], carried }] }
    return (await peers.handle(b.id, carriedPresenceRequest, body)).ok
  }
  expect(await isTaken('0'.repeat(16), cursorsMax)).toBe(true)
  expect(await isTaken('0'.repeat(16), cursorsMax + 1)).toBe(false)
  expect(await isTaken('0'.repeat(17), 1)).toBe(false)
})
