import { expect, test } from 'vitest'
import { meaningsFile } from '../../../src-main/core/link-keeping/meanings-file.ts'
import { Memory } from '../../../src-main/core/link-keeping/memory.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const changeOf = (name: string) =>
  ({ kind: 'file', step: 1, at: '', seen: 0, index: 1, name, hash: '', before: [] }) as const

test('a name that the disk refused to forget is forgotten by the next save', async () => {
  const disk = new LyingDisk()
  const memory = new Memory({ disk, log: { warn: () => undefined }, isClosed: () => false })
  const stored = () => Buffer.from(disk.files().get(meaningsFile.path)).toString()
  await memory.open()
  const secret = changeOf('Biopsy.pdf')
  memory.add(secret, {})
  await memory.save()
  expect(stored()).toContain('Biopsy')

  disk.isReadOnly = true
  memory.remove(secret)
  await memory.save()
  disk.isReadOnly = false
  const harmless = changeOf('Map.png')
  memory.add(harmless, {})
  memory.remove(harmless)
  await memory.save()
  expect(stored()).not.toContain('Biopsy')
})
