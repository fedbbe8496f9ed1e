import { expect, test } from 'vitest'
import type { ArrivingNote } from '../../../src-main/features/moving/arriving-note.ts'
import { linkEdits, meaningsIn } from '../../../src-main/features/moving/links.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, homeOf, linksIn } from '../../../src-shared/files/links.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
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

const planId = 'a'.repeat(32)

function cutAmongNamesakes(body: string): string {
  const names = new NameTable()
  names.set(namesOf({ id: planId, title: 'Plan', fields: {}, origin: null, createdAt: '' }))
  const place = {
    names,
    files: new FileNames([file('scan.png')]),
    location: { id: '', source: '', folder: '' },
    home: homeOf('', ''),
  }
  const note = { body, links: linksIn(body).map((link) => ({ link, to: '' })) }
  const cut = applyEdits(
    body,
    linkEdits(note as unknown as ArrivingNote, place, () => undefined),
  )
  expect([...meaningsIn(null, cut, place)]).toEqual([])
  return cut
}

test.each([
  ['[[Plan]] ![[plan#Day|see]]', '[[Plan (left behind)]] ![[plan (left behind)#Day|see]]'],
  ['[see](Plan.md#Day)', '[see](Plan%20%28left%20behind%29.md#Day)'],
  ['![[old/scan.png|300]]', '![[old/scan (left behind).png|300]]'],
  ['![[scan.png?raw=1.0]]', '![[scan (left behind).png?raw=1.0]]'],
  ['<img src="scan.png">', '<img src="scan%20%28left%20behind%29.png">'],
  ['---\nup: "[[Plan]]"\n---\n', '---\nup: "[[Plan (left behind)]]"\n---\n'],
  ['---\ncover: "scan.png"\n---\n', '---\ncover: "scan (left behind).png"\n---\n'],
  ['[[Diary]] ![](map.png) `[[Plan]]`', '[[Diary]] ![](map.png) `[[Plan]]`'],
])('a cut link changes only if it would find a namesake: %j', (body, expected) => {
  expect(cutAmongNamesakes(body)).toBe(expected)
})

test('a cut link by id changes only if the target has that id too, as with a daily note', () => {
  const other = `[day](quire-note:${'b'.repeat(32)})`
  expect(cutAmongNamesakes(other)).toBe(other)
  expect(cutAmongNamesakes(`[day](quire-note:${planId})`)).toMatch(/^\[day]\(quire-note:\w{32}\)$/)
})
