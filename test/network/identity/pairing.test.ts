import { expect, test } from 'vitest'
import { codeCheck } from '../../../src-main/network/identity/code-check.ts'
import { pairWith } from '../../../src-main/network/identity/pair-with.ts'
import {
  type Host,
  type Invitation,
  type JoinerInfo,
  joiningMs,
  joinRequestTimeoutMs,
  keepAliveMs,
  longTryMs,
  type PairedJoiner,
  type PairingWindowState,
  type PendingJoin,
  provenMs,
  silentHostMs,
  stepMs,
  triesMax,
  windowMs,
} from '../../../src-main/network/identity/pairing.ts'
import { decodePairing, encodePairing } from '../../../src-main/network/identity/pairing-message.ts'
import { PairingWindow } from '../../../src-main/network/identity/pairing-window.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { ManualClock } from '../transport/manual-clock.ts'
import { dialTo, linkPair, settle, shownPin, typedPin } from './link-pair.ts'

const joiner: JoinerInfo = {
  id: '77',
  name: 'ThinkPad',
  addresses: ['127.0.0.1:4711'],
  pin: shownPin,
  hasNotes: true,
}
const host: Host = { id: '1', name: 'Desktop', bring: false }
const invitation: Invitation = {
  clusterId: 'c'.repeat(32),
  id: joiner.id,
  bring: false,
  members: [
    {
      id: '1',
      name: 'Desktop',
      addresses: ['127.0.0.1:4712'],
      pin: typedPin,
      addedAt: 1,
      removedAt: null,
      removedBy: null,
    },
  ],
}

function scene(seed = 1, isLong = false) {
  const clock = new ManualClock()
  const states: PairingWindowState[] = []
  const joins: Invitation[] = []
  let reason: string | null = null
  let joining: (invitation: Invitation) => Promise<Outcome<null, string>> = async () => ok(null)
  const window = new PairingWindow({
    random: seededRandom(seed),
    clock,
    check: codeCheck(seededRandom(seed + 1)),
    pin: shownPin,
    isLong,
    pairingBlocker: () => reason,
    describe: () => joiner,
    join: (given) => {
      joins.push(given)
      return joining(given)
    },
    changed: (state) => states.push(state),
  })
  const code = window.state.kind === 'waiting' ? window.state.code : ''
  const pair = (typed: string) =>
    pairWith({
      address: '127.0.0.1:4711',
      code: typed,
      pin: typedPin,
      dial: dialTo(window),
      check: codeCheck(seededRandom(seed + 2)),
      clock,
    })
  return {
    clock,
    states,
    joins,
    window,
    code,
    pair,
    block: (now: string | null) => {
      reason = now
    },
    joinsBy: (how: typeof joining) => {
      joining = how
    },
  }
}

const check = codeCheck(seededRandom(99))

async function tryAndHang(window: PairingWindow): Promise<void> {
  const [near, far] = linkPair()
  window.accept(far)
  const { share } = check.typed('000000', { ...near, typedPin, shownPin })
  near.send(encodePairing({ kind: 'try', share }))
  await settle()
}

function wrong(code: string): string {
  return String((Number(code) + 1) % 1_000_000).padStart(6, '0')
}

async function paired(attempt: Promise<Outcome<PairedJoiner, unknown>>): Promise<PairedJoiner> {
  const outcome = await attempt
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.error))
  return outcome.value
}

function kindOf(window: PairingWindow): string {
  return window.state.kind
}

test('the right code, once confirmed and committed, makes a member', async () => {
  const { window, code, pair, joins, states } = scene()
  expect(code).toMatch(/^[0-9]{6}$/)
  const result = await paired(pair(`${code.slice(0, 3)} ${code.slice(3)}`))
  expect(result.joiner).toEqual(joiner)
  expect(await result.confirm(host)).toEqual(ok(null))
  expect(window.state).toEqual({ kind: 'joining', host })
  expect(await result.complete(invitation)).toEqual(ok(null))
  expect(joins).toEqual([invitation])
  expect(window.state).toEqual({ kind: 'joined', host })
  expect(states.map(({ kind }) => kind).at(-1)).toBe('joined')
})

