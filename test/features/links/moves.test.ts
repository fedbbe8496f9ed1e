/** The invariant of moves (src-shared/links/README.md), on random trees, links and batches. */
import { posix } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { exportFiles } from '../../../src-main/core/note-files/export-files.ts'
import { ExportLinks, withOriginalLinks } from '../../../src-main/core/note-files/export-links.ts'
import { type ExportedNote, exportPaths } from '../../../src-main/core/note-files/export-paths.ts'
import { homeOfNote } from '../../../src-main/core/notes/note-home.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { planRepair } from '../../../src-shared/links/link-repair.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../src-shared/links/note-links.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { encodeDestination } from '../../../src-shared/markdown/destination.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { exampleNote, from } from '../../core/note-files/example-notes.ts'
import { cases } from '../../support/volume.ts'

const folders = ['', 'Trip', 'Trip/Days', 'Japan', 'Old/Trip', 'My (big) trip', 'Two  spaces']
const folder = fc.constantFrom(...folders)
const name = fc.constantFrom('a', 'b', 'Plan', 'Café 100%')
const styles = ['bare', 'dotted', 'rooted', 'name', 'wiki', 'wiki path', 'wiki dotted'] as const
const scenario = fc.record({
  places: fc.uniqueArray(fc.record({ folder, name, isImported: fc.boolean() }), {
    minLength: 2,
    maxLength: 8,
    selector: (place) => `${place.folder}/${place.name}`,
  }),
  links: fc.array(fc.record({ from: fc.nat(), to: fc.nat(), style: fc.constantFrom(...styles) }), {
    minLength: 4,
    maxLength: 16,
  }),
  pictures: fc.array(fc.record({ from: fc.nat(), folder }), { maxLength: 4 }),
  notebook: fc.tuple(folder, fc.constantFrom('Japan', 'trip', 'Old/Trip', 'Q: A?')),
  moves: fc.array(
    fc.record(
      { note: fc.nat(), folder, name: fc.oneof(name, fc.constantFrom('New', 'Why? A/B')) },
      { requiredKeys: ['note'] },
    ),
    { maxLength: 4 },
  ),
})

const notebookOf = (path: string) => path.replace(/ +/g, ' ') || null
const relative = (start: string, end: string) =>
  posix.relative(posix.dirname(`/${start}`), `/${end}`)
