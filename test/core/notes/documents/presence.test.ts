import { afterEach, expect, test } from 'vitest'
import {
  cursorsMax,
  PresenceExchange,
  presenceExpireMs,
  presenceGapMs,
  presenceMovedMs,
  presenceRenewMs,
  presenceRequest,
  presentNotesMax,
} from '../../../../src-main/core/notes/documents/presence.ts'
import { openDocument } from '../../../../src-main/logic/edits/opening.ts'
import { Peers } from '../../../../src-main/network/transport/peer-requests.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { turns } from '../../../app/support/desk.ts'
import { DeskWindow } from '../../../app/support/desk-window.ts'
import { applied, Household, textOf, until, wait } from '../../../app/support/devices.ts'
import { create, Log, noteId } from '../../../logic/replicated/commands.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const caret = (at: number) => ({ anchor: at, head: at })

/** One device's presence, with a note that is open, one other member, and the clock in the test's hand. */
function scene() {
  const clock = new ManualClock()
  const log = new Log()
  log.apply(create({ body: 'one two three' }))
  const document = openDocument({ noteId, client: '1', note: log.note, pending: null, version: 7 })
  const requests: { to: string; body: unknown; answer: () => void }[] = []
  const state = { isOn: true, online: ['2'], changes: 0 }
  const peers = new Peers({
    online: () => state.online,
    request: (to, name, body) => {
      expect(name).toBe(presenceRequest)
      return new Promise((settle) => {
        requests.push({ to, body, answer: () => settle(ok(null)) })
      })
    },
  })
  const presence = new PresenceExchange({
    clock,
    peers,
    isOn: () => state.isOn,
    document: (id) => (id === noteId ? document : undefined),
    changed: () => {
      state.changes += 1
    },
  })
  const receive = (body: unknown) => peers.handle('2', presenceRequest, body)
  const here = (at: number) => ({ id: noteId, version: 7, cursors: [caret(at)] })
  const respondToAll = async () => {
    for (const { answer } of requests) answer()
    await turns()
  }
  return { clock, presence, hear: receive, requests, state, here, respondToAll }
}

const reportAt = (at: number) => ({ places: [{ note: noteId, rev: 1, cursors: [[at, at]] }] })

test('[E13] a moving cursor is sent at once, then at most ten times a second, newest only', async () => {
  const { clock, presence, requests, here, respondToAll } = scene()
  for (let at = 0; at < 5; at++) presence.report('w', here(at))
  clock.advance(0)
  expect(requests.map(({ body }) => body)).toEqual([reportAt(4)])
  await respondToAll()
  for (let at = 5; at < 9; at++) presence.report('w', here(at))
  clock.advance(presenceGapMs - 1)
  expect(requests).toHaveLength(1)
  clock.advance(1)
  expect(requests.map(({ body }) => body)).toEqual([reportAt(4), reportAt(8)])
})

test('an unresponsive member gets no updates, and the newest one once it responds', async () => {
  const { clock, presence, requests, here, respondToAll } = scene()
  presence.report('w', here(1))
  clock.advance(0)
  for (let at = 2; at < 9; at++) {
    presence.report('w', here(at))
    clock.advance(presenceGapMs)
  }
  expect(requests).toHaveLength(1)
  await respondToAll()
  clock.advance(presenceGapMs)
  expect(requests.map(({ body }) => body)).toEqual([reportAt(1), reportAt(8)])
  await respondToAll()
  clock.advance(presenceGapMs * 3)
  expect(requests).toHaveLength(2)
})

test('updates to two members that respond in turn come to an end', async () => {
  const { clock, presence, requests, state, here } = scene()
  state.online = ['2', '3']
  presence.report('w', here(1))
  clock.advance(0)
  presence.report('w', here(2))
  for (let n = 0; n < 20; n++) {
    requests[n]?.answer()
    await turns()
    clock.advance(presenceGapMs)
  }
  expect(requests.map(({ to }) => to)).toEqual(['2', '3', '2', '3'])
})

test('presence is refreshed periodically and expires without a refresh', async () => {
  const { clock, presence, hear, requests, state, here, respondToAll } = scene()
  presence.report('w', here(1))
  clock.advance(0)
  await respondToAll()
  clock.advance(presenceRenewMs + 1_000)
  expect(requests).toHaveLength(2)
  await hear(reportAt(5))
  expect(presence.present()).toEqual([{ id: '2', note: noteId, cursors: [caret(5)], version: 7 }])
  const before = state.changes
  clock.advance(presenceExpireMs - 1_000)
  expect(presence.present()).toHaveLength(1)
  clock.advance(2_000)
  expect(presence.present()).toEqual([])
  expect(state.changes).toBe(before + 1)
})