test('the pairing window reports its expiry in wall-clock time', () => {
  const { window, clock } = scene()
  const expected = new Date(Date.parse(clock.wall()) + windowMs).toISOString()
  expect(window.state).toMatchObject({ kind: 'waiting', expiresAt: expected, triesLeft: triesMax })
})

test('a wrong code is rejected and says how many tries are left', async () => {
  const { window, code, pair } = scene()
  expect(await pair(wrong(code))).toMatchObject({
    ok: false,
    error: { kind: 'wrong-code', triesLeft: 2 },
  })
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: 2 })
})

test('three wrong codes on separate connections invalidate the code', async () => {
  const { window, code, pair } = scene()
  for (let attempt = 0; attempt < triesMax; attempt++) {
    expect(await pair(wrong(code))).toMatchObject({ ok: false, error: { kind: 'wrong-code' } })
  }
  await settle()
  expect(kindOf(window)).toBe('burnt')
  expect(window.state).not.toHaveProperty('code')
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'burnt' } })
})

test('a thousand pairing windows draw almost no duplicate codes', () => {
  const codes = new Set(Array.from({ length: 1_000 }, (_, seed) => scene(seed + 1).code))
  expect(codes.size).toBeGreaterThan(980)
})

test('an attempt counts on arrival, also if the caller disconnects before the response', async () => {
  const { window, code, pair } = scene()
  for (let attempt = 0; attempt < triesMax; attempt++) {
    const [near, far] = linkPair()
    window.accept(far)
    near.listen({ message: () => near.close(), closed: () => undefined })
    near.send(encodePairing({ kind: 'try', share: new Uint8Array(0) }))
    await settle()
  }
  expect(kindOf(window)).toBe('burnt')
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'burnt' } })
})

test('a stalled attempt blocks no other and counts as a try', async () => {
  const { window, code, pair, clock } = scene()
  for (let silent = 0; silent < triesMax - 1; silent++) await tryAndHang(window)
  const result = await paired(pair(code))
  clock.advance(stepMs)
  await settle()
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: 1 })
  expect(await result.confirm(host)).toEqual(ok(null))
})

test('concurrent attempts are limited to the tries that a code has left', async () => {
  const { window, code, pair, clock } = scene()
  for (let silent = 0; silent < triesMax; silent++) await tryAndHang(window)
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'busy' } })
  clock.advance(stepMs)
  await settle()
  expect(window.state).toEqual({ kind: 'burnt', hosts: ['127.0.0.1'] })
})

test('a long code is not used up by wrong tries, and says so', async () => {
  const { window, code, pair, clock } = scene(1, true)
  expect(code).toMatch(/^[0-9]{10}$/)
  expect(window.isGuessedAt).toBe(false)
  for (let attempt = 0; attempt < 20; attempt++) {
    const tried = pair('0000000000')
    clock.advance(longTryMs)
    expect(await tried).toMatchObject({ ok: false, error: { kind: 'wrong-code', triesLeft: null } })
  }
  expect(window.isGuessedAt).toBe(true)
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: null })
  clock.advance(longTryMs)
  expect(await (await paired(pair(code))).confirm(host)).toEqual(ok(null))
})

test('tries that are never finished do not keep a long code alive beyond its two minutes', async () => {
  const { window, code, pair, clock } = scene(1, true)
  clock.advance(windowMs - 1)
  await tryAndHang(window)
  clock.advance(longTryMs)
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'expired' } })
  clock.advance(stepMs)
  await settle()
  expect(kindOf(window)).toBe('expired')
})

test('a device that is adding another cannot join, reports that, and its code stays valid', async () => {
  const { window, code, pair, block } = scene()
  block('It is adding a device itself.')
  expect(await pair(code)).toMatchObject({
    ok: false,
    error: { kind: 'not-allowed', message: 'It is adding a device itself.' },
  })
  await settle()
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: triesMax })
  block(null)
  const result = await paired(pair(code))
  block('It began just now.')
  expect(await result.confirm(host)).toMatchObject({ ok: false, error: { kind: 'not-allowed' } })
})

