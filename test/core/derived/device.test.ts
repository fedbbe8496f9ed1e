/** The cache under a real device, whose texts are evicted at each restart. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { deriveText } from '../../../src-main/core/derived/derive-text.ts'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { listTasks } from '../../../src-main/features/tasks/tasks.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { textInfoOf } from '../../../src-shared/links/note-links.ts'
import { isFound, readQuery } from '../../../src-shared/notes/query.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { notesOn, run } from '../../app/support/operations.ts'
import { scaled } from '../../support/volume.ts'
import { sampleQueries, sampleText } from './full-scan.ts'

const house = new Household()
afterAll(() => house.close())

async function restarted(device, dir: string, more = {}) {
  const member = await device.member()
  await member.replica.snapshot()
  await member.files.store.flush()
  await house.stop(device)
  return house.start('Laptop', dir, more)
}

async function loadedCount(device): Promise<number> {
  const { machine } = await device.member()
  return [...machine.state.notes.values()].filter(({ body }) => typeof body === 'string').length
}

async function purge(device, id: string): Promise<void> {
  value(await notesOn(device).trash(id, wait))
  value(await notesOn(device).purge(id, wait))
}

/** The notes that have had the alias while a link used it. They keep it as a former name. */
const onceAliased = new Set<string>()

async function expectFullScan(
  device,
  notes: ReadonlyMap<string, { id: string; text: string }>,
  queries,
) {
  const all = Array.from(notes, ([title, { id, text }]) => {
    const info = textInfoOf(text)
    const metadata = { notebook: null, pinned: false, archived: false, reviews: 0 }
    return { id, title, text, info, tags: [...info.propertyTags, ...info.tags], ...metadata }
  })
  const idsOf = (some: readonly { id: string }[]) => some.map(({ id }) => id).sort()
  for (const query of queries) {
    const expected = idsOf(all.filter((note) => isFound(note, readQuery(query))))
    expect(idsOf((await device.notes.search({ query, limit: 99 })).hits), query).toEqual(expected)
    const page = value(await device.notes.list({ query, tag: null, limit: 99, cursor: null }))
    expect(idsOf(page.notes), query).toEqual(expected)
  }
  const counts = (await run(device, 'links/tags', null)).map(({ tag, own }) => [tag, own])
  const tags = ['food', 'food/sweet', 'work'].map((tag) => [
    tag,
    all.filter(({ tags }) => tags.includes(tag)).length,
  ])
  expect(counts).toEqual(tags.filter(([, count]) => count !== 0))
  const { tasks } = await listTasks(await device.member(), { by: 'note', limit: 999 })
  expect(tasks.map(({ noteId, key }) => noteId + key).sort()).toEqual(
    all.flatMap(({ id, text }) => openTasksOf(text).map(({ key }) => id + key)).sort(),
  )
  for (const [title, query] of [
    ['Alpha', 'links/backlinks'],
    ['Oat milk', 'links/mentions'],
  ]) {
    const id = notes.get(title)?.id
    if (id === undefined) continue
    const found = await run(device, query, { id, limit: 99 })
    const using = (names: readonly string[]) =>
      idsOf(all.filter((note) => note.id !== id && names.some((name) => uses(note, name))))
    const uses = ({ info, text }, name: string) =>
      title === 'Alpha' ? info.links.includes(`w${name}`) : text.includes(name.toLowerCase())
    // A link to the alias opens Alpha if no other note has it, and may if one does.
    const aliased = all.filter(({ text }) => text.includes('aliases: [Gamma]'))
    const hasAlias = title === 'Alpha' && aliased.some((note) => note.id === id)
    if (hasAlias && all.some((note) => uses(note, 'Gamma'))) onceAliased.add(id)
    const allowed = hasAlias || onceAliased.has(id) ? [using([title, 'Gamma'])] : []
    if (!hasAlias || aliased.length > 1) allowed.push(using([title]))
    expect(allowed, query).toContainEqual(idsOf(found.notes))
  }
}

