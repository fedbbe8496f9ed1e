import { expect, test } from 'vitest'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { created, noteId, opened, pendingNote, reopened } from './examples.ts'

test('a pending import is stored under the released property name, and read back', async () => {
  const disk = new WatchedDisk()
  const { outbox } = await opened(disk)
  const id = noteId(1)
  const origin = { path: 'a.md', bom: false, imported: { source: 'vault', text: 'f', rev: 1 } }
  const pending = pendingNote(id, { base: 0, commands: [{ ...created(id, 'text'), origin }] })
  await outbox.put(pending)
  const stored = disk.fileNames().map((name) => Buffer.from(disk.get(name)).toString('latin1'))
  expect(stored.join()).toContain('{"path":"a.md","bom":false,"taken":{"source":"vault",')
  expect((await reopened(outbox, disk)).pending).toEqual([pending])
})
