import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { withClosedFolder } from '../../../src-main/app/encryption/closed-folder.ts'
import { windowStorageName } from '../../../src-main/core/data-dir/layout.ts'
import { writeAtomically } from '../../../src-main/storage/disk/durable.ts'
import { filesOf, withWords } from '../../app/encryption/folders.ts'
import { Household, value } from '../../app/support/devices.ts'
import { beginEncrypting, encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { refusedRelease, releaseOrSkip } from '../../support/releases.ts'
import { quire } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function place() {
  const cwd = await house.newDir()
  const dir = join(cwd, 'notes')
  // As Notepad saves it.
  writeFileSync(join(cwd, 'key'), `\ufeff${testPassphrase}\r\n`)
  const run = (line, options = {}) =>
    quire([...line.split(' '), '--data-dir', dir], { cwd, ...options })
  return { cwd, dir, run }
}

async function encryptedPlace() {
  const found = await place()
  await found.run('add A wombat')
  return { ...found, ...(await encryptFolder(found.dir)) }
}

test('a script turns encryption on, changes the passphrase by the recovery code, and turns it off', async () => {
  const { cwd, dir, run } = await place()
  await run('add A wombat')
  expect((await run('encryption status')).stdout).toBe('Not encrypted.\n')
  expect((await run('encryption on --passphrase-file key')).stderr).toMatch(/--recovery-file/)
  expect((await run('encryption on --passphrase-file key --recovery-file key')).stderr).toMatch(
    /EEXIST/,
  )
  const env = { QUIRE_BACKUP_PASSPHRASE: 'that of the backups' }
  expect((await run('encryption on --recovery-file code', { env })).stderr).toMatch(
    /--passphrase-file/,
  )
  expect((await run('encryption on --passphrase-file key --recovery-file code')).code).toBe(0)
  expect(withWords(dir)).toEqual([])
  expect(JSON.parse((await run('encryption status --json')).stdout).isEncrypted).toBe(true)
  expect((await run('encryption on --passphrase-file key --recovery-file other')).code).toBe(1)

  writeFileSync(join(cwd, 'new'), 'a new passphrase\n')
  expect((await run('encryption passphrase --key-file code --passphrase-file new')).code).toBe(0)
  expect((await run('list --key-file key')).stderr).toMatch(/isn’t the passphrase/)
  expect((await run('list', { env: { QUIRE_KEY_FILE: 'new' } })).stdout).toContain('A wombat')
  expect((await run('encryption off --key-file code')).code).toBe(0)
  expect((await run('list --key-file missing')).stdout).toContain('A wombat')
  expect((await run('encryption off')).stderr).toMatch(/aren’t encrypted/)
})

test('a command that needs the running device says to unlock the app only if the notes are encrypted', async () => {
  const { dir, run } = await place()
  await run('add A wombat')
  const plain = await run('lock')
  expect(plain.stderr).toContain('. Start it with: quire serve --data-dir')
  await encryptFolder(dir)
  const encrypted = await run('status')
  expect(encrypted.stderr).toContain(
    '. Unlock it in the desktop app, or start it with: quire serve',
  )
  expect(encrypted.code).toBe(plain.code)
})

test('at a terminal, nothing is converted until the recovery code is typed back', async () => {
  const { dir, run } = await place()
  await run('add A wombat')
  const twice = [`${testPassphrase}\n`, `${testPassphrase}\n`]
  const refused = await run('encryption on', { typed: [...twice, 'a\n', 'b\n', 'c\n', 'd\n'] })
  expect(refused.stderr.match(/Type it from/g)).toHaveLength(3)
  expect([refused.code, existsSync(join(dir, 'keys.json'))]).toEqual([1, false])
  const readBack = (printed) => `${/([\dA-F]{4}-){7}[\dA-F]{4}/.exec(printed)[0].toLowerCase()}\n`
  expect((await run('encryption on', { typed: [...twice, 'a\n', readBack] })).code).toBe(0)
  const shown = await run('show A wombat', { typed: twice })
  expect(shown.stdout).toContain('A wombat')
  expect(shown.text).not.toContain(testPassphrase)
})

test('without the right secret, a command says so and changes no byte', async () => {
  const { cwd, dir, run } = await encryptedPlace()
  writeFileSync(join(cwd, 'wrong'), 'a guess')
  const before = filesOf(dir)
  for (const [line, code] of [
    ['list', 1],
    ['add Milk --tag shop', 1],
    ['doctor', 3],
    ['encryption off', 1],
    ['device recover', 1],
  ]) {
    expect(await run(line)).toMatchObject({ code, stderr: expect.stringMatching(/--key-file/) })
    expect((await run(`${line} --key-file wrong`)).stderr).toMatch(/isn’t the passphrase/)
    expect((await run(`${line} --key-file missing`)).stderr).toMatch(/missing \(ENOENT\)/)
  }
  expect(filesOf(dir)).toEqual(before)
})

test('piped text that could not be saved waits encrypted, and becomes a note', async () => {
  const { dir, run } = await encryptedPlace()
  expect((await run('append wombat', { stdin: 'A quokka' })).stderr).toMatch(/encrypted inbox/)
  expect(withWords(dir)).toEqual([])
  expect((await run('list --key-file key')).stdout).toContain('A quokka')
})

test('a text is added without the secret, and nothing of it is readable', async () => {
  const { dir, run } = await encryptedPlace()
  const added = await run('add A quokka')
  expect(added).toMatchObject({ code: 0, stderr: expect.stringMatching(/next opened/) })
  expect(withWords(dir)).toEqual([])
  expect((await run(`show ${added.stdout.trim()} --key-file key`)).stdout).toContain('A quokka')
})

test('the status tells of a conversion that is unfinished, until a command with the secret ends it', async () => {
  const { dir, run } = await place()
  await run('add A wombat')
  await beginEncrypting(dir)
  expect((await run('encryption status')).stdout).toMatch(/unfinished, so some notes are readable/)
  expect(JSON.parse((await run('encryption status --json')).stdout).isConverting).toBe(true)
  await run('list --key-file key')
  expect((await run('encryption status')).stdout).toBe('Encrypted.\n')
})

test('the doctor checks and exports an encrypted folder, and finds damage in it', async () => {
  const { cwd, dir, key, run } = await encryptedPlace()
  await withClosedFolder(dir, { key }, ({ disk }) =>
    writeAtomically(disk, windowStorageName, Buffer.from('{}')),
  )
  const sound = await run('doctor --key-file key --export rescued.zip')
  expect([sound.code, sound.stdout]).toEqual([0, expect.stringContaining('Exported 1 note')])
  expect(sound.stdout).not.toMatch(/does not use/)
  expect(existsSync(join(cwd, 'rescued.zip'))).toBe(true)
  const [name, bytes] = [...filesOf(dir)].find(([name]) => /^sealed\/wal\/\d/.test(name))
  bytes[100] ^= 1
  writeFileSync(join(dir, name), bytes)
  expect((await run('doctor --key-file key')).code).toBe(2)
})

test('the doctor names keys of a later release', async () => {
  const { dir, run } = await encryptedPlace()
  writeFileSync(join(dir, 'keys.json'), '{"version":2}')
  expect((await run('doctor --key-file key')).stderr).toMatch(/keys\.json.*update Quire/is)
})

test('a backup of an encrypted folder is restored into a plain one, or into an empty encrypted one', async () => {
  const { cwd, run } = await encryptedPlace()
  const backups = await house.newDir()
  expect(
    (await quire(['backup', backups, '--data-dir', 'notes', '--key-file', 'key'], { cwd })).code,
  ).toBe(0)
  for (const isEncrypted of [false, true]) {
    const target = await house.newDir()
    if (isEncrypted) await encryptFolder(target)
    const there = (...args) => quire([...args, '--data-dir', target, '--key-file', 'key'], { cwd })
    expect((await there('restore', backups)).stderr).toContain('passphrase or the recovery code')
    const restored = await there('restore', backups, '--passphrase-file', 'key')
    expect(restored.stdout).toContain('Restored 1 note')
    expect((await there('list')).stdout).toContain('A wombat')
    expect(withWords(target).length === 0).toBe(isEncrypted)
    expect((await there('restore', backups)).stderr).toContain('already has notes')
  }
  expect((await run('device recover --key-file key')).stderr).toMatch(/only device/)
})

test('files are extracted in plain text, and replace nothing', async () => {
  const { cwd, run } = await encryptedPlace()
  expect((await run('encryption extract logs out --key-file key')).stdout).toMatch(/1 file/)
  expect(readFileSync(join(cwd, 'out/logs/quire.log'), 'utf8')).toMatch(/ info /)
  expect((await run('encryption extract settings.json out --key-file key')).stderr).toMatch(
    /exists/,
  )
  for (const path of ['../key', 'logs/quire.log/x', 'log'])
    expect((await run(`encryption extract ${path} other --key-file key`)).stderr).toMatch(/no file/)
})

test('a service of an encrypted folder needs its key file', async () => {
  const { run } = await encryptedPlace()
  expect((await run('service install --print')).code).toBe(2)
  expect((await run('service install --print --key-file key')).stdout).toMatch(/--key-file=.*key/)
})

test('a headless device takes a key file, and is locked and unlocked', async () => {
  const { cwd, dir, run } = await encryptedPlace()
  await expect(new HeadlessDevice('NAS', dir).start()).rejects.toThrow(/\(1\).*--key-file/)
  const device = await new HeadlessDevice('NAS', dir, ['--key-file', join(cwd, 'key')]).start()
  try {
    expect((await run('list')).stdout).toContain('A wombat')
    expect((await run('encryption off --key-file key')).stderr).toMatch(/Stop it first/)
    expect((await run('lock')).code).toBe(0)
    expect((await run('encryption status')).stdout).toBe('Encrypted, and locked.\n')
    for (const line of ['list', 'show wombat', 'search wombat', 'status', 'tasks', 'export out'])
      expect(await run(line)).toMatchObject({
        code: 1,
        stdout: '',
        stderr: expect.stringMatching(/locked/),
      })
    expect((await run('add A quokka')).code).toBe(0)
    expect((await run('unlock', { typed: ['a guess\n'] })).code).toBe(1)
    expect((await run('unlock --key-file key')).code).toBe(0)
    expect((await run('list')).stdout).toContain('A quokka')
  } finally {
    await device.end('SIGTERM')
  }
  expect(withWords(dir)).toEqual([])
})

test('a release without encryption refuses an encrypted folder, and leaves it whole', async (context) => {
  const program = await releaseOrSkip(context, refusedRelease)
  const { dir, run } = await encryptedPlace()
  const before = filesOf(dir)
  await expect(new HeadlessDevice('Laptop', dir).use(program).start()).rejects.toThrow(/\(1\)/)
  const after = filesOf(dir)
  for (const [name, bytes] of before) expect(after.get(name), name).toEqual(bytes)
  expect((await run('encryption off --key-file key')).code).toBe(0)
  expect((await run('list')).stdout).toContain('A wombat')
})

test('turning it on names the mirror, the other devices and the desktop app’s profile', async () => {
  const { cwd, dir, run } = await place()
  const laptop = await house.start('Laptop', dir)
  await house.pair(laptop, await house.start('Desktop'))
  const folder = await house.newDir()
  value(await laptop.mirror.choose(folder))
  await house.stop(laptop)
  mkdirSync(join(cwd, 'notes-window'))
  const { code, stderr } = await run('encryption on --passphrase-file key --recovery-file code')
  expect(stderr.match(/(?<=Stays readable: ).*/g)).toEqual([
    `the mirror in ${folder}`,
    'the device Desktop, unless you encrypt it too',
    `${dir}-window, until you unlock the desktop app`,
  ])
  expect(code).toBe(0)

  const recoveryCode = readFileSync(join(cwd, 'code'), 'utf8').trim()
  const advice = 'quire encryption passphrase'
  expect((await run('list', { typed: [`${recoveryCode}\r`] })).stderr).toContain(advice)
  expect((await run('list', { typed: [`${testPassphrase}\r`] })).stderr).not.toContain(advice)
})