test('canceling on a joiner with notes leaves the code valid, however often', async () => {
  const { window, code, pair } = scene()
  for (let attempt = 0; attempt < triesMax + 2; attempt++) {
    const result = await paired(pair(code))
    expect(result.joiner.hasNotes).toBe(true)
    result.abandon()
    await settle()
    expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: triesMax })
  }
  const result = await paired(pair(code))
  expect(await result.confirm({ ...host, bring: true })).toEqual(ok(null))
})

test('a confirmed code cannot be used again, not even after a failure', async () => {
  const { window, code, pair, clock } = scene()
  const result = await paired(pair(code))
  await result.confirm(host)
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'busy' } })
  clock.advance(joiningMs)
  await settle()
  expect(window.state).toMatchObject({
    kind: 'failed',
    reason: { text: expect.stringContaining('Desktop') },
  })
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'closed' } })
})

test('the code is good for two minutes and not longer', async () => {
  const early = scene()
  early.clock.advance(windowMs - 1)
  await paired(early.pair(early.code))
  const late = scene()
  late.clock.advance(windowMs)
  expect(kindOf(late.window)).toBe('expired')
  expect(await late.pair(late.code)).toMatchObject({ ok: false, error: { kind: 'expired' } })
})

test('a code proven in time can be confirmed for a short grace period only', async () => {
  const quick = scene()
  quick.clock.advance(windowMs - 1_000)
  const result = await paired(quick.pair(quick.code))
  quick.clock.advance(2_000)
  expect(await result.confirm(host)).toEqual(ok(null))
  const slow = scene()
  slow.clock.advance(windowMs - 1)
  await paired(slow.pair(slow.code))
  slow.clock.advance(provenMs)
  await settle()
  expect(kindOf(slow.window)).toBe('expired')
})

test('a closed pairing window rejects everybody, even after a valid proof', async () => {
  const { window, code, pair } = scene()
  const result = await paired(pair(code))
  window.close()
  expect(kindOf(window)).toBe('closed')
  expect(await result.confirm(host)).toMatchObject({ ok: false, error: { kind: 'closed' } })
  expect(await pair(code)).toMatchObject({ ok: false, error: { kind: 'closed' } })
})

test('closing does not break a joining that was confirmed', async () => {
  const { window, code, pair } = scene()
  const result = await paired(pair(code))
  await result.confirm(host)
  window.close()
  expect(await result.complete(invitation)).toEqual(ok(null))
  expect(kindOf(window)).toBe('joined')
})

test('an invitation for another device is rejected', async () => {
  const { window, code, pair, joins } = scene()
  const result = await paired(pair(code))
  await result.confirm(host)
  const outcome = await result.complete({ ...invitation, id: '78' })
  expect(outcome).toMatchObject({ ok: false, error: { kind: 'malformed' } })
  expect(joins).toEqual([])
  expect(kindOf(window)).toBe('failed')
})

test('a failed join reports its reason on both sides', async () => {
  const { window, code, pair, joinsBy } = scene()
  joinsBy(async () => fail('The disk is full.'))
  const result = await paired(pair(code))
  await result.confirm(host)
  expect(await result.complete(invitation)).toMatchObject({
    ok: false,
    error: { kind: 'failed', message: 'The disk is full.' },
  })
  await settle()
  expect(window.state).toEqual({ kind: 'failed', reason: 'The disk is full.' })
})

test('a malformed code is rejected without an attempt', async () => {
  const { window, pair } = scene()
  for (const typed of ['', '12345', '1234567', '12a456', '١٢٣٤٥٦', '-12345']) {
    expect(await pair(typed)).toMatchObject({ ok: false, error: { kind: 'malformed' } })
  }
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: triesMax })
})

