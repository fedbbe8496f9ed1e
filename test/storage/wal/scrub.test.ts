/** [J11] [J12] A scrub leaves no deleted text, and costs nothing else, whenever it is cut short. */
import { expect, test } from 'vitest'
import { isTransient } from '../../../src-main/storage/disk/durable.ts'
import { examineJournal } from '../../../src-main/storage/wal/examine.ts'
import { salvage } from '../../../src-main/storage/wal/salvage.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { flipBit, LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { contentOf, entries, entry, hardState, metadata, opened, state } from './support/opening.ts'

const secret = 'xyzzy'
const kept = { big: 'x'.repeat(3_000) }
const snapshot = 'snap/0000000000000006-0000000000000001'
const secondCopy = `${snapshot}.twin`
const member = { upTo: 5, hasSecondCopy: true }
/** As the app starts. */
const opening = { segmentBytesMax: 512, restore: () => () => undefined }

const namesIn = (disk: LyingDisk, dir: string) =>
  [...disk.files().keys()].filter((name) => name.startsWith(`${dir}/`)).sort()
const withSecret = (disk: LyingDisk) =>
  [...disk.files()].flatMap(([name, bytes]) => (bytes.includes(secret) ? name : []))

/** Entry 5 has deleted the secret. The snapshot at 6 has two parts, and the entries after it are not committed. */
async function specimen(last = 9) {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, opening)
  await journal.save(hardState(1, 6), [entry(1, 1, secret), ...entries(2, 6)])
  for (const each of entries(7, last)) await journal.save(null, [each])
  await journal.saveSnapshot(metadata(3), state({ ...kept, secret }), 0)
  await journal.saveSnapshot(metadata(6), state(kept, { secret: null }), 0)
  return { disk, journal }
}

async function expectWhole(disk: LyingDisk, tail = entries(7, 9)) {
  const started = await opened(disk, opening)
  expect(started.recovered.entries).toEqual(tail)
  const reader = await started.journal.openSnapshot()
  expect(await contentOf(reader.records())).toEqual(kept)
  await reader.close()
  return started
}

test('a scrub needs no new entry, and keeps those that are not committed', async () => {
  const { disk, journal } = await specimen()
  expect(journal.reachesBackTo(5)).toBe(true)
  expect(await journal.scrub(member)).toBe(true)
  expect(journal.reachesBackTo(5)).toBe(false)
  expect(withSecret(disk)).toEqual([])
  expect(namesIn(disk, 'snap')).toEqual([snapshot, secondCopy])
  await journal.close()
  expect(await examineJournal(disk)).toMatchObject({ verdict: 'sound', findings: [] })
  expect((await expectWhole(disk)).notices).toEqual([])
})

test('a snapshot from before the deletion is not enough', async () => {
  const { disk, journal } = await specimen()
  const before = disk.files()
  expect(await journal.scrub({ upTo: 7, hasSecondCopy: true })).toBe(false)
  expect(disk.files()).toEqual(before)
})

test.for([snapshot, secondCopy])('after a scrub, damage to %s loses nothing', async (name) => {
  const { disk, journal } = await specimen()
  await journal.scrub(member)
  await journal.close()
  flipBit(disk, name, 8 * 200)
  expect(await contentOf((await salvage(disk)).records)).toEqual(kept)
  for (let starts = 0; starts < 2; starts++) await (await expectWhole(disk)).journal.close()
})

test('a second copy also serves under a later snapshot, and goes with its file', async () => {
  const { disk, journal } = await specimen()
  await journal.scrub(member)
  await journal.save(hardState(1, 9), [])
  await journal.saveSnapshot(metadata(7), state(kept, {}), 7)
  await journal.close()
  const damaged = disk.copy()
  flipBit(damaged, snapshot, 8 * 200)
  await expectWhole(damaged, entries(8, 9))

  const again = (await opened(disk, opening)).journal
  for (const index of [8, 9]) await again.saveSnapshot(metadata(index), state(kept), index)
  expect(namesIn(disk, 'snap').filter((name) => name.startsWith(snapshot))).toEqual([])
})

