import { createHash } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { type Content, Contents } from '../../../src-main/storage/contents/contents.ts'
import { gatheredBytes, syncStepBytes } from '../../../src-main/storage/contents/new-file.ts'
import { LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'

const text = (from: Uint8Array | null): string | null => from && new TextDecoder().decode(from)
const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')

function chunks(...text: string[]): Uint8Array[] {
  return text.map((word) => new TextEncoder().encode(word))
}

function open(disk: LyingDisk, bytesMax?: number): { contents: Contents; lines: string[] } {
  const lines: string[] = []
  const warn = (line: string) => void lines.push(line)
  const limit = bytesMax === undefined ? {} : { bytesMax }
  return { contents: new Contents({ disk, warn, ...limit }), lines }
}

async function added(contents: Contents, ...text: string[]): Promise<Content> {
  const content = await contents.add('words.txt', chunks(...text))
  if (!content.ok) throw new Error(content.error.kind)
  return content.value
}

async function all(contents: Contents, { hash, size }: Content): Promise<string | null> {
  return text(await contents.read(hash, 0, size))
}

test('content is read by hash, whole or by range, also after a restart', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const content = await added(contents, 'hello ', 'world')
  expect(content).toMatchObject({ hash: hashOf('hello world'), size: 11 })
  const next = open(disk.crash(() => false)).contents
  expect(await all(next, content)).toBe('hello world')
  expect(text(await next.read(content.hash, 6, 9))).toBe('wor')
  expect(await next.read(hashOf('other'), 0, 1)).toBeNull()
})

test('an empty file is a file, and the same content twice is there once', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const empty = await added(contents)
  await added(contents, 'a')
  await added(contents, 'a')
  expect(await all(contents, empty)).toBe('')
  expect((await contents.hashes()).size).toBe(2)
})

test('[P1] content is whole or absent after a power cut at any disk call; [P2] its name is reported', async () => {
  for (let verbs = 1, isDone = false; !isDone; verbs++) {
    const disk = new LyingDisk()
    await added(open(disk).contents, 'before')
    let left = verbs
    disk.fault = () => (--left <= 0 ? { kind: 'cut' } : null)
    const adding = await open(disk).contents.add('Отпуск.png', chunks('one ', 'two'))
    isDone = adding.ok
    const { contents } = open(disk.crash(luck(seededRandom(firstSeed(0) + verbs))))
    const cutOff = await contents.removeInterrupted()
    const found = text(await contents.read(hashOf('one two'), 0, 99))
    expect(isDone ? ['one two'] : ['one two', null]).toContain(found)
    expect([[], ['Отпуск.png']]).toContainEqual(cutOff)
    expect(text(await contents.read(hashOf('before'), 0, 99))).toBe('before')
    expect(await contents.removeInterrupted(), 'it is told once').toEqual([])
  }
})

test('[P2] an addition interrupted by a kill is reported at the next start', async () => {
  const disk = new LyingDisk()
  async function* cut(): AsyncGenerator<Uint8Array> {
    yield* chunks('half')
    await new Promise(() => undefined)
  }
  void open(disk).contents.add('film.mp4', cut())
  const written = () => [...disk.files().values()].some((bytes) => bytes.length === 4)
  while (!written()) await disk.list('')
  const { contents } = open(disk.copy())
  expect(await contents.removeInterrupted()).toEqual(['film.mp4'])
  expect((await contents.hashes()).size).toBe(0)
})

test('[P1] the file of an interrupted addition that a start could not delete does not end up in the next one', async () => {
  const disk = new LyingDisk()
  async function* cut(): AsyncGenerator<Uint8Array> {
    yield* chunks('a longer text')
    await new Promise(() => undefined)
  }
  void open(disk).contents.add('words.txt', cut())
  const written = () => [...disk.files().values()].some((bytes) => bytes.length > 0)
  while (!written()) await disk.list('')
  const restarted = disk.copy()
  const { contents } = open(restarted)
  restarted.fault = ({ verb }) => (verb === 'remove' ? { kind: 'fail', failure: 'busy' } : null)
  await contents.removeInterrupted()
  restarted.fault = () => null
  const { hash } = await added(contents, 'short')
  expect(text(await open(restarted).contents.read(hash, 0, 99))).toBe('short')
})

