/** The links to files that are renamed, without a device. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { FileMoves, fileLinkEdits } from '../../../src-main/features/links/renaming/file-links.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { FileNames, fileLinkOf, linkTo } from '../../../src-shared/files/links.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { pathFrom } from '../../../src-shared/markdown/paths.ts'

const fileAt = (path: string) => ({ source: '', path, hash: path, state: 'active' })

function repaired(text: string, folder: string, paths: readonly string[], to: string): string {
  const home = { source: '', folder }
  const moves = new FileMoves(paths.map(fileAt), new Map([[paths[0].toLowerCase(), to]]))
  return applyEdits(
    text,
    fileLinkEdits(text, moves.replacementsIn(text, { before: home, after: home })),
  )
}

test.each([
  ['![[a.pdf#page=3|300]]', 'Docs/b c.pdf', '![[b c.pdf#page=3|300]]'],
  ['[[a.pdf]] [[Docs/a.pdf]]', 'Old/a.pdf', '[[a.pdf]] [[Old/a.pdf]]'],
  ['[a.pdf](../Docs/a.pdf?raw=1 "a.pdf")', 'Work/b c.pdf', '[b c.pdf](b%20c.pdf?raw=1 "a.pdf")'],
  ['[x](</Docs/a.pdf>)', 'b c.pdf', '[x](</b c.pdf>)'],
  ['[x][1] [y][1]\n\n[1]: a.pdf', 'Docs/b.pdf', '[x][1] [y][1]\n\n[1]: b.pdf'],
  ["<img src='a.pdf'>", "Docs/Al's.pdf", "<img src='Al%27s.pdf'>"],
  ["---\nscan: '[[a.pdf]]'\n---\n", "Docs/Al's.pdf", "---\nscan: '[[Al''s.pdf]]'\n---\n"],
  ['[[a.pdf]] `[[a.pdf]]` a.pdf', 'Docs/A.pdf', '[[A.pdf]] `[[a.pdf]]` a.pdf'],
  ['[[a.pdf]] [[other.pdf]]', 'other.pdf', '[[other.pdf]] [[Docs/other.pdf]]'],
])('%j follows a move to %s', (text, to, expected) => {
  expect(repaired(text, 'Work', ['Docs/a.pdf', 'Docs/other.pdf'], to)).toBe(expected)
})

test('[E31] a bare name that would find its moved file only by the former path gets the new one', () => {
  const paths = ['scan.png', 'Work/2026/scan.png']
  expect(repaired('![x](scan.png)', 'Work', paths, 'Pics/scan.png')).toBe('![x](Pics/scan.png)')
})

test('[E31] every link finds its file without a former path, and all other text stays', async () => {
  const folder = fc.constantFrom('', 'Work', 'Work/2026', 'My pics')
  const name = fc.constantFrom(
    'scan 1.png',
    'scan 2.png',
    'image.png',
    'Café (50%).png',
    'no #1.png',
  )
  const path = fc.tuple(folder, name).map((parts) => parts.filter(Boolean).join('/'))
  const picks = fc.array(fc.tuple(fc.nat(), fc.nat(3), fc.nat(2)), { minLength: 1 })
  const property = fc.property(
    fc.uniqueArray(path, { minLength: 2 }),
    folder,
    picks,
    ([to, ...paths], folder, picks) => {
      const lines = picks.map(([file, style, form]) => {
        const path = paths[file % paths.length]
        const written = [fileNameOf(path), path, `/${path}`, pathFrom(folder, path)][style]
        const wiki = written.includes('#') ? linkTo(written) : written
        return `Dose 50 mg ${[`![[${wiki}]]`, `![x](${linkTo(written)})`, `<img src="${linkTo(written)}">`][form]}.`
      })
      const meant = (text: string, all: readonly string[]) => {
        const names = new FileNames(all.map(fileAt))
        return linksOf(text).map((link) =>
          all.indexOf(names.find(fileLinkOf(link), { source: '', folder }).path),
        )
      }
      const rest = (text: string) =>
        applyEdits(
          text,
          linksOf(text).map(({ pathSpan }) => ({ ...pathSpan, insert: '' })),
        )
      const text = lines.join('\n')
      const moved = paths.with(0, to)
      const after = repaired(text, folder, paths, to)
      expect([meant(after, moved), rest(after)]).toEqual([meant(text, paths), rest(text)])
      expect(meant(repaired(after, folder, moved, paths[0]), paths)).toEqual(meant(text, paths))
    },
  )
  await fc.assert(property)
})

test('a former path goes before a file that only shares the name', () => {
  const names = new FileNames([
    { ...fileAt('map.png'), formerPaths: ['A/image.png'] },
    fileAt('B/image.png'),
  ])
  const links = ['image.png', '[[A/image.png]]', '../B/image.png', '[[image.png]]']
  expect(links.map((link) => names.find(link, { source: '', folder: 'A' }).path)).toEqual([
    'map.png',
    'map.png',
    'B/image.png',
    'B/image.png',
  ])
})
