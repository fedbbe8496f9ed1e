/** [K9] Every reading of the clock takes a whole slice here, so each chance to pause shows as a turn of the event loop. */
import { randomBytes, scryptSync } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { cipherOf, newIdentity } from '../../../src-main/features/backup/age.ts'
import { encodeChecked } from '../../../src-main/features/backup/checked-json.ts'
import { chunkBytes } from '../../../src-main/features/backup/chunks.ts'
import { readState } from '../../../src-main/features/backup/read-state.ts'
import { readIndex } from '../../../src-main/features/backup/record-index.ts'
import type { RecordWithOffset } from '../../../src-main/features/backup/records.ts'
import { scryptInThread } from '../../../src-main/storage/host/scrypt.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import { unpackFixture } from './support.ts'

afterEach(() => void vi.restoreAllMocks())

/** The result, and how often the work has paused or waited. */
async function counted<T>(work: () => Promise<T>): Promise<{ result: T; turns: number }> {
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => {
    now += 100
    return now
  })
  let turns = 0
  const count = (): void => {
    turns++
    next = setImmediate(count)
  }
  let next = setImmediate(count)
  const result = await work().finally(() => clearImmediate(next))
  return { result, turns }
}

test('records that came in one read are not all taken in one turn', async () => {
  async function* records(): AsyncGenerator<RecordWithOffset> {
    for (let at = 0; at < 50; at++)
      yield [{ kind: 'pending-file', file: { path: `${at}.png` } as NamedFile }, at]
  }
  const { result, turns } = await counted(() => readState(records(), false))
  expect(result.pendingFiles).toHaveLength(50)
  expect(turns).toBeGreaterThanOrEqual(50)
})

test('the entries of an index are checked in slices, and one bad entry makes it damaged', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'quire-test-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  const { plain } = unpackFixture(dir)
  const index = await readIndex(plain, null)
  const rewrite = (records: readonly unknown[]) =>
    writeFile(join(plain, 'index.json'), encodeChecked({ ...index, records }))
  const records = Array.from({ length: 500 }, () => index?.records[0])
  await rewrite(records)
  const { result } = await counted(() => readIndex(plain, null))
  expect(result).toEqual({ ...index, records })
  // Waiting for the file takes any number of turns, so the chances to pause are counted.
  expect(vi.mocked(performance.now).mock.calls.length).toBeGreaterThanOrEqual(500)
  await rewrite([...records, { ...records[0], hash: 'short' }])
  expect(await readIndex(plain, null)).toBeNull()
})

test.each([chunkBytes, chunkBytes + 1, 2 * chunkBytes])(
  'a file of %i bytes decrypts to itself, unless it is cut off or changed',
  async (length) => {
    const cipher = await cipherOf([await newIdentity()])
    const bytes = randomBytes(length)
    const file = await cipher.encrypt(bytes)
    expect(bytes.equals((await cipher.decrypt(file)) ?? Buffer.of())).toBe(true)
    const lastChunkBytes = (length % 65_536 || 65_536) + 16
    expect(await cipher.decrypt(file.subarray(0, -lastChunkBytes))).toBeNull()
    expect(await cipher.decrypt(file.with(1_000, ~(file[1_000] ?? 0)))).toBeNull()
  },
)

test('a long file is encrypted and decrypted in slices', async () => {
  const cipher = await cipherOf([await newIdentity()])
  const pieces = 16
  const encrypted = await counted(() => cipher.encrypt(new Uint8Array(pieces * 65_536)))
  expect(encrypted.turns).toBeGreaterThanOrEqual(pieces)
  const decrypted = await counted(() => cipher.decrypt(encrypted.result))
  expect(decrypted.turns).toBeGreaterThanOrEqual(pieces)
})

test('a thread derives the same key as Node itself, and rejects a cost that is refused', async () => {
  const salt = randomBytes(16)
  const cost = { N: 4, r: 8, p: 1, maxmem: 2 ** 20 }
  const key = await scryptInThread('grüner Tee', salt, 2)
  expect(Buffer.from(key)).toEqual(scryptSync('grüner Tee', salt, 32, cost))
  await expect(scryptInThread('grüner Tee', salt, 0)).rejects.toThrow(/scrypt/i)
})
