/** [O5] Erased text leaves every file of the outbox, and nothing that is pending does. */

import { expect, test } from 'vitest'
import type { Outbox } from '../../../src-main/storage/outbox/outbox.ts'
import { LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { noteId, nothingOf, opened, pendingNote, reopened } from './examples.ts'

const secret = noteId(1)
const other = pendingNote(noteId(2), { baseText: 'Still pending.' })
/** Long enough to stay cached after its commands are committed. */
const baseText = 'The safe opens with 4711.\n'.repeat(100)
const committed = { index: 9, term: 2 }

const contentOf = (disk: LyingDisk) => Buffer.concat([...disk.files().values()]).toString()
const turn = () => new Promise((resume) => setImmediate(resume))

async function withCommittedSecret(disk: LyingDisk | WatchedDisk): Promise<Outbox> {
  const { outbox } = await opened(disk)
  await outbox.put(pendingNote(secret, { baseText, sentCount: 1 }))
  outbox.recordApplied(committed)
  await outbox.put(nothingOf(secret, baseText))
  return outbox
}

test('an erased note leaves the log, which keeps the commit position [O3]', async () => {
  const disk = new LyingDisk()
  const outbox = await withCommittedSecret(disk)
  outbox.erase(secret)
  const again = await reopened(outbox, disk)
  expect(contentOf(disk)).not.toContain('4711')
  expect([again.pending, again.committed, again.outbox.loggedNoteIds]).toEqual([[], committed, []])
})

test('erasing a note that the log does not hold writes nothing', async () => {
  const disk = new LyingDisk()
  const { outbox } = await reopened(await withCommittedSecret(disk), disk)
  const { calls } = disk
  outbox.erase(other.noteId)
  await outbox.close()
  expect(disk.calls).toBe(calls)
})

test('on a full disk the erasure waits, and edits go on', async () => {
  const inner = new LyingDisk()
  const disk = new WatchedDisk(inner)
  const outbox = await withCommittedSecret(disk)
  disk.freeBytes = 0
  outbox.erase(secret)
  outbox.scrub()
  await turn()
  expect([outbox.needsScrub, contentOf(inner).includes('4711')]).toEqual([true, true])
  disk.freeBytes = Number.POSITIVE_INFINITY
  outbox.scrub()
  await outbox.put(other)
  expect((await reopened(outbox, disk)).pending).toEqual([other])
  expect(contentOf(inner)).not.toContain('4711')
})

test('a power cut at any point of an erasure loses nothing, and the next start finishes it', async () => {
  let cuts = 0
  const seeds = seedRange(120, 0)
  for (const seed of seeds) {
    const disk = new LyingDisk()
    const outbox = await withCommittedSecret(disk)
    await outbox.put(other)
    let callsLeft = seed % 12
    disk.fault = async () => (callsLeft-- <= 0 ? { kind: 'cut' } : null)
    outbox.erase(secret)
    outbox.scrub()
    await turn()
    cuts += Number(callsLeft < 0)
    const after = disk.crash(luck(seededRandom(seed)))
    const again = await opened(after)
    expect([again.pending, again.committed], `seed ${seed}`).toEqual([[other], committed])
    if (again.outbox.loggedNoteIds.includes(secret)) again.outbox.erase(secret)
    again.outbox.scrub()
    await again.outbox.close()
    expect(contentOf(after), `seed ${seed}`).not.toContain('4711')
  }
  expect(cuts).toBeGreaterThan((seeds.length * 5) / 12)
  expect(cuts).toBeLessThan(seeds.length)
})
