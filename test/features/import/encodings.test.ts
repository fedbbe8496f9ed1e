/** [I60] No encoding is guessed. */
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import iconv from 'iconv-lite'
import { afterEach, describe, expect, test } from 'vitest'
import {
  chosenEncodingsMax,
  readChosenEncoding,
  saveChosenEncoding,
} from '../../../src-main/core/data-dir/chosen-encodings.ts'
import { decodeText } from '../../../src-main/core/note-files/reading/encoding.ts'
import {
  excerptBytesMax,
  excerptOf,
  excerptsMax,
  offerEncodings,
} from '../../../src-main/core/note-files/reading/encoding-choices.ts'
import { errorOf, Household, value, wait } from '../../app/support/devices.ts'
import { cases } from '../../support/volume.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { rawZip } from '../export/raw-zip.ts'
import { enexNote, enexOf, notesOn, upload, zipOf } from './exports.ts'
import { read } from './items.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const flour = 'Kupić mąkę'
const polish = (text: string) => iconv.encode(text, 'windows-1250')
const wide = (text: string) => Buffer.from(text, 'utf16le')
const joined = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)))
const textsOn = async (device) => (await notesOn(device)).map(({ text }) => text)

const older = [
  ['windows-1252', 'Café “naïve” – 5 €', 'en'],
  ['windows-1252', 'Größe', 'de-CH'],
  ['windows-1250', flour, 'pl'],
  ['windows-1251', 'Купить молоко', 'ru'],
  ['windows-1253', 'Γάλα και ψωμί', 'el'],
  ['windows-1254', 'Yoğurt ve şeker', 'tr'],
  ['windows-1257', 'Pirkti miltų', 'lt'],
  ['gb18030', '明天要去买牛奶', 'zh-CN'],
  ['big5', '明天要去買牛奶', 'zh-TW'],
  ['shift_jis', '会議は、月曜日です。', 'ja'],
  ['euc-kr', '똠방 회의록', 'ko'],
] as const

describe('the rule', () => {
  test.each(older)('%s is refused, offered, and read once chosen: %s', (chosen, text, language) => {
    const bytes = iconv.encode(`Plan\r\n${text}\r\nEnd`, chosen)
    expect(decodeText(bytes).error?.code).toBe('import.unknown-encoding')
    const { choices } = offerEncodings('texts', [excerptOf(bytes)], language, null)
    expect(choices[0]).toMatchObject({ name: chosen, sample: text })
    expect(decodeText(bytes, { chosen }).value?.text).toBe(`Plan\r\n${text}\r\nEnd`)
  })

  test('a text in Unicode is the same whatever is declared or chosen', async () => {
    const text = fc.string({ unit: fc.constantFrom(...'aZ \néąя笔😀\ufffd\x85'), minLength: 1 })
    const form = fc.constantFrom('', 'utf-8', 'utf-16le', 'utf-16be', 'utf-32le', 'utf-32be')
    const other = fc.constantFrom(null, 'utf-16le', ...older.map(([name]) => name))
    await fc.assert(
      fc.property(text, form, other, other, (written, marked, declared, chosen) => {
        const bytes = marked ? iconv.encode(`\ufeff${written}`, marked) : Buffer.from(written)
        const decoded = decodeText(bytes, { declared, chosen })
        expect(decoded.value).toMatchObject({ text: written, hasBadBytes: false })
      }),
      cases(500),
    )
  })

  test.each([
    ['a line in UTF-16 after a short note', joined('Milk', wide('\r\nBread and butter')), 'NUL'],
    ['the same with its own mark', joined('Milk', wide('\ufeffBread and butter')), 'NUL'],
    ['the same after a mark of UTF-8', joined('\ufeffMilk', wide('Bread')), 'NUL'],
    ['an older line after a mark of UTF-8', joined('\ufeffMilk', polish(flour)), 'begins as UTF-8'],
    ['UTF-16 without a mark', wide('Milk'), 'UTF-16'],
    ['a picture', Buffer.from('\x89PNG\r\n\x1a\n\0\0\0\rIHDR', 'latin1'), 'not text'],
    ['a byte that the chosen encoding lacks', Buffer.of(0x41, 0x81), 'not text in UTF-8'],
  ])('%s is refused with its cause', (_, bytes, cause) => {
    for (const chosen of [null, 'windows-1250'])
      expect(decodeText(bytes, { chosen }).error?.text).toContain(cause)
  })

  test('UTF-16 without a mark is read once chosen, and that choice reads no other file', () => {
    const { choices } = offerEncodings('texts', [excerptOf(wide('Café 笔记'))], 'en', null)
    expect(choices[0]).toMatchObject({ name: 'utf-16le', sample: 'Café 笔记' })
    expect(decodeText(wide('Café 笔记'), { chosen: 'utf-16le' }).value?.text).toBe('Café 笔记')
    expect(decodeText(polish(flour), { chosen: 'utf-16le' }).ok).toBe(false)
  })

  test('a sample of a long line ends between two characters', () => {
    const bytes = iconv.encode(`a${'奶'.repeat(excerptBytesMax)}`, 'gbk')
    const [{ sample }] = offerEncodings('texts', [excerptOf(bytes)], 'zh', null).choices
    expect(sample).toBe(`a${'奶'.repeat(excerptBytesMax / 2 - 1)}`)
  })
})

