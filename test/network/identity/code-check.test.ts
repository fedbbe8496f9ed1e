import { expect, test } from 'vitest'
import { codeCheck } from '../../../src-main/network/identity/code-check.ts'
import type { Binding } from '../../../src-main/network/identity/pairing.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const typedPin = 'a'.repeat(64)
const shownPin = 'b'.repeat(64)

function channel(secret = 1, fields: Partial<Binding> = {}): Binding {
  return {
    typedPin,
    shownPin,
    exported: (_label, length) => new Uint8Array(length).fill(secret),
    ...fields,
  }
}

function exchange(typed: string, displayed: string, left = channel(), right = channel()) {
  const check = codeCheck(seededRandom(1))
  const member = check.typed(typed, left)
  const joiner = check.responder(displayed, right)
  const share = joiner.respond(member.share)
  const proof = share === null ? null : member.prove(share)
  const response = proof === null ? null : joiner.check(proof)
  return {
    joinerAccepts: response !== null,
    memberBelieves: response !== null && member.accepts(response),
  }
}

const nobody = { joinerAccepts: false, memberBelieves: false }
const both = { joinerAccepts: true, memberBelieves: true }

test('the same code on one channel verifies at both ends', () => {
  expect(exchange('482913', '482913')).toEqual(both)
})

test('a wrong code fails at both ends, and the joiner reveals nothing', () => {
  for (const wrong of ['482912', '382913', '000000'])
    expect(exchange(wrong, '482913')).toEqual(nobody)
})

test('the right code fails across two channels (man in the middle)', () => {
  expect(exchange('482913', '482913', channel(1), channel(2))).toEqual(nobody)
})

test('the right code fails with a different key at either end', () => {
  const other = 'c'.repeat(64)
  expect(exchange('482913', '482913', channel(1, { shownPin: other }))).toEqual(nobody)
  expect(exchange('482913', '482913', channel(), channel(1, { typedPin: other }))).toEqual(nobody)
  const swapped = { typedPin: shownPin, shownPin: typedPin }
  expect(exchange('482913', '482913', channel(1, swapped))).toEqual(nobody)
})

test('nothing is proven before the shares were exchanged', () => {
  const check = codeCheck(seededRandom(2))
  expect(check.responder('482913', channel()).check(new Uint8Array(32))).toBe(null)
  expect(check.typed('482913', channel()).accepts(new Uint8Array(32))).toBe(false)
  expect(check.responder('482913', channel()).respond(new Uint8Array(65))).toBe(null)
})

test('a partial or reflected proof is rejected', () => {
  const check = codeCheck(seededRandom(3))
  const member = check.typed('482913', channel())
  const joiner = check.responder('482913', channel())
  const share = joiner.respond(member.share) ?? new Uint8Array(0)
  const proof = member.prove(share) ?? new Uint8Array(0)
  const response = joiner.check(proof) ?? new Uint8Array(0)
  expect(member.accepts(response.subarray(0, 31))).toBe(false)
  expect(member.accepts(Uint8Array.of(...response, 0))).toBe(false)
  expect(member.accepts(proof)).toBe(false)
  expect(joiner.check(response)).toBe(null)
  expect(joiner.check(new Uint8Array(0))).toBe(null)
})

test('pairing fails on a channel that exports too little key material', () => {
  const check = codeCheck(seededRandom(4))
  const short = channel(1, { exported: () => new Uint8Array(31) })
  expect(() => check.typed('482913', short)).toThrow('as many bytes')
  expect(() => check.responder('482913', short)).toThrow('as many bytes')
})

test('two dozen wrong codes are all rejected, and no two shares are equal', () => {
  const check = codeCheck(seededRandom(5))
  const shares = new Set<string>()
  let believed = 0
  for (let code = 0; code < 24; code++) {
    const member = check.typed(String(code).padStart(6, '0'), channel())
    const joiner = check.responder('482913', channel())
    const share = joiner.respond(member.share)
    const proof = share && member.prove(share)
    if (proof && joiner.check(proof) !== null) believed += 1
    shares.add(Buffer.from(member.share).toString('hex'))
  }
  expect(believed).toBe(0)
  expect(shares.size).toBe(24)
})
