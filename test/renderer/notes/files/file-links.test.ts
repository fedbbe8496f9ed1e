import { markdown } from '@codemirror/lang-markdown'
import { EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import {
  definedUnitsMax,
  linksShownIn,
  relinking,
  sizedTo,
} from '../../../../src-renderer/notes/files/file-links.ts'

test('a width is written as each kind of link has it', () => {
  expect(sizedTo('![](a.png)', 300)).toBe('![|300](a.png)')
  expect(sizedTo('![Red door|120x80](a.png "b|c")', 300)).toBe('![Red door|300](a.png "b|c")')
  expect(sizedTo('![[a.png]]', 300)).toBe('![[a.png|300]]')
  expect(sizedTo('![[a.png|door|120]]', 300)).toBe('![[a.png|door|300]]')
  expect(sizedTo('![door][1]', 300)).toBe('![door|300][1]')
  expect(sizedTo('![][1]', 300)).toBe('![|300][1]')
  expect(sizedTo('![door]', 300)).toBe('![door|300][door]')
  expect(sizedTo('<img src="a.png" alt="">', 300)).toBe('<img width="300" src="a.png" alt="">')
  expect(sizedTo('<img src="a.png" width=120>', 300)).toBe('<img src="a.png" width="300">')
})

test('another file takes the place of one wherever the text shows it, and nowhere in code', () => {
  const doc = '![a.png](a.png) and ![[a.png|300]]\n`![](a.png)` [other](b.png)\n'
  const state = EditorState.create({ doc, extensions: [markdown()] })
  const changes = relinking(state, (link) => (link === 'a.png' ? 'new.png' : null))
  expect(state.update({ changes: [...changes] }).newDoc.toString()).toBe(
    '![a.png](new.png) and ![[new.png|300]]\n`![](a.png)` [other](b.png)\n',
  )
})

test('a picture may name its file at another place of the text', () => {
  const doc = '![Red][1] ![Door][] ![none] [1]\n\n[1]: <my photo.png>\n[door]: d.png "Door"\n'
  const state = EditorState.create({ doc, extensions: [markdown()] })
  const found = linksShownIn(state, 0, doc.length)
  expect(found.map(({ link, alt }) => [link, alt])).toEqual([
    ['my photo.png', 'Red'],
    ['d.png', 'Door'],
  ])
})

test('a picture by reference is shown in a note of up to `definedUnitsMax` units', () => {
  const shownIn = (units: number) => {
    const doc = '![cat]\n\n[cat]: cat.png\n'.padEnd(units, '\n')
    return linksShownIn(EditorState.create({ doc }), 0, 6).length
  }
  expect([shownIn(definedUnitsMax), shownIn(definedUnitsMax + 1)]).toEqual([1, 0])
})