test('a joiner that accepts any code is rejected', async () => {
  const { window, code, clock } = scene()
  const outcome = await pairWith({
    address: '127.0.0.1:4711',
    code,
    pin: typedPin,
    dial: dialTo(window),
    check: {
      ...check,
      typed: (typed, channel) => ({
        ...check.typed(typed, channel),
        accepts: () => false,
      }),
    },
    clock,
  })
  expect(outcome).toMatchObject({ ok: false, error: { kind: 'malformed' } })
})

test('the proof is tied to the channel: both ends are given the same pins', async () => {
  const { window, code, clock } = scene()
  const seen: unknown[] = []
  await pairWith({
    address: '127.0.0.1:4711',
    code,
    pin: typedPin,
    dial: dialTo(window),
    check: {
      ...check,
      typed: (typed, channel) => {
        seen.push([channel.typedPin, channel.shownPin])
        return check.typed(typed, channel)
      },
    },
    clock,
  })
  expect(seen).toEqual([[typedPin, shownPin]])
})

test('garbage sent to the pairing window closes the connection and leaves the code valid', async () => {
  const { window, code, pair } = scene()
  for (const bytes of [
    new Uint8Array(0),
    new Uint8Array([0xff]),
    encodePairing({ kind: 'joined' }),
  ]) {
    const [near, far] = linkPair()
    let closed = false
    near.listen({
      message: () => undefined,
      closed: () => {
        closed = true
      },
    })
    window.accept(far)
    near.send(bytes)
    await settle()
    expect(closed).toBe(true)
  }
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: triesMax })
  await paired(pair(code))
})

test('a silent joiner times out after five seconds', async () => {
  const clock = new ManualClock()
  const [near] = linkPair()
  const attempt = pairWith({
    address: '127.0.0.1:4711',
    code: '123456',
    pin: typedPin,
    dial: async () => ok(near),
    check,
    clock,
  })
  await settle()
  clock.advance(stepMs)
  expect(await attempt).toMatchObject({ ok: false, error: { kind: 'timed-out' } })
})

test('a silent connection is closed and leaves no timer', async () => {
  const { window, clock } = scene()
  const [near, far] = linkPair()
  let closed = false
  near.listen({
    message: () => undefined,
    closed: () => {
      closed = true
    },
  })
  window.accept(far)
  clock.advance(stepMs)
  await settle()
  expect(closed).toBe(true)
  window.close()
  expect(clock.alarms).toBe(0)
})

test('of a flood of codes the joiner checks only three', async () => {
  const { window, code, joins } = scene()
  const { share } = check.typed(wrong(code), { ...linkPair()[0], typedPin, shownPin })
  const received = new Map<string, number>()
  for (let attempt = 0; attempt < 1_000; attempt++) {
    const [near, far] = linkPair()
    near.listen({
      message: (bytes) => {
        const { kind, refused = '' } = JSON.parse(new TextDecoder().decode(bytes))
        received.set(`${kind} ${refused}`, (received.get(`${kind} ${refused}`) ?? 0) + 1)
      },
      closed: () => undefined,
    })
    window.accept(far)
    near.send(encodePairing({ kind: 'try', share }))
    near.send(encodePairing({ kind: 'proof', proof: new Uint8Array(32).fill(attempt & 255) }))
    await settle()
  }
  expect([...received]).toEqual([
    ['share ', triesMax],
    ['refused wrong-code', triesMax],
    ['refused burnt', 1_000 - triesMax],
  ])
  expect(kindOf(window)).toBe('burnt')
  expect(joins).toEqual([])
})

test('a long code allows one attempt per `longTryMs`', async () => {
  const { code, pair, clock } = scene(1, true)
  const guess = code.replace(/^./, (digit) => String((Number(digit) + 1) % 10))
  let responseCount = 0
  for (let tries = 0; tries < 3; tries++) void pair(guess).then(() => responseCount++)
  for (const expected of [1, 2, 3]) {
    await settle()
    expect(responseCount).toBe(expected)
    clock.advance(longTryMs)
  }
})

