import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  contextLengthMax,
  findHits,
  remainingHits,
  shownLengthMax,
} from '../../../src-main/features/replace/hits.ts'
import { filledLengthMax } from '../../../src-main/features/replace/matches.ts'
import { readDrawing } from '../../../src-shared/drawings/read.ts'
import { previewHitsMax } from '../../../src-shared/ipc/replace.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { value } from '../../app/support/devices.ts'
import { canvasText, card, edge, fileCard } from '../../support/canvases.ts'
import { drawingText, words } from '../../support/drawing-samples.ts'
import { cases } from '../../support/volume.ts'

const acme = { find: 'acme', replace: 'Zenith' }
const regex = { regex: true }
const wholeWord = { wholeWord: true }

test.for([
  ['Acme ACME acmes', 'acme', 'x', {}, 'x x xs'],
  ['Acme acme', 'acme', 'x', { caseSensitive: true }, 'Acme x'],
  ['Äpfel ÄPFEL apfel', 'äpfel', 'x', {}, 'x x apfel'],
  ['İİİ acme 😀 acme', 'acme', 'x', {}, 'İİİ x 😀 x'],
  ['a.c abc (a.c)', 'a.c', "$1 $& $' \\n", {}, "$1 $& $' \\n abc ($1 $& $' \\n)"],
  ['café cafés écafé 𝒳café café_', 'café', 'x', wholeWord, 'x cafés écafé 𝒳café café_'],
  ['cafe\u0301 cafe cafe', 'cafe', 'x', wholeWord, 'cafe\u0301 x x'],
  ['cats cat', '(cat|cats)', '<$1>', { ...regex, ...wholeWord }, '<cats> <cat>'],
  ['ba a a', 'a a', 'x', wholeWord, 'ba x'],
  ['2027-01', '(?<y>\\d+)-(\\d+)', '$2/$<y> $$ $3', regex, '01/2027 $ $3'],
  ['ab', '(x)?b', '[$1]', regex, 'a[]'],
  ['a\r\n\r\nb\r\n', '^', '> ', regex, '> a\r\n> \r\n> b\r\n'],
  ['a\r\nb', '$', ';', regex, 'a;\r\nb;'],
  ['aaa\naa', '^a', '', regex, 'aa\na'],
  ['a\nb\n', '.*', 'x', regex, 'x\nx\n'],
  ['😀a😀', 'a*', '-', regex, '-😀-😀-'],
  ['a. b\r\nc', '([.]) +', '$1\\n', regex, 'a.\r\nb\r\nc'],
  ['a\r\nb\r\n', 'a\nb', 'c\nd', {}, 'c\r\nd\r\n'],
  ['a\r\nb\nc', '(a\\nb)\\n', '$1 ', regex, 'a\r\nb c'],
  ['ab ab cb', '(?<=a)b', 'x', regex, 'ax ax cb'],
] as const)('in %j, %j becomes %j with %j', ([text, find, replace, options, expected]) => {
  expect(applyEdits(text, findHits({ find, replace, ...options }, null, text))).toBe(expected)
})

test.for([
  ['Acme **Acme** [Acme](a.md) [[a|Acme]] %%Acme%%', 'text text text text text'],
  ['[[Acme]] ![[Acme.png]] [[a#Acme]] [a](Acme.md) ^acme', 'link link link link link'],
  [
    '[Acme] [a][acme] [^acme]\n\n[acme]: /acme\n\n[^acme]: Acme',
    'link link link link link link text',
  ],
  ['https://acme.test <https://acme.test> [a](https://acme.test)', 'address address address'],
  ['www.acme.test me@acme.test #acme #a/acme', 'address address tag tag'],
  [
    '`acme` $acme$ <b id="acme">\n\n```acme\nacme\n```\n\n    acme',
    'code code code code code code',
  ],
  ['---\nacme: Acme\na:\n  acme: 1\ntags: [acme]\n---\n', 'property text property tag'],
  ['---\nup: "[[Acme]]"\nb: [[Acme]]\nc: https://acme.test\n---\n', 'link link address'],
  ['Client Acme:: Acme [acme:: Acme]', 'property text property text'],
])('the hits in %j stand in: %s', ([text, places]) => {
  expect(findHits(acme, null, text).map(({ place }) => place)).toEqual(places.split(' '))
})

