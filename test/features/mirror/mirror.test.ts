import { execFileSync } from 'node:child_process'
import * as fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { nodeFileSystem } from '../../../src-main/features/mirror/file-system.ts'
import { MirrorFolder } from '../../../src-main/features/mirror/folder.ts'
import { Incoming } from '../../../src-main/features/mirror/incoming.ts'
import { Records } from '../../../src-main/features/mirror/records.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { membersOn, notesOn } from '../../app/support/operations.ts'
import { noteAt } from '../../support/data-notes.ts'
import { holdConversion, releaseConversion } from '../../support/held-conversion.ts'
import { bytesOf } from '../backup/support.ts'
import { importVault } from '../import/vault.ts'

let house: Household
let device: Awaited<ReturnType<Household['start']>>
let clock: FastClock
let folder = ''
beforeEach(async () => {
  house = new Household()
  clock = new FastClock()
  folder = await house.newDir()
  device = await house.start('Laptop', undefined, { clock })
  clock.hurry(8)
})
afterEach(() => house.close())

const soon = (read) => expect.poll(read, { timeout: 60_000, interval: 20 })
const at = (path) => join(folder, path)
const read = (path) => (fs.existsSync(at(path)) ? fs.readFileSync(at(path), 'utf8') : null)
const names = () => fs.readdirSync(folder).filter((name) => !name.startsWith('.'))
const write = (path, text) => {
  fs.mkdirSync(dirname(at(path)), { recursive: true })
  fs.writeFileSync(at(path), text)
}
const create = async (body, more = {}) =>
  applied(await device.notes.create({ body, ...more }, wait)).id
const put = async (id, body) =>
  applied(await device.notes.putText(id, { body, baseRev: null }, wait))
const note = async (id) => value(await device.notes.read(id, { linearizable: false }))
const body = async (id) => (await note(id)).body
const count = async () => (await device.notes.all()).length
const settled = () => until('the mirror', () => device.mirror.status.isUpToDate)
const start = async () => {
  value(await device.mirror.choose(folder))
  await settled()
}
const save = async (path, text, id) => {
  write(path, text)
  await soon(() => body(id)).toBe(text)
  await settled()
}

test('[I6] a changed heading renames no file and gives its name to no other note', async () => {
  const first = await create('# Meeting\n\nBudget\n')
  await start()
  const second = await create('# Meeting\n\nGarden\n')
  await soon(() => read('Meeting (2).md')).toContain('Garden')
  await save('Meeting.md', '# Budget meeting\n\nBudget\n', first)
  await save('Meeting.md', '# Budget meeting\n\nBudget, again\n', first)
  expect([names(), await body(second), await count()]).toEqual([
    ['Meeting (2).md', 'Meeting.md'],
    '# Meeting\n\nGarden\n',
    2,
  ])
  await put(second, '# Garden\n\nGarden\n')
  await soon(names).toEqual(['Garden.md', 'Meeting.md'])
})

test('a file that is emptied first and written later keeps its name and its text', async () => {
  const id = await create('Report\n\nOld\n')
  await start()
  const file = fs.openSync(at('Report.md'), 'w')
  await until('the mirror sees it', () => !device.mirror.status.isUpToDate)
  await new Promise((resume) => clock.after(5_000, resume))
  fs.writeSync(file, 'New\n')
  fs.closeSync(file)
  await soon(() => body(id)).toBe('New\n')
  await settled()
  expect(names()).toEqual(['Report.md'])
})

test('[I7] saves from a stale buffer keep a line that was added in Quire', async () => {
  const id = await create('List\n\nMilk\n\nEggs\n')
  await start()
  await put(id, 'List\n\nMilk\n\nEggs\n\nTea\n')
  await soon(() => read('List.md')).toContain('Tea')
  for (const milk of ['Oat milk', 'Oat milk, cold']) {
    write('List.md', `List\n\n${milk}\n\nEggs\n`)
    await soon(() => read('List.md')).toBe(`List\n\n${milk}\n\nEggs\n\nTea\n`)
  }
})

