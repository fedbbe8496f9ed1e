/** Replace… as a window asks for it: only in one note or canvas, or everywhere. */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { text as textOfStream } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { repointingEdits } from '../../../src-main/features/files/replacing.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { errorOf, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard, nodeValues } from '../../support/canvases.ts'
import { pdfOf } from '../../support/sample-pdfs.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'
import { sha256 } from '../import/exports.ts'
import { type Collection, Collections } from '../moving/collections.ts'

let all: Collections
let home: Collection

beforeEach(async () => {
  all = new Collections()
  home = await all.open()
})
afterEach(() => all.close())

const sand = 'GIF89a of sand'
const sea = 'GIF89a of the sea'
const drawn = '<svg xmlns="http://www.w3.org/2000/svg"/>'

const soon = (read: () => unknown) => expect.poll(read, { timeout: wait.ms })
const textOf = async (id: string) => (await home.read(id)).text
const chunkOf = (name: string, content: string | Uint8Array) => {
  const bytes = Buffer.from(content).toString('base64')
  return { run: crypto.randomUUID(), name, from: 0, bytes, isLast: true }
}
const everywhere = (path: string, name: string, content: string | Uint8Array, on = home.device) =>
  run(on, 'files/replace', { ...chunkOf(name, content), path })
const undo = (replaced, on = home.device) => run(on, 'links/undo', { undo: value(replaced).undo })
const trash = (id: string) => run(home.device, 'DELETE /v1/notes/{id}', { id }, wait)

async function onlyHere(from: string, path: string, name: string, content: string) {
  const added = await run(home.device, 'files/add', { ...chunkOf(name, content), note: from })
  return run(home.device, 'files/replace-here', { from, path, to: value(added).path })
}

async function contentOf(path: string, on: Device = home.device): Promise<string | null> {
  const opened = await on.files.open(path)
  return opened.ok ? textOfStream(opened.value.stream(0, opened.value.info.size)) : null
}

async function paths(isTrashed = false, on: Device = home.device): Promise<string[]> {
  const files = await on.files.list({ note: null, unused: null })
  return files.filter((file) => file.isTrashed === isTrashed).map(({ path }) => path)
}

