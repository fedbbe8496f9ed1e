/** The prompts of `quire backup` and `quire restore`, and how scripts bypass them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { Household } from '../../app/support/devices.ts'
import { passphrase, soup, unpackFixture } from '../../features/backup/support.ts'
import { quire, type RunOptions } from './support.ts'

const house = new Household()
afterAll(() => house.close())

async function device() {
  const dir = join(await house.newDir(), 'data')
  return (args: string[], options?: RunOptions) => quire(['--data-dir', dir, ...args], options)
}

test('with backups of two groups, a terminal gets a prompt and a script gets an error', async () => {
  const disk = await house.newDir()
  for (const owner of ['Ann', 'Ben']) {
    const run = await device()
    await run(['add', `Diary of ${owner}`])
    await run(['backup', disk])
  }
  const empty = await device()
  const used = await device()
  await used(['add', 'Mine'])
  for (const [run, ...flags] of [[empty], [used, '--all']] as const) {
    const args = ['restore', disk, ...flags]
    const refused = await run(args)
    expect(refused.code).toBe(1)
    expect(refused.stderr).toMatch(/several groups:\n1\. “.+”, .+, 1 note: .*\n2\. /)
    for (const answer of ['3\n', '\n', 'Ann\n'])
      expect(await run(args, { typed: [answer] })).toMatchObject({ code: 1, stdout: '' })
    expect((await run(args, { typed: ['2\n'] })).code).toBe(0)
    expect((await run(['list'])).stdout.match(/Diary of \w+/g)).toEqual(['Diary of Ann'])
  }
})

test('a passphrase comes from a prompt that does not show it, a file or the environment', async () => {
  const { disk } = unpackFixture(await house.newDir())
  const file = join(await house.newDir(), 'secret')
  writeFileSync(file, `${passphrase}\r\n`)
  const ways: [string[], RunOptions][] = [
    [[], { typed: [`${passphrase}x\x7f\r`] }],
    [['--passphrase-file', file], {}],
    [[], { env: { QUIRE_BACKUP_PASSPHRASE: passphrase } }],
  ]
  for (const [flags, options] of ways) {
    for (const names of [[], ['Lentil soup']]) {
      const run = await device()
      const restored = await run(['restore', disk, ...names, ...flags], options)
      expect(restored.stdout).toContain('Restored 1 note')
      expect(restored.text).not.toContain('Tee')
      expect((await run(['show', 'Lentil soup', '--raw'])).stdout).toBe(soup)
    }
  }
})

test.each([
  ['no passphrase', [], {}, 1, '--passphrase-file'],
  ['a wrong one', [], { typed: ['Tee um fünf\r'] }, 1, 'Wrong passphrase.'],
  ['Ctrl+C', [], { typed: ['Tee\x03'] }, 130, 'Canceled'],
  ['a missing file', ['--passphrase-file', '/dev/null/secret'], {}, 1, 'Couldn’t read'],
  ['a stray space', [], { env: { QUIRE_BACKUP_PASSPHRASE: `${passphrase} ` } }, 1, 'with a space'],
  ['an empty file', ['--passphrase-file', '/dev/null'], {}, 1, 'is empty'],
])('a restore with %s says so', async (_what, flags, options, code, reason) => {
  const { disk } = unpackFixture(await house.newDir())
  for (const names of [[], ['Lentil soup']]) {
    const result = await (await device())(['restore', disk, ...names, ...flags], options)
    expect(result).toMatchObject({ code, stderr: expect.stringContaining(reason) })
  }
})

test('--encrypt asks twice, warns of plain backups, and holds until --stop-encrypting', async () => {
  const run = await device()
  const disk = await house.newDir()
  await run(['add', 'Diary'])
  await run(['backup', disk])
  const encrypt = (...typed: string[]) => run(['backup', '--encrypt'], { typed })
  expect((await encrypt('black coffee\r', 'black toffee\r')).stderr).toContain('don’t match')
  expect((await encrypt('short\r', 'short\r')).stderr).toContain('8 to 1,024 characters')
  expect((await encrypt('black coffee\r', 'black coffee\r')).code).toBe(0)
  expect(await run(['backup'])).toMatchObject({
    stdout: expect.stringContaining('encrypted and verified'),
    stderr: expect.stringContaining('1 older backup isn’t encrypted'),
  })
  await run(['backup', disk, '--stop-encrypting'])
  const { lines } = await run(['backup', '--list'])
  expect(lines.map((line) => line.split('\t').at(-1))).toEqual([
    'not encrypted',
    'encrypted',
    'not encrypted',
  ])
})

test('--delete-plain is offered after an encrypted backup, and deletes nothing before one', async () => {
  const run = await device()
  await run(['add', 'Diary'])
  await run(['backup', await house.newDir()])
  expect(await run(['backup', '--delete-plain'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('Nothing was deleted'),
  })
  const env = { QUIRE_BACKUP_PASSPHRASE: passphrase }
  expect((await run(['backup'], { env })).stderr).toContain('quire backup --delete-plain')
  expect((await run(['backup', '--delete-plain'])).stdout).toBe('Deleted 1 plain backup.\n')
  expect((await run(['backup', '--list'])).lines).toEqual([expect.stringMatching(/\tencrypted$/)])
})

test('a damaged note is named, and --partial restores the others', async () => {
  const run = await device()
  const disk = await house.newDir()
  for (const text of ['Plan\n\nMeet on Friday.', 'Plan B\n\nStay at home.'])
    await run(['add'], { stdin: text })
  const { path } = JSON.parse((await run(['backup', disk, '--json'])).stdout)
  const data = join(path, 'data')
  writeFileSync(data, readFileSync(data, 'latin1').replaceAll('Friday', 'Fryday'), 'latin1')
  const other = await device()
  await other(['add', 'Mine'])
  const { code, stderr } = await other(['restore', disk, '--all'])
  expect([code, stderr]).toEqual([1, expect.stringMatching(/the note “Plan”.*--partial/)])
  expect((await other(['restore', disk, 'Plan', '--partial'])).stderr).toContain(
    '“Plan” is damaged',
  )
  expect(await other(['restore', disk, '--all', '--partial'])).toMatchObject({
    code: 0,
    stdout: 'Restored 1 note.\n',
    stderr: 'Damaged in the backup, and not restored: the note “Plan”\n',
  })
})
