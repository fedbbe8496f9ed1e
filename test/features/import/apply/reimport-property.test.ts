/** Invariant [I43]: however a vault's files are moved, edited, copied and added to, each file has one note, and no word is lost. */
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { heldLengthMax } from '../../../../src-main/features/import/apply/held-items.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import { ImportBench } from '../../../app/support/import-bench.ts'
import { cases } from '../../../support/volume.ts'
import { type Files, zipOf } from '../exports.ts'

const topics = ['soup', 'rome', 'garden', 'taxes', 'books', 'piano']
/** Notes of one vault share lines. */
const textAbout = (topic: string) => {
  const line = (n: number) => [1, 2, 3, 4].map((word) => `${topic}${n}${word}`).join(' ')
  return `## Notes\n\n${line(1)}\n\n${line(2)}\n\n- [ ] Call back\n\n${line(3)}\n\n${line(4)}\n`
}

const anyPath = fc
  .tuple(
    fc.constantFrom('', 'a/', 'b/', 'a/b/'),
    fc.constantFrom('Plan', 'Ideas', 'Log', 'index', 'Later'),
  )
  .map(([folder, name]) => `${folder}${name}.md`)

const anyFile = fc.record({
  movedTo: fc.option(anyPath, { freq: 2 }),
  copiedTo: fc.option(anyPath, { freq: 2 }),
  isEdited: fc.boolean(),
  isEditedInQuire: fc.boolean(),
})

const anyHistory = fc.record({
  source: fc.constantFrom('Vault', 'Backup'),
  paths: fc.uniqueArray(anyPath, { minLength: 1, maxLength: topics.length }),
  changes: fc.array(anyFile, { minLength: topics.length, maxLength: topics.length }),
  added: fc.array(anyPath, { maxLength: 2 }),
  isReversed: fc.boolean(),
})

function importZip(bench: ImportBench, files: Files, source = 'Vault') {
  const zip = zipOf(Object.fromEntries(Object.entries(files).map(([p, t]) => [`Vault/${p}`, t])))
  return bench.importZip(Readable.from([zip]), source)
}

test('[I43] after random moves, edits, copies and new files, each file has one note with all words', async () => {
  await fc.assert(
    fc.property(anyHistory, async ({ source, paths, changes, added, isReversed }) => {
      const bench = await ImportBench.open()
      const files = new Map(paths.map((path, n) => [path, textAbout(topics[n] ?? '')]))
      await importZip(bench, Object.fromEntries(files))
      const ids = new Map(bench.notes().map(({ id, origin }) => [origin?.path, id]))
      const expected: { id: string; paths: string[]; mine: string }[] = []
      for (const [n, path] of paths.entries()) {
        const { movedTo, copiedTo, isEdited, isEditedInQuire } = changes[n] as (typeof changes)[0]
        const id = ids.get(path) ?? ''
        const text = files.get(path) ?? ''
        const mine = isEditedInQuire ? `\nWritten in Quire ${n}\n` : ''
        await bench.write(id, text + mine)
        const now = movedTo === null || files.has(movedTo) ? path : movedTo
        files.delete(path)
        files.set(now, isEdited ? text.replace('Notes', `Notes of week ${n}`) : text)
        const isCopied = copiedTo !== null && !files.has(copiedTo)
        if (isCopied) files.set(copiedTo, text)
        // Of a moved file and its copy, either may be taken for the original.
        expected.push({ id, paths: isCopied && now !== path ? [now, copiedTo] : [now], mine })
      }
      for (const [n, path] of added.entries())
        if (!files.has(path)) files.set(path, textAbout(`new${n}x`))
      const listing = Object.fromEntries(isReversed ? [...files].reverse() : files)
      expect((await importZip(bench, listing, source)).refused).toEqual([])

      const notes = bench.notes()
      expect(notes.map(({ origin }) => origin?.path).sort()).toEqual([...files.keys()].sort())
      for (const { id, body, origin, notebook } of notes) {
        const { path = '' } = origin ?? {}
        const old = expected.find((each) => each.id === id)
        expect([body, notebook]).toEqual([
          files.get(path) + (old?.mine ?? ''),
          notebookOfPath(path),
        ])
        expect(old?.paths ?? [path]).toContain(path)
      }
      expect(await importZip(bench, listing, source)).toMatchObject({ unchanged: files.size })
    }),
    cases(40, 44),
  )
})

test('[I44] whichever files are rewritten, each keeps its note and what was written in Quire', async () => {
  const anyChange = fc.record({
    path: anyPath,
    isRewritten: fc.boolean(),
    isEditedInQuire: fc.boolean(),
  })
  const anyChanges = fc.uniqueArray(anyChange, {
    selector: ({ path }) => path,
    minLength: 1,
    maxLength: topics.length,
  })
  await fc.assert(
    fc.property(anyChanges, async (changes) => {
      const bench = await ImportBench.open()
      const files = changes.map((change, n) => {
        const before = `- ask about ${topics[n]}\n`
        const after = change.isRewritten ? `- pay bill ${n}\n` : before
        const mine = change.isEditedInQuire ? '\nWritten in Quire\n' : ''
        return { path: change.path, before, after, mine }
      })
      await importZip(bench, Object.fromEntries(files.map(({ path, before }) => [path, before])))
      const ids = new Map(bench.notes().map(({ id, origin }) => [origin?.path, id]))
      for (const { path, before, mine } of files) await bench.write(ids.get(path), before + mine)
      await importZip(bench, Object.fromEntries(files.map(({ path, after }) => [path, after])))
      expect(new Map(bench.notes().map(({ id, body }) => [id, body]))).toEqual(
        new Map(files.map(({ path, after, mine }) => [ids.get(path), after + mine])),
      )
    }),
    cases(25, 44),
  )
})

test('moved files are found although their texts are too long to be held', async () => {
  const bench = await ImportBench.open()
  const filler = Buffer.from(Array.from({ length: 300_000 }, (_, n) => (n * n) % 251)).toString(
    'hex',
  )
  const padding = filler.repeat(Math.ceil(heldLengthMax / 3 / filler.length))
  const filesIn = (folder: string) =>
    Object.fromEntries(
      topics.slice(0, 3).map((topic) => [`${folder}/${topic}.md`, topic + padding]),
    )
  await importZip(bench, filesIn('a'))
  expect((await importZip(bench, filesIn('b'))).files.changed).toHaveLength(3)
  const notes = bench.notes().map(({ notebook, body }) => [notebook, body.endsWith(padding)])
  expect(notes).toEqual(Array(3).fill(['b', true]))
})