describe('only here', () => {
  test('every use in the note follows, with its size, other notes keep theirs, and Undo keeps later edits', async () => {
    await home.attach('Covers/dune.gif', sand)
    const body = (name: string) =>
      `---\ncover: ${name} # scanned\n---\nDune\n\n![|80](${name}) ![[${name}|300]] <img src="${name}">\n\n\`![](Covers/dune.gif)\`\n`
    const id = await home.add(body('Covers/dune.gif'))
    const other = await home.add('Shelf\n\n![[dune.gif]]')
    const replaced = await onlyHere(id, 'Covers/dune.gif', 'sea.gif', sea)
    await home.repaired()
    expect(await textOf(id)).toBe(body('sea.gif'))
    expect(await home.linksOf(other)).toEqual([sand])

    value(await home.device.notes.appendText(id, 'Read it twice.', wait))
    const later = (await textOf(id)).slice(body('sea.gif').length)
    value(await undo(replaced))
    await home.repaired()
    expect(await textOf(id)).toBe(body('Covers/dune.gif') + later)
  })

  test('links to a PDF keep their pages, and a label that is its name follows', async () => {
    await home.attach('lease.pdf', '%PDF-old')
    const id = await home.add('[lease.pdf](lease.pdf#page=2) ![[lease.pdf#page=3&height=400]]')
    value(await onlyHere(id, 'lease.pdf', 'lease.pdf', '%PDF-new'))
    expect(await textOf(id)).toBe(
      '[lease-2.pdf](lease-2.pdf#page=2) ![[lease-2.pdf#page=3&height=400]]',
    )
    expect(await contentOf('lease.pdf')).toBe('%PDF-old')
  })

  test('a note of an import gets the file in its own folder', async () => {
    await home.import('Vault', { 'Books/Dune.md': '![](../dune.gif)', 'dune.gif': sand })
    const [{ id }] = await home.notes()
    const replaced = await onlyHere(id, 'Vault/dune.gif', 'dune.gif', sea)
    expect(value(replaced).path).toBe('Vault/Books/dune-2.gif')
    await home.repaired()
    expect(await home.linksOf(id)).toEqual([sea])
  })

  test.each(['a note', 'still an attachment'])(
    'file cards and text cards follow on a canvas that is %s',
    async (state) => {
      const { attachments } = await home.device.member()
      if (state !== 'a note')
        Object.assign(attachments.conversion, { isDue: () => false, willConvert: () => false })
      await home.attach('dune.gif', sand)
      const text = canvasText([fileCard('a', 'dune.gif'), card('b', { text: '![[dune.gif|90]]' })])
      await home.attach('Ideas.canvas', text)
      await soon(() => attachments.at('Ideas.canvas')?.note !== undefined).toBe(state === 'a note')
      const replaced = await onlyHere('file:Ideas.canvas', 'dune.gif', 'sea.gif', sea)
      const after = (await contentOf('Ideas.canvas')) ?? ''
      expect(nodeValues(after, 'file')).toEqual(['sea.gif', undefined])
      expect(nodeValues(after, 'text')).toEqual([undefined, '![[sea.gif|90]]'])
      value(await undo(replaced))
      expect(await contentOf('Ideas.canvas')).toBe(text)
    },
  )

  test('the same file changes nothing; a note in Trash, or one without the link, is refused', async () => {
    await home.attach('dune.gif', sand)
    const id = await home.add('![](dune.gif)')
    expect(value(await onlyHere(id, 'dune.gif', 'dune.gif', sand)).undo).toBeNull()
    const plain = await home.add('No picture')
    expect(errorOf(await onlyHere(plain, 'dune.gif', 'sea.gif', sea)).message).toMatch(/no longer/)
    await trash(id)
    expect(errorOf(await onlyHere(id, 'dune.gif', 'sea.gif', sea)).message).toMatch(/in Trash/)
    expect(await textOf(id)).toBe('![](dune.gif)')
  })

  test('exactly the links to the file change, and only in their paths', async () => {
    const record = (path: string) => ({ source: '', path, state: 'active' }) as FileRecord
    const [old, ...rest] = ['a.png', 'Maps/a.png', 'b.png', 'new (1).png'].map(record)
    const place = { files: new FileNames([old, ...rest]), home: { source: '', folder: '' } }
    const forms = ['![](@)', '![[@|30]]', '[x](@#p)', '<img src="@">', '`![](@)`', '- [ ] @', '\n']
    const piece = fc
      .tuple(fc.constantFrom(...forms), fc.constantFrom('a.png', 'A.PNG', 'Maps/a.png', 'b.png'))
      .map(([form, path]) => form.replace('@', path))
    const filesOf = (text: string) => linksOf(text).map((l) => place.files.resolve(l, place.home))
    const withoutPaths = (text: string) =>
      applyEdits(
        text,
        linksOf(text).map(({ pathSpan }) => ({ ...pathSpan, insert: '' })),
      )
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const text = `Note ${pieces.join(' ')}`
        const after = applyEdits(text, repointingEdits(text, place, old, rest[2]))
        expect(filesOf(after)).toEqual(filesOf(text).map((f) => (f === old ? rest[2] : f)))
        expect(withoutPaths(after)).toBe(withoutPaths(text))
      }),
    )
  })
})