test('a save at a former path edits its note only if it resembles it', async () => {
  const text = '\n\nBuy seeds and a spade\n\nWater the beds\n'
  const id = await create(`Garden${text}`)
  await start()
  await put(id, `Yard${text}`)
  await soon(names).toEqual(['Yard.md'])
  await settled()
  write('Garden.md', `Garden${text}\nRake\n`)
  await soon(() => [read('Yard.md'), names()]).toEqual([`Yard${text}\nRake\n`, ['Yard.md']])
  await settled()
  write('Garden.md', 'Something else entirely\n')
  await soon(count).toBe(2)
})

test('stopping and starting again duplicates nothing, whichever side has changed', async () => {
  const rest = '\n\nOne two three four five\n'
  const a = await create(`A${rest}`)
  const b = await create(`B${rest}`)
  const c = await create(`C${rest}`)
  const trashed = await create(`D${rest}`)
  await start()
  await save('A.md', `Books to read${rest}`, a)
  value(await device.mirror.choose(null))
  await put(a, `Books to read${rest}Quire\n`)
  value(await notesOn(device).trash(trashed, wait))
  write('B.md', `B${rest}Outside\n`)
  await put(c, `C${rest}Quire\n`)
  write('C.md', `C${rest}Outside\n`)
  await start()
  expect([names(), await count()]).toEqual([['A.md', 'B.md', 'C.md'], 4])
  expect([read('A.md'), await body(b)]).toEqual([
    `Books to read${rest}Quire\n`,
    `B${rest}Outside\n`,
  ])
  for (const word of ['Quire', 'Outside']) expect(await body(c)).toContain(word)
})

test('found files keep their names, system folders are left out, and a link is listed', async () => {
  for (const path of ['Why?.md', '#goals.md', '#recycle/Old.md', '@eaDir/x', '#draft.md#'])
    write(path, `Text of ${path}\n`)
  fs.symlinkSync('Why?.md', at('link.md'))
  const before = names()
  await start()
  expect((await device.notes.all()).map(({ title }) => title).sort()).toEqual(['#goals', 'Why?'])
  expect(names()).toEqual(before)
  expect(device.mirror.status.skipped).toMatchObject([{ path: 'link.md' }])
})

test('a moved folder keeps its relative links, and a file moved, renamed and edited its note', async () => {
  write('Trip/a.md', '[b](./b.md)\n')
  write('Trip/b.md', 'Pack the tent and the stove\n')
  await start()
  fs.renameSync(at('Trip'), at('Japan'))
  const places = async () =>
    (await device.notes.all()).map(({ notebook, title }) => `${notebook}/${title}`).sort()
  await soon(places).toEqual(['Japan/a', 'Japan/b'])
  await settled()
  expect([names(), read('Japan/a.md')]).toEqual([['Japan'], '[b](./b.md)\n'])
  write('Other/c.md', 'Pack the tent and the stove today\n')
  fs.rmSync(at('Japan/b.md'))
  await soon(places).toEqual(['Japan/a', 'Other/c'])
})

test('an attachment that is saved three times is replaced under its name', async () => {
  write('Board.canvas', '{"nodes":0}')
  await start()
  for (const nodes of [1, 22, 333]) {
    write('Board.canvas', `{"nodes":${nodes}}`)
    await until('the mirror sees it', () => !device.mirror.status.isUpToDate)
    await settled()
    expect([names(), read('Board.canvas')]).toEqual([['Board.canvas'], `{"nodes":${nodes}}`])
  }
})

test('undoing an import leaves the files of a mirrored vault, and trashes its other notes', async () => {
  const importing = await device.transfer.importing()
  const upload = async (name, text) => {
    const from = { source: '', name, isConfirmed: false }
    return value(await importing.upload(Readable.from([Buffer.from(text)]), from)).id
  }
  write('Why?.md', 'From the vault\n')
  const imports = [await upload('Why?.md', read('Why?.md')), await upload('Other.md', 'Elsewhere')]
  await start()
  expect(names()).toEqual(['Other.md', 'Why?.md'])
  expect(value(await importing.undo(imports[0]))).toMatchObject({
    trashed: 0,
    kept: [{ path: 'Why?.md' }],
  })
  expect(value(await importing.undo(imports[1])).trashed).toBe(1)
  await soon(names).toEqual(['Why?.md'])
})

