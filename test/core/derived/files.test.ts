import { expect, test } from 'vitest'
import { rulesVersion } from '../../../src-main/core/derived/derive-text.ts'
import { deriveQuietMs, eraseMs, retryMs } from '../../../src-main/core/derived/derived-cache.ts'
import { decodeSegment, formatVersion } from '../../../src-main/core/derived/segment-codec.ts'
import { luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'
import { expectFullScan, expectRightFacts } from './full-scan.ts'
import { dir, Shelf } from './shelf.ts'

const secret = {
  id: 'secretid',
  title: 'secrettitle',
  notebook: 'secretbook',
  tags: ['secrettag'],
  text: '---\nsecretkey: secretvalue\naliases: [secretalias]\n---\nsecretword [[secretlink]] #secretinline\n- [ ] secrettask',
}
const others = Array.from({ length: 40 }, (_, n) => ({
  id: `n${n}`,
  text: n % 2 ? 'oat milk' : '- [ ] [[bread]]',
}))
const queries = ['milk', '-bread', 'secretword', 'is:open-task', 'plum']

async function stored(notes = [secret, ...others]): Promise<Shelf> {
  const shelf = Shelf.of(notes)
  shelf.cache.start()
  await shelf.pass(deriveQuietMs)
  return shelf
}

async function holds(shelf: Shelf, word: string): Promise<boolean> {
  return Buffer.concat([...(await shelf.files()).values()]).includes(word)
}

/** Right at once; and after the repair, a start finds everything in the files. */
async function expectRecovery(shelf: Shelf): Promise<void> {
  await expectFullScan(shelf, queries)
  await shelf.pass(deriveQuietMs)
  for (const bytes of (await shelf.files()).values()) expect(decodeSegment(bytes)).not.toBe(null)
  shelf.restart()
  shelf.parses = 0
  await expectRightFacts(shelf)
  await expectFullScan(shelf, queries)
  expect(shelf.parses).toBe(0)
}

test('[Z2] a power cut at any disk call leaves right results, and nothing of a purged note', async () => {
  const work = async (cutAt: number): Promise<Shelf> => {
    const shelf = Shelf.of([secret, ...others.slice(0, 4)])
    await shelf.disk.makeDir(dir)
    for (const each of ['', 'notes']) await shelf.disk.syncDir(each)
    const first = shelf.disk.calls
    shelf.disk.fault = ({ number }) =>
      number - first >= cutAt ? { kind: 'cut' } : { kind: 'short', bytes: 400 }
    shelf.cache.start()
    await shelf.pass(deriveQuietMs)
    shelf.put({ id: 'n1', text: 'plum' })
    await shelf.pass(deriveQuietMs)
    shelf.purge(secret.id)
    shelf.put({ id: 'n2', text: 'plum milk' })
    await shelf.pass(deriveQuietMs)
    return shelf
  }
  const calls = (await work(Number.POSITIVE_INFINITY)).disk.calls
  expect(calls).toBeGreaterThan(15)
  const random = seededRandom(firstSeed(49))
  for (let cutAt = 1; cutAt <= calls; cutAt++) {
    for (const survives of [() => true, luck(random)]) {
      const shelf = await work(cutAt)
      shelf.restart(shelf.disk.crash(survives))
      await expectRecovery(shelf)
      expect(await holds(shelf, 'secret')).toBe(false)
    }
  }
})

test('[Z2] any flipped bit and any cut is noticed, and the file is rebuilt', async () => {
  const shelf = await stored([secret, ...others.slice(0, 2)])
  const [[name, intact]] = await shelf.files()
  const disk = shelf.disk
  for (let at = 0; at < intact.length; at++) {
    const flipped = Buffer.from(intact)
    flipped[at] ^= 1 << (at % 8)
    for (const damaged of [flipped, intact.subarray(0, at)]) {
      expect(decodeSegment(damaged)).toBe(null)
      if (at % 80 !== 0) continue
      disk.tamper(name, damaged)
      shelf.restart(disk.copy())
      await expectRecovery(shelf)
    }
  }
})

test.each([
  ['a newer format', `quire-derived ${formatVersion} `, `quire-derived ${formatVersion + 1} `],
  [
    'other rules',
    `quire-derived ${formatVersion} ${rulesVersion} `,
    `quire-derived ${formatVersion} ${rulesVersion + 1} `,
  ],
  ['another Unicode', ` ${process.versions.unicode} `, ' 1.0 '],
  ['another program', 'quire-derived', 'PK'],
])('[Z2] a file of %s is replaced', async (_title, from, to) => {
  const shelf = await stored()
  const [[name, intact]] = await shelf.files()
  const other = Buffer.from(intact.toString('latin1').replace(from, to), 'latin1')
  expect(decodeSegment(other)).toBe(null)
  shelf.disk.tamper(name, other)
  shelf.disk.tamper(`${dir}/copy of 1.seg`, intact)
  shelf.restart()
  await expectRecovery(shelf)
  expect([...(await shelf.files()).keys()]).toEqual([`${dir}/2.seg`])
})

test('[Z1] the intact files of other notes with the same ids are not used', async () => {
  const foreign = await stored()
  const shelf = Shelf.of([...others, secret].map(({ id }) => ({ id, text: 'plum' })))
  shelf.restart(foreign.disk.copy())
  await expectRecovery(shelf)
  expect(await holds(shelf, 'secretword')).toBe(false)
})

test.each(['full', 'read-only', 'broken'] as const)(
  '[Z2] a disk that is %s changes no result, and is tried again',
  async (failure) => {
    const shelf = Shelf.of([secret, ...others])
    shelf.disk.fault = ({ verb }) =>
      verb === 'write' || failure === 'broken' ? { kind: 'fail', failure } : null
    shelf.cache.start()
    await shelf.pass(deriveQuietMs)
    await shelf.pass(retryMs)
    await expectFullScan(shelf, queries)
    expect(shelf.failures).toHaveLength(1)
    shelf.disk.fault = () => null
    await shelf.pass(retryMs)
    expect(await holds(shelf, 'milk')).toBe(true)
  },
)

test('[Z3] every version of a purged note leaves the files after `eraseMs`, while typing goes on', async () => {
  const shelf = await stored()
  shelf.put({ ...secret, text: 'secretlater' })
  await shelf.pass(deriveQuietMs)
  expect((await shelf.files()).size).toBe(2)
  for (const word of [
    'id',
    'title',
    'book',
    'tag',
    'value',
    'alias',
    'word',
    'link',
    'task',
    'later',
  ]) {
    expect(await holds(shelf, `secret${word}`), word).toBe(true)
  }
  shelf.purge(secret.id)
  await shelf.pass(eraseMs - 1)
  shelf.type('n1', 'typing')
  await shelf.pass(1)
  expect([await holds(shelf, 'secret'), await holds(shelf, 'milk')]).toEqual([false, true])
})

test.each(['a close', 'a full disk', 'a replaced state'])(
  '[Z3] a purged note leaves the files despite %s',
  async (event) => {
    const shelf = await stored()
    if (event === 'a full disk') shelf.disk.capacity = 0
    if (event === 'a replaced state') {
      shelf.notes.delete(secret.id)
      shelf.cache.reset()
    } else shelf.purge(secret.id)
    await (event === 'a close' ? shelf.cache.close() : shelf.pass(eraseMs))
    expect(await holds(shelf, 'secret')).toBe(false)
  },
)

test('[Z3] the words of forgotten versions leave the files', async () => {
  const shelf = await stored()
  shelf.put({ ...secret, text: 'harmless' })
  await shelf.pass(deriveQuietMs)
  expect(await holds(shelf, 'secretword')).toBe(true)
  shelf.put({ ...secret, text: 'harmless', historyStart: 2 })
  await shelf.pass(eraseMs)
  expect(await holds(shelf, 'secretword')).toBe(false)
})