describe('everywhere', () => {
  test('all notes, Trash and thumbnails show the new content unedited, and Undo brings the old back', async () => {
    await home.attach('dune.gif', sand)
    const ids = [await home.add('---\ncover: dune.gif\n---\nA'), await home.add('![](dune.gif)')]
    await trash(ids[1])
    const notes = () => Promise.all(ids.map((id) => home.read(id)))
    const stateOf = async () => (await notes()).map(({ text, rev }) => [text, rev])
    const before = await stateOf()
    const thumbnails = async () => (await home.device.files.thumbnails(ids)).map((t) => t?.hash)

    const replaced = await everywhere('dune.gif', 'sea.gif', sea)
    await soon(() => paths(true)).toEqual([expect.stringMatching(/^dune \(replaced .*\)\.gif$/)])
    await home.repaired()
    expect(await thumbnails()).toEqual([sha256(sea), sha256(sea)])
    value(await undo(replaced))
    await home.repaired()
    expect(await thumbnails()).toEqual([sha256(sand), sha256(sand)])
    expect(await stateOf()).toEqual(before)
  })

  test('the same bytes change nothing', async () => {
    await home.attach('dune.gif', sand)
    expect(value(await everywhere('dune.gif', 'copy.gif', sand)).undo).toBeNull()
    expect([await paths(), await paths(true)]).toEqual([['dune.gif'], []])
  })

  test.each([
    ['a.png', '\x89PNG\r\n\x1a\n', 'b.JPG', '\xff\xd8\xff', 'a.JPG'],
    ['a.jpg', '\xff\xd8\xff1', 'b.jpeg', '\xff\xd8\xff2', 'a.jpg'],
    ['a.pdf', '%PDF-', 'scan.gif', sea, 'a.gif'],
    ['a.docx', 'PK\x03\x041', 'b.odt', 'PK\x03\x042', 'a.odt'],
    ['a.csv', '1,2', 'export', '3,4', 'a.csv'],
    ['taken.gif', sand, 'b.svg', drawn, 'taken-2.svg'],
  ])('%s (%j) replaced by %s gets the right ending', async (path, old, name, content, expected) => {
    await home.attach('Other/taken.svg', '<svg/>')
    value(await home.device.files.put(path, [Buffer.from(old, 'latin1')], wait))
    const body = (to: string) => `---\ncover: ${to}\n---\n![[${to}]] ![](${to})`
    const id = await home.add(body(path))
    const trashed = await home.add(`![[${path}]]`)
    await trash(trashed)
    const hashIn = async (note: string) =>
      (await home.device.files.of(note, await textOf(note)))[0].hash
    const before = await hashIn(id)

    const replaced = await everywhere(path, name, Buffer.from(content, 'latin1'))
    expect(value(replaced).path).toBe(expected)
    await soon(() => textOf(id)).toBe(body(expected))
    await home.repaired()
    const { hash } = await home.device.files.infoAt(expected)
    expect(hash).not.toBe(before)
    expect([await hashIn(id), await hashIn(trashed)]).toEqual([hash, hash])

    value(await undo(replaced))
    await soon(() => textOf(id)).toBe(body(path))
    await home.repaired()
    expect([await hashIn(id), await hashIn(trashed)]).toEqual([before, before])
  })

  test('an Undo at once, and Undos in a row, end with the first file', async () => {
    await home.attach('dune.gif', sand)
    const id = await home.add('![](dune.gif)')
    const first = await everywhere('dune.gif', 'b.svg', drawn)
    const second = await everywhere('dune.svg', 'c.gif', sea)
    value(await undo(second))
    value(await undo(first))
    const { attachments } = await home.device.member()
    await until('nothing is pending', async () => !attachments.pending.hasAny)
    await home.repaired()
    expect(await paths()).toEqual(['dune.gif'])
    expect([await textOf(id), await contentOf('dune.gif')]).toEqual(['![](dune.gif)', sand])
  })

  test('a canvas is replaced only by a canvas, with Undo, and no file by a note', async () => {
    const one = canvasText([card('a')])
    const two = canvasText([card('b')])
    await home.attach('dune.gif', sand)
    await home.attach('Ideas.canvas', one)
    await soon(async () => (await home.device.files.infoAt('Ideas.canvas'))?.note).toBeDefined()
    for (const [path, name] of [
      ['Ideas.canvas', 'sea.gif'],
      ['dune.gif', 'Plan.canvas'],
      ['dune.gif', 'Plan.md'],
    ])
      expect(errorOf(await everywhere(path, name, two)).message).toMatch(/another kind of file/)
    expect(errorOf(await everywhere('none.gif', 'sea.gif', sea)).kind).toBe('no-such-file')
    const replaced = await everywhere('Ideas.canvas', 'Plan.canvas', two)
    expect(await contentOf('Ideas.canvas')).toBe(two)
    value(await undo(replaced))
    expect([await contentOf('Ideas.canvas'), await contentOf('dune.gif')]).toEqual([one, sand])
  })

  test('Undo leaves a file that has changed since', async () => {
    await home.attach('dune.gif', sand)
    const replaced = await everywhere('dune.gif', 'sea.gif', sea)
    value(await home.device.files.put('dune.gif', [Buffer.from('GIF89a third')], wait, true))
    expect(errorOf(await undo(replaced)).message).toMatch(/has changed since/)
    expect(await contentOf('dune.gif')).toBe('GIF89a third')
  })

  test.each([
    ['outlasts a clean-up', false, sand],
    ['is refused once the old file is deleted permanently', true, sea],
  ])('Undo %s', async (_, isPurged, expected) => {
    await home.attach('dune.gif', sand)
    const replaced = await everywhere('dune.gif', 'sea.gif', sea)
    await soon(() => paths(true)).toHaveLength(1)
    if (isPurged) value(await home.device.files.mark((await paths(true))[0], 'purged'))
    const { attachments } = await home.device.member()
    await soon(() => attachments.purges.eraseDeleted()).toBe(true)
    const undone = await undo(replaced)
    if (isPurged) expect(errorOf(undone).message).toMatch(/deleted permanently/)
    expect(await contentOf('dune.gif')).toBe(expected)
  })

  test('a search finds the words of the new PDF, and after Undo those of the old', async () => {
    const device = await all.house.start('Desktop')
    const found = async (query: string) =>
      (await run(device, 'GET /v1/search', { query, limit: 9, files: true }, wait)).notes.length
    const both = async () => [await found('walrus'), await found('ostrich')]
    value(await device.files.put('lease.pdf', [pdfOf(['A walrus.'])], wait))
    value(await device.notes.create({ body: 'Flat\n![[lease.pdf]]' }, wait))
    await soon(both).toEqual([1, 0])
    const replaced = await everywhere('lease.pdf', 'new.pdf', pdfOf(['An ostrich.']), device)
    await soon(both).toEqual([0, 1])
    value(await undo(replaced, device))
    await soon(both).toEqual([1, 0])
  })

  test('without a majority the mirror follows at once, and the other device when it is back', async () => {
    const { house } = all
    const folder = await house.newDir()
    const listen = { host: '127.0.0.1', port: await unassignedPort() }
    const laptop = await house.start('Laptop')
    let desktop = await house.start('Desktop', folder, { listen })
    await house.pair(laptop, desktop)
    await house.settled([laptop, desktop])
    for (const path of ['a.gif', 'b.gif'])
      value(await laptop.files.put(path, [Buffer.from(sand + path)], wait))
    const { id } = value(await laptop.notes.create({ body: 'Trip\n![](a.gif) ![](b.gif)' }, wait))
    const mirror = await house.newDir()
    value(await laptop.mirror.choose(mirror))
    const mirrored = async () => {
      const names = (await readdir(mirror)).filter((name) => /\.(gif|svg)$/.test(name)).sort()
      const read = (name: string) => readFile(join(mirror, name), 'utf8').catch(() => '')
      return Promise.all(names.map(async (name) => [name, await read(name)]))
    }
    await soon(mirrored).toHaveLength(2)
    await house.stop(desktop)
    await until('nobody leads', async () => (await laptop.status()).cluster.leaderId === null)

    value(await everywhere('a.gif', 'new.svg', drawn, laptop))
    value(await undo(await everywhere('b.gif', 'new.svg', `${drawn} `, laptop), laptop))
    const expected = [
      ['a.svg', drawn],
      ['b.gif', `${sand}b.gif`],
    ]
    await soon(mirrored).toEqual(expected)

    desktop = await house.start('Desktop', folder, { listen })
    const shown = async () =>
      Promise.all(
        (await paths(false, desktop)).map(async (path) => [path, await contentOf(path, desktop)]),
      )
    const { attachments } = await laptop.member()
    await until('nothing is pending', async () => !attachments.pending.hasAny)
    await soon(shown).toEqual(expected)
    await soon(async () => value(await desktop.notes.read(id, { linearizable: false })).body).toBe(
      'Trip\n![](a.svg) ![](b.gif)',
    )
    await soon(mirrored).toEqual(expected)
  })
})