describe('a source', () => {
  const vault = zipOf({ 'a.md': polish(flour), 'b.md': polish('Żółć'), 'c.md': 'Größe' })

  test('lists what is not UTF-8, takes one choice for all of it, and remembers that', async () => {
    const dir = await house.newDir()
    let device = await house.start('Laptop', dir)
    const first = value(await upload(device, 'v.zip', vault, { source: 'v' }))
    expect(await textsOn(device)).toEqual(['Größe'])
    const reason = 'It is not text in UTF-8. To read it, choose its encoding.'
    expect(first.refused).toMatchObject(['a.md', 'b.md'].map((path) => ({ path, reason })))
    expect(first.encoding).toMatchObject({ used: '', isSure: false })
    expect(first.encoding.choices[0].name).toBe('windows-1252')
    expect(first.encoding.choices).toContainEqual({
      name: 'windows-1250',
      label: 'Central European',
      sample: `${flour}\nŻółć`,
    })

    value(await upload(device, 'v.zip', vault, { source: 'v', encoding: 'CP1250' }))
    expect(await textsOn(device)).toEqual([flour, 'Żółć', 'Größe'])
    await house.stop(device)
    device = await house.start('Laptop', dir)
    const again = async (from) => value(await upload(device, 'v.zip', vault, from))
    expect(await again({ source: 'v' })).toMatchObject({
      unchanged: 3,
      encoding: { used: 'windows-1250', isSure: true },
    })
    expect((await again({ source: 'other' })).refused).toHaveLength(2)
    await again({ source: 'v', encoding: 'utf-8' })
    expect((await again({ source: 'v' })).refused).toHaveLength(2)
  })

  test('is repaired by the right choice after a wrong one', async () => {
    const device = await house.start('Laptop')
    for (const encoding of ['windows-1252', 'windows-1250'])
      value(await upload(device, 'v.zip', vault, { source: 'v', encoding }))
    expect(await textsOn(device)).toEqual([flour, 'Żółć', 'Größe'])
  })

  test('that is one file does not pass its choice to another file', async () => {
    const device = await house.start('Laptop')
    value(await upload(device, 'a.txt', polish(flour), { encoding: 'windows-1250' }))
    expect(value(await upload(device, 'a.txt', polish(flour))).unchanged).toBe(1)
    expect(value(await upload(device, 'b.txt', polish('Żółć'))).refused).toHaveLength(1)
  })

  test('shows samples in its preview, and a canceled choice is not remembered', async () => {
    const device = await house.start('Laptop')
    const { staged } = await device.transfer.importing()
    const parts = Array.from({ length: excerptsMax + 1 }, (_, at) => ({
      source: 'v',
      path: `${at}.md`,
      from: 0,
      bytes: polish(`${flour} ${at}`),
      isLast: true,
    }))
    const preview = async (encoding = null) => {
      value(await staged.add('window', 'run', true, parts))
      const options = { isConfirmed: false, language: 'pl', encoding, codePage: null }
      return value(await staged.preview('window', 'run', options))
    }
    const chosen = await preview('windows-1250')
    expect(chosen).toMatchObject({ notes: parts.length, refused: [] })
    expect(chosen.encoding.choices[0].sample).toBe(`${flour} 0\n${flour} 1\n${flour} 2`)
    expect(await preview()).toMatchObject({ notes: 0, encoding: { used: '' } })
    staged.cancel('window')
  })

  test.each(['morse', 'base64'])('is refused with the encoding %s', async (encoding) => {
    const device = await house.start('Laptop')
    const refused = errorOf(await upload(device, 'a.md', 'a', { encoding }))
    expect(refused).toMatchObject({
      kind: 'malformed',
      message: expect.stringMatching(/^encoding/),
    })
  })

  test('loses its choice after the most that are kept', async () => {
    const disk = new WatchedDisk()
    const save = (at: number) => saveChosenEncoding(disk, ['texts', `${at}`], 'gbk')
    await Promise.all(Array.from({ length: chosenEncodingsMax }, (_, at) => save(at)))
    expect(await readChosenEncoding(disk, ['texts', '0'])).toBe('gbk')
    await save(chosenEncodingsMax)
    expect(await readChosenEncoding(disk, ['texts', '0'])).toBeNull()
    expect(await readChosenEncoding(disk, ['texts', '1'])).toBe('gbk')
  })
})