test.for([true, false])(
  'a damaged snapshot keeps the log (second copy: %s)',
  async (hasSecondCopy) => {
    const { disk, journal } = await specimen()
    await journal.saveSnapshot(metadata(7), state(kept), 0)
    const name = namesIn(disk, 'snap').at(-1)
    flipBit(disk, name, 8 * 200)
    const log = namesIn(disk, 'wal')
    expect(await journal.scrub({ upTo: 5, hasSecondCopy })).toBe(false)
    expect(namesIn(disk, 'wal')).toEqual(log)

    await journal.saveSnapshot(metadata(8), state(kept, {}), 0)
    expect(await journal.scrub({ upTo: 5, hasSecondCopy })).toBe(true)
    await journal.close()
    await expectWhole(disk, [entry(9)])
  },
)

test('a scrub is not done while an older file is being sent', async () => {
  const { disk, journal } = await specimen()
  const reader = await journal.openSnapshot()
  expect(await journal.scrub(member)).toBe(false)
  expect(await contentOf(reader.records())).toEqual(kept)
  await reader.close()
  expect(await journal.scrub(member)).toBe(true)
  expect(withSecret(disk)).toEqual([])
})

test('without room for the second copy, the log stays', async () => {
  const { disk, journal } = await specimen()
  const log = namesIn(disk, 'wal')
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name === `${snapshot}.tmp` ? { kind: 'fail', failure: 'full' } : null
  await expect(journal.scrub(member)).rejects.toMatchObject({ failure: 'full' })
  expect(namesIn(disk, 'wal')).toEqual(log)
  expect(namesIn(disk, 'snap').filter((name) => name.endsWith('.tmp'))).toEqual([])
})

test('a scrub that is cut short at any call, beside new entries, loses nothing and can be repeated', async () => {
  for (const seed of seedRange(600)) {
    const dice = new Dice(seed)
    const last = 6 + dice.below(12)
    let { disk, journal } = await specimen(last)
    const scrub = { upTo: 5, hasSecondCopy: dice.chance(75) }
    const ending = dice.pick(['kill', 'power cut', 'full disk'])
    const at = disk.calls + 1 + dice.below(70)
    let onCut: (value: null) => void
    const cut = new Promise<null>((resolve) => {
      onCut = resolve
    })
    disk.fault = async ({ number, verb }) => {
      if (number < at) return null
      if (ending === 'full disk') return verb === 'write' ? { kind: 'fail', failure: 'full' } : null
      onCut(null)
      return new Promise(() => undefined)
    }
    let tail = entries(7, last)
    const from = 7 + dice.below(last - 5)
    const replaced = [...entries(7, from - 1), entry(from, 2)]
    const savedAt = at - dice.below(30)
    const save = async () => {
      while (disk.calls < savedAt && !isScrubbed) await null
      await journal.save(hardState(2, 6), [entry(from, 2)])
      tail = replaced
    }
    let isScrubbed = false
    const scrubbing = journal.scrub(scrub).finally(() => {
      isScrubbed = true
    })
    const results = await Promise.race([Promise.allSettled([scrubbing, save()]), cut])
    for (const { reason } of results ?? []) if (reason) expect(isTransient(reason)).toBe(true)

    if (ending === 'power cut') disk = disk.crash(luck(seededRandom(seed)))
    else if (ending === 'kill') disk = disk.copy()
    disk.fault = () => null
    if (ending === 'full disk' && dice.chance(50)) await journal.scrub(scrub)
    if (ending === 'full disk') await journal.close()
    const { recovered } = await opened(disk.copy(), opening)
    // A write that was never acknowledged may be there or not.
    if (recovered.entries.at(-1)?.term === 2) tail = replaced
    journal = (await expectWhole(disk, tail)).journal
    expect(await journal.scrub(scrub), `seed ${seed}`).toBe(true)
    await journal.close()
    const left = withSecret(disk).filter((name) => !name.startsWith('set-aside/'))
    expect(left, `seed ${seed}`).toEqual([])
    expect(namesIn(disk, 'set-aside').filter((name) => !/-\d{10}$/.test(name))).toEqual([])
    await expectWhole(disk, tail)
  }
})
