import { expect, test } from 'vitest'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import {
  eachTarget,
  FileNames,
  homeOf,
  linksIn,
  linkTo,
  pathIn,
  targetEdit,
  targetOf,
} from '../../../src-shared/files/links.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { eachLink, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { resolveInFolder } from '../../../src-shared/markdown/paths.ts'

function record(source: string, path: string): FileRecord {
  const named = { source, path, hash: 'a'.repeat(64), size: 1, type: 'image/png' }
  const added = { client: '1', at: '2026-05-01T10:00:00.000Z', changedAt: 1 }
  return { ...named, ...added, state: 'active' }
}

/** `change` gets each target as written, and returns null to keep it. */
function relinked(
  text: string,
  change: (target: string, link: MarkdownLink) => string | null,
): string {
  const edits = eachTarget(eachLink(text)).flatMap((link) => {
    const target = change(targetOf(link).text, link)
    return target === null ? [] : [targetEdit(link, target)]
  })
  return applyEdits(text, edits.toArray())
}

test('links are found in every supported syntax', () => {
  const text = [
    '![](a.png) and [film](<my film.mp4> "a title"), [x]( b(1).png )',
    '![[c.png|300]] [[Other note#part]]',
    '<img src="../_resources/d.png" width="200"/> <img alt=x src=\'e.png\'>',
    '[ref]: f.png "title"',
    '[web](https://example.org/g.png) [here](#part) [](h.png)[](i.png)',
  ].join('\n')
  const names = [
    'a.png',
    'my film.mp4',
    'b(1).png',
    '[[c.png]]',
    '[[Other note]]',
    '../_resources/d.png',
  ]
  const rest = ['e.png', 'f.png', 'https://example.org/g.png', '#part', 'h.png', 'i.png']
  expect([...linksIn(text)].sort()).toEqual([...names, ...rest].sort())
  expect(linksIn('no links, only [words] and (more)')).toEqual([])
})

test('a text that is nothing but the beginnings of links does not hide the link after it', () => {
  for (const mark of ['](', '[[', '](<', 'src="', '[a]:', '![](((', '\n['])
    expect(linksIn(`${mark.repeat(200_000 / mark.length)}\n\n![](end.png)`)).toContain('end.png')
})

test('a link target is read as a path unless it points to a web page', () => {
  expect(pathIn('my%20photo%20%281%29.png')).toBe('my photo (1).png')
  expect(pathIn('100%.png')).toBe('100%.png')
  expect(pathIn('a\\_b.png')).toBe('a_b.png')
  for (const link of ['https://a/b.png', 'mailto:a', '//a/b', '#a', '', 'data:image/png,'])
    expect(pathIn(link), link).toBeNull()
})

test('a path written into a link reads back unchanged', () => {
  for (const path of ['a (1) [2] #3 100%?.png', 'Фото/日本 x.png', '_a_*b*`c`|d.png']) {
    expect(pathIn(linkTo(path))).toBe(path)
    expect(linksIn(`![](${linkTo(path)})`)).toEqual([linkTo(path)])
  }
})

test('links are rewritten in place, and no other text changes', () => {
  const text =
    '![a.png](a.png) [[a.png|a.png]] <img src="a.png"> b.png\n[a.png]: a.png\n![](<a.png>)![](b.png)'
  expect(relinked(text, (link) => (link === 'a.png' ? 'a-2.png' : null))).toBe(
    '![a.png](a-2.png) [[a-2.png|a.png]] <img src="a-2.png"> b.png\n[a.png]: a-2.png\n![](<a-2.png>)![](b.png)',
  )
})

test('a path resolves from its note’s folder, and never above the root', () => {
  expect(resolveInFolder('a/b', '../c.png')).toBe('a/c.png')
  expect(resolveInFolder('a/b', '/c.png')).toBe('c.png')
  expect(resolveInFolder('a', '../../c.png')).toBeNull()
  expect(resolveInFolder('', '.')).toBeNull()
})

test('a link resolves to the nearest file, preferring those imported with its note', () => {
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
  expect(find('soup.png')).toBe('Vault:img/soup.png')
  expect(find('stew.png')).toBeNull()
  expect(find('gone.png')).toBeNull()
  expect(find('https://example.org/photo.png')).toBeNull()
})

