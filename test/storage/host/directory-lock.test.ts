import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  promises,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { afterAll, expect, test, vi } from 'vitest'
import { lockDirectory } from '../../../src-main/storage/host/directory-lock.ts'
import { readOwnerRecord } from '../../../src-main/storage/host/owner-record.ts'
import { until } from '../../support/headless-device.ts'
import { testOnLinux, testOnPosix } from '../../support/skipping.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-lock-'))
const children: ChildProcess[] = []
let made = 0

afterAll(() => {
  for (const child of children) child.kill('SIGKILL')
  rmSync(root, { recursive: true, force: true })
})

function fresh(): string {
  made += 1
  return join(root, String(made))
}

async function holdElsewhere(path: string): Promise<ChildProcess> {
  const script = join(import.meta.dirname, 'hold-lock.ts')
  const child = spawn(process.execPath, [script, path], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  children.push(child)
  const lines = createInterface({ input: child.stdout as NodeJS.ReadableStream })
  const [line] = (await once(lines, 'line')) as [string]
  expect(JSON.parse(line)).toEqual({ held: child.pid })
  return child
}

test('a directory is locked once, named when it is in use, and free after its release', async () => {
  const path = fresh()
  const first = await lockDirectory(path)
  expect(first.ok).toBe(true)
  expect(await lockDirectory(path)).toEqual({
    ok: false,
    error: { kind: 'in-use', pid: process.pid },
  })
  if (first.ok) await first.value.release()
  const second = await lockDirectory(path)
  expect(second.ok).toBe(true)
  if (second.ok) await second.value.release()
})

testOnPosix('the directory is made private', async () => {
  const path = fresh()
  const locked = await lockDirectory(path)
  expect(statSync(path).mode & 0o777).toBe(0o700)
  if (locked.ok) await locked.value.release()
})

test('[scenario 48] a sleeping process keeps its directory, a killed one leaves it', async () => {
  const path = fresh()
  const child = await holdElsewhere(path)
  const inUse = { ok: false, error: { kind: 'in-use', pid: child.pid } }
  expect(await lockDirectory(path)).toEqual(inUse)
  if (process.platform !== 'win32') child.kill('SIGSTOP')
  expect(await lockDirectory(path)).toEqual(inUse)
  child.kill('SIGKILL')
  await once(child, 'exit')
  const mine = await lockDirectory(path)
  expect(mine.ok).toBe(true)
  if (mine.ok) await mine.value.release()
})

test('another path to the same directory does not get around the lock', async () => {
  const path = fresh()
  const locked = await lockDirectory(path)
  const other = fresh()
  symlinkSync(path, other, 'junction')
  expect((await lockDirectory(other)).ok).toBe(false)
  if (locked.ok) await locked.value.release()
})

test('a lock record of a dead process, or with a reused pid, does not block locking', async () => {
  const path = fresh()
  const first = await lockDirectory(path)
  if (first.ok) await first.value.release()
  for (const note of ['999999999 gone\n', `${process.ppid} another-boot/1\n`, 'nonsense', '']) {
    writeFileSync(join(path, 'lock'), note)
    const locked = await lockDirectory(path)
    expect(locked.ok).toBe(true)
    if (locked.ok) await locked.value.release()
  }
})

testOnLinux('a process in another network namespace is detected by its lock record', async () => {
  const path = fresh()
  const { processMark } = await import('../../../src-main/storage/host/process-mark.ts')
  const first = await lockDirectory(path)
  if (first.ok) await first.value.release()
  writeFileSync(join(path, 'lock'), `${process.ppid} ${await processMark(process.ppid)}\n`)
  expect(await lockDirectory(path)).toEqual({
    ok: false,
    error: { kind: 'in-use', pid: process.ppid },
  })
})

testOnLinux('a killed owner that its parent has not noticed yet holds no directory', async () => {
  const path = fresh()
  const { processMark } = await import('../../../src-main/storage/host/process-mark.ts')
  const parent = spawn('sh', ['-c', 'sleep 600 & echo $!; exec sleep 600'])
  children.push(parent)
  const pid = Number(String((await once(parent.stdout, 'data'))[0]))
  const mark = await processMark(pid)
  await until('the shell to be replaced', () => statOf(parent.pid).includes('(sleep)'))
  process.kill(pid, 'SIGKILL')
  await until('the end of the owner', () => statOf(pid).includes(') Z '))
  mkdirSync(path, { recursive: true })
  writeFileSync(join(path, 'lock'), `${pid} ${mark} ${'a'.repeat(32)} file 0\n`)
  const locked = await lockDirectory(path)
  expect(locked.ok).toBe(true)
  await locked.value.release()
})

const statOf = (pid: number) => readFileSync(`/proc/${pid}/stat`, 'utf8')

testOnPosix(
  'taking over from a silent owner renews the files, so its late writes change nothing',
  async () => {
    const path = fresh()
    mkdirSync(join(path, 'wal'), { recursive: true })
    const file = join(path, 'wal', '1')
    writeFileSync(file, 'as it was')
    // An owner that had no lock of the system, and that cannot be seen from here.
    writeFileSync(join(path, 'lock'), '999999999 - before none 0\n')
    const late = openSync(file, 'r+')
    const locked = await lockDirectory(path)
    writeSync(late, 'too late!')
    closeSync(late)
    expect(readFileSync(file, 'utf8')).toBe('as it was')
    if (locked.ok) await locked.value.release()
  },
)

test('heartbeats during a takeover get into no data file', async () => {
  const path = fresh()
  mkdirSync(join(path, 'notes'), { recursive: true })
  const names = Array.from({ length: 1_500 }, (_, at) => String(at))
  for (const name of names) writeFileSync(join(path, 'notes', name), name)
  writeFileSync(join(path, 'lock'), '999999999 - before none 0\n')
  const heartbeatRequests = setInterval(() => writeFileSync(join(path, 'lock.ask'), ''), 100)
  const locked = await lockDirectory(path).finally(() => clearInterval(heartbeatRequests))
  if (locked.ok) await locked.value.release()
  expect(names.map((name) => readFileSync(join(path, 'notes', name), 'utf8'))).toEqual(names)
})

for (const [name, type] of [
  ['NFS', 0x6969],
  ['SMB, whose type is negative in 32 bits', 0xfe534d42 | 0],
  ['FUSE', 0x65735546],
] as const)
  testOnLinux(`on ${name} the lock of the system is not relied on`, async () => {
    const path = fresh()
    const info = { ...(await promises.statfs(root)), type }
    vi.spyOn(promises, 'statfs').mockResolvedValueOnce(info)
    const locked = await lockDirectory(path)
    expect(readOwnerRecord(join(path, 'lock'))).toMatchObject({ isLocked: false })
    if (locked.ok) await locked.value.release()
  })