test('search, links, tags and tasks equal a full scan under edits, purges and restarts', async () => {
  const step = fc.record({
    kind: fc.constantFrom('put', 'put', 'put', 'put', 'purge', 'idle', 'restart'),
    title: fc.constantFrom('Alpha', 'Beta', 'Oat milk', 'Delta'),
    text: sampleText,
    queries: fc.array(fc.constantFrom(...sampleQueries), { minLength: 4, maxLength: 4 }),
  })
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir)
  const notes = new Map<string, { id: string; text: string }>()
  for (const { kind, title, text, queries } of await fc.sample(step, { numRuns: scaled(60) })) {
    const id = notes.get(title)?.id
    if (kind === 'put' && id !== undefined)
      value(await device.notes.putText(id, { body: text, baseRev: null }, wait))
    if (kind === 'put')
      notes.set(title, {
        id: id ?? applied(await device.notes.create({ title, body: text }, wait)).id,
        text,
      })
    if (kind === 'purge' && notes.delete(title)) await purge(device, id)
    if (kind === 'idle') await (await device.member()).derived.update()
    if (kind === 'restart') device = await restarted(device, dir)
    await expectFullScan(device, notes, queries)
  }
})

test('a restart derives nothing and keeps no text, and a purge leaves no word or name in the cache', async () => {
  const dir = await house.newDir()
  let device = await house.start('Laptop', dir)
  const notes = new Map<string, { id: string; text: string }>()
  for (const [title, text] of [
    ['Alpha', '---\nstatus: done\n---\noat milk #food\n\n- [ ] buy'],
    ['Oat milk', 'see [[Alpha]]'],
    ['Secrettitle', '---\nstatus: secretvalue\n---\nsecretword [[secretlink]]\n\n- [ ] secrettask'],
  ]) {
    notes.set(title, {
      id: applied(await device.notes.create({ title, body: text }, wait)).id,
      text,
    })
  }
  await (await device.member()).derived.update()
  let parses = 0
  const counting = (work, ...args) => {
    if (work === deriveText) parses++
    return noOffload.run(work, ...args)
  }
  device = await restarted(device, dir, { offload: { ...noOffload, lengthMin: 1, run: counting } })
  await expectFullScan(device, notes, sampleQueries)
  const values = await run(device, 'links/property-values', { name: 'status', except: null })
  expect(values.toSorted()).toEqual(['done', 'secretvalue'])
  await (await device.member()).derived.update()
  expect([parses, await loadedCount(device)]).toEqual([0, 0])

  const cache = join(dir, 'notes/derived')
  const { id } = notes.get('Secrettitle')
  const stored = () =>
    readdirSync(cache)
      .map((name) => readFileSync(join(cache, name), 'latin1'))
      .join()
  expect(stored()).toContain('secretword')
  await purge(device, id)
  await expect.poll(stored, { timeout: 30_000 }).not.toMatch(new RegExp(`secret|${id}`, 'i'))
  expect(stored()).toContain('milk')
})

test.each(['plan.pdf', 'LICENSE'])(
  'the users of the file %s are listed without keeping their texts',
  async (name) => {
    const dir = await house.newDir()
    let device = await house.start('Laptop', dir)
    value(await device.files.put(name, [Buffer.from('bytes')], wait))
    const { id } = applied(await device.notes.create({ body: `[it](${name})` }, wait))
    const former = applied(await device.notes.create({ body: '[it](old.pdf)' }, wait)).id
    value(await device.files.put('old.pdf', [Buffer.from('old')], wait))
    value(await device.notes.putText(former, { body: 'nothing', baseRev: null }, wait))
    device = await restarted(device, dir)
    const files = await until('the files', () => device.files.list({ note: null, unused: false }))
    expect(files).toMatchObject([{ path: name, notes: [id] }])
    expect(await device.files.inOlderVersions()).toEqual({ 'old.pdf': 1 })
    expect(await loadedCount(device)).toBe(0)
  },
)
