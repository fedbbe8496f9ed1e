/** The log that a phone's snapshot covers, which each start would read. */
import { expect, test, vi } from 'vitest'
import { coveredLogBytesMax } from '../../../src-main/app/guest/log-scrubber.ts'
import { blank, Home, now } from './home.ts'
import { limits } from './phone.ts'

// With the simulator's small limits, the phone would get a snapshot in place of the log.
vi.spyOn(limits, 'snapshots', 'get').mockReturnValue(undefined)

const longId = 'b'.repeat(32)
/** More than all of the log but the long note's text. */
const otherBytes = 32 * 1024

function logBytes({ phone }: Home): number {
  const segments = [...phone.disk.files()].filter(([name]) => /wal\/\d/.test(name))
  return segments.reduce((sum, [, bytes]) => sum + bytes.length, 0)
}

test.each([
  { length: coveredLogBytesMax - otherBytes, fate: 'kept' },
  { length: coveredLogBytesMax, fate: 'dropped' },
])(
  'a covered log with $length bytes of text is $fate, and no edit is lost',
  async ({ length, fate }) => {
    const home = await Home.withNote('- tea\n')
    const body = 'Diary\n\n'.padEnd(length, `${'rain and more rain '.repeat(50)}\n\n`)
    await home.done((await home.computer()).writes().create({ ...blank, body }, now, longId))
    await home.sync()
    await home.leave()
    await home.replace(home.guest.current, 'tea', 'milk')
    await home.done(home.guest.current.replica.snapshot())
    await home.run(3_000)
    expect(logBytes(home) < otherBytes ? 'dropped' : 'kept').toBe(fate)

    await home.restartPhone()
    expect((await home.textOn(home.guest.current, longId)) === body).toBe(true)
    expect(await home.textOn(home.guest.current)).toBe('- milk\n')
    await home.sync()
    expect(await home.textOn(await home.computer())).toBe('- milk\n')
  },
)
