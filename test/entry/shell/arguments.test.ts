import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import {
  argumentsFor,
  argumentsOfSibling,
  deviceOptions,
  parseStartRequest,
  textToAdd,
} from '../../../src-main/entry/shell/arguments.ts'
import { noteInLink, noteLink } from '../../../src-shared/ipc/note-link.ts'

const id = '0123456789abcdef0123456789abcdef'

test('a note link is found among Chromium’s arguments', () => {
  expect(
    parseStartRequest(['/opt/quire', '--original-process-start-time=1', noteLink(id)]),
  ).toEqual({
    note: id,
    files: [],
    isQuickNote: false,
    isBackground: false,
    isAdding: false,
  })
  expect(parseStartRequest(['--quick-note'])).toMatchObject({ note: null, isQuickNote: true })
})

test('a note link is accepted as other programs rewrite it, and other arguments are not links', () => {
  for (const link of [
    `quire-note://${id}`,
    `QUIRE-NOTE:${id.toUpperCase()}`,
    `quire-note://${id}/`,
  ]) {
    expect(noteInLink(link), link).toBe(id)
  }
  for (const other of [
    '',
    `quire://window/#note=${id}`,
    `quire-note:${id}0`,
    'quire-note:../etc',
  ]) {
    expect(noteInLink(other), other).toBe(null)
  }
})

test('quire add takes its text from the arguments, or from standard input', () => {
  expect(textToAdd(['add', 'buy', 'milk'])).toBe('buy milk')
  expect(textToAdd(['--no-sandbox', 'add', 'a', '--b'])).toBe('a --b')
  expect(textToAdd(['add'])).toBe('')
  expect(textToAdd([])).toBe(null)
  expect(textToAdd(['--name', 'x'])).toBe(null)
  expect(textToAdd(['--name', 'add'])).toBe(null)
  expect(parseStartRequest(['quire', '--name', 'add']).isAdding).toBe(false)
  expect(textToAdd(['--data-dir', 'notes', 'add', 'milk'])).toBe('milk')
})

test('the options of a device are those of the headless one, beside Chromium’s', () => {
  const defaults = { from: '/home/a', dataDir: resolve('/home/a/.config/Quire') }
  const read = (...args: string[]) => deviceOptions(args, defaults)
  expect(read('--no-sandbox', '--remote-debugging-port=1')).toMatchObject({
    ok: true,
    value: { dataDir: defaults.dataDir, discovery: true, peerPort: 0 },
  })
  expect(read('--data-dir', 'b', '--ozone-platform=x11', '--no-discovery')).toMatchObject({
    ok: true,
    value: { dataDir: resolve('/home/a/b'), discovery: false },
  })
  expect(read('--peer-port=x').ok).toBe(false)
})

test('a relaunch keeps the lasting options, and takes only the new request', () => {
  const lasting = ['/project', '--data-dir', '/my notes', '--no-sandbox']
  const oneTime = ['--background', '--restore', '/backup', '--partial', '--passphrase-file=/key']
  const own = [...lasting, ...oneTime, '--quick-note', noteLink('f'.repeat(32))]
  const after = (...argv: string[]) => argumentsFor(parseStartRequest(argv), own)
  expect(after('--data-dir', '--no-sandbox', '/my notes')).toEqual(lasting)
  expect(after('--quick-note')).toEqual([...lasting, '--quick-note'])
  expect(after(noteLink(id))).toEqual([...lasting, noteLink(id)])
})

test('Markdown files are found as paths and addresses, but not as values or as the text to add', () => {
  const from = resolve('vault')
  const soup = resolve('Leek soup #2.MD')
  const given = ['--no-sandbox', 'Plan.md', pathToFileURL(soup).href, 'photo.png']
  const others = ['--mirror', 'notes.md', 'https://example.org/a.md', 'file:///a%2Fb.md']
  expect(parseStartRequest([...given, ...others], from).files).toEqual([
    resolve(from, 'Plan.md'),
    soup,
  ])
  expect(parseStartRequest(['add', 'read', 'Plan.md']).files).toEqual([])
})

test('another process gets the files of the request, and not those of this one’s start', () => {
  const own = ['--no-discovery', 'Old.md']
  expect(argumentsFor(parseStartRequest(['New.md'], resolve('vault')), own)).toEqual([
    '--no-discovery',
    resolve('vault/New.md'),
  ])
  expect(argumentsOfSibling(own, null)).toEqual(['--no-discovery'])
})
