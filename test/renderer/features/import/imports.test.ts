import { expect, test } from 'vitest'
import { uploadBatchBytes } from '../../../../src-renderer/bridge/upload.ts'
import {
  type ChosenFile,
  toChosenFiles,
} from '../../../../src-renderer/features/import/chosen-files.ts'
import { createImports } from '../../../../src-renderer/features/import/imports.ts'
import { batchesOf, importBatchFiles } from '../../../../src-renderer/features/import/sending.ts'
import { fileName } from '../../../../src-renderer/notes/drag-out.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { fileBytesMax } from '../../../../src-shared/files/file.ts'

const preview = { formats: [{ format: 'markdown' }], refused: [], warnings: [] }
const report = { id: 'the import', imported: 1, refused: [] }

const file = (path: string, bytes: number | string = 1): ChosenFile => ({
  source: '',
  path,
  file: new Blob([typeof bytes === 'string' ? bytes : new Uint8Array(bytes)]),
})

/** A device that answers as told, and records the calls. */
function importsWith(responses: Record<string, (request: never) => unknown> = {}) {
  const calls: [string, unknown][] = []
  const usual: typeof responses = {
    'imports/preview': () => ok(preview),
    'imports/start': () => ok(report),
  }
  const call = async (name: string, request: never) => {
    if (name === 'imports/progress') return { done: 0, total: 0 }
    calls.push([name, request])
    return (responses[name] ?? usual[name])?.(request) ?? ok(null)
  }
  const restored: string[] = []
  const locate = (file) => file.location
  return {
    imports: createImports({ call: call as never, locate }, (folder) => restored.push(folder)),
    restored,
    calls,
    names: () => calls.map(([name]) => name),
  }
}

async function batches(files: readonly ChosenFile[]) {
  const all = []
  for await (const { parts } of batchesOf(files, () => undefined)) all.push(parts)
  return all
}

test('a batch is limited in files and bytes, and a large file is split', async () => {
  const small = Array.from({ length: importBatchFiles + 1 }, (_, at) => file(`${at}.md`))
  expect((await batches(small)).map((batch) => batch.length)).toEqual([importBatchFiles, 1])
  const half = uploadBatchBytes / 2
  const large = [
    file('a', half),
    file('b', half),
    file('c', 1),
    file('d', uploadBatchBytes + 1),
    file('e', 0),
  ]
  expect(
    (await batches(large)).map((batch) =>
      batch.map(({ path, isLast }) => path + (isLast ? '' : '…')),
    ),
  ).toEqual([['a', 'b'], ['c'], ['d…'], ['d', 'e']])
})

test('bytes are sent as they are, and a file over the limit is named without being sent', async () => {
  const { imports, calls } = importsWith()
  await imports.import([
    file('a.md', '\ufeffä\r\n'),
    { ...file('b.enex'), file: { size: fileBytesMax + 1 } as Blob },
  ])
  expect(calls[0]?.[1]).toMatchObject({
    parts: [{ path: 'a.md', bytes: Buffer.from('\ufeffä\r\n').toString('base64') }],
  })
  expect(imports.get()).toMatchObject({
    kind: 'preview',
    preview: { refused: [{ path: 'b.enex', reason: 'It is larger than 4 GiB.' }] },
  })
})

test('one plain file is imported at once; several wait for the user', async () => {
  const one = importsWith()
  await one.imports.import([file('a.md')])
  expect(one.imports.get()).toEqual({ kind: 'done', report })
  const two = importsWith()
  await two.imports.import([file('a.md'), file('b.md')])
  two.imports.cancel()
  expect(two.names()).toEqual(['imports/add', 'imports/preview', 'imports/cancel'])
  expect(two.imports.get()).toEqual({ kind: 'idle' })
})

test('one plain file that was chosen waits, so that it can be given a notebook', async () => {
  const { imports } = importsWith()
  await imports.import([file('a.md')], 'chosen')
  expect(imports.get().kind).toBe('preview')
})

test('canceling while files are sent stops sending; canceling the import shows its report', async () => {
  const sending = importsWith({ 'imports/add': () => sending.imports.cancel() })
  await sending.imports.import([file('a.enex', 3 * uploadBatchBytes)])
  expect(sending.names()).toEqual(['imports/add', 'imports/cancel'])
  const importing = importsWith({ 'imports/start': () => ok({ ...report, isCancelled: true }) })
  await importing.imports.import([file('a.enex')])
  const started = importing.imports.start()
  importing.imports.cancel()
  await started
  expect(importing.names()).toContain('imports/cancel')
  expect(importing.imports.get()).toMatchObject({ kind: 'done', report: { isCancelled: true } })
})

test('a zip that unpacks to far more than its size needs confirmation, and is not uploaded again', async () => {
  const { imports, names } = importsWith({
    'imports/preview': ({ confirmed }: { confirmed?: true }) =>
      confirmed ? ok(preview) : fail({ kind: 'to-confirm', message: 'It is large.' }),
  })
  await imports.import([file('a.zip')])
  expect(imports.get()).toEqual({ kind: 'asking', question: 'It is large.' })
  await imports.reread({ confirmed: true })
  expect(imports.get().kind).toBe('preview')
  expect(names()).toEqual(['imports/add', 'imports/preview', 'imports/preview'])
})

test('paths start below the folder that was chosen, which is their source; bins and settings are left out', () => {
  const paths = ['notes/a.md', 'notes/sub/b.md', 'notes/.git/config', 'notes/.trash/c.md', 'd.md']
  const files = paths.flatMap((path) => toChosenFiles(path, new Blob([])))
  expect(files.map(({ source, path }) => [source, path])).toEqual([
    ['notes', 'a.md'],
    ['notes', 'sub/b.md'],
    ['', 'd.md'],
  ])
})

