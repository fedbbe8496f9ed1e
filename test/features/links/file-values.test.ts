/** Properties that name a file, as in `cover: Covers/dune.png`, without a device. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { FileMoves, fileLinkEdits } from '../../../src-main/features/links/renaming/file-links.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { textInfoOf } from '../../../src-shared/links/note-links.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { pathFrom } from '../../../src-shared/markdown/paths.ts'
import { cases } from '../../support/volume.ts'

const fileAt = (path: string) => ({ source: '', path, hash: path, state: 'active' })
const noteWith = (yaml: string) => `---\n${yaml}\n---\nA novel.\n`

function usedBy(text: string, paths: readonly string[], folder = 'Books'): string[] {
  const files = new FileNames(paths.map(fileAt)).filesUsedBy(text, { source: '', folder })
  return [...files].map(({ path }) => path)
}

/** The repair for a move of the first path. */
function repairOf(text: string, paths: readonly string[], to: string, folder = 'Books') {
  const home = { source: '', folder }
  const moves = new FileMoves(paths.map(fileAt), new Map([[paths[0].toLowerCase(), to]]))
  const replacements = moves.replacementsIn(text, { before: home, after: home })
  return (each: string) => applyEdits(each, fileLinkEdits(each, replacements))
}

test.each([
  'cover: Covers/dune.png',
  'cover: DUNE.PNG # the first edition',
  'cover: "/Covers/dune.png"',
  "cover: '../Covers/dune.png'",
  'cover: dune.png#center',
  'cover: >-\n  Covers/dune.png',
  'cover: [[dune.png|200]]',
  'cover: ![[dune.png]]',
  'covers: [other.png, dune.png]',
  'covers:\n- other.png\n- dune.png',
  'cover:\n  title: dune.png',
  'editions:\n  - { year: 1965, cover: dune.png }',
  'up: [[A]], [[B]]\ncover: dune.png',
])('%j uses the file, and links to no note', (yaml) => {
  expect(usedBy(noteWith(yaml), ['Covers/dune.png'])).toEqual(['Covers/dune.png'])
  expect(textInfoOf(noteWith(yaml)).links).toEqual([])
})

test.each([
  'title: dune.png',
  'Aliases: [dune.png]',
  'alias: dune.png',
  'tags:\n  - dune.png',
  'dune.png: a name',
  'cover: # dune.png',
  'cover: https://example.org/dune.png',
  'summary: see dune.png',
  'status: done',
  'version: "1.5"',
])('%j uses no file', (yaml) => {
  expect(usedBy(noteWith(yaml), ['Covers/dune.png', 'done', '1.5'])).toEqual([])
})

test.each([
  ['cover: dune.png  # old', 'Covers/Dune 2.png', 'cover: Dune 2.png  # old'],
  ['cover: Covers/dune.png', 'Art/dune.png', 'cover: Art/dune.png'],
  ['cover: dune.png', 'Art/dune.png', 'cover: dune.png'],
  ['cover: dune.png # old', 'Covers/no #1.png', 'cover: "no #1.png" # old'],
  ['cover: dune.png', 'Covers/[draft] 1.png', 'cover: "[draft] 1.png"'],
  ['cover: dune.png', 'Covers/#1.png', 'cover: Covers/#1.png'],
  ['cover: dune.png#center', 'Covers/@2x.png', 'cover: "@2x.png#center"'],
  ['covers: [dune.png, x]', 'Covers/a, b.png', 'covers: ["a, b.png", x]'],
  ['cover: { at: dune.png }', 'Covers/a, b.png', 'cover: { at: "a, b.png" }'],
  ["cover: 'dune.png'", "Covers/Al's.png", "cover: 'Al''s.png'"],
  ['cover: &c dune.png\nthumb: *c', 'Covers/b.png', 'cover: &c b.png\nthumb: *c'],
  ['cover: >- # long\n  dune.png', 'Covers/no #1.png', 'cover: >- # long\n  no #1.png'],
  ['cover: [[dune.png|200]]', 'Covers/b.png', 'cover: [[b.png|200]]'],
  ['cover: ![[dune.png]]', 'Covers/@2x.png', 'cover: "![[@2x.png]]"'],
  ['cover: dune.png', 'Covers/2024', 'cover: "[[2024]]"'],
  ['title: dune.png\ncover: dune.png', 'Covers/b.png', 'title: dune.png\ncover: b.png'],
])('%j follows a move to %s', (yaml, to, expected) => {
  const text = noteWith(yaml)
  const after = repairOf(text, ['Covers/dune.png'], to)(text)
  expect(after).toBe(noteWith(expected))
  expect(usedBy(after, [to])).toEqual([to])
})