test.for(['note', 'attachment'])(
  'undoing an import leaves a vault’s base that the mirror found as %s',
  async (form) => {
    const files = { 'Soup.md': 'Tomatoes', 'Books.base': 'views: []' }
    for (const [name, text] of Object.entries(files)) write(name, text)
    if (form === 'attachment') holdConversion()
    const { id } = await importVault(device, files)
    if (form === 'note') await noteAt(device, 'Vault/Books.base')
    await start()
    if (form === 'attachment') releaseConversion()
    const base = await noteAt(device, 'Vault/Books.base')
    // Events are batched, so the mirror may count as up to date before it hears of the conversion.
    await until('the mirror knows the note', async () => (await device.mirror.foundFiles())(base))
    await settled()
    expect(value(await (await device.transfer.importing()).undo(id)).trashed).toBe(0)
    await settled()
    expect(names()).toEqual(['Books.base', 'Soup.md'])
  },
)

test('the mirror pauses while git has a detached HEAD', async () => {
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args], {
      cwd: folder,
      stdio: 'pipe',
    })
  const commit = () => {
    git('add', '-A')
    git('commit', '-m', 'Notes')
  }
  git('init', '-b', 'main')
  const id = await create('Plan\n\nFirst\n')
  await start()
  commit()
  await put(id, 'Trip\n\nSecond\n')
  await soon(names).toEqual(['Trip.md'])
  commit()
  git('checkout', 'HEAD~1')
  await soon(() => device.mirror.status.error).toContain('detached HEAD')
  git('checkout', 'main')
  await settled()
  expect([names(), await body(id), await count()]).toEqual([['Trip.md'], 'Trip\n\nSecond\n', 1])
})

test.for([true, false])(
  'erasing a device removes the kept copies, and leaves the files (mirroring: %s)',
  async (isOn) => {
    const [other, removed] = await house.group('Desktop', 'Old')
    device = removed
    const id = await create('Secret\n')
    await start()
    await put(id, 'Secret\n\nMore\n')
    const kept = () =>
      fs.readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('.kept'))
    await soon(() => [read('Secret.md'), kept().length]).toEqual(['Secret\n\nMore\n', 1])
    if (!isOn) value(await device.mirror.choose(null))
    value(await membersOn(other).remove(removed.id))
    await until('it knows', async () => (await removed.status()).device.role === 'removed')
    value(await removed.group.erase('Old'))
    await soon(() => [removed.mirror.status, kept()]).toEqual([null, []])
    expect([await count(), names()]).toEqual([0, ['Secret.md']])
  },
)

test('a device that is erased during the first import of its folder stops mirroring', async () => {
  const [other, removed] = await house.group('Desktop', 'Old')
  device = removed
  await create('Secret\n')
  value(await membersOn(other).remove(removed.id))
  await until('it knows', async () => (await removed.status()).device.role === 'removed')
  const { scan } = Incoming.prototype
  // The second scan ends the taking in.
  const spy = vi
    .spyOn(Incoming.prototype, 'scan')
    .mockImplementationOnce(scan)
    .mockImplementationOnce(async () => {
      value(await removed.group.erase('Old'))
      return 0
    })
  onTestFinished(() => spy.mockRestore())
  value(await device.mirror.choose(folder))
  await soon(() => removed.mirror.status).toBeNull()
  expect(await count()).toBe(0)
})

test.each([true, false])(
  'a mirror that is still loading notices that the device is erased (mirroring: %s)',
  async (isOn) => {
    const [other, removed] = await house.group('Desktop', 'Old')
    device = removed
    const id = await create('Secret\n')
    await start()
    await put(id, 'Secret\n\nMore\n')
    const kept = () =>
      fs.readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('.kept'))
    await soon(() => kept().length).toBe(1)
    value(await membersOn(other).remove(removed.id))
    await until('it knows', async () => (await removed.status()).device.role === 'removed')
    // The last step of loading, when the mirror already has the notes of the old group.
    const [owner, step] = isOn
      ? [MirrorFolder.prototype, 'clearStaged']
      : [Records.prototype, 'load']
    const original = owner[step]
    let release: (() => void) | undefined
    const held = vi.spyOn(owner, step).mockImplementationOnce(async function (...args) {
      await new Promise<void>((resume) => (release = resume))
      return original.apply(this, args)
    })
    onTestFinished(() => held.mockRestore())
    value(await device.mirror.choose(null))
    if (isOn) value(await device.mirror.choose(folder))
    await until('the mirror is loading', () => release)
    value(await removed.group.erase('Old'))
    release()
    await soon(() => [removed.mirror.status, kept()]).toEqual([null, []])
  },
)

