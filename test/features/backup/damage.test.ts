/** [K7] Random damage to a backup. `QUIRE_BACKUP_RUNS=500` tries that many new cases. */

import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { unlock } from '../../../src-main/features/backup/identity-file.ts'
import { type RecordIndex, readIndex } from '../../../src-main/features/backup/record-index.ts'
import { sha256 } from '../../../src-main/storage/contents/content-file.ts'
import type { MissingPart } from '../../../src-shared/ipc/backups.ts'
import { applied, errorOf, Household, value, wait } from '../../app/support/devices.ts'
import { backupsOn, notesOn, versionsOf } from '../../app/support/operations.ts'
import { cases } from '../../support/volume.ts'
import { bytesOf, cheap, filesIn, passphrase, putFile, settled } from './support.ts'

const runs = Number(process.env.QUIRE_BACKUP_RUNS ?? 0)
const house = new Household()
const pictures = {
  'pond.png': Buffer.from('water lilies '.repeat(9_000)),
  'map.png': Buffer.from('the way to the pond'),
}
const backups: Record<string, { readonly path: string; readonly index: RecordIndex }> = {}
/** Each note as the group has it, and as the device shows it with its pending edits. */
let committed: Shown
let shown: Shown

type Shown = Record<string, { text: string; tags: readonly string[]; trashed: boolean }>

async function notesOf(device: Device): Promise<Shown> {
  const notes: Shown = {}
  for (const { id, tags, trashed } of await device.notes.all()) {
    const { body, draft } = value(await device.notes.read(id, { linearizable: false }))
    notes[id] = { text: draft ?? body, tags, trashed }
  }
  return notes
}

beforeAll(async () => {
  const laptop = await house.start('Laptop', undefined, cheap)
  const other = await house.start('Other')
  await house.pair(laptop, other)
  await house.settled([laptop, other])
  for (const name of ['pond.png', 'map.png']) await putFile(laptop, name, pictures[name])
  const ids: string[] = []
  for (let week = 1; week <= 8; week++) {
    const body = `# Week ${week}\n\n${'- [ ] water the plants\n'.repeat(week * 6)}![](pond.png) ![](map.png)\n`
    ids.push(applied(await laptop.notes.create({ body, tags: ['garden'] }, wait)).id)
    applied(await laptop.notes.appendText(ids[week - 1], 'Rain.', wait))
  }
  applied(await notesOn(laptop).trash(ids[0], wait))
  await settled(laptop)
  committed = await notesOf(laptop)
  await house.stop(other)
  // A name that is given offline gets a suffix.
  const late = Buffer.from('added on the train')
  pictures[await putFile(laptop, 'offline.png', late)] = late
  for (const id of ids.slice(1, 4))
    value(await laptop.notes.appendText(id, 'Written on the train. '.repeat(20), { ms: 0 }))
  value(await laptop.notes.create({ body: `# Train\n\n${'Late again. '.repeat(40)}` }, { ms: 0 }))
  shown = await notesOf(laptop)
  for (const [kind, given] of [['plain'], ['encrypted', passphrase]]) {
    const { path } = value(await backupsOn(laptop).create(await house.newDir(), given))
    const keys = await unlock(path, { passphrase })
    backups[kind] = { path, index: await readIndex(path, keys?.cipher ?? null) }
  }
  await house.stop(laptop)
})
afterAll(() => house.close())

const share = fc.nat(9_999).map((n) => n / 10_000)
const damages = fc.array(
  fc.record({
    where: fc.constantFrom('data', 'data', 'data', 'files', ''),
    how: fc.constantFrom('flip', 'flip', 'flip', 'zero', 'truncate', 'delete'),
    file: share,
    at: share,
  }),
  { minLength: 1, maxLength: 5 },
)

function inflict(set: string, { where, how, file, at }): void {
  const files = filesIn(set).filter((name) => relative(set, name).includes(where))
  const name = files[Math.floor(file * files.length)]
  if (name === undefined) return
  const bytes = readFileSync(name)
  const offset = Math.floor(at * bytes.length)
  if (how === 'flip') bytes[offset] ^= 1 << (offset % 8)
  if (how === 'zero') bytes.subarray(offset, offset + 4096).fill(0)
  if (how === 'delete') rmSync(name)
  else writeFileSync(name, how === 'truncate' ? bytes.subarray(0, offset) : bytes)
}