const folder = fc.constantFrom('', 'Books', 'Books/2026', 'Art, old', '@home')
const name = fc.constantFrom(
  'cover.png',
  'image.png',
  'Café (50%).png',
  'no #1.png',
  "Al's.png",
  '[draft] {1}.png',
  '- a & b!.png',
)
const anyPath = fc.tuple(folder, name).map((parts) => parts.filter(Boolean).join('/'))

/** `§` stands for the value. */
const layouts = [
  'KEY: §',
  'KEY:   §  # image.png',
  'KEY: [§, 12]',
  'KEY:\n  # cover.png\n  - §\n  - none',
  'KEY:\n  image: §\n  alt: A cover',
  'KEY:\n- { src: §, width: 3 }',
  'KEY: >-\n  §',
]

/** Unquoted where the YAML library reads that as the same text. */
function scalarIn(layout: string, text: string, style: number): string {
  if (layout.includes('>-')) return text
  if (style === 0) return `'${text.replaceAll("'", "''")}'`
  const read = (source: string) =>
    JSON.stringify(parse(layout.replace('§', source), { logLevel: 'error' }))
  try {
    if (style > 1 && read(text) === read(JSON.stringify(text))) return text
  } catch {
    // It needs quotes.
  }
  return JSON.stringify(text)
}

/** By the YAML library, which throws if the front matter is not valid. */
function valuesIn(text: string): string[] {
  const leaves = (value: unknown): unknown[] =>
    typeof value === 'object' ? Object.values(value).flatMap(leaves) : [value]
  const { title, aliases, tags, ...others } = parse(text.split(/^---\r?$/m)[1])
  return leaves(others).filter((value) => String(value).endsWith('.png'))
}

test('[E44] after a move every value names its file, in valid YAML, and all other bytes stay', async () => {
  const pick = fc.record({
    file: fc.nat(),
    spelling: fc.nat(3),
    layout: fc.constantFrom(...layouts),
    style: fc.nat(3),
  })
  const property = fc.property(
    fc.uniqueArray(anyPath, { minLength: 2 }),
    folder,
    fc.array(pick, { minLength: 1 }),
    fc.constantFrom('\n', '\r\n'),
    ([to, ...paths], folder, picks, lineEnd) => {
      const typed = JSON.stringify(fileNameOf(paths[0]))
      const frame = [
        '---',
        `title: ${typed}`,
        ...picks.map(({ layout }, at) => layout.replace('KEY', `cover${at}`)),
        `aliases: [${typed}]`,
        `tags: ${typed}`,
        '---',
        `cover: ${paths[0]}`,
      ]
        .join('\n')
        .replaceAll('\n', lineEnd)
        .split('§')
      const sources = picks.map(({ file, spelling, layout, style }) => {
        const path = paths[file % paths.length]
        const written = [fileNameOf(path), path, `/${path}`, pathFrom(folder, path)][spelling]
        return scalarIn(layout, written, style)
      })
      const text = frame.map((part, at) => part + (sources[at] ?? '')).join('')
      const meant = (each: string, all: readonly string[]) => {
        const names = new FileNames(all.map(fileAt))
        const files = valuesIn(each).map((value) =>
          names.find(`[[${value}]]`, { source: '', folder }),
        )
        expect(usedBy(each, all, folder)).toEqual([...new Set(files.map(({ path }) => path))])
        return files.map(({ path }) => all.indexOf(path))
      }
      const before = meant(text, paths)
      expect(before).toHaveLength(picks.length)

      const moved = paths.with(0, to)
      const after = repairOf(text, paths, to, folder)(text)
      expect(meant(after, moved)).toEqual(before)
      const escaped = frame.map((part) => part.replace(/[^\w\s]/g, '\\$&'))
      const now = new RegExp(`^${escaped.join(String.raw`(\S.*\.png["']?)`)}$`).exec(after).slice(1)
      for (const [at, source] of sources.entries()) {
        if (/^["']/.test(source)) expect(now[at][0]).toBe(source[0])
        const isAffected = [to, paths[0]].map(fileNameOf).includes(fileNameOf(paths[before[at]]))
        if (!isAffected) expect(now[at]).toBe(source)
      }
      expect(repairOf(after, moved, to, folder)(after)).toBe(after)
      expect(meant(repairOf(after, moved, paths[0], folder)(after), paths)).toEqual(before)
    },
  )
  await fc.assert(property, cases(200))
})