/** A joiner types a member's code. `unaware`: that side drops `keepAlive`, as releases up to 0.7.0 do. */
function typingCode(unaware?: 'host' | 'joiner') {
  const clock = new ManualClock()
  const requests: PendingJoin[] = []
  const window = new PairingWindow({
    random: seededRandom(1),
    clock,
    check: codeCheck(seededRandom(2)),
    pin: shownPin,
    isLong: false,
    pairingBlocker: () => null,
    describe: () => ({ ...joiner, isHost: true }),
    join: async () => fail('a host joins nobody'),
    admit: (request) => new Promise(() => requests.push(request)),
    changed: () => undefined,
  })
  const wire = { isCut: false, kinds: [] as string[] }
  const [near, far] = linkPair()
  const from = (side: typeof unaware, link: typeof near) => ({
    ...link,
    send: (bytes: Uint8Array) => {
      const message = decodePairing(bytes)
      wire.kinds.push(message.kind)
      if (wire.isCut) return
      link.send(side === unaware ? encodePairing({ ...message, keepAlive: undefined }) : bytes)
    },
  })
  window.accept(from('host', far))
  const code = window.state.kind === 'waiting' ? window.state.code : ''
  const dial = async () => ok(from('joiner', near))
  const typing = pairWith({ address: '', code, pin: typedPin, dial, check, clock })
  return { typing, clock, window, requests, wire }
}

/** The joiner then asks the member, whose user takes a while. */
async function askingToJoin(unaware?: 'joiner') {
  const { typing, clock, window, requests, wire } = typingCode(unaware)
  const member = await paired(typing)
  const answers: unknown[] = []
  void member
    .requestJoin({ joiner: { ...joiner, pin: typedPin }, bring: true })
    .then((answer) => answers.push(answer))
  await settle()
  const wait = async (ms: number) => {
    for (let left = ms; left > 0; left -= keepAliveMs) {
      clock.advance(Math.min(left, keepAliveMs))
      await settle()
    }
  }
  return { request: requests[0], answers, window, wire, wait }
}

const timedOut = { ok: false, error: { kind: 'timed-out' } }

test.each([0, 2 * keepAliveMs])(
  'a joiner stops waiting for a host that goes silent %d ms after its request',
  async (ms) => {
    const { answers, wire, wait } = await askingToJoin()
    await wait(ms)
    wire.isCut = true
    await wait(silentHostMs - 1)
    expect(answers).toEqual([])
    await wait(1)
    expect(answers).toMatchObject([timedOut])
  },
)

test('a joiner waits while the host’s user decides', async () => {
  const { request, answers, wire, wait } = await askingToJoin()
  await wait(windowMs)
  expect(wire.kinds).toContain('keep-alive')
  void request.complete(invitation)
  await wait(2 * keepAliveMs)
  expect(answers).toEqual([ok({ kind: 'invitation', invitation })])
  expect(wire.kinds.at(-1)).toBe('invitation')
})

const updateFirst = {
  ok: false,
  error: {
    kind: 'not-allowed',
    message: expect.stringContaining(`Update Quire on ${joiner.name}`),
  },
}

test('[N19] a joiner of an old release is told to update, and the code stays valid', async () => {
  const { request, answers, window } = await askingToJoin('joiner')
  expect(answers).toMatchObject([updateFirst])
  expect(request).toBeUndefined()
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: 3, outdated: joiner.name })
})

test('[N19] the code of an old release is left unspent', async () => {
  const { typing, window } = typingCode('host')
  expect(await typing).toMatchObject(updateFirst)
  await settle()
  expect(window.state).toMatchObject({ kind: 'waiting', triesLeft: 3 })
})

test('a host cannot keep a joiner waiting without end', async () => {
  const { answers, wait } = await askingToJoin()
  await wait(joinRequestTimeoutMs - 1)
  expect(answers).toEqual([])
  await wait(1)
  expect(answers).toMatchObject([timedOut])
})
