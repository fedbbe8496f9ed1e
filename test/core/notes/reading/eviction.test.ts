import { readdir, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { pollMs } from '../../../../src-main/core/state/text-eviction.ts'
import { systemClock } from '../../../../src-main/storage/host/system-clock.ts'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { versionsOf } from '../../../app/support/operations.ts'
import { fillDirectory, noteIdAt } from '../../../support/filled-directory.ts'

const house = new Household()
afterAll(() => house.close())

/** More text than stays in memory forever, and a snapshot that is younger than most of it. */
const filling = { notes: 600, entries: 5_100, charsPerNote: 2_300 }
const page = { tag: null, trashed: null, limit: 20, cursor: null }
const first = noteIdAt(0)
/** A directory of that size is made and read twice, perhaps on a busy machine. */
const patienceMs = 90_000

/** The system's, except that texts are looked for as soon as the test wants it. */
function hurried(): { readonly clock: Clock; poll(): void } {
  const polls: (() => void)[] = []
  const every: Clock['every'] = (ms, call) => {
    if (ms !== pollMs) return systemClock.every(ms, call)
    polls.push(call)
    return () => undefined
  }
  return { clock: { ...systemClock, every }, poll: () => polls.forEach((call) => void call()) }
}

/** All that a person gets to see of the texts. */
async function seen(device: Device) {
  const chunks: Uint8Array[] = []
  const { body } = value(await device.notes.read(first, { linearizable: false }))
  const opened = value(await device.windows.open(first, 'window'))
  const versions = value(await versionsOf(device).list(first, { limit: 5, cursor: null }))
  const found = await device.notes.search({
    query: 'garden letter',
    within: { kind: 'all' },
    limit: 5,
  })
  const listed = value(await device.notes.list({ ...page, query: 'river' }))
  for await (const chunk of device.transfer.exportZip()) chunks.push(chunk)
  const zip = Buffer.concat(chunks)
  const again = value(
    await (await device.transfer.importing()).upload(Readable.from([zip]), {
      source: '',
      isConfirmed: false,
    }),
  )
  return {
    body,
    text: opened.text,
    versions,
    found,
    titles: listed.notes.map(({ title }) => title),
    zip,
    // Files are listed as they are done, and one whose note is on disk is done later.
    again: {
      ...again,
      id: 'new for each import',
      files: { ...again.files, unchanged: again.files.unchanged.toSorted() },
    },
  }
}

test(
  'a device that evicts texts behaves like one that keeps them all in memory',
  async () => {
    const dataDir = await house.newDir()
    await fillDirectory(dataDir, filling)
    const before = await house.start('Laptop', dataDir)
    await (await before.member()).texts.loadAll()
    const expected = await seen(before)
    expect(expected.again).toMatchObject({ imported: 0, unchanged: filling.notes })
    await house.stop(before)
    // Without the stored state, a start has every text in memory.
    await rm(join(dataDir, 'notes/state.db'), { force: true })
    const { clock, poll } = hurried()
    const device = await house.start('Laptop', dataDir, { clock })
    await until('texts are unloaded', async () => {
      poll()
      const [log = ''] = await readdir(join(dataDir, 'logs'))
      return (await readFile(join(dataDir, 'logs', log), 'utf8')).includes('idle note texts')
    })
    const oldest = (await device.notes.all()).at(-1)
    const version = value(await versionsOf(device).read(oldest?.id ?? '', oldest?.rev ?? 0))
    expect(version.text.split('\n')[0]).toBe(`# ${oldest?.title}`)
    for (const pinned of [true, false]) {
      applied(await device.notes.edit(noteIdAt(1), { pinned }, wait))
    }
    expect(await seen(device)).toEqual(expected)
  },
  patienceMs,
)
