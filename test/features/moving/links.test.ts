import { expect, test } from 'vitest'
import type { ArrivingNote } from '../../../src-main/features/moving/arriving-note.ts'
import { linkEdits } from '../../../src-main/features/moving/links.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, homeOf, linksIn } from '../../../src-shared/files/links.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'

const file = (path: string) => ({ source: '', path, hash: path, state: 'active' }) as FileRecord

test.each([
  ['![a scan](<old/my scan.pdf#page=2> "Title")', '![a scan](<my scan-2.pdf#page=2> "Title")'],
  ['![[my scan.pdf#page=2|300]]', '![[my scan-2.pdf#page=2|300]]'],
  ['[a][1] [b][1]\n\n[1]: my%20scan.pdf', '[a][1] [b][1]\n\n[1]: my%20scan-2.pdf'],
  ['---\nfile: "[[my scan.pdf]]"\n---\n', '---\nfile: "[[my scan-2.pdf]]"\n---\n'],
  ['`![](my%20scan.pdf)` my scan.pdf', '`![](my%20scan.pdf)` my scan.pdf'],
  ['![](old/my%20scan-2.pdf)', '![](old/my%20scan-2.pdf)'],
])('only the path of a link that would miss its attachment changes: %j', (body, expected) => {
  const arrived = file('my scan-2.pdf')
  const place = {
    names: new NameTable(),
    files: new FileNames([file('my scan.pdf'), arrived]),
    location: { id: '', source: '', folder: '' },
    home: homeOf('', ''),
  }
  const note = { body, links: linksIn(body).map((link) => ({ link, to: arrived.path })) }
  const edits = linkEdits(note as unknown as ArrivingNote, place, () => arrived)
  expect(applyEdits(body, edits)).toBe(expected)
})
