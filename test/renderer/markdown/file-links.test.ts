import { ChangeSet, Text } from '@codemirror/state'
import { expect, test } from 'vitest'
import {
  foundLink,
  picturesIn,
  relinking,
  resizeLink,
} from '../../../src-renderer/markdown/file-links.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'

test('a width is written in the syntax of each kind of link', () => {
  expect(resizeLink('![](a.png)', 300)).toBe('![|300](a.png)')
  expect(resizeLink('![Red door|120x80](a.png "b|c")', 300)).toBe('![Red door|300](a.png "b|c")')
  expect(resizeLink('![[a.png]]', 300)).toBe('![[a.png|300]]')
  expect(resizeLink('![[a.png|door|120]]', 300)).toBe('![[a.png|door|300]]')
  expect(resizeLink('![door][1]', 300)).toBe('![door|300][1]')
  expect(resizeLink('![][1]', 300)).toBe('![|300][1]')
  expect(resizeLink('![door]', 300)).toBe('![door|300][door]')
  expect(resizeLink('<img src="a.png" alt="">', 300)).toBe('<img width="300" src="a.png" alt="">')
  expect(resizeLink('<img src="a.png" width=120>', 300)).toBe('<img src="a.png" width="300">')
})

test('a width in a table keeps its bar escaped', () => {
  expect(resizeLink('![[a.png\\|120]]', 300, '\\|')).toBe('![[a.png\\|300]]')
})

test('replacing a file updates every embed of it, except in code', () => {
  const doc =
    '![a.png](a.png) and ![[a.png|300]]\n`![](a.png)` [other](b.png) ![][1] ![][1]\n\n[1]: a.png'
  const changes = relinking(doc, (link) =>
    ['a.png', '[[a.png]]'].includes(link) ? 'new%20one.png' : null,
  )
  expect(
    ChangeSet.of([...changes], doc.length)
      .apply(Text.of(doc.split('\n')))
      .toString(),
  ).toBe(
    '![a.png](new%20one.png) and ![[new one.png|300]]\n`![](a.png)` [other](b.png) ![][1] ![][1]\n\n[1]: new%20one.png',
  )
})

test('an image may name its file in a link definition elsewhere in the text', () => {
  const doc = '![Red][1] ![Door][] ![none]\n\n[1]: <my photo.png>\n[door]: d.png "Door"\n'
  expect(
    linksOf(doc)
      .map(foundLink)
      .map(({ link, alt }) => [link, alt]),
  ).toEqual([
    ['my photo.png', 'Red'],
    ['d.png', 'Door'],
  ])
})

test('a width is read from each kind of link', () => {
  const doc = '![[a.png|300]] ![[a.png|door|120x80]] ![door|90](a.png) ![2024](a.png)'
  const html = '<img alt="door" src=a.png width="70"><img src="a.png" width="50%">'
  const found = [...linksOf(doc).map(foundLink), ...picturesIn(html, 0)]
  expect(found.map(({ alt, width }) => [alt, width])).toEqual([
    ['', 300],
    ['door', 120],
    ['door', 90],
    ['2024', null],
    ['door', 70],
    ['', null],
  ])
})