/** What a restore must give, judged only by which bytes differ from the original's. Null: it must refuse. */
function expectationOf(kind: string, path: string) {
  const { path: original, index } = backups[kind]
  const { pieces, files } = index.manifest
  const isHit = (name: string, from?: number, to?: number): boolean => {
    const part = (dir: string) => readFileSync(join(dir, name)).subarray(from, to)
    return !existsSync(join(path, name)) || !part(path).equals(part(original))
  }
  const dataFiles = filesIn(original)
    .map((file) => relative(original, file))
    .filter((name) => name.startsWith('data'))
  const isLost = (id: string, recordKind: string): boolean | null => {
    const record = index.records.find((each) => each.id === id && each.kind === recordKind)
    if (record === undefined) return null
    const from = record.from
    const to = record.from + record.length
    if (pieces === undefined) return isHit('data', from, to)
    const { pieceBytes } = pieces
    return dataFiles
      .slice(Math.floor(from / pieceBytes), Math.ceil(to / pieceBytes))
      .some((name) => isHit(name))
  }
  const notes = {} as Shown
  const missing = [] as string[]
  for (const [id, note] of Object.entries(shown)) {
    const [state, pending, history] = ['state', 'pending', 'history'].map((k) => isLost(id, k))
    const hasCommitted = state === false || history === false
    if (!hasCommitted && pending !== false) {
      missing.push(`note ${id}`)
      continue
    }
    const lacksDetails = state === true && !hasCommitted
    notes[id] = lacksDetails ? { ...note, tags: [] } : pending ? committed[id] : note
    if (lacksDetails) missing.push(`details ${id}`)
    if (pending) missing.push(`edits ${id}`)
    if (state || history) missing.push(`history ${id}`)
  }
  const lostPictures = Object.keys(pictures).filter((picture) => {
    const { hash, name = hash } = files.find((file) => file.hash === sha256(pictures[picture]))
    return isHit(`../files/${name}`)
  })
  missing.push(...lostPictures.map((name) => `attachment ${name}`))
  const isManifestHit = isHit('manifest.json') || (pieces !== undefined && isHit('manifest.age'))
  const isDamaged = isManifestHit || dataFiles.some((name) => isHit(name))
  const isIndexHit = isHit(pieces ? 'index.age' : 'index.json')
  const isKeyLost = pieces !== undefined && isHit('identity.age') && isHit('../identity.age')
  if (isKeyLost || (isDamaged && isIndexHit) || Object.keys(notes).length === 0) return null
  return { notes, missing: missing.sort(), lostPictures, isDamaged }
}

test.each(['plain', 'encrypted'])(
  'a damaged %s backup gives exactly its undamaged part, names the rest, and restores twice as once',
  async (kind) => {
    const property = fc.property(damages, async (all) => {
      const scratch = new Household()
      try {
        const set = await scratch.newDir()
        cpSync(dirname(backups[kind].path), set, { recursive: true })
        const path = join(set, basename(backups[kind].path))
        for (const damage of all) inflict(set, damage)
        await expectRestore(scratch, path, expectationOf(kind, path))
      } finally {
        await scratch.close()
      }
    })
    await fc.assert(property, runs > 0 ? { numRuns: runs, endOnFailure: true } : cases(15, 44))
  },
)

test.each([
  ['CRLF, as git on Windows checks them out', (json: string) => json.replace('\n', '\r\n')],
  [
    'a BOM and indentation',
    (json: string) => `\ufeff${JSON.stringify(JSON.parse(json), null, 2)}\n`,
  ],
])('a backup whose JSON files got %s is not damaged', async (_, rewrite) => {
  const set = await house.newDir()
  cpSync(dirname(backups.plain.path), set, { recursive: true })
  const path = join(set, basename(backups.plain.path))
  for (const file of [join(path, 'manifest.json'), join(path, 'index.json')])
    writeFileSync(file, rewrite(readFileSync(file, 'utf8')))
  const device = await house.start('New', undefined, { restoreFrom: path })
  await settled(device)
  expect(await notesOf(device)).toEqual(shown)
})

async function expectRestore(scratch: Household, path: string, expected): Promise<void> {
  const missing: MissingPart[] = []
  const dir = await scratch.newDir()
  const start = (onMissing?: (part: MissingPart) => void) =>
    scratch.start('New', dir, {
      restoreFrom: path,
      restore: { passphrase: () => passphrase, onMissing },
    })
  const startPartial = () => start((part) => void missing.push(part))
  if (expected === null) return expect(startPartial()).rejects.toThrow('Nothing was restored')
  if (expected.isDamaged || expected.missing.length > 0)
    await expect(start()).rejects.toThrow('--partial')
  const device = await startPartial()
  await settled(device)
  expect(missing.map(({ kind, id, name }) => `${kind} ${id ?? name}`).sort()).toEqual(
    expected.missing,
  )
  for (const { id, name } of missing) if (id) expect(shown[id].text).toContain(`# ${name}\n`)
  expect(await notesOf(device)).toEqual(expected.notes)
  for (const [name, bytes] of Object.entries(pictures)) {
    const restored = await bytesOf(device, name)
    expect(restored && sha256(restored)).toBe(
      expected.lostPictures.includes(name) ? null : sha256(bytes),
    )
  }
  for (const id of Object.keys(committed)) {
    if (missing.some((part) => part.id === id)) continue
    expect(`${value(await versionsOf(device).read(id, 1)).text}`).toContain('water the plants')
  }

  const running = await scratch.start('Running')
  const ids = Object.keys(shown).filter((id) => !shown[id].trashed)
  if (expected.isDamaged)
    expect(errorOf(await running.backup.restore(path, ids, { passphrase })).missing).not.toBeNull()
  expect(await running.notes.all()).toEqual([])
  const restore = async () => {
    value(await running.backup.restore(path, ids, { passphrase, partial: true, wait }))
    await settled(running)
    const revs = (await running.notes.all()).map(({ id, rev }) => [id, rev]).sort()
    return {
      revs,
      notes: await notesOf(running),
      files: (await running.files.list({ note: null, unused: false })).length,
    }
  }
  const first = await restore()
  const live = Object.entries(expected.notes as Shown).filter(([id]) => ids.includes(id))
  expect(first.notes).toEqual(Object.fromEntries(live))
  expect(await restore()).toEqual(first)
}
