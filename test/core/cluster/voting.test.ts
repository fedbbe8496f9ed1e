import { expect, test } from 'vitest'
import { votingOf } from '../../../src-main/core/cluster/voting.ts'

const device = (name: string, role: 'voter' | 'learner', on: number, of = 168) => ({
  name,
  role,
  hours: { on, of },
})
const sentenceOf = (...members: Parameters<typeof votingOf>[0]) => votingOf(members, null).sentence

test('one sentence explains which devices vote and why', () => {
  const copies = [device('Old', 'learner', 20), device('Tablet', 'learner', 50)]
  const desktop = device('Desktop', 'voter', 70)
  const laptop = device('Laptop', 'voter', 60)
  expect(sentenceOf(device('NAS', 'voter', 168), desktop, laptop, ...copies)).toBe(
    'NAS votes because it is always online. Desktop and Laptop vote because they are online most often.',
  )
  expect(sentenceOf(desktop, laptop, device('Attic', 'voter', 51), ...copies)).toBe(
    'Attic, Desktop and Laptop vote because they are online most often.',
  )
  const nas = device('NAS', 'voter', 168)
  const pi = device('Pi', 'voter', 167)
  expect(sentenceOf(nas, pi, device('Server', 'voter', 168), ...copies)).toBe(
    'NAS, Pi and Server vote because they are always online.',
  )
})

test('the explanation claims only what the uptime hours show', () => {
  const fresh = [device('NAS', 'voter', 3, 3), device('Desktop', 'voter', 3, 3)]
  const quiet = { name: 'Attic', role: 'voter', hours: null } as const
  expect(sentenceOf(...fresh, quiet, device('Old', 'learner', 2, 2))).toBe(
    'Attic, Desktop and NAS vote.',
  )
  const nas = device('NAS', 'voter', 168)
  const tablet = device('Tablet', 'learner', 90)
  expect(
    sentenceOf(nas, device('Desktop', 'voter', 80), device('Laptop', 'voter', 100), tablet),
  ).toBe('NAS votes because it is always online. Desktop and Laptop vote.')
})

test('up to three devices need no explanation, and with five voters the cost is explained', () => {
  const names = ['A', 'B', 'C', 'D', 'E'].map((name) => device(name, 'voter', 9))
  expect(sentenceOf(...names.slice(0, 3))).toBeNull()
  expect(votingOf(names, 5)).toMatchObject({
    most: 5,
    sentence: 'All 5 devices vote, so 3 of them must be online.',
  })
})

test('a chosen voter is said to vote by choice, whatever its uptime', () => {
  const nas = device('NAS', 'voter', 168)
  const old = device('Old', 'learner', 20)
  const chosen = (name: string) => ({ ...device(name, 'voter', 168), isChosen: true })
  expect(sentenceOf(nas, chosen('Air'), chosen('ThinkPad'), old)).toBe(
    'Air and ThinkPad vote because you chose them. NAS votes because it is always online.',
  )
  expect(sentenceOf(device('NAS', 'voter', 3, 3), chosen('Air'), chosen('ThinkPad'), old)).toBe(
    'Air and ThinkPad vote because you chose them. Quire picked NAS to vote as well.',
  )
})
