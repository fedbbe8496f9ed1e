/** The log that a phone's snapshot covers, which each start would read. */
import { expect, test, vi } from 'vitest'
import { Guest } from '../../../src-main/app/guest/guest.ts'
import { coveredLogBytesMax } from '../../../src-main/app/guest/guest-eraser.ts'
import { guestSegmentBytes } from '../../../src-main/app/guest/guest-storage.ts'
import { salvageHeld } from '../../../src-main/app/guest/held-notes.ts'
import { blank, Home, id, now } from './home.ts'
import { limits } from './phone.ts'

// With the simulator's small limits, the phone would get a snapshot in place of the log.
vi.spyOn(limits, 'snapshots', 'get').mockReturnValue(undefined)

const longId = 'b'.repeat(32)
/** More than all of the log but the long note's text. */
const otherBytes = 32 * 1024

function segmentsOf({ phone }: Home): Uint8Array[] {
  return [...phone.disk.files()].filter(([name]) => /wal\/\d/.test(name)).map(([, bytes]) => bytes)
}

function logBytes(home: Home): number {
  return segmentsOf(home).reduce((sum, bytes) => sum + bytes.length, 0)
}

function diary(length: number): string {
  return 'Diary\n\n'.padEnd(length, `${'rain and more rain '.repeat(50)}\n\n`)
}

async function addLongNote(home: Home, body: string): Promise<void> {
  await home.done((await home.computer()).writes().create({ ...blank, body }, now, longId))
  await home.sync()
}

/** The phone is away, with an unsent edit, and its first snapshot has the long note. */
async function afterSnapshot(body: string): Promise<Home> {
  const home = await Home.withNote('- tea\n')
  await addLongNote(home, body)
  await home.leave()
  await home.replace(home.guest.current, 'tea', 'milk')
  await home.done(home.guest.current.replica.snapshot())
  await home.run(3_000)
  return home
}

/** Flips one bit in the long note's text. */
function damage({ phone }: Home, dir: 'snap' | 'wal'): void {
  const [name, bytes] = [...phone.disk.files()].find(
    ([name, bytes]) => name.includes(`/${dir}/`) && Buffer.from(bytes).includes('more rain'),
  )
  const at = Buffer.from(bytes).indexOf('more rain')
  phone.disk.tamper(name, bytes.with(at, bytes[at] ^ 1))
}

test.each([
  { length: coveredLogBytesMax - otherBytes, fate: 'kept' },
  { length: coveredLogBytesMax, fate: 'dropped' },
])(
  'a covered log with $length bytes of text is $fate, and no edit is lost',
  async ({ length, fate }) => {
    const body = diary(length)
    const home = await afterSnapshot(body)
    expect(logBytes(home) < otherBytes ? 'dropped' : 'kept').toBe(fate)

    await home.restartPhone()
    expect((await home.textOn(home.guest.current, longId)) === body).toBe(true)
    expect(await home.textOn(home.guest.current)).toBe('- milk\n')
    await home.sync()
    expect(await home.textOn(await home.computer())).toBe('- milk\n')
  },
)

test('a kept log replaces a damaged snapshot', async () => {
  const body = diary(coveredLogBytesMax - otherBytes)
  const home = await afterSnapshot(body)
  damage(home, 'snap')
  await home.restartPhone({ isPowerCut: false })
  expect((await home.textOn(home.guest.current, longId)) === body).toBe(true)
  await home.sync()
  expect(await home.textOn(await home.computer())).toBe('- milk\n')
})

test.each([
  { what: 'kept log', dir: 'wal', length: coveredLogBytesMax - otherBytes },
  { what: 'snapshot without a log', dir: 'snap', length: coveredLogBytesMax },
] as const)(
  'a phone with a damaged $what does not start, and its unsent edit can be saved [V55]',
  async ({ dir, length }) => {
    const home = await afterSnapshot(diary(length))
    const { phone } = home
    phone.crash(false)
    damage(home, dir)
    phone.incarnation = { ...phone.incarnation, isAlive: true }
    const opened = await home.done(Guest.open(phone.ports()))
    expect(opened.error?.kind).toBe('damaged')
    const held = await home.done(salvageHeld(phone.ports()))
    expect(held.unsentIds).toEqual([id])
    expect(await home.done(held.notes.get(id)())).toMatchObject({
      body: '- milk\n',
      base: '- tea\n',
    })
  },
)

test.each([
  { length: guestSegmentBytes - otherBytes, segments: 1 },
  { length: guestSegmentBytes, segments: 2 },
])(
  'after $length bytes of text, the next edit is in segment $segments',
  async ({ length, segments }) => {
    const home = await Home.withNote('- tea\n')
    const ports = home.phone.ports.bind(home.phone)
    vi.spyOn(home.phone, 'ports').mockImplementation(() => ({ ...ports(), limits: undefined }))
    await home.restartPhone()
    await addLongNote(home, diary(length))
    await home.replace(await home.computer(), 'tea', 'milk')
    await home.sync()
    expect(segmentsOf(home).length).toBe(segments)
  },
)