test('files are written on a mount where only another user may set their time', async () => {
  const handle = await fs.promises.open(folder)
  const denied = Object.assign(new Error('not permitted'), { code: 'EPERM' })
  const utimes = vi.spyOn(Object.getPrototypeOf(handle), 'utimes').mockRejectedValue(denied)
  onTestFinished(() => utimes.mockRestore())
  await handle.close()
  await create('Plan\n')
  await start()
  expect([read('Plan.md'), device.mirror.status.skipped]).toEqual(['Plan\n', []])
  expect(utimes).toHaveBeenCalled()
})

test.for(['quire.json', '.quire-mirror', 'CON'])(
  'a notebook and a note named %s are mirrored both ways, also beside the manifest of an export',
  async (name) => {
    write('quire.json', '{"quire":1,"notes":[]}')
    const inside = await create('Plan\n\nOld\n', { notebook: name })
    const named = await create('Old\n', { title: name })
    await start()
    const paths = fs.readdirSync(folder, { recursive: true, encoding: 'utf8' })
    const files = paths.filter((path) => path.endsWith('.md') && !path.startsWith('.'))
    expect(files).toHaveLength(2)
    for (const path of files) {
      const id = path.endsWith('Plan.md') ? inside : named
      await save(path, (await body(id)).replace('Old', 'New'), id)
    }
    expect((await note(inside)).summary).toMatchObject({ notebook: name, trashed: false })
    expect([await count(), device.mirror.status.skipped]).toEqual([2, []])
    expect(read('quire.json')).toBe('{"quire":1,"notes":[]}')
  },
)

test('the folder of backups is left out, but not a notebook whose name starts like it', async () => {
  write('quire-backups-1a2b3c4d/Left.md', 'Left\n')
  write('quire-backups-howto/Tips.md', 'Tips\n')
  await start()
  expect(await device.notes.all()).toMatchObject([{ notebook: 'quire-backups-howto' }])
})

test('[I16] files of one moment are told apart by numbers beyond 2^53, as NTFS has them', async () => {
  const { lstat } = fs.promises
  const numbers = new Map<string, bigint>()
  const ntfs = vi.spyOn(fs.promises, 'lstat').mockImplementation(async (path, options) => {
    const stats = await lstat(path, options)
    const ino = numbers.get(String(stats.ino)) ?? 2n ** 62n + BigInt(numbers.size)
    numbers.set(String(stats.ino), ino)
    return Object.assign(stats, options?.bigint ? { ino } : { ino: Number(ino), birthtimeMs: 1 })
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    ntfs.mockRestore()
    syncBuiltinESMExports()
  })
  const apples = await create('Apples\n')
  await start()
  write('Pears.md', 'Pears\n')
  await soon(count).toBe(2)
  expect(await body(apples)).toBe('Apples\n')
})

test('[I15] an attachment that breaks off while it is read is neither taken in nor replaced', async () => {
  value(await device.files.put('prices.csv', [Buffer.from('pear,30')], wait))
  await start()
  const { stream } = nodeFileSystem
  const reads = new Map<string, number>()
  const cloud = vi.spyOn(nodeFileSystem, 'stream').mockImplementation(async function* (path) {
    reads.set(path, (reads.get(path) ?? 0) + 1)
    // This one fails only after it was hashed.
    if (path === at('stock.csv') && reads.get(path) === 1) return yield* stream(path)
    yield Buffer.from('pe')
    throw Object.assign(new Error('unknown error, read'), { code: 'UNKNOWN' })
  })
  onTestFinished(() => cloud.mockRestore())
  write('stock.csv', 'pears and plums')
  value(await device.files.put('prices.csv', [Buffer.from('pear,35')], wait, true))
  const listed = () => device.mirror.status.skipped.map(({ path }) => path).sort()
  await soon(listed).toEqual(['prices.csv', 'stock.csv'])
  await create('Report\n')
  await soon(() => read('Report.md')).toBe('Report\n')
  expect([read('prices.csv'), await bytesOf(device, 'Mirror/stock.csv')]).toEqual(['pear,30', null])
  cloud.mockRestore()
  await settled()
  expect([read('prices.csv'), String(await bytesOf(device, 'Mirror/stock.csv'))]).toEqual([
    'pear,35',
    'pears and plums',
  ])
})