test('an oversized, aborted or out-of-space addition leaves nothing behind, and the next one succeeds', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk, 8)
  expect(await contents.add('a', chunks('12345678'))).toMatchObject({ ok: true })
  expect(await contents.add('a', chunks('12345678', '9'))).toMatchObject({
    error: { kind: 'too-large' },
  })
  async function* broken(): AsyncGenerator<Uint8Array> {
    yield* chunks('half')
    throw new Error('the page was closed')
  }
  expect(await contents.add('b', broken())).toMatchObject({ error: { kind: 'broken-off' } })
  disk.capacity = 12
  expect(await contents.add('c', chunks('123', '456'))).toMatchObject({
    error: { kind: 'disk', failure: 'full' },
  })
  expect([...disk.files().keys()]).toEqual([`files/${hashOf('12345678')}`])
  disk.capacity = 99
  expect(await contents.add('c', chunks('123', '456'))).toMatchObject({ ok: true })
})

test('[P3] corrupt content is never served and is quarantined', async () => {
  const disk = new LyingDisk()
  const content = await added(open(disk).contents, 'hello')
  disk.tamper(`files/${content.hash}`, new TextEncoder().encode('hallo'))
  const { contents, lines } = open(disk)
  expect((await contents.hashes()).has(content.hash)).toBe(true)
  expect(await contents.read(content.hash, 0, 5)).toBeNull()
  expect((await contents.hashes()).has(content.hash)).toBe(false)
  expect(lines).toEqual([expect.stringContaining('damaged')])
  expect([...disk.files().keys()]).toEqual([`files/damaged/${content.hash}`])
})

test('[P4] no content is accepted after a failed fsync', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const before = await added(contents, 'before')
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'full' } : null)
  const broken = { error: { kind: 'disk', failure: 'broken' } }
  expect(await contents.add('a', chunks('a'))).toMatchObject(broken)
  disk.fault = () => null
  expect(await contents.add('a', chunks('a'))).toMatchObject(broken)
  expect((await contents.hashes()).has(hashOf('a'))).toBe(false)
  expect(await contents.receive(hashOf('a'), 1)).toBeNull()
  expect(await all(contents, before)).toBe('before')
})

test('[P4] no content is accepted after a failed fsync in the middle of a large file', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const arriving = await contents.receive(hashOf('a'), 2 * syncStepBytes)
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'broken' } : null)
  await arriving?.append(new Uint8Array(syncStepBytes - 1))
  await arriving?.append(new Uint8Array(1))
  await expect(arriving?.settled()).rejects.toThrow('sync')
  disk.fault = () => null
  await expect(arriving?.append(new Uint8Array(syncStepBytes))).rejects.toThrow('sync')
  await expect(arriving?.finish()).rejects.toThrow('sync')
  arriving?.release()
  expect(await contents.receive(hashOf('a'), 2 * syncStepBytes)).toBeNull()
})

test('[P1] an addition fails if a sync in its middle has failed, although later ones succeed', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  let syncs = 0
  disk.fault = ({ verb }) =>
    verb === 'sync' && ++syncs === 1 ? { kind: 'fail', failure: 'broken' } : null
  const added = await contents.add('film', [new Uint8Array(syncStepBytes), new Uint8Array(1)])
  expect(added).toMatchObject({ error: { kind: 'disk', failure: 'broken' } })
  expect([...disk.files().keys()]).toEqual([])
})

test('a large file that arrives in small chunks takes few writes', async () => {
  const disk = new LyingDisk()
  let writes = 0
  disk.fault = ({ verb }) => {
    if (verb === 'write') writes++
    return null
  }
  const small = Array.from({ length: 5 * 64 }, () => new Uint8Array(gatheredBytes / 64))
  expect(await open(disk).contents.add('film', small)).toMatchObject({ ok: true })
  expect(writes).toBe(1 + 64 + 4)
})

test('[P1] chunks of any sizes, in a buffer that their source reuses, are stored as they came', async () => {
  const sizes = [
    0,
    1,
    65_536,
    gatheredBytes / 2,
    gatheredBytes - 1,
    gatheredBytes,
    gatheredBytes + 1,
  ]
  for (let seed = 0; seed < 12; seed++) {
    const random = seededRandom(firstSeed(0) + seed)
    const parts = Array.from({ length: 8 }, (_, n) =>
      Buffer.alloc(sizes[random.below(sizes.length)] ?? 0, `${n} `),
    )
    const reused = Buffer.alloc(gatheredBytes + 1)
    function* source(): Generator<Uint8Array> {
      for (const part of parts) yield reused.subarray(0, part.copy(reused))
    }
    const whole = Buffer.concat(parts)
    const { contents } = open(new LyingDisk())
    const hash = createHash('sha256').update(whole).digest('hex')
    expect(await contents.add('film', source())).toMatchObject({ value: { hash } })
    expect(whole.equals((await contents.read(hash, 0, whole.length)) ?? Buffer.of(0))).toBe(true)
  }
})

test('the type of a file is found although its first chunk is overwritten', async () => {
  function* source(): Generator<Uint8Array> {
    const reused = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1')
    yield reused
    yield reused.fill(0)
  }
  const added = await open(new LyingDisk()).contents.add('a', source())
  expect(added).toMatchObject({ value: { type: 'image/png' } })
})

