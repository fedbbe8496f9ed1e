/** [I19] Files that are not UTF-8. On files in memory and in virtual time. */
import * as fc from 'fast-check'
import iconv from 'iconv-lite'
import { beforeEach, describe, expect, test } from 'vitest'
import { keptMs } from '../../../src-main/features/mirror/kept-files.ts'
import { skipMs } from '../../../src-main/features/mirror/skipped-files.ts'
import { cases } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const list = 'List\n\nŻółty ser\n\nEggs from the farm\n'
const flour = 'Kupić mąkę\n'
const polish = (text: string) => iconv.encode(text, 'windows-1250')
const wide = (text: string) => Buffer.from(text, 'utf16le')
const at = (path: string) => `${root}/${path}`
let device: MirroredDesk
let id = ''
const names = () => device.files.paths(root)
const bytesAt = (path: string) => device.files.inode(at(path))?.bytes
const texts = () => device.ids().flatMap((each) => device.note(each)?.text ?? [])
const skipped = () => device.mirror.status.skipped
const choose = (encoding: string) => device.choose(root, false, encoding)

beforeEach(async () => {
  device = await MirroredDesk.open()
  id = await device.create(list)
  await device.choose(root)
  await device.settle()
})

test('a new file is left alone and listed with samples, until its encoding is chosen', async () => {
  device.files.save(at('Shop.md'), polish(flour))
  await device.pass(5_000)
  expect([texts(), bytesAt('Shop.md')]).toEqual([[list], polish(flour)])
  expect(skipped()).toMatchObject([{ path: 'Shop.md', reason: expect.stringContaining('UTF-8') }])
  expect(device.mirror.status.encoding.choices).toContainEqual({
    name: 'windows-1250',
    label: 'Central European',
    sample: flour.trim(),
  })
  await choose('windows-1250')
  await device.pass(3_000)
  expect([texts(), skipped(), device.files.text(at('Shop.md'))]).toEqual([[list, flour], [], flour])
})

test('the choice outlasts a restart, can be taken back, and is not another folder’s', async () => {
  await choose('windows-1250')
  device.crash()
  device.files.save(at('Shop.md'), polish(flour))
  await device.settle()
  expect(texts()).toEqual([list, flour])
  device.files.save('/other/Old.md', polish('Żółć\n'))
  await device.choose('/other')
  await device.pass(5_000)
  expect(skipped()).toMatchObject([{ path: 'Old.md' }])
  await device.choose('/other', false, 'windows-1250')
  await device.settle()
  await device.choose('/other', false, 'utf-8')
  expect(device.mirror.status.encoding).toBeUndefined()
  device.files.save('/other/Older.md', polish('Gęś\n'))
  await device.pass(5_000)
  expect(skipped()).toMatchObject([{ path: 'Older.md' }])
})

test('an unknown encoding is refused', async () => {
  expect((await device.mirror.choose(root, false, 'morse')).error.kind).toBe('malformed')
})

test.for([
  ['edited', () => device.put(id, `${list}\nTea\n`), 'List.md'],
  ['renamed', () => device.rename({ id, naming: { title: 'Errands' } }), 'Errands.md'],
  ['moved', () => device.rename({ id, notebook: 'Home' }), 'Home/List.md'],
  ['trashed', () => device.edit(id, { kind: 'trash' }), 'List.md'],
] as const)('the file of a note that is %s stays, and is merged later', async ([, act, path]) => {
  const saved = polish(list.replace('Eggs', `${flour}\nEggs`))
  device.files.save(at('List.md'), saved)
  await device.pass(3_000)
  await act()
  await device.pass(2 * skipMs)
  expect([names(), bytesAt('List.md')]).toEqual([['List.md'], saved])
  const before = device.note(id).text
  await choose('windows-1250')
  await device.settle()
  expect(texts()).toEqual([before.replace('Eggs', `${flour}\nEggs`)])
  expect([names(), device.files.text(at(path))]).toEqual([[path], texts()[0]])
})

test('a file that is renamed while it cannot be read stays one note', async () => {
  device.files.save(at('List.md'), polish(list + flour))
  device.files.rename(at('List.md'), at('Shop.md'))
  await device.pass(3 * skipMs)
  expect(names()).toEqual(['Shop.md'])
  await choose('windows-1250')
  await device.settle()
  expect([texts(), names()]).toEqual([[list + flour], ['Shop.md']])
})