test('composed and decomposed spellings of a name match', () => {
  const files = new FileNames([record('', 'Cafe\u0301.png')])
  expect(files.find('Caf\u00e9.png', homeOf('', ''))?.path).toBe('Cafe\u0301.png')
})

/** The paths of the files that a text uses. */
function used(text: string, paths: string[], home = homeOf('Vault', 'Garden/Beds.md')) {
  const files = new FileNames(paths.map((path) => record('Vault', path)))
  expect(files.mayBeLinkedFrom(text)).toBe(true)
  return linksIn(text).flatMap((link) => files.find(link, home)?.path ?? [])
}

test.each([
  ['| a |\n|---|\n| ![[cell.png\\|120]] |', 'cell.png'],
  ['<a href="lease.pdf">lease</a>', 'Files/lease.pdf'],
  ['<video controls>\n<source src=film.mp4#t=3>\n</video>', 'film.mp4'],
  ['<img src="q&amp;a.png">', 'q&a.png'],
  ['![](q&amp;a.png)', 'q&a.png'],
  ['![](img/two words.png)', 'Garden/img/two words.png'],
  ['[scan](img/two words (1).pdf "Title")', 'img/two words (1).pdf'],
  ['![](a.png =100x)', 'a.png'],
  ['![](img\\back.png)', 'img/back.png'],
  ['![](..\\img\\_back.png)', 'img/_back.png'],
  ['![](img%5Cback.png)', 'img/back.png'],
  ['![](my%20scan.png)', 'my%20scan.png'],
  ['![[my%20scan.png]]', 'my%20scan.png'],
  ['![](a.png?raw=true#x)', 'a.png'],
  ['![](Track #1.mp3)', 'Track #1.mp3'],
  ['![[Plan: roof.pdf#page=3]]', 'Plan: roof.pdf'],
  ['[Report [final]](report.pdf)', 'report.pdf'],
  ['---\ncover: "[[cover.jpg]]"\n---\n', 'cover.jpg'],
  ['[[LICENSE]]', 'LICENSE'],
])('%j uses the file %j', (text, path) => {
  expect(used(text, [path, 'other.png'])).toEqual([path])
})

test('the strict reading of a link wins over a lenient one', () => {
  const paths = ['my%20scan.png', 'my scan.png']
  expect(used('![](my%20scan.png)', paths)).toEqual(['my scan.png'])
  expect(used('![[my%20scan.png]]', paths)).toEqual(['my%20scan.png'])
})

test('a wiki link tries the root first, a Markdown link its folder, and both prefer a file below the note', () => {
  expect(used('![[a.png]] ![](a.png)', ['a.png', 'Garden/a.png'])).toEqual([
    'a.png',
    'Garden/a.png',
  ])
  const below = ['Car/attachments/image.png', 'Garden/attachments/image.png']
  expect(new FileNames([record('', 'a.pdf')]).find('[[a.pdf#page=3]]', homeOf('', ''))?.path).toBe(
    'a.pdf',
  )
  expect(used('![[image.png]]', below)).toEqual([below[1]])
})

test('a link that was copied into another note still finds its file', () => {
  for (const home of [homeOf('', ''), homeOf('Other', 'a/b/c.md')]) {
    const paths = ['Garden/img/a.png', 'x/a.png']
    expect(used('![](../img/a.png) ![](old/a.png)', paths, home)).toEqual(paths)
  }
})

test('a link in code is neither counted as a use nor rewritten', () => {
  const text = '`[[a.png]]`\n\n```\n![](a.png)\n```\n'
  expect(used(text, ['a.png'])).toEqual([])
  expect(relinked(text, () => 'b.png')).toBe(text)
})

test('a target in front matter is escaped for its quotes', () => {
  const text = "---\ncover: '[[a.png]]'\n---\n"
  expect(relinked(text, () => "Bo's.png")).toBe("---\ncover: '[[Bo''s.png]]'\n---\n")
})

test('a link without a dot finds a file if its dot is escaped, or if the file has no ending', () => {
  const picture = record('', 'a.png')
  const license = record('', 'LICENSE')
  const find = (link: string, ...files: FileRecord[]) =>
    new FileNames(files).find(link, homeOf('', ''))
  expect(['a%2Epng', 'a&#46;png', '[[a]]'].map((link) => find(link, picture))).toEqual([
    picture,
    picture,
    null,
  ])
  expect(find('[[LICENSE]]', picture, license)).toBe(license)
})
