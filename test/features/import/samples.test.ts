/** Real exports of other apps, and what each must give. They are not ours, so they lie beside the repository. */

import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { tasksOf } from '../../../src-shared/markdown/structure.ts'
import { Household, value } from '../../app/support/devices.ts'
import { missingData } from '../../support/expected-skips.ts'
import { thirdParty } from '../../support/third-party.ts'
import { filesIn, hashesOn, notesOn, upload, zipOf } from './exports.ts'

type Count = number | [number, number | null]
type Title = string | string[]
interface Expected {
  title?: Title
  notebook?: string
  tags?: string[]
  created?: string
  updated?: string
  pinned?: boolean
  trashed?: boolean
  open?: Count
  done?: Count
  files?: string[]
  links?: Title[]
  has?: string[]
  code?: string[]
  rows?: string[][]
  lacks?: string[]
}
interface Sample {
  path: string
  format: string
  expect: { notes: Count; files?: string[]; named?: string[]; each: Expected[] }
}

const root = thirdParty('import')
const list = join(root, 'expected.json')
const samples: Sample[] = existsSync(list) ? JSON.parse(readFileSync(list, 'utf8')) : []

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const fits = (number: number, count: Count = number) =>
  typeof count === 'number'
    ? number === count
    : number >= count[0] && number <= (count[1] ?? number)

function nodesIn(text: string, name: string): string[] {
  const found: string[] = []
  parseMarkdown(text).iterate({
    enter: (node) =>
      void (new RegExp(name).test(node.name) && found.push(text.slice(node.from, node.to))),
  })
  return found
}

type Note = Awaited<ReturnType<typeof notesOn>>[number]

/** The keys of `expected` that the note does not meet. */
async function mismatchesOf(device: Device, note: Note, expected: Expected): Promise<string[]> {
  const { text, id } = note
  const words = plainTextOf(text).replace(/\s+/g, ' ')
  const tasks = tasksOf(text).filter((task) => task.text.trim() !== '')
  const links = linksOf(text)
    .filter((link) => !link.isExternal)
    .map(({ kind, path }) => ({ form: kind === 'wiki' ? 'wiki' : 'markdown', name: path }))
  const resolved =
    expected.links &&
    ((await handlers(device)['links/resolve']({ from: id, links }, 'w')) as ({
      title: string
    } | null)[])
  const hashes = expected.files && (await hashesOn(device, id))
  const rows = nodesIn(text, '^Table(Header|Row)$').map((row) =>
    row
      .slice(1, -1)
      .split(/(?<!\\)\|/)
      .map((cell) => plainTextOf(cell).trim())
      .join('\n'),
  )
  const checks = {
    notebook: (note.notebook ?? '').includes(expected.notebook ?? ''),
    tags: expected.tags?.every((tag) => note.tags.includes(tag)),
    created: note.createdAt === (expected.created ?? note.createdAt),
    updated: note.updatedAt === (expected.updated ?? note.updatedAt),
    pinned: note.pinned === (expected.pinned ?? note.pinned),
    trashed: note.trashed === (expected.trashed ?? false),
    open: fits(tasks.filter(({ state }) => state === ' ').length, expected.open),
    done: fits(tasks.filter(({ state }) => state === 'x').length, expected.done),
    files: expected.files?.every((hash) => hashes?.includes(hash)),
    links: expected.links?.every((title) =>
      resolved?.some((each) => each && [title].flat().includes(each.title)),
    ),
    has: expected.has?.every((phrase) => words.includes(phrase) || text.includes(phrase)),
    code: expected.code?.every((line) =>
      nodesIn(text, '^FencedCode$').some((code) => code.includes(line)),
    ),
    rows: expected.rows?.every((cells) => rows.includes(cells.join('\n'))),
    lacks: expected.lacks?.every((phrase) => !text.includes(phrase)),
  }
  return Object.entries(checks).flatMap(([key, isMet]) => (isMet === false ? key : []))
}

test('the samples are there', (context) => {
  if (!existsSync(list)) context.skip(missingData(list))
  expect(samples.length).toBeGreaterThan(0)
})

test.for(samples)(
  '$path imports as expected, and a second import adds nothing',
  async ({ path, format, expect: expected }) => {
    const file = join(root, path)
    const isFolder = statSync(file).isDirectory()
    const [name, data] = isFolder
      ? [`${basename(path)}.zip`, zipOf(filesIn(file))]
      : [basename(path), readFileSync(file)]
    const device = await house.start('Laptop')
    const report = value(await upload(device, name, data))
    expect(report.formats?.map((each) => each.format)).toContain(format.replace('joplin-', ''))
    const notes = await notesOn(device)
    const count = notes.filter(({ trashed }) => !trashed).length
    expect(fits(count, expected.notes), `${count} notes`).toBe(true)
    expect(await hashesOn(device)).toEqual(expect.arrayContaining(expected.files ?? []))
    for (const named of expected.named ?? [])
      expect(JSON.stringify([report.refused, report.warnings])).toContain(named)

    // Each entry needs a note of its own, so the most particular ones choose first.
    const unused = new Set(notes)
    const particularity = (each: Expected) => (each.title ? 100 : 0) + (each.has?.length ?? 0)
    for (const each of expected.each.toSorted((a, b) => particularity(b) - particularity(a))) {
      const problems: string[] = []
      let found: Note | undefined
      for (const note of unused) {
        if (found || (each.title && ![each.title].flat().includes(note.title))) continue
        const noteProblems = await mismatchesOf(device, note, each)
        if (noteProblems.length === 0) found = note
        else problems.push(`${note.title}: ${noteProblems.join(', ')}`)
      }
      expect.soft(found, `${JSON.stringify(each)}\n${problems.join('\n')}`).toBeDefined()
      if (found) unused.delete(found)
    }

    const files = await hashesOn(device)
    expect(value(await upload(device, name, data))).toMatchObject({
      imported: 0,
      refused: report.refused,
    })
    expect((await notesOn(device)).map(({ id }) => id).sort()).toEqual(
      notes.map(({ id }) => id).sort(),
    )
    expect(await hashesOn(device)).toEqual(files)
  },
)
