import { expect, test } from 'vitest'
import {
  compareAgainTicks,
  compareEveryTicks,
  firstCompareTicks,
  StateComparison,
  type StateComparisonPorts,
} from '../../../src-main/core/state/state-comparison.ts'
import {
  type HashesVerdict,
  hashEvery,
  hashesRetained,
  judgeHashes,
  newestRetained,
  type StateHash,
  StateHashes,
} from '../../../src-main/core/state/state-hashes.ts'
import { newDigest } from '../../../src-main/logic/replicated/digest.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { turns } from '../../app/support/desk.ts'

const hash = (letter: string): string => letter.repeat(64)
const at = (index: number, letter: string): StateHash => ({ index, hash: hash(letter) })
const of = (id: string, ...hashes: StateHash[]) => ({ id, hashes })

test('hashes are kept at the newest indexes, and before those at indexes that all devices share', () => {
  const hashes = new StateHashes()
  const last = hashEvery * (hashesRetained + 3) + 5
  const digest = newDigest()
  for (let index = 0; index <= last; index++) {
    digest[7] = index
    hashes.recordDigest(index, digest)
  }
  const indexes = hashes.all.map(({ index }) => index)
  const newest = Array.from({ length: newestRetained }, (_, n) => last - newestRetained + 1 + n)
  const older = Array.from({ length: hashesRetained - 1 }, (_, n) => hashEvery * (n + 4))
  expect(indexes).toEqual([...older, ...newest])
  expect(hashes.all.at(-1)?.hash).toBe(last.toString(16).padStart(64, '0'))
  expect(hashes.all[0]?.hash).toBe((hashEvery * 4).toString(16).padStart(64, '0'))
  hashes.clear()
  expect(hashes.all).toEqual([])
})

test('devices with no common index are not compared', () => {
  expect(judgeHashes(of('1', at(5, 'a')), [])).toEqual({ kind: 'alone' })
  expect(judgeHashes(of('1', at(5, 'a')), [of('2', at(6, 'b'))])).toEqual({ kind: 'alone' })
})

test('the newest state that most devices share is compared', () => {
  const local = of('1', at(128, 'a'), at(256, 'b'), at(300, 'c'))
  const both = [of('2', at(128, 'a'), at(256, 'b')), of('3', at(256, 'b'), at(300, 'c'))]
  expect(judgeHashes(local, both)).toEqual({ kind: 'agreed', index: 256, with: ['2', '3'] })
})

test.each<[string, string[], HashesVerdict['kind']]>([
  ['two that differ: neither is trusted', ['b'], 'disputed'],
  ['one against two that agree is wrong', ['b', 'b'], 'outvoted'],
  ['one of the two that agree is right', ['a', 'b'], 'confirmed'],
  ['three that all differ: none is trusted', ['b', 'c'], 'disputed'],
  ['two against two: none is trusted', ['a', 'b', 'b'], 'disputed'],
  ['two against three are wrong', ['a', 'b', 'b', 'b'], 'outvoted'],
  ['two against one and two others: none is trusted', ['a', 'b', 'c', 'c'], 'disputed'],
])('%s', (_claim, others, kind) => {
  const received = others.map((letter, n) => of(String(n + 2), at(128, letter)))
  expect(judgeHashes(of('1', at(128, 'a')), received).kind).toBe(kind)
})

/** Devices whose questions reach each other in the same turn. */
function devices(...letters: string[]) {
  const judged = letters.map((): string[] => [])
  const versions = letters.map(() => '1')
  const peerIds: string[] = []
  const peers: Peers[] = letters.map((_, self) => {
    const online = () => letters.map((_, n) => String(n)).filter((id) => id !== String(self))
    return new Peers({
      online,
      request: async (to, name, body) => {
        peerIds.push(`${self} ${name} ${to}`)
        const response = await peers[Number(to)]?.handle(String(self), name, body)
        if (response === undefined) return fail({ kind: 'unreachable' })
        return response.ok ? response : fail({ kind: 'rejected', error: response.error })
      },
    })
  })
  const all: StateComparison[] = letters.map((letter, self) => {
    const ports: StateComparisonPorts = {
      selfId: String(self),
      get version() {
        return versions[self] ?? ''
      },
      isMatched: () => true,
      hashes: () => [at(128, letters[self] ?? letter)],
      peers: peers[self] as Peers,
      wall: () => '2030-01-01T00:00:00.000Z',
      judged: ({ kind }) => judged[self]?.push(kind),
    }
    return new StateComparison(ports)
  })
  const tick = async (self: number, times: number): Promise<void> => {
    for (let n = 0; n < times; n++) all[self]?.tick()
    await turns()
  }
  return { all, peers, judged, requests: peerIds, letters, versions, tick }
}

test('a comparison is made soon after the start and every hour', async () => {
  const { all, judged, tick } = devices('a', 'a')
  await tick(0, firstCompareTicks - 1)
  expect(judged[0]).toEqual([])
  expect(all[0]?.last).toBe(null)
  await tick(0, 1)
  expect(judged[0]).toEqual(['agreed'])
  expect(all[0]?.last).toMatchObject({ index: 128, verdict: 'agreed', with: ['1'] })
  await tick(0, compareEveryTicks - 1)
  expect(judged[0]).toEqual(['agreed'])
  await tick(0, 1)
  expect(judged[0]).toEqual(['agreed', 'agreed'])
})

test('a comparison without any peer is retried sooner', async () => {
  const { judged, versions, requests, tick } = devices('a', 'b')
  versions[1] = '2'
  await tick(0, firstCompareTicks)
  expect(judged[0]).toEqual(['alone'])
  await tick(0, compareAgainTicks)
  expect(requests).toHaveLength(2)
})

test('a device that finds a difference notifies the other, and the notifications end', async () => {
  const { judged, requests, tick } = devices('a', 'b')
  await tick(0, firstCompareTicks)
  expect(judged).toEqual([['disputed'], []])
  await tick(1, 1)
  expect(judged).toEqual([['disputed'], ['disputed']])
  await tick(0, 1)
  await tick(1, 1)
  await tick(0, 1)
  expect(requests.filter((line) => line.includes('differs'))).toEqual([
    '0 state/differs 1',
    '1 state/differs 0',
  ])
})

test('of three devices the diverged one is outvoted, and matches again after its repair', async () => {
  const { judged, letters, tick } = devices('a', 'b', 'a')
  await tick(0, firstCompareTicks)
  await tick(1, 1)
  expect([judged[0], judged[1]]).toEqual([['confirmed'], ['outvoted']])
  letters[1] = 'a'
  await tick(1, compareEveryTicks)
  expect(judged[1]).toEqual(['outvoted', 'agreed'])
})

test('a comparison request with parameters is rejected', async () => {
  const [peers] = devices('a').peers
  expect(await peers?.handle('1', 'state/hashes', { index: 1 })).toMatchObject({ ok: false })
  expect(await peers?.handle('1', 'state/differs', 7)).toMatchObject({ ok: false })
})
