import { expect, test } from 'vitest'
import { manifestFile } from '../../../src-main/features/backup/manifest.ts'
import { writeBackup } from '../../../src-main/features/backup/write.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { freeze } from '../../../src-main/logic/replicated/state.ts'
import { readSmallFile } from '../../../src-main/storage/disk/durable.ts'
import { at, create, one, versions } from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

test('a backup that begins between a bundle’s entries holds none of its versions', async () => {
  const { entries } = encodeBundle(versions('x', 'hello', 'hello again'), one)
  const machine = new Entries()
  machine.apply([...encodeCommand(create()).value, ...entries.slice(0, -1)])
  const source = {
    state: freeze(machine.state),
    index: machine.index,
    pending: [],
    pendingFiles: [],
    fileChanges: [],
    files: [],
    histories: async () => [machine.frames],
  }
  const written = async () => {
    const disk = new LyingDisk()
    const writing = { createdAt: at, keys: null, signal: new AbortController().signal }
    await writeBackup(disk, 'backup', source, writing)
    return new TextDecoder().decode(await readSmallFile(disk, `backup/${manifestFile}`))
  }
  const undisturbed = await written()
  expect(undisturbed).toContain('history')
  machine.apply(entries.slice(-1))
  expect(await written()).toBe(undisturbed)
})