test('a value whose replacement would break the properties is no plain hit', () => {
  const placesWith = (replace: string) =>
    findHits({ ...acme, replace }, null, "---\na: 'Acme'\n---\nAcme").map(({ place }) => place)
  expect(placesWith("Anna's")).toEqual(['property', 'text'])
  expect(placesWith('Anna')).toEqual(['text', 'text'])
})

test('a canvas and a drawing change only in their texts, and a base not at all', () => {
  const query = { find: 'acme|text', replace: '"Z"\\n', ...regex }
  const canvas = (name: string) =>
    canvasText(
      [
        card('acme', { text: `"a"\n${name}` }),
        fileCard('b', 'Acme.md'),
        card('c', { type: 'group', label: name }),
      ],
      [edge('acme', 'b', { label: name })],
    )
  const text = canvas('Acme')
  expect(applyEdits(text, findHits(query, 'canvas', text))).toBe(canvas('"Z"\n'))
  expect(findHits(query, 'base', 'views:\n  - name: Acme')).toEqual([])

  const drawing = drawingText(
    [words('acme0001', 'To Acme'), words('acme0002', 'b')],
    ['f: [[acme.png]]'],
  )
  const after = applyEdits(
    drawing,
    findHits({ find: '^|acme|a', replace: '-', ...regex }, null, drawing),
  )
  expect(after).toBe(drawing.replace('To Acme', '-To -').replace('b ^', '-b ^'))
  expect(value(readDrawing(after)).elements.map((each) => each.originalText)).toEqual([
    '-To -',
    '-b',
  ])
})

test('hits and their excerpts have limits', () => {
  expect(findHits(acme, null, 'acme\n'.repeat(previewHitsMax))).toHaveLength(previewHitsMax)
  expect(findHits(acme, null, 'acme\n'.repeat(previewHitsMax + 1))).toBeNull()
  const swelling = { find: '.+', replace: '$&'.repeat(500), ...regex }
  expect(findHits(swelling, null, 'a'.repeat(filledLengthMax / 500 + 1))).toBeNull()
  const side = '😀'.repeat(contextLengthMax)
  const long = { ...acme, replace: 'z'.repeat(shownLengthMax + 1) }
  expect(findHits(long, null, `one\r\n${side}-acme-${side}`)[0].excerpt).toEqual({
    line: 2,
    before: `…${side.slice(0, contextLengthMax - 2)}-`,
    match: 'acme',
    replacement: `${'z'.repeat(shownLengthMax)}…`,
    after: `-${side.slice(0, contextLengthMax - 2)}…`,
  })
})

test('a hit is still there if its line has moved down or was edited, but not in new code', () => {
  const before = 'Call Acme today\nPay Acme\nAsk Acme\nSee Acme'
  const now = 'Acme is new\nCall Acme on Monday\nPay `Acme`\nSee Acme'
  const hits = remainingHits(acme, null, before, findHits(acme, null, before), now)
  expect(applyEdits(now, hits)).toBe('Acme is new\nCall Zenith on Monday\nPay `Acme`\nSee Zenith')
})

test('after a line is added or removed among repeated ones, no hit that was left out is replaced [RP1]', async () => {
  const line = fc.constantFrom('- call Acme', '- call Acme', '- pay Acme 😀', '## Monday', '')
  const lines = fc.array(fc.record({ text: line, isChosen: fc.boolean() }), { maxLength: 12 })
  await fc.assert(
    fc.property(lines, fc.nat(), fc.option(line, { freq: 2 }), (before, place, added) => {
      const at = place % (before.length + 1)
      const now =
        added === null ? before.toSpliced(at, 1) : before.toSpliced(at, 0, { text: added })
      const textOf = (all) => all.map(({ text }) => `${text}\n`).join('')
      const chosen = findHits(acme, null, textOf(before)).filter(
        ({ excerpt }) => before[excerpt.line - 1].isChosen,
      )
      const hits = remainingHits(acme, null, textOf(before), chosen, textOf(now))
      const replaced = new Set(hits.map(({ excerpt }) => now[excerpt.line - 1]))
      const edited = added ?? before[at]?.text
      for (const each of now.filter(({ text }) => text.includes('Acme'))) {
        if (each.isChosen === false) expect(replaced).not.toContain(each)
        else if (each.isChosen && !edited?.includes('Acme')) expect(replaced).toContain(each)
      }
    }),
    cases(2_000),
  )
})