test('NULs are imported only as Quire has exported them', async () => {
  const from = await house.start('Laptop')
  const body = 'Log\n\na\0b\n'
  value(await from.notes.create({ body }, wait))
  const exported = await buffer(Readable.from(from.transfer.exportZip()))
  const { files } = await read('a.zip', exported)
  const to = await house.start('Desktop')
  const appended = zipOf({ ...files, 'Log.md': joined(body, wide('More')) })
  for (const zip of [zipOf({ 'Log.md': body }), appended])
    expect(value(await upload(to, 'a.zip', zip)).refused).toMatchObject([
      { path: 'Log.md', reason: expect.stringContaining('NUL') },
    ])
  value(await upload(to, 'a.zip', exported))
  expect(await textsOn(to)).toEqual([body])
})

describe('the names in a zip', () => {
  const explorerZip = (codePage: string, ...names: string[]) =>
    rawZip(
      names.map((name) => ({
        name: iconv.encode(name, codePage),
        data: name,
        flags: 0,
        system: 0,
      })),
    )

  test.each([
    ['cp850', 'Reunião', 'pt-BR'],
    ['gbk', '笔记', 'zh-CN'],
    ['shift_jis', '予定表', 'ja'],
    ['cp949', '회의록', 'ko'],
    ['big5', '筆記', 'zh-TW'],
    ['cp866', 'Заметки', 'ru'],
    ['cp852', 'Książka', 'pl'],
  ])('in %s are listed, offered first, and read once chosen', async (codePage, name, language) => {
    const zip = explorerZip(codePage, `${name}\\a.md`, 'b.md')
    const asked = await read('a.zip', zip, { language })
    expect(Object.keys(asked.files)).toEqual(['b.md'])
    expect(asked.lines).toEqual([expect.stringMatching(/^refused .*name is not in UTF-8/)])
    const { choices } = offerEncodings('names', [iconv.encode(name, codePage)], language, null)
    expect(choices[0]).toMatchObject({ name: codePage, sample: name })
    const chosen = await read('a.zip', zip, { codePage })
    expect(Object.keys(chosen.files)).toEqual([`${name}/a.md`, 'b.md'])
  })

  test('need no choice if they are valid UTF-8, unless that is by chance', async () => {
    const names = async (zip, codePage?: string) =>
      Object.keys((await read('a.zip', zip, { codePage })).files)
    for (const codePage of [undefined, 'gbk'])
      expect(await names(explorerZip('utf-8', 'Größe.md'), codePage)).toEqual(['Größe.md'])
    const mixed = ['图片/a.md', '笔记.md']
    expect(await names(explorerZip('gbk', ...mixed), 'gbk')).toEqual(mixed)
    await expect(names(explorerZip('gbk', ...mixed), 'morse')).rejects.toThrow('codePage')
  })

  test('are offered no code page that lacks one of their bytes', () => {
    const offered = (name: string) =>
      offerEncodings('names', [iconv.encode(name, 'cp850')], 'en', null).choices.map(
        (choice) => choice.name,
      )
    expect(offered('Größe.md')).toContain('windows-1252')
    expect(offered('Müller.md')).not.toContain('windows-1252')
  })

  test('have a choice of their own, which is remembered', async () => {
    const device = await house.start('Laptop')
    const zip = explorerZip('cp852', 'Książka.md')
    const imported = async (from) =>
      value(await upload(device, 'v.zip', zip, { source: 'v', ...from }))
    expect(await imported({ encoding: 'windows-1250' })).toMatchObject({
      imported: 0,
      codePage: { used: '', isSure: false },
    })
    expect((await imported({ codePage: 'cp852' })).files.created).toEqual(['Książka.md'])
    expect((await imported({})).files.unchanged).toEqual(['Książka.md'])
  })
})

