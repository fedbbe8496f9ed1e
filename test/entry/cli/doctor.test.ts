import { spawnSync } from 'node:child_process'
import {
  appendFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { createIdentity, soloIdentity } from '../../../src-main/network/identity/identity.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { lockDirectory } from '../../../src-main/storage/host/directory-lock.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { entries, hardState, opened } from '../../storage/wal/support/opening.ts'
import { quire } from './support.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-doctor-'))
const segment = 'wal/0000000001-0000000000000001'
let made = 0

afterAll(() => rmSync(root, { recursive: true, force: true }))

async function closed(): Promise<string> {
  made += 1
  const path = join(root, String(made))
  await new NodeDisk(root).makeDir(String(made))
  const disk = new NodeDisk(path)
  const identity = soloIdentity(systemRandom, 'Desk')
  await createIdentity(disk, fileVault, identity)
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 5), entries(1, 5))
  await journal.close()
  await disk.close()
  return path
}

async function doctor(...args: string[]): Promise<{ status: number; output: string }> {
  const { code, text } = await quire(['doctor', ...args])
  return { status: code, output: text.trimEnd() }
}

test('doctor prints its findings and exits with the matching code', async () => {
  const path = await closed()
  writeFileSync(join(path, 'settings.json'), '{')
  const script = join(import.meta.dirname, '../../../src-main/entry/launch/doctor.ts')
  const args = [script, '--data-dir', path]
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(stdout).toContain('Damaged: settings.json')
  expect(status).toBe(2)
})

/** Of the log and the snapshots, and what was set aside. */
function contentOf(path: string): Map<string, Buffer> {
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' })
  const files = names.filter((name) => statSync(join(path, name)).isFile())
  return new Map(files.map((name) => [name, readFileSync(join(path, name))]))
}

test('doctor exits with 0 for a cleanly closed directory', async () => {
  const { status, output } = await doctor('--data-dir', await closed())
  expect(output).toContain('No problems found')
  expect(status).toBe(0)
})

test('doctor finds a torn tail repairable, and repairs it: 1, then 0', async () => {
  const path = await closed()
  appendFileSync(join(path, segment), 'half a rec')
  const found = await doctor('--data-dir', path)
  expect(found.output).toContain('never finished')
  expect(found.status).toBe(1)
  const repaired = await doctor('--data-dir', path, '--repair')
  expect(repaired.output).toContain('Repaired')
  expect(repaired.status).toBe(1)
  expect((await doctor('--data-dir', path)).status).toBe(0)
})

test('doctor names damage by file, offset and entry index: 2, and repairs nothing then', async () => {
  const path = await closed()
  const bytes = readFileSync(join(path, segment))
  bytes[250] = (bytes[250] ?? 0) ^ 2
  writeFileSync(join(path, segment), bytes)
  const { status, output } = await doctor('--data-dir', path, '--repair')
  expect(output).toMatch(new RegExp(`Damaged: ${segment}, offset \\d+, entry index \\d+`))
  expect(output).toContain('What to do')
  expect(status).toBe(2)
  expect(readFileSync(join(path, segment))).toEqual(bytes)
})

test('doctor --repair cuts the torn file, quarantines its tail, and touches nothing else', async () => {
  const path = await closed()
  const before = contentOf(path)
  appendFileSync(join(path, segment), 'half a rec')
  expect((await doctor('--data-dir', path, '--repair')).status).toBe(1)
  const after = contentOf(path)
  const [quarantined = ''] = [...after.keys()].filter((name) => name.startsWith('set-aside/'))
  expect(after.get(quarantined)).toEqual(Buffer.from('half a rec'))
  after.delete(quarantined)
  expect(after).toEqual(before)
})

test('doctor --repair changes nothing that it cannot prove to be torn, and exits with 2', async () => {
  const path = await closed()
  const whole = readFileSync(join(path, segment))
  for (const length of [whole.length - 3, 150]) {
    writeFileSync(join(path, segment), whole.subarray(0, length))
    const before = contentOf(path)
    const { status, output } = await doctor('--data-dir', path, '--repair')
    expect(status).toBe(2)
    expect(output).toContain('as a new device')
    expect(output).toContain('--export')
    expect(contentOf(path)).toEqual(before)
  }
})

test('doctor reports damage outside the log, and what the next start will do', async () => {
  const path = await closed()
  writeFileSync(join(path, 'settings.json'), '{')
  const damaged = await doctor('--data-dir', path)
  expect(damaged.output).toContain('Damaged: settings.json')
  expect(damaged.status).toBe(2)
  writeFileSync(join(path, 'settings.json'), '{"version":1,"name":"Desk"}')
  writeFileSync(join(path, 'import-1.zip'), 'half a zip')
  const littered = await doctor('--data-dir', path, '--repair')
  expect(littered.output).toContain('Repairable: import-1.zip')
  expect(littered.output).toContain('The next start repairs it')
  expect(littered.status).toBe(1)
})

test('doctor --repair creates no log during an interrupted membership switch', async () => {
  const path = await closed()
  rmSync(join(path, 'wal'), { recursive: true })
  writeFileSync(join(path, 'switch.json'), '{"version":1}')
  const before = contentOf(path)
  const { status, output } = await doctor('--data-dir', path, '--repair')
  expect(output).toContain('Start Quire to finish switching')
  expect(status).toBe(1)
  expect(contentOf(path)).toEqual(before)
})

test('doctor exports the readable notes to a zip and overwrites no file', async () => {
  const path = await closed()
  const zip = join(root, `${made}.zip`)
  const { status, output } = await doctor('--data-dir', path, '--export', zip)
  expect(output).toContain(`Exported 0 notes to ${zip}`)
  expect(status).toBe(0)
  const written = readFileSync(zip)
  expect(written.toString('latin1', 0, 2)).toBe('PK')
  const again = await doctor('--data-dir', path, '--export', zip)
  expect(again.output).toContain('Couldn’t finish')
  expect(again.status).toBe(3)
  expect(readFileSync(zip)).toEqual(written)
})

test('doctor exits with 3 for a directory that is in use or missing', async () => {
  const path = await closed()
  const locked = await lockDirectory(path)
  const { status, output } = await doctor('--data-dir', path)
  expect(output).toContain(`process ${process.pid}`)
  expect(status).toBe(3)
  if (locked.ok) await locked.value.release()
  expect((await doctor('--data-dir', join(root, 'nowhere'))).status).toBe(3)
  expect(await doctor('--data-dir', join(path, segment))).toMatchObject({
    status: 3,
    output: `There is no directory ${join(path, segment)}.`,
  })
  for (const args of [
    ['--data-dir'],
    ['--data-dir', ''],
    ['--data-dir', path, '--fix'],
    ['stray'],
  ]) {
    const result = await doctor(...args)
    expect(result.output).toMatch(/--data-dir|--help/)
    expect(result.status).toBe(3)
  }
})

test('a relative path is resolved from the directory where npm was run', async () => {
  const name = basename(await closed())
  const { code, stdout } = await quire(['doctor', '--data-dir', name, '--json'], { cwd: root })
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { verdict: 'sound' }])
})