test('remote cursors shifted by edits emit throttled events, and none when there are no cursors', async () => {
  const { clock, presence, hear, state } = scene()
  await hear({ places: [{ note: noteId, rev: 1, cursors: [] }] })
  const before = state.changes
  presence.onTextChanged(noteId)
  clock.advance(presenceMovedMs)
  expect(state.changes).toBe(before)
  await hear(reportAt(5))
  for (let key = 0; key < 4; key++) {
    presence.onTextChanged(noteId)
    clock.advance(presenceMovedMs / 5)
  }
  expect(state.changes).toBe(before + 2)
  clock.advance(presenceMovedMs * 4)
  expect(state.changes).toBe(before + 3)
})

test('closing a window or losing a member removes its cursors', async () => {
  const { clock, presence, hear, requests, here } = scene()
  presence.report('w', null)
  clock.advance(0)
  expect(requests).toEqual([])
  presence.report('w', here(1))
  presence.report('w', null)
  clock.advance(0)
  expect(requests.map(({ body }) => body)).toEqual([{ places: [] }])
  await hear(reportAt(5))
  presence.onConnectionChange('2', false)
  expect(presence.present()).toEqual([])
})

test('turning presence off clears it, sends nothing more and shows nobody', async () => {
  const { clock, presence, hear, requests, state, here, respondToAll } = scene()
  presence.report('w', here(1))
  await hear(reportAt(5))
  clock.advance(0)
  await respondToAll()
  state.isOn = false
  presence.onSettingChanged()
  clock.advance(presenceGapMs)
  expect(requests.at(-1)?.body).toEqual({ places: [] })
  expect(await hear(reportAt(5))).toEqual(ok(null))
  expect(presence.present()).toEqual([])
  await respondToAll()
  clock.advance(presenceRenewMs * 3)
  expect(requests).toHaveLength(2)
})

test('presence with too many notes or cursors is rejected', async () => {
  const { hear } = scene()
  const position = reportAt(1).places[0]
  const many = (count: number) => ({ places: Array.from({ length: count }, () => position) })
  expect((await hear(many(presentNotesMax))).ok).toBe(true)
  expect((await hear(many(presentNotesMax + 1))).ok).toBe(false)
  const cursors = (count: number) => ({
    places: [{ ...position, cursors: Array.from({ length: count }, () => [0, 0]) }],
  })
  expect((await hear(cursors(cursorsMax))).ok).toBe(true)
  expect((await hear(cursors(cursorsMax + 1))).ok).toBe(false)
  for (const nonsense of [
    null,
    {},
    { places: [{ note: 'x', rev: 0, cursors: [] }] },
    reportAt(-1),
  ]) {
    expect((await hear(nonsense)).ok, JSON.stringify(nonsense)).toBe(false)
  }
})

test('an open note shows on other devices with name and cursor, is not logged, and ends with the window', async () => {
  const [a, b] = await house.group('Laptop', 'Desktop')
  if (a === undefined || b === undefined) throw new Error('two')
  const { id } = applied(await a.notes.create({ body: 'one two' }, wait))
  await until('the other has it', async () => (await textOf(b, id)) === 'one two')
  const there = await DeskWindow.open(b, id)
  const here = await DeskWindow.open(a, id)
  const before = (await a.status()).cluster.commitIndex
  a.windows.reportPresence(
    { id, version: here.session.version, cursors: [{ anchor: 3, head: 7 }] },
    'w',
  )
  const visible = await until('the other shows it', () => b.windows.presence().present[0])
  expect(visible).toEqual({
    id: a.id,
    name: 'Laptop',
    note: id,
    cursors: [{ anchor: 3, head: 7 }],
    version: there.session.version,
  })
  expect((await a.status()).cluster.commitIndex).toBe(before)
  a.windowClosed('w')
  await until('it is over', () => b.windows.presence().present.length === 0)
  b.windows.turnPresence(false)
  a.windows.reportPresence({ id, version: here.session.version, cursors: [] }, 'w')
  await until(
    'off shows nobody',
    () => !b.windows.presence().on && b.windows.presence().present.length === 0,
  )
})