test('a fetch from another device resumes where it stopped and is verified by hash', async () => {
  const disk = new LyingDisk()
  const hash = hashOf('hello world')
  const first = await open(disk).contents.receive(hash, 11)
  await first?.append(chunks('hello ')[0] as Uint8Array)
  const { contents } = open(disk.copy())
  expect(await contents.removeInterrupted()).toEqual([])
  const second = await contents.receive(hash, 11)
  if (second === null) throw new Error('nobody else brings it in')
  expect(await contents.receive(hash, 11)).toBeNull()
  expect(second.at).toBe(6)
  await second.append(chunks('wOrld')[0] as Uint8Array)
  expect(await second.finish()).toBe(false)
  expect([second.at, (await contents.hashes()).has(hash)]).toEqual([0, false])
  await second.append(chunks('hello world')[0] as Uint8Array)
  expect([second.isComplete, await second.finish()]).toEqual([true, true])
  expect(text(await contents.read(hash, 0, 11))).toBe('hello world')
})

test('a resumed fetch rewrites its bytes once per run, and frees their space on a full disk', async () => {
  const disk = new LyingDisk()
  const hash = hashOf('hello world')
  await (await open(disk).contents.receive(hash, 11))?.append(chunks('hello ')[0] as Uint8Array)
  const later = disk.copy()
  const full = disk.copy()
  let writes = 0
  later.fault = ({ verb }) => {
    if (verb === 'write') writes++
    return null
  }
  const { contents } = open(later)
  for (let tries = 0; tries < 3; tries++) (await contents.receive(hash, 11))?.release()
  expect([writes, (await contents.receive(hash, 11))?.at]).toEqual([1, 6])
  full.fault = ({ verb }) => (verb === 'write' ? { kind: 'fail', failure: 'full' } : null)
  await expect(open(full).contents.receive(hash, 11)).rejects.toThrow()
  expect(full.files().size).toBe(0)
})

test('content is not removed while it is being named', async () => {
  const { contents } = open(new LyingDisk())
  const { hash } = await added(contents, 'hello')
  await contents.remove(hash)
  expect((await contents.hashes()).has(hash)).toBe(true)
  contents.unpin(hash)
  await contents.remove(hash)
  expect((await contents.hashes()).has(hash)).toBe(false)
})

test('reading content during its removal returns all or nothing, and is no disk failure', async () => {
  const found = new Set<string | null>()
  for (let verb = 1; verb <= 8; verb++) {
    const disk = new LyingDisk()
    const content = await added(open(disk).contents, 'words')
    const { contents, lines } = open(disk)
    let calls = 0
    disk.fault = async () => {
      // A removal waits for a check of the same content, so the disk cannot wait for it without end.
      if (++calls === verb) await Promise.race([contents.remove(content.hash), pause(20)])
      return null
    }
    found.add(await all(contents, content))
    expect(lines).toEqual([])
  }
  expect(found).toEqual(new Set([null, 'words']))
})

test('an addition that failed does not keep an equal content from being removed', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const { hash } = await added(contents, 'hello')
  contents.unpin(hash)
  disk.fault = ({ verb }) => (verb === 'rename' ? { kind: 'fail', failure: 'full' } : null)
  expect((await contents.add('again.txt', chunks('hello'))).ok).toBe(false)
  await contents.remove(hash)
  expect((await contents.hashes()).has(hash)).toBe(false)
})

test('content corrupted at run time is detected by the next verification', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const content = await added(contents, 'hello')
  disk.tamper(`files/${content.hash}`, Buffer.from('hallo'))
  contents.verifyAgain()
  expect(await all(contents, content)).toBeNull()
})

test('seed 803815742: a slow removal does not delete the same content that was added after it', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const { hash } = await added(contents, 'again')
  contents.unpin(hash)
  const remove = disk.remove.bind(disk)
  disk.remove = (name) => pause(20).then(() => remove(name))
  const [, content] = await Promise.all([contents.remove(hash), added(contents, 'again')])
  expect(await all(contents, content)).toBe('again')
})

test('an intact copy is not quarantined instead of the damaged one that it replaces', async () => {
  const disk = new LyingDisk()
  const { contents } = open(disk)
  const content = await added(contents, 'sound')
  await disk.write(`files/${content.hash}`, 0, Uint8Array.of(0))
  contents.verifyAgain()
  const makeDir = disk.makeDir.bind(disk)
  disk.makeDir = (name) => pause(20).then(() => makeDir(name))
  await Promise.all([all(contents, content), added(contents, 'sound')])
  expect(await all(contents, content)).toBe('sound')
})
