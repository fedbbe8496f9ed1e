/** What a link means, and how it is respelled for a target. */

import { expect, test } from 'vitest'
import {
  type Destination,
  eachNamingLink,
  type LinkPlace,
  meaningOf,
  respellingEdits,
} from '../../../src-main/core/link-keeping/meanings.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import { noteId, time } from '../../features/activity/support.ts'

function note(number: number, title: string, folder = '') {
  const info = { id: noteId(number), title, origin: null, fields: {}, createdAt: time(number) }
  return { ...namesOf(info), folder }
}

const file = (path: string) => ({ source: '', path, hash: path, state: 'active' }) as FileRecord

const plan = note(1, 'Plan')
const secondPlan = note(2, 'Plan')
const workPlan = note(3, 'Plan', 'Work')
const namedLikeFile = note(4, 'map.png')
const map = file('map.png')
const workMap = file('Work/map.png')

const names = new NameTable()
for (const each of [plan, secondPlan, workPlan, namedLikeFile]) names.set(each)
const place: LinkPlace = {
  names,
  files: new FileNames([map, workMap]),
  location: { id: noteId(9), source: '', folder: '' },
  home: { source: '', folder: '' },
}

const meaningsIn = (text: string) =>
  [...eachNamingLink(eachLink(text))].map((link) => meaningOf(link, place))

test('a file goes before a note, unless the link has a note’s ending', () => {
  expect(meaningsIn('[[map.png]] [[map.png.md]] [[Plan]] [[Plan (2)]] [[Trip]]')).toEqual([
    map,
    namedLikeFile.id,
    plan.id,
    secondPlan.id,
    undefined,
  ])
})

test.for<[string, string, Destination]>([
  ['[[Plan]]', '[[Work/Plan]]', workPlan],
  ['[[Plan]]', '[[Plan (2)]]', secondPlan],
  ['[[Plan (2)]]', '[[Plan]]', plan],
  ['![[Plan#Goals|ours]]', '![[Work/Plan#Goals|ours]]', workPlan],
  ['[it](Plan.md#goals "Ours")', '[it](Work/Plan.md#goals "Ours")', workPlan],
  ['[it] [it]\n\n[it]: Plan.md', '[it] [it]\n\n[it]: Work/Plan.md', workPlan],
  ['---\nup: "[[Plan]]"\n---\n', '---\nup: "[[Work/Plan]]"\n---\n', workPlan],
  ['![[map.png|200]]', '![[Work/map.png|200]]', workMap],
  ['<img src="map.png">', '<img src="Work/map.png">', workMap],
])('%j becomes %j, and then opens its target', ([text, respelled, to]) => {
  const edits = respellingEdits(text, place, () => to)
  expect(applyEdits(text, edits)).toBe(respelled)
  expect(meaningsIn(respelled)).toEqual(['id' in to ? to.id : to])
})

test('a link that opens its target, or has none, keeps its spelling', () => {
  expect(respellingEdits('[[plan]] [it](./Plan.md)', place, () => plan)).toEqual([])
  expect(respellingEdits('[[Plan]] [[Trip]]', place, () => undefined)).toEqual([])
})
