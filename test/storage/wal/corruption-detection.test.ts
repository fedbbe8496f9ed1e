import { expect, test } from 'vitest'
import { examineJournal } from '../../../src-main/storage/wal/examine.ts'
import { readReserve, reserveName } from '../../../src-main/storage/wal/reserve.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { scaled, stride } from '../../support/volume.ts'
import { makeSpecimen } from '../../torture/specimen.ts'

test('any changed byte in wal/ or snap/ of a closed directory is detected', async () => {
  const layout = { entries: 9, snapshots: [3, 6], segmentBytesMax: 700 }
  const { disk } = await makeSpecimen(layout)
  expect((await examineJournal(disk)).verdict).toBe('sound')
  const files = [...disk.files()]
  expect(files.filter(([name]) => /^wal\/0/.test(name)).length).toBeGreaterThan(1)
  expect(files.filter(([name]) => name.startsWith('snap/')).length).toBe(2)
  const copy = disk.copy()
  let tried = 0
  for (const [name, content] of files) {
    if (name === reserveName) continue
    for (let at = 0; at < content.length; at += stride) {
      const changed = Buffer.from(content)
      changed[at] = (changed[at] ?? 0) ^ (1 << ((at * 5) % 8))
      copy.tamper(name, changed)
      const { verdict } = await examineJournal(copy)
      if (verdict === 'sound') expect.fail(`byte ${at} of ${name}`)
      tried += 1
    }
    copy.tamper(name, content)
  }
  expect(tried).toBeGreaterThan(scaled(10_000))
})

test('a changed byte in the reserve file is detected, in its header and in its filler', async () => {
  const { disk } = await makeSpecimen({ entries: 1, snapshots: [], segmentBytesMax: 700 })
  const reserve = disk.files().get(reserveName) ?? Buffer.alloc(0)
  const only = new LyingDisk()
  await only.makeDir('wal')
  for (let at = 0; at < reserve.length; at += at < 64 ? 1 : 31 * stride) {
    const changed = Buffer.from(reserve)
    changed[at] = (changed[at] ?? 0) ^ (1 << ((at * 5) % 8))
    only.tamper(reserveName, changed)
    if ((await readReserve(only)) === 'whole') expect.fail(`byte ${at}`)
  }
  for (const at of [0, 9, 40_000]) {
    const copy = disk.copy()
    const changed = Buffer.from(reserve)
    changed[at] = (changed[at] ?? 0) ^ 1
    copy.tamper(reserveName, changed)
    expect((await examineJournal(copy)).verdict).toBe('repairable')
  }
})