test('a title becomes a file name on every system', () => {
  expect(fileName('Plan: A/B?')).toBe('Plan A B.md')
  expect(fileName('../../etc/passwd')).toBe('etc passwd.md')
  expect(fileName('\u202e\n')).toBe('Note.md')
  expect(fileName('con')).toBe('con_.md')
  expect(fileName('x'.repeat(500))).toHaveLength(103)
})

test('a folder of backups leads to their restore, unless it has something to import too', async () => {
  const backup = (at: string, data = 'data') => [`${at}manifest.json`, `${at}${data}`]
  const restoredFrom = async (root: string | null, paths: readonly string[]) => {
    const { imports, restored, names } = importsWith()
    const located = (path: string) =>
      root === null ? undefined : root + (root.includes('\\') ? path.replaceAll('/', '\\') : path)
    await imports.import(
      paths.map((path) => {
        const chosen = file(path)
        Object.assign(chosen.file, { location: located(path) })
        return { ...chosen, source: 'usb' }
      }),
    )
    expect(names().length === 0).toBe(restored.length === 1)
    return restored[0]
  }
  const set = [...backup('a/1/'), 'a/1/index.json', ...backup('a/2/', 'manifest.age'), 'a/files/0f']
  expect(await restoredFrom('/usb/', backup(''))).toBe('/usb')
  expect(await restoredFrom('/usb/', backup('a/1/'))).toBe('/usb/a/1')
  expect(await restoredFrom('/usb/', [...set, 'photo.jpg'])).toBe('/usb/a')
  expect(await restoredFrom('/usb/', [...set, ...backup('b/1/')])).toBe('/usb')
  expect(await restoredFrom('E:\\', [...set, ...backup('b/1/')])).toBe('E:\\')
  expect(await restoredFrom('/usb/', [...set, 'a/recovery.json'])).toBe('/usb/a')
  expect(await restoredFrom('/usb/', [...set, 'a/2026-05-03T04Z.partial/index.json'])).toBe(
    '/usb/a',
  )
  expect(await restoredFrom(null, set)).toBe('')
  expect(await restoredFrom('/usb/', [...set, 'Note.md'])).toBeUndefined()
  expect(await restoredFrom('/usb/', ['plugin/manifest.json', 'plugin/main.js'])).toBeUndefined()
})

test('the preview offers the notebook of an earlier import, and after Cancel the one that was chosen', async () => {
  let isCancelled = true
  const { imports } = importsWith({
    'imports/preview': () => ok({ ...preview, destination: 'Earlier' }),
    'imports/start': () => ok({ ...report, isCancelled }),
  })
  const offeredFor = async (path: string) => {
    imports.cancel()
    await imports.import([file(path)], 'chosen')
    return imports.destination.get()
  }
  expect(await offeredFor('Vault.zip')).toBe('Earlier')
  imports.destination.set('Chosen')
  await imports.reread({})
  expect(imports.destination.get()).toBe('Chosen')
  await imports.start('Chosen')
  expect(await offeredFor('Other.zip')).toBe('Earlier')
  expect(await offeredFor('Vault.zip')).toBe('Chosen')
  isCancelled = false
  await imports.start('Chosen')
  expect(await offeredFor('Vault.zip')).toBe('Earlier')
})

test.for([
  ['/home/ann/Vault/Food/Soup.md', ['markdown'], '/home/ann/Vault'],
  ['C:\\Vault\\Food\\Soup.md', ['html', 'markdown'], 'C:\\Vault'],
  ['/home/ann/Vault/Food/Soup.md', ['logseq', 'markdown'], null],
  [undefined, ['markdown'], null],
] as const)('with a note at %s and the formats %j, the folder to keep is %s', async (row) => {
  const [location, formats, folder] = row
  const { imports } = importsWith({
    'imports/preview': () => ok({ ...preview, formats: formats.map((format) => ({ format })) }),
  })
  const note = toChosenFiles('Vault/Food/Soup.md', Object.assign(new Blob(['Soup']), { location }))
  await imports.import([...toChosenFiles('Vault/a.png', new Blob(['a'])), ...note], 'opened')
  await imports.start()
  expect([imports.folder(), imports.keepsFolder.get()]).toEqual([folder, true])
  await imports.import([...note, ...toChosenFiles('Other/b.md', new Blob(['b']))])
  expect([imports.folder(), imports.keepsFolder.get()]).toEqual([null, false])
})

test('files that Quire is given wait for the open import, and are never imported unasked', async () => {
  const { imports, names } = importsWith()
  await imports.import([file('a.md'), file('b.md')])
  imports.offer([file('c.md')])
  expect(names()).toEqual(['imports/add', 'imports/preview'])
  imports.cancel()
  await expect.poll(() => imports.get().kind).toBe('preview')
  expect(names().slice(2)).toEqual(['imports/cancel', 'imports/add', 'imports/preview'])
})

test('an undo stays available while the mirror has kept notes', async () => {
  const answers = [[{ path: 'a.md', reason: '', reasonI18n: { code: 'import.mirrored' } }], []]
  const { imports } = importsWith({ 'imports/undo': () => ok({ kept: answers.shift() }) })
  await imports.import([file('a.md')])
  await imports.undo()
  imports.confirmUndo()
  expect(imports.get()).toMatchObject({ kind: 'asking-undo', isRest: true })
  await imports.undo()
  expect(imports.canUndo()).toBe(false)
})