describe.for([
  ['UTF-16', wide('Bread and butter, and some more of it.\r\n'), 'utf-16le'],
  ['Windows-1250', polish(flour), 'windows-1250'],
] as const)('a line in %s that is appended', ([, line, encoding]) => {
  test.for(['List.md', 'Moved.md'])('to %s is read with no choice', async (path) => {
    await choose(encoding)
    const mixed = Buffer.concat([Buffer.from(`${list} `), line])
    device.files.save(at('List.md'), mixed)
    if (path !== 'List.md') device.files.rename(at('List.md'), at(path))
    await device.pass(5_000)
    expect([texts(), bytesAt(path)]).toEqual([[list], mixed])
    expect(skipped()).toMatchObject([{ path, reason: expect.stringContaining('another encoding') }])
    device.files.save(at(path), list + flour)
    await device.settle()
    expect(texts()).toEqual([list + flour])
  })
})

test('a file keeps the NULs that Quire wrote, and gets no more', async () => {
  await device.put(id, `${list}a\0b\n`)
  await device.settle()
  device.files.save(at('List.md'), `${list}a\0b\nTea\n`)
  await device.settle()
  device.files.save(at('List.md'), `${list}a\0b\nTea\nc\0`)
  await device.pass(5_000)
  expect([texts(), skipped().length]).toEqual([[`${list}a\0b\nTea\n`], 1])
})

test('a late write that cannot be read is kept for as long as it takes', async () => {
  const open = device.files.inode(at('List.md'))
  await device.put(id, list.replace('Eggs', 'Tea\n\nEggs'))
  await device.settle()
  device.files.rewrite(open, polish(list + flour))
  await device.pass(5_000)
  await device.jump(2 * keptMs)
  await device.pass(5_000)
  await choose('windows-1250')
  await device.settle()
  expect(device.note(id).text).toContain(flour)
})

const step = fc.record({
  op: fc.constantFrom(
    ...['save', 'save', 'append', 'new', 'move'],
    ...['edit', 'rename', 'trash', 'restore', 'purge', 'crash', 'sleep'],
  ),
  pick: fc.nat(7),
  ms: fc.constantFrom(0, 500, 3_000),
})

test(
  'no file that is not text is changed, and no note gets a wrong letter',
  { timeout: 600_000 },
  () =>
    fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 4, maxLength: 14 }), async (steps) => {
        device = await MirroredDesk.open()
        for (const body of [list, list, 'Plan\n\nPaint the fence\n']) await device.create(body)
        await device.choose(root)
        await device.settle()
        /** By path, with the text that the user means. */
        const unread = new Map<
          string,
          { bytes: Buffer; text: string; line: string; isMixed: boolean }
        >()
        for (const [turn, { op, pick, ms }] of steps.entries()) {
          const ids = device.ids().filter((each) => device.note(each) !== null)
          const note = ids[pick % ids.length]
          const isTrashed = note !== undefined && device.note(note).trashed
          const path = op === 'new' ? `New ${turn}.md` : names()[pick % names().length]
          const line = `Kupić mąkę${turn}\n`
          if (['save', 'append', 'new'].includes(op) && path && !unread.has(path)) {
            const text = (device.files.text(at(path)) ?? '') + line
            const isMixed = op === 'append'
            const bytes = isMixed ? Buffer.concat([bytesAt(path), wide(line)]) : polish(text)
            device.files.save(at(path), bytes)
            unread.set(path, { bytes, text, line, isMixed })
          } else if (op === 'move' && unread.has(path)) {
            device.files.rename(at(path), at(`Moved ${turn}.md`))
            unread.set(`Moved ${turn}.md`, unread.get(path))
            unread.delete(path)
          } else if (op === 'crash') device.crash()
          else if (op === 'sleep') await device.jump(2 * keptMs)
          else if (isTrashed && (op === 'restore' || op === 'purge'))
            await device.edit(note, { kind: op })
          else if (note !== undefined && !isTrashed) {
            if (op === 'edit') await device.put(note, `${device.note(note).text}\nTea ${turn}\n`)
            if (op === 'rename')
              await device.rename({ id: note, naming: { title: `Name ${pick}` } })
            if (op === 'trash') await device.edit(note, { kind: 'trash' })
          }
          await device.pass(ms + 1)
          for (const [each, { bytes }] of unread) expect(bytesAt(each), each).toEqual(bytes)
        }
        await device.pass(8_000)
        for (const [each, { bytes }] of unread) expect(bytesAt(each), each).toEqual(bytes)
        expect(
          skipped()
            .map(({ path }) => path)
            .sort(),
        ).toEqual([...unread.keys()].sort())
        expect(texts().join()).not.toContain('Kupi')

        for (const [each, { text, isMixed }] of unread)
          if (isMixed) device.files.save(at(each), text)
        await choose('windows-1250')
        await device.settle()
        for (const { line } of unread.values()) expect(texts().join()).toContain(line)
        expect(texts().join()).not.toMatch(/[^\n -~Żółćąę]/)
      }),
      cases(40),
    ),
)