const dotted = (path: string) => (path.startsWith('../') ? path : `./${path}`)
const follow = (start: string, link: string) =>
  posix.join(link.startsWith('/') ? '' : posix.dirname(start), link).replace(/^\//, '')
const pathsOf = (notes: ExportedNote[]) =>
  new Map(exportPaths(notes).map(({ note, path }) => [note.id, path]))

function linkTo(start: string, end: string, style: (typeof styles)[number]): string {
  const way = relative(start, end)
  const path = {
    bare: way,
    dotted: dotted(way),
    rooted: `/${end}`,
    name: posix.basename(end),
    wiki: posix.basename(end),
    'wiki path': end,
    'wiki dotted': dotted(way),
  }[style]
  return style.startsWith('wiki')
    ? `[[${path.replace(/\.md$/, '')}]]`
    : `[see](${encodeDestination(path, false)})`
}

function tableOf(notes: ExportedNote[], later: ReadonlySet<string> = new Set()): NameTable {
  const table = new NameTable()
  for (const note of notes) {
    const fields = { ...note.names, ...(note.notebook === null ? {} : { notebook: note.notebook }) }
    const names = namesOf({ ...note, title: note.title ?? '', fields })
    table.set(later.has(note.id) ? { ...names, since: '2027-01-01T00:00:00.000Z' } : names)
  }
  return table
}

function vaultOf({ places, links, pictures }) {
  const notes: ExportedNote[] = places.map(({ folder, name, isImported }, at: number) =>
    exampleNote(at, {
      title: name,
      body: '',
      notebook: notebookOf(folder),
      ...(isImported ? from(posix.join(folder, `${name}.md`)) : {}),
    }),
  )
  const paths = pathsOf(notes)
  const pathAt = (at: number) => paths.get(notes[at % notes.length].id)
  const append = (at: number, line: string) => {
    const note = notes[at % notes.length]
    notes[at % notes.length] = { ...note, body: `${note.body}${line}\n` }
  }
  for (const link of links)
    append(link.from, linkTo(pathAt(link.from), pathAt(link.to), link.style))
  const files = new Map<string, FileRecord>()
  for (const picture of pictures) {
    const path = posix.join(picture.folder, 'map.png')
    const source = notes[picture.from % notes.length].origin?.imported.source ?? ''
    files.set(
      path,
      files.get(path) ?? ({ source, path, hash: path, state: 'active' } as FileRecord),
    )
    append(picture.from, `!${linkTo(pathAt(picture.from), path, 'bare')}`)
  }
  return { notes, files: [...files.values()] }
}

function moved(notes: ExportedNote[], { notebook: [old, now], moves }): ExportedNote[] {
  return notes.map((note, at) => {
    const move = moves.find((each) => each.note % notes.length === at)
    const isInside = old !== '' && `${note.notebook}/`.startsWith(`${old}/`)
    const renamed = isInside ? now + note.notebook.slice(old.length) : note.notebook
    const notebook = move?.folder === undefined ? renamed : notebookOf(move.folder)
    const naming = move?.name === undefined ? {} : { title: move.name, names: { renamed: true } }
    return { ...note, notebook, ...naming }
  })
}

test('after a batch of moves every link means its note, in Quire and as a path in an export', async () => {
  const check = (given) => {
    const { notes, files } = vaultOf(given)
    const after = moved(notes, given)
    const isMoved = (note: ExportedNote, at: number) =>
      note.notebook !== notes[at].notebook || note.title !== notes[at].title
    const later = new Set(after.filter(isMoved).map(({ id }) => id))
    const was = tableOf(notes)
    const is = tableOf(after, later)
    const repaired = after.map((note) => {
      const [before, now] = [was, is].map((names) => ({ names, from: names.get(note.id) }))
      const { edits } = planRepair(note.body, { before, after: now, isFile: () => false })
      const createdAt = is.get(note.id).since
      return { ...note, createdAt, body: applyEdits(note.body, edits) }
    })
    const oldPaths = pathsOf(notes)
    const paths = pathsOf(repaired)
    const placed = exportFiles(exportPaths(repaired), files)
    const exporting = new ExportLinks(exportPaths(repaired), placed)
    for (const [at, note] of repaired.entries()) {
      const path = paths.get(note.id)
      const exported = exporting.textOf({ path, note })
      expect(withOriginalLinks(exported.text, exported.links)).toBe(note.body)
      const [olds, news, outs] = [notes[at].body, note.body, exported.text].map((t) => linksOf(t))
      expect([news.length, outs.length]).toEqual([olds.length, olds.length])
      for (const [n, old] of olds.entries()) {
        const outside = follow(path, outs[n].path)
        if (old.isEmbed) {
          const meant = new FileNames(files).resolve(old, homeOfNote(note.origin))
          const isPlain = follow(oldPaths.get(note.id), old.path) === meant.path
          if (isPlain) expect(placed.find((each) => each.path === outside)?.file).toBe(meant)
          continue
        }
        const meant = was.resolve(was.get(note.id), linkNameOf(old)).note
        const target = is.get(meant.id)
        expect(is.resolve(is.get(note.id), linkNameOf(news[n]))?.note.id).toBe(meant.id)
        const ending = old.kind === 'wiki' ? '.md' : ''
        const isPath = old.kind !== 'wiki' || old.path.startsWith('.')
        if (isPath && follow(oldPaths.get(note.id), old.path + ending) === oldPaths.get(meant.id)) {
          if (!old.path.startsWith('/')) expect(news[n].path).not.toMatch(/^\//)
          expect(outside + ending).toBe(paths.get(meant.id))
        }
        const stillMeans = is.resolve(is.get(note.id), linkNameOf(old))?.note.id === meant.id
        const wasPlain = follow(oldPaths.get(note.id), old.path) === oldPaths.get(meant.id)
        const isPlain =
          follow(posix.join(note.notebook ?? '', 'x'), old.path) ===
          posix.join(target.folder, `${target.name}.md`)
        const isByName = old.kind === 'wiki' && !isPath
        if (stillMeans && target.name === meant.name && (isByName || (wasPlain && isPlain))) {
          expect(news[n].destination).toBe(old.destination)
        }
      }
    }
  }
  await fc.assert(fc.property(scenario, check), cases(200, 44))
})
