import { expect, test } from 'vitest'
import type { FileRecord } from '../../src-shared/files/file.ts'
import {
  FileNames,
  homeOf,
  joinedPath,
  linksIn,
  linkTo,
  pathIn,
  relinked,
} from '../../src-shared/files/links.ts'

function record(source: string, path: string): FileRecord {
  const named = { source, path, hash: 'a'.repeat(64), size: 1, type: 'image/png' }
  const added = { client: '1', at: '2026-05-01T10:00:00.000Z', changedAt: 1 }
  return { ...named, ...added, state: 'kept' }
}

test('links are found in every way that people and programs write them', () => {
  const text = [
    '![](a.png) and [film](<my film.mp4> "a title"), [x]( b(1).png )',
    '![[c.png|300]] [[Other note#part]]',
    '<img src="../_resources/d.png" width="200"/> <img alt=x src=\'e.png\'>',
    '[ref]: f.png "title"',
    '[web](https://example.org/g.png) [here](#part) [](h.png)[](i.png)',
  ].join('\n')
  const names = ['a.png', 'my film.mp4', 'b(1).png', 'c.png', 'Other note', '../_resources/d.png']
  const rest = ['e.png', 'f.png', 'https://example.org/g.png', '#part', 'h.png', 'i.png']
  expect([...linksIn(text)].sort()).toEqual([...names, ...rest].sort())
  expect(linksIn('no links, only [words] and (more)')).toEqual([])
})

test('a text that is nothing but the beginnings of links does not hide the link after it', () => {
  for (const mark of ['](', '[[', '](<', 'src="', '[a]:', '![](((', '\n['])
    expect(linksIn(`${mark.repeat(200_000 / mark.length)}\n\n![](end.png)`)).toContain('end.png')
})

test('what a link says is a path, unless it leads to a page', () => {
  expect(pathIn('my%20photo%20%281%29.png')).toBe('my photo (1).png')
  expect(pathIn('100%.png')).toBe('100%.png')
  expect(pathIn('a\\_b.png')).toBe('a_b.png')
  for (const link of ['https://a/b.png', 'mailto:a', '//a/b', '#a', '', 'data:image/png,'])
    expect(pathIn(link), link).toBeNull()
})

test('what is written for a path is read as that path', () => {
  for (const path of ['a (1) [2] #3 100%?.png', 'Фото/日本 x.png', '_a_*b*`c`|d.png']) {
    expect(pathIn(linkTo(path))).toBe(path)
    expect(linksIn(`![](${linkTo(path)})`)).toEqual([linkTo(path)])
  }
})

test('links are changed where they stand, and nothing else is', () => {
  const text =
    '![a.png](a.png) [[a.png|a.png]] <img src="a.png"> b.png\n[a.png]: a.png\n![](<a.png>)![](b.png)'
  expect(relinked(text, (link) => (link === 'a.png' ? 'a-2.png' : null))).toBe(
    '![a.png](a-2.png) [[a-2.png|a.png]] <img src="a-2.png"> b.png\n[a.png]: a-2.png\n![](<a-2.png>)![](b.png)',
  )
})

test('a path leads from the folder of its note, and never out of the top', () => {
  expect(joinedPath('a/b', '../c.png')).toBe('a/c.png')
  expect(joinedPath('a/b', '/c.png')).toBe('c.png')
  expect(joinedPath('a', '../../c.png')).toBeNull()
  expect(joinedPath('', '.')).toBeNull()
})

test('a link means the nearest file, and first of all what came with its note', () => {
  const files = new FileNames([
    record('', 'photo.png'),
    record('Vault', 'food/photo.png'),
    record('Vault', 'img/deep/photo.png'),
    record('Vault', 'img/soup.png'),
    record('Work', 'photo.png'),
    { ...record('', 'gone.png'), state: 'purged' },
  ])
  const find = (link: string, source = '', path = 'note.md') => {
    const found = files.find(link, homeOf(source, path))
    return found && `${found.source}:${found.path}`
  }
  expect(find('photo.png')).toBe(':photo.png')
  expect(find('photo.png', 'Vault', 'food/soup.md')).toBe('Vault:food/photo.png')
  expect(find('../img/soup.png', 'Vault', 'food/soup.md')).toBe('Vault:img/soup.png')
  expect(find('SOUP.png', 'Vault')).toBe('Vault:img/soup.png')
  expect(find('deep/photo.png', 'Vault')).toBe('Vault:img/deep/photo.png')
  expect(find('photo.png', 'Work')).toBe('Work:photo.png')
  expect(find('photo.png#part', 'Other')).toBe(':photo.png')
  expect(find('soup.png')).toBeNull()
  expect(find('gone.png')).toBeNull()
  expect(find('https://example.org/photo.png')).toBeNull()
})

test('a letter written in two ways is one letter', () => {
  const files = new FileNames([record('', 'Cafe\u0301.png')])
  expect(files.find('Caf\u00e9.png', homeOf('', ''))?.path).toBe('Cafe\u0301.png')
})
