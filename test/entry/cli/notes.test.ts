/** The commands for notes, on a stopped directory and beside a device with a private channel. */

import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, expect, onTestFinished, test } from 'vitest'
import { openDevice } from '../../../src-main/app/device/open-device.ts'
import { commands } from '../../../src-main/entry/cli/command-table.ts'
import { searchLimitDefault } from '../../../src-main/entry/cli/commands/read.ts'
import { publishChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { applied, Household, until, wait } from '../../app/support/devices.ts'
import { notesOn, run as runOperation } from '../../app/support/operations.ts'
import { pdfOf } from '../../support/sample-pdfs.ts'
import { quire, type RunOptions } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

function on(dir: string, defaults: RunOptions = {}) {
  const run = (args: string[], options: RunOptions = {}) =>
    quire(['--data-dir', dir, ...args], { ...defaults, ...options })
  const json = async (...args: string[]) => {
    const { code, stdout, stderr } = await run(['--json', ...args])
    expect(code, stderr).toBe(0)
    return JSON.parse(stdout)
  }
  return { run, json }
}

/** A device as the desktop app runs it. */
async function running() {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const close = publishChannel(device, dir)
  onTestFinished(close)
  await until('the channel', () => existsSync(join(dir, 'channel.json')))
  const files = await house.newDir()
  return { dir, device, close, files, ...on(dir, { cwd: files }) }
}

/** An editor that waits until the test has done something, and then writes a text. */
async function editWhile(
  run: ReturnType<typeof on>['run'],
  name: string,
  text: string | Buffer,
  meanwhile: () => Promise<unknown> = async () => undefined,
  exitCode = 0,
) {
  const folder = await house.newDir()
  const editor = join(folder, 'my editor')
  const script = `cd "${folder}"; touch open; until [ -e go ]; do sleep 0.05; done; cat text > "$1"; exit ${exitCode}`
  writeFileSync(editor, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  writeFileSync(join(folder, 'text'), text)
  const editing = run(['edit', name], { env: { EDITOR: editor } })
  await until('the editor', () => existsSync(join(folder, 'open')))
  await meanwhile().finally(() => writeFileSync(join(folder, 'go'), ''))
  return editing
}

test('every command prints help with an example, and an unknown one is a usage error', async () => {
  const name = ({ usage }: { usage: string }) => usage.split(' ')[0] ?? ''
  const paths = commands.flatMap((command) => [
    [name(command)],
    ...(command.subcommands ?? []).map((each) => [name(command), name(each)]),
  ])
  for (const path of [[], ...paths]) {
    const { code, stdout, stderr } = await quire([...path, '--help'])
    expect([code, stderr], path.join(' ')).toEqual([0, ''])
    expect(stdout).toContain('--data-dir')
    expect(stdout.split(/^Examples?:$/m)[1]).toContain(['quire', ...path].join(' '))
  }
  for (const args of [
    ['lsit'],
    ['list', '--limit', '0'],
    ['show'],
    ['device'],
    ['tasks', '--by', 'x'],
  ]) {
    expect(await quire(args), args.join(' ')).toMatchObject({ code: 2, stdout: '' })
  }
})

test('add, append, list, search, today and tasks work through the private channel', async () => {
  const { run, json, dir, close, device } = await running()
  const { socket } = JSON.parse(readFileSync(join(dir, 'channel.json'), 'utf8'))
  expect(statSync(dirname(socket)).mode & 0o777).toBe(0o700)
  expect(statSync(join(dir, 'channel.json')).mode & 0o777).toBe(0o600)

  const [id] = (await run(['add', 'Einkäufe', '🛒', '--tag', '#home', '--notebook', 'Lists'])).lines
  await run(['append', 'EINKÄUFE 🛒'.normalize('NFD'), '- [ ] milk'])
  await run(['append', 'Lists/Einkäufe 🛒'], { stdin: '- [ ] 茶\n' })
  await Promise.all([1, 2].map(() => run(['append', `${id?.slice(0, 8)}`, '--', '--json'])))
  const body = 'Einkäufe 🛒\n- [ ] milk\n- [ ] 茶\n\n--json\n--json\n'
  expect((await run(['show', 'Einkäufe', '🛒'])).stdout).toBe(body)
  expect(await json('list', '--tag', 'home')).toMatchObject([{ id, notebook: 'Lists' }])
  expect(await json('search', 'milk')).toMatchObject([
    { id, excerpt: expect.stringContaining('milk') },
  ])
  expect(await json('search', '--', 'milk', '-茶')).toEqual([])
  expect((await run(['search', 'x'.repeat(1_001)])).stderr).toContain('at most 1000')
  expect(await json('search', '--regex', '^- \\[ \\] M.LK$')).toMatchObject([
    { id, excerpt: '- [ ] milk' },
  ])
  expect(await json('search', 'm.lk')).toEqual([])
  expect(await json('search', 'Einkaeufe')).toMatchObject([{ id }])
  expect(await json('search', '--no-forms', 'Einkaeufe')).toEqual([])
  expect(await json('search', '--forms', 'Einkaeufe')).toMatchObject([{ id }])
  expect(await run(['search', 'mikl'])).toMatchObject({
    code: 0,
    stdout: '',
    stderr: expect.stringMatching(/Did you mean .milk.\?/),
  })
  expect(await run(['search', 'milk', 'zebra'])).toMatchObject({
    stdout: '',
    stderr: expect.stringMatching(/Without .zebra.: .*Einkäufe/),
  })
  const searched = (request: object) =>
    runOperation(device, 'GET /v1/search', { limit: 5, ...request })
  expect(await searched({ query: 'mikl', forms: false })).toEqual({ notes: [], hasMore: false })
  expect(await searched({ query: 'mikl' })).toMatchObject({ suggestion: 'milk' })
  const listed = { query: 'm.lk', regex: true, tag: null, limit: 5, cursor: null }
  expect(await runOperation(device, 'GET /v1/notes', listed)).toMatchObject({ notes: [{ id }] })
  expect(await run(['search', '--regex', '(milk'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('isn’t a valid regular expression'),
  })
  expect((await run(['tasks'])).lines[0]).toBe(`${id}\t\tEinkäufe 🛒\tmilk`)
  await run(['append', id, '- [/] bread'])
  expect(await json('tasks')).toHaveLength(3)
  expect(await json('tasks', '--in-progress')).toHaveLength(3)

  await run(['today', '--date', '2026-02-28', 'Met Ada'])
  expect(await json('today', '--date', '2026-02-28')).toMatchObject({
    title: '2026-02-28',
    body: 'Met Ada',
  })
  for (const text of ['- roof', '- door', 'Went home'])
    await run(['today', '--date', '2026-02-28', text])
  const day = await json('today', '--date', '2026-02-28')
  await run(['append', day.id, '> Late'])
  await run(['append', day.id, 'Slept\r\nwell'])
  expect((await json('show', day.id)).body).toBe(
    'Met Ada\n- roof\n- door\n\nWent home\n> Late\n\nSlept\nwell',
  )
  expect((await run(['today', '--date', '2026-02-30'])).code).toBe(2)
  expect((await json('status')).notes.total).toBe(2)
  expect(await json('search', 'm', '--sort', 'title', '--reverse')).toMatchObject([
    { id },
    { title: '2026-02-28' },
  ])
  expect((await run(['search', 'm', '--sort', 'size'])).code).toBe(2)
  await run(['add', '--', 'Monday\nEinkäufe: milk'])
  const first = async (...options: string[]) =>
    (await json('search', 'einkäufe', 'milk', ...options))[0].title
  expect([await first('--sort', 'relevance'), await first()]).toEqual(['Monday', 'Einkäufe 🛒'])
  await close()
  expect([socket, join(dir, 'channel.json')].filter(existsSync)).toEqual([])
})

test('bad input and unclear names change nothing, and piped text is kept', async () => {
  const { run, json, device } = await running()
  for (const stdin of ['', ' \n', Buffer.from([0xff, 0xfe]), 'x'.repeat(bodyBytesMax + 1)]) {
    expect(await run(['add'], { stdin })).toMatchObject({ code: 1, stdout: '' })
  }
  const ids = [
    (await json('add', 'Plan')).id,
    (await json('add', 'Plan', '--title', '', '--notebook', '')).id,
  ]
  const unclear = await run(['append', 'Plan'], { stdin: 'from a pipe' })
  expect(unclear.code).toBe(1)
  for (const id of ids) expect(unclear.stderr).toContain(id)
  expect(readFileSync(/is in (.*)/.exec(unclear.stderr)?.[1] ?? '', 'utf8')).toBe('from a pipe')
  expect((await run(['show', 'Pla'])).stderr).toMatch(/No note .*Similar titles:\n.*Plan/)
  applied(await notesOn(device).trash(ids[0], wait))
  expect(await json('show', 'Plan')).toMatchObject({ id: ids[1], body: 'Plan' })
  expect((await run(['append', ids[0], 'x'])).stderr).toContain('in the Trash')

  const many = Array.from({ length: searchLimitDefault }, () =>
    device.notes.create({ body: 'same' }, wait),
  )
  await Promise.all(many)
  expect((await run(['search', 'same'])).stderr).toBe('')
  await run(['add', 'same'])
  const cut = await run(['search', 'same'])
  expect([cut.lines.length, cut.stderr]).toEqual([
    searchLimitDefault,
    expect.stringContaining('--all'),
  ])
  expect(await json('search', 'same', '--all')).toHaveLength(searchLimitDefault + 1)
})

test('on a terminal, `search --files` puts each PDF on a line under its note', async () => {
  const { run, json, device } = await running()
  const pdfs = {
    'lease.pdf': ['The rent.', 'A deposit is due.'],
    'keys.pdf': ['No deposit for keys.'],
    'loose.pdf': ['The deposit came back.'],
    'deposit.pdf': [''],
  }
  for (const [path, pages] of Object.entries(pdfs))
    await device.files.put(path, [pdfOf(pages)], wait)
  await json('add', 'Flat\n[[lease.pdf]] [[keys.pdf]]')
  await json('add', 'Bank\nPay the deposit. [[keys.pdf]]')
  const { lines, stderr } = await run(['search', '--files', 'deposit'], { isTerminal: true })
  const indent = ' '.repeat(10)
  expect(lines).toEqual([
    expect.stringMatching(/^\w{8} {2}.*Bank$/),
    `${indent}Pay the deposit. keys.pdf`,
    `${indent}keys.pdf, page 1: No deposit for keys.`,
    expect.stringMatching(/^\w{8} {2}.*Flat$/),
    `${indent}lease.pdf, page 2: A deposit is due.`,
    `${indent}keys.pdf, page 1: No deposit for keys.`,
  ])
  expect(stderr.split('\n')).toEqual([
    'Not used in any note: deposit.pdf',
    'Not used in any note: loose.pdf, page 1: The deposit came back.',
    '',
  ])
})

test('control characters never reach a terminal, and --json and --raw keep them', async () => {
  const { run, json } = await running()
  const body = 'Bad\u001b]0;x\u0007\u009b2J\u202e\r\n- [ ] task\u001b[2J\u007f\rover'
  const { id } = await json('add', body)
  const commands = [
    ['show', id],
    ['list'],
    ['search', 'task'],
    ['tasks'],
    ['show', 'Ba'],
    ['\u001b[2J'],
    ['list', '--\u001b'],
  ]
  for (const args of commands.flatMap((each) => [each, [...each, '--json']])) {
    for (const isTerminal of [true, false]) {
      const { text } = await run(args, { isTerminal })
      expect(text).not.toBe('')
      expect(text.replace(/\r?\n|\t/g, ''), args.join(' ')).not.toMatch(/[\p{Cc}\u202e]/u)
    }
  }
  expect((await run(['show', id, '--raw'], { isTerminal: true })).stdout).not.toContain('\u001b')
  expect((await run(['show', id, '--raw'])).stdout).toBe(body)
  expect((await json('show', id)).body).toBe(body)
})

test('edit merges with changes made meanwhile, and keeps the text whatever happens', async () => {
  const { run, json, device } = await running()
  const { id } = await json('add', 'Trip\n\nWe leave on Monday.\n\nPack light.\n')
  const merged = await editWhile(
    run,
    'Trip',
    'Trip\n\nWe leave on Friday.\n\nPack light.\n',
    async () => {
      // More changes than a note remembers as revisions.
      for (let count = 0; count < 70; count++) applied(await device.notes.appendText(id, 'x', wait))
    },
  )
  expect(merged.stdout).toContain('merged')
  expect((await json('show', id)).body).toBe(
    `Trip\n\nWe leave on Friday.\n\nPack light.\n${'x\n'.repeat(70)}`,
  )

  await editWhile(run, id, 'Trip\n\nWe leave on Sunday.\n', () =>
    device.notes.putText(id, { body: 'Trip\n\nWe leave on Tuesday.\n', baseRev: null }, wait),
  )
  const { body } = await json('show', id)
  for (const day of ['Sunday', 'Tuesday']) expect(body).toContain(day)
  expect(await device.notes.all()).toMatchObject([{ id, reviews: 1 }])

  for (const [text, exitCode] of [
    ['cancelled', 1],
    [Buffer.from([0x54, 0xe9]), 0],
  ] as const) {
    const { code, stderr } = await editWhile(run, id, text, undefined, exitCode)
    expect(code).toBe(1)
    expect(readFileSync(/It’s in (.*)/.exec(stderr)?.[1] ?? '')).toEqual(Buffer.from(text))
  }
  expect((await run(['edit', id])).stderr).toContain('Set EDITOR')
  const missing = await run(['edit', id], { env: { EDITOR: 'no-such-editor 2>/dev/null' } })
  expect(missing.stderr).toContain('Couldn’t start the editor')
  const detached = await run(['edit', id], { env: { EDITOR: 'true' } })
  expect(detached.stdout).toBe('No changes.\n')
  expect(readFileSync(/It’s in (.*)/.exec(detached.stderr)?.[1] ?? '', 'utf8')).toBe(body)
  expect((await json('show', id)).body).toBe(body)

  await editWhile(run, id, 'Trip two', () => notesOn(device).trash(id, wait))
  expect(await json('show', id)).toMatchObject({ body: 'Trip two', trashed: false })
  const purged = await editWhile(run, id, 'Trip three', async () => {
    applied(await notesOn(device).trash(id, wait))
    applied(await notesOn(device).purge(id, wait))
  })
  expect(purged.stdout).toContain('as a new note')
  expect((await json('show', 'Trip three')).body).toBe('Trip three')
})

test('an import names --encoding and the parameter as the remedy for a text that is not UTF-8', async () => {
  const { run, json, files } = await running()
  writeFileSync(join(files, 'Shop.txt'), Buffer.from('Kupi\xe6 m\xb9k\xea', 'latin1'))
  expect((await run(['import', 'Shop.txt'])).lines).toEqual(
    expect.arrayContaining([
      expect.stringContaining('Couldn’t import Shop.txt: It is not text in UTF-8'),
      expect.stringContaining('again with --encoding'),
      '  windows-1250 (Central European): Kupić mąkę',
    ]),
  )
  expect((await json('import', 'Shop.txt')).remedy).toContain('encoding=NAME')
  expect((await run(['import', 'Shop.txt', '--encoding', 'morse'])).stderr).toContain('encoding:')
  const imported = await json('import', 'Shop.txt', '--encoding', 'windows-1250')
  expect([imported.imported, imported.remedy]).toEqual([1, undefined])
})

test('a folder is imported, exported, backed up and restored, with progress on a terminal', async () => {
  const { run, json, files } = await running()
  const vault = { 'Ünï/Rome.md': 'See ![](../map.png)\r\n', 'map.png': 'PNG', '.git/x.md': 'no' }
  for (const [path, text] of Object.entries(vault)) {
    mkdirSync(dirname(join(files, 'Vault', path)), { recursive: true })
    writeFileSync(join(files, 'Vault', path), text)
  }
  symlinkSync('.', join(files, 'Vault/loop'))
  const imported = await run(['import', 'Vault'], { isTerminal: true })
  expect(imported.stderr).toMatch(/\[[#-]{24}]/)
  expect(imported.lines).toEqual([
    expect.stringContaining('1 new note, 0 updated, 0 unchanged, 1 attachment'),
    expect.stringContaining('Couldn’t import loop'),
  ])
  expect((await json('import', 'Vault/', '--notebook', 'Old')).unchanged).toBe(1)
  expect((await run(['import', 'Vault', '--notebook', 'a//b'])).code).toBe(2)

  expect(await run(['export', 'out'])).toMatchObject({ code: 0, stderr: '' })
  expect(readFileSync(join(files, 'out/Ünï/Rome.md'), 'utf8')).toBe(vault['Ünï/Rome.md'])
  expect(readdirSync(join(files, 'out')).sort()).toEqual(['map.png', 'quire.json', 'Ünï'])
  expect((await run(['export', 'out'])).stderr).toContain('isn’t empty')
  writeFileSync(join(files, 'all.zip'), 'mine')
  expect((await run(['export', 'all.zip'])).stderr).toContain('--force')
  expect(readFileSync(join(files, 'all.zip'), 'utf8')).toBe('mine')
  expect(await json('export', 'all.zip', '--force')).toMatchObject({ notes: 1, missingFiles: [] })

  expect((await run(['backup'])).code).toBe(2)
  mkdirSync(join(files, 'usb'))
  expect(await json('backup', 'usb')).toMatchObject({ verified: true, notes: 1, files: 1 })
  await json('backup')
  expect(await json('backup', '--list')).toHaveLength(2)
  await run(['append', 'Rome', 'a mistake'])
  expect((await run(['restore', 'usb'])).stderr).toContain('already has notes')
  expect((await run(['restore', 'usb', 'rome'])).stdout).toBe('Restored 1 note.\n')
  expect((await json('show', 'Rome')).body).toBe(vault['Ünï/Rome.md'])
  const fresh = on(join(files, 'fresh'), { cwd: files })
  expect(await fresh.json('restore', 'usb')).toMatchObject({ notes: 1 })
  expect((await fresh.json('show', 'Rome')).body).toBe(vault['Ünï/Rome.md'])

  await fresh.run(['append', 'Rome', 'by someone else'])
  await fresh.json('backup', 'usb')
  await json('restore', 'usb', '--all')
  expect((await json('show', 'Rome')).body).toBe(vault['Ünï/Rome.md'])
  const unclear = await on(join(files, 'third'), { cwd: files }).run(['restore', 'usb'])
  expect(unclear).toMatchObject({ code: 1, stderr: expect.stringContaining('several groups') })

  const [, { path }, oldest] = await json('backup', '--list') // the newest is the other group's
  const pool = join(path, '../files')
  writeFileSync(join(pool, readdirSync(pool)[0]), 'damaged')
  const empty = on(join(files, 'fourth'), { cwd: files })
  for (const [device, ...flags] of [[{ run, json }, '--all'], [empty]]) {
    const refused = await device.run(['restore', path, ...flags])
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('--partial') })
    // The older backup has the same damaged file.
    expect(refused.stderr).not.toContain('older backup')
    const { missing } = await device.json('restore', path, '--partial', ...flags)
    expect(missing).toEqual([{ kind: 'attachment', name: expect.stringContaining('map.png') }])
    expect((await device.json('show', 'Rome')).body).toBe(vault['Ünï/Rome.md'])
  }

  for (const file of ['data', 'manifest.json']) {
    writeFileSync(join(path, file), 'damaged')
    const offer = { code: 1, stderr: expect.stringContaining(`older backup: ${oldest.path}`) }
    expect(await run(['restore', 'usb', '--all'])).toMatchObject(offer)
    expect(await on(join(files, `no-${file}`)).run(['restore', path])).toMatchObject(offer)
  }
})

test('a stopped member accepts edits offline, and syncs them at its next start', async () => {
  const dir = await house.newDir()
  const a = await house.start('A')
  const b = await house.start('B', dir)
  await house.pair(a, b)
  const { id } = applied(await a.notes.create({ body: 'List\n\none\n\ntwo\n' }, wait))
  await house.settled([a, b])
  await until('B has the note', async () => (await b.notes.all()).length === 1)
  await house.stop(b)
  const { run, json } = on(dir)
  expect((await run(['append', 'List', 'three'])).stderr).toContain('Saved here')
  await editWhile(run, 'List', 'List\n\ntwo\nthree\n', () => run(['append', 'List', 'four']))
  expect(await json('add', 'Offline')).toMatchObject({ title: 'Offline', committed: false })
  expect(await json('search', 'offline')).toHaveLength(1)
  expect((await run(['status'])).code).toBe(3)
  expect(await a.notes.all()).toHaveLength(1)
  await house.start('B', dir)
  await expect
    .poll(() => a.notes.read(id, { linearizable: false }), { timeout: 120_000 })
    .toMatchObject({ value: { body: 'List\n\ntwo\nthree\nfour\n' } })
  await until('the new note', async () => (await a.notes.all()).length === 2)
})

test('a stopped desktop directory works without its sealed key, which stays as it is', async () => {
  const dataDir = await house.newDir()
  const vault = {
    name: 'ring',
    seal: async (secret: Uint8Array) => secret.toReversed(),
    open: async (sealed: Uint8Array) => sealed.toReversed(),
  }
  const open = async () => {
    const opened = await openDevice({
      dataDir,
      vault,
      listen: { host: '127.0.0.1', port: 0 },
      discovery: false,
    })
    if (!opened.ok) throw new Error(opened.error.message)
    return opened.value
  }
  const first = await open()
  applied(await first.notes.create({ body: 'From the window' }, wait))
  await first.close()
  const identity = readFileSync(join(dataDir, 'identity/identity.json'))
  const { json } = on(dataDir)
  expect(await json('add', 'From the terminal')).toMatchObject({ committed: true })
  expect(await json('list')).toHaveLength(2)
  expect(readFileSync(join(dataDir, 'identity/identity.json'))).toEqual(identity)
  const again = await open()
  expect([again.id, (await again.notes.all()).length]).toEqual([first.id, 2])
  await again.close()
})

test('reading creates no files in an empty or mistyped directory', async () => {
  const dir = await house.newDir()
  expect(await on(dir).json('list')).toEqual([])
  expect((await on(dir).run(['show', 'x'])).code).toBe(1)
  expect((await on(join(dir, 'typo')).run(['list'])).code).toBe(3)
  expect((await on(import.meta.filename).run(['list'])).stderr).toContain('ENOTDIR')
  expect(readdirSync(dir)).toEqual([])
})
