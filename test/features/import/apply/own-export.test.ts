/** Invariant I11: a vault and any group's exports of it can be imported in any order. */
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { manifestOf, readManifest } from '../../../../src-main/core/note-files/manifest.ts'
import { bytesOf, ImportBench } from '../../../app/support/import-bench.ts'
import { cases } from '../../../support/volume.ts'
import { zipOf } from '../exports.ts'

const textOf = ({ vault, quire, copy }) =>
  `Rent is ${vault} a month\n\n- [ ] Call back\n\nWe need ${quire} chairs\n\n- [ ] Call back\n\nMeet at gate ${copy}\n`

async function exported(bench: ImportBench) {
  const files = unzipSync(await buffer(bench.zip()))
  return { text: strFromU8(files['Plan.md']), manifest: strFromU8(files['quire.json']) }
}

function importExport(bench: ImportBench, text: string, manifest: string) {
  const zip = zipOf({ 'Plan.md': text, 'quire.json': manifest })
  return bench.importZip(Readable.from([zip]), 'Export')
}

test('[I11] importing a vault and its exports in turn takes no edit back', async () => {
  const anyStep = fc.constantFrom('quire', 'vault', 'same vault', 'export', 'edited export')
  await fc.assert(
    fc.property(fc.array(anyStep, { minLength: 4, maxLength: 8 }), async (steps) => {
      const bench = await ImportBench.open()
      const now = { vault: 100, quire: 100, copy: 100 }
      const importVault = () =>
        bench.import({ 'Plan.md': textOf({ vault: now.vault, quire: 100, copy: 100 }) }, 'Vault')
      await importVault()
      for (const step of [...steps, 'same vault']) {
        if (step === 'quire') {
          now.quire++
          await bench.write(bench.note('Plan').id, textOf(now))
        } else if (step === 'vault' || step === 'same vault') {
          if (step === 'vault') now.vault++
          await importVault()
        } else {
          const { manifest } = await exported(bench)
          if (step === 'edited export') now.copy++
          await importExport(bench, textOf(now), manifest)
          await importExport(bench, textOf(now), manifest)
        }
        expect(bench.notes().map(({ body }) => body)).toEqual([textOf(now)])
      }
    }),
    cases(25, 11),
  )
})

test('an edited export that is imported again does not bring back what was removed since', async () => {
  const bench = await ImportBench.open()
  await bench.import({ 'Plan.md': '- tent\n- map\n' }, 'Vault')
  const { text, manifest } = await exported(bench)
  await importExport(bench, `${text}- rope\n`, manifest)
  await bench.write(bench.note('Plan').id, '- tent\n')
  expect(await importExport(bench, `${text}- rope\n`, manifest)).toMatchObject({ unchanged: 1 })
  expect(bench.note('Plan').body).toBe('- tent\n')
})

test('a damaged entry of the manifest is reported, and its file still arrives', async () => {
  const there = await ImportBench.open()
  await there.import({ 'Plan.md': '- tent' }, 'Vault')
  const { text, manifest } = await exported(there)
  const damaged = manifest.replace('"createdAt"', '"created"')
  const zipped = await importExport(await ImportBench.open(), text, damaged)
  const loose = await (await ImportBench.open()).import({ 'quire.json': damaged, 'Plan.md': text })
  const report = { imported: 1, warnings: [{ path: 'quire.json' }] }
  expect([zipped, loose]).toMatchObject([report, report])
})

test('a manifest of version 1 or 2 is read, and its entries are written as version 3', () => {
  const at = '2026-01-01T00:00:00.000Z'
  const metadata = { title: null, tags: [], createdAt: at, updatedAt: at, origin: null }
  const entry = { path: 'a.md', id: 'a'.repeat(32), rev: 0, text: 'f'.repeat(64), ...metadata }
  for (const stored of [
    { quire: 1, notes: [entry] },
    { quire: 2, notes: [{ ...entry, base: '- tent\n' }] },
  ]) {
    const bytes = bytesOf(JSON.stringify(stored))
    const newest = bytesOf(JSON.stringify({ ...stored, quire: 3 }))
    expect(manifestOf(stored.notes, [])).toEqual(newest)
    const read = readManifest(bytes)
    expect(read.ok && [...read.value.notes.values()]).toMatchObject(stored.notes)
  }
})

test.each(['the vault', 'an export'])(
  '[I11] another group’s exports and the vault take no edit back, beginning with %s',
  async (first) => {
    const anyStep = fc.constantFrom('here', 'there', 'vault', 'same vault', 'export', 'old export')
    await fc.assert(
      fc.property(fc.array(anyStep, { minLength: 4, maxLength: 8 }), async (steps) => {
        const start = { vault: 100, quire: 100, copy: 100 }
        const now = { ...start }
        const here = await ImportBench.open()
        const there = await ImportBench.open()
        const importVault = (bench: ImportBench) =>
          bench.import({ 'Plan.md': textOf({ ...start, vault: now.vault }) }, 'Vault')
        await importVault(there)
        if (first === 'the vault') await importVault(here)
        const exports: { text: string; manifest: string }[] = []
        for (const step of ['there', 'same vault', ...steps, 'same vault']) {
          if (step === 'here') {
            now.quire++
            await here.write(here.note('Plan').id, textOf(now))
          } else if (step.endsWith('vault')) {
            if (step === 'vault') now.vault++
            await importVault(here)
          } else {
            if (step === 'there') {
              there.desk.clock.advance(1_000)
              await there.write(there.note('Plan').id, textOf({ ...start, copy: ++now.copy }))
              exports.push(await exported(there))
            }
            const { text, manifest } = exports.at(step === 'old export' ? 0 : -1)
            await importExport(here, text, manifest)
          }
          expect(here.notes().map(({ body }) => body)).toEqual([textOf(now)])
        }
      }),
      cases(12, 11),
    )
  },
)

test('[I11] after an export that does not describe the vault’s file, that file removes nothing', async () => {
  const there = await ImportBench.open()
  await there.import({ 'Plan.md': '- tent\n- map\n' }, 'Vault')
  await there.write(there.note('Plan').id, '- tent\n- map\n- rope\n')
  const { text, manifest } = await exported(there)
  const here = await ImportBench.open()
  await importExport(here, text, manifest.replace(/,"imported":"\w+"/, ''))
  await here.import({ 'Plan.md': '- tent\n- map\n' }, 'Vault')
  expect(here.notes().map(({ body }) => body)).toEqual([text])
})

test('a vault’s file that has changed since another group’s export returns no line unnoticed', async () => {
  const there = await ImportBench.open()
  await there.import({ 'Plan.md': '- tent\n- map\n- rope\n' }, 'Vault')
  const { id } = there.note('Plan')
  await there.write(id, '- tent\n- map\n')
  const { text, manifest } = await exported(there)
  const here = await ImportBench.open()
  await importExport(here, text, manifest)
  const body = '- tent\n- map\n- rope\n- stove\n'
  await here.import({ 'Plan.md': body }, 'Vault')
  expect([...here.desk.machine.state.notes.values()]).toMatchObject([{ body, conflicts: [{}] }])
})