describe('a page', () => {
  const page = (charset: string, text: string) =>
    `<html><head><meta charset="${charset}"><title>T</title></head><p>${text}</p></html>`
  const textOf = async (bytes, options = {}) => {
    const { notes, lines } = await read('a.html', bytes, options)
    return [notes[0]?.text.trim(), ...lines]
  }

  test('that declares UTF-8 has U+FFFD for a bad byte, which is listed', async () => {
    const [start, end] = page('utf-8', 'Größe Caf@').split('@')
    expect(await textOf(joined(start, [0xe9], end), { encoding: 'windows-1252' })).toEqual([
      'Größe Caf\ufffd',
      expect.stringMatching(/^warning a.html: Some of its bytes are not valid/),
    ])
    expect(await textOf(page('utf-8', 'Caf\ufffd'))).toEqual(['Caf\ufffd'])
  })

  test('that declares unicode and has no mark is not UTF-16', async () => {
    const html = page('unicode', flour)
    expect(await textOf(html)).toEqual([flour])
    expect(await textOf(polish(html))).toEqual([
      undefined,
      expect.stringMatching(/^refused.*UTF-8/),
    ])
    expect((await textOf(polish(html), { encoding: 'windows-1250' }))[0]).toBe(flour)
    expect((await textOf(wide(`\ufeff${html}`)))[0]).toBe(flour)
  })

  test('has the encoding that it declares only if it is not UTF-8', async () => {
    const html = page('windows-1250', flour)
    expect(await textOf(html)).toEqual([flour])
    expect((await textOf(polish(html), { encoding: 'windows-1251' }))[0]).toBe(flour)
    const japanese = iconv.encode(page('iso-2022-jp', '会議'), 'iso-2022-jp')
    expect((await textOf(japanese))[0]).toBe('会議')
  })

  test('of Notion has its title in the chosen encoding too', async () => {
    const zip = zipOf({ [`Plan ${'a'.repeat(32)}.md`]: polish(`# ${flour}\n\nŻółć`) })
    const { notes } = await read('a.zip', zip, { encoding: 'windows-1250' })
    expect(notes).toMatchObject([{ title: flour, text: expect.stringContaining('Żółć') }])
  })
})

describe('an ENEX', () => {
  const declaring = (declaration: string) =>
    enexOf(enexNote('Shop', flour)).replace(' encoding="UTF-8"', declaration)
  const textOf = async (bytes, options = {}) => {
    const { notes, lines } = await read('a.enex', bytes, options)
    return [...notes.map(({ text }) => text.trim()), ...lines]
  }

  test('that declares UTF-8 has U+FFFD for a bad byte, and that note is listed', async () => {
    const [start, end] = enexOf(enexNote('One', 'Größe'), enexNote('Two', 'Caf@')).split('@')
    expect(await textOf(joined(start, [0xe9], end))).toEqual([
      'Größe',
      'Caf\ufffd',
      expect.stringMatching(/^warning a\/Two.md: Some of its bytes are not valid/),
    ])
    expect(await textOf(enexOf(enexNote('One', 'Caf\ufffd')))).toEqual(['Caf\ufffd'])
  })

  test('has the encoding that it declares only if it is not UTF-8', async () => {
    const enex = declaring(' encoding="windows-1250"')
    expect(await textOf(enex)).toEqual([flour])
    expect(await textOf(polish(enex))).toEqual([flour, expect.stringContaining('Windows-1250')])
  })

  test.each([
    ['windows-1250', 'not text in UTF-8'],
    ['utf-16le', 'NUL'],
  ])('in %s that does not say so needs a choice', async (encoding, cause) => {
    const bytes = iconv.encode(declaring(''), encoding)
    expect(await textOf(bytes)).toEqual([expect.stringMatching(`^refused a.enex: .*${cause}`)])
    expect((await textOf(bytes, { encoding }))[0]).toBe(flour)
  })

  test('has no bad byte where a chunk ends within a character', async () => {
    const long = `\ufffd${'奶'.repeat(400_000)}`
    const [text, ...lines] = await textOf(enexOf(enexNote('One', long)))
    expect([text === long, lines]).toEqual([true, []])
  })

  test('lists a note with NULs, and keeps the others', async () => {
    expect(await textOf(enexOf(enexNote('One', 'a\0b'), enexNote('Two', 'c')))).toEqual([
      'c',
      expect.stringMatching(/^refused a\/One.md: It has NUL/),
    ])
  })
})
