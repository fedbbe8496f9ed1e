import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { GFM, parser } from '@lezer/markdown'
import { expect, test } from 'vitest'
import { projectFiles } from './support/project-files.ts'
import { releases } from './support/releases.ts'

const root = resolve(import.meta.dirname, '..')
const markdown = parser.configure(GFM)

const filesMatching = (pattern: RegExp) => projectFiles().filter((file) => pattern.test(file))

const documents = filesMatching(/README\.md$|^(docs|test\/consensus\/raft)\/.*\.md$/)

function read(file: string): string {
  return readFileSync(join(root, file), 'utf8')
}

/** The source of each syntax node that matches, as `Parent/Name`. Examples inside code are not nodes. */
function nodesOf(text: string, pattern: RegExp): string[] {
  const found: string[] = []
  markdown.parse(text).iterate({
    enter: ({ node }) => {
      if (pattern.test(`${node.parent?.name}/${node.name}`))
        found.push(text.slice(node.from, node.to))
    },
  })
  return found
}

/** The anchors that GitHub gives the headings. */
function anchorsOf(text: string): string[] {
  return nodesOf(text, /\/ATXHeading\d$/).map((heading) =>
    heading
      .replace(/^#+ +/, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  )
}

function brokenLinks(file: string, text: string): string[] {
  return nodesOf(text, /^(Link|Image|LinkReference)\/URL$/).filter((link) => {
    if (/^[a-z]+:/.test(link)) return false
    const [path = '', anchor] = decodeURI(link).split('#')
    if (path === '') return !anchorsOf(text).includes(anchor ?? '')
    const target = relative(root, resolve(root, dirname(file), path))
    if (target.startsWith('..') || !existsSync(join(root, target))) return true
    return anchor !== undefined && !anchorsOf(read(target)).includes(anchor)
  })
}

test('the link check reports missing files and anchors, and ignores examples in code', () => {
  const text = [
    '# What’s `new`?',
    '[a](#whats-new) [b](#old) [c](../README.md#quire) [d](../README.md#nowhere) `[e](code.md)`',
    '| table |\n|---|\n| ![f](missing.png) [g](https://example.org/missing) |',
  ].join('\n\n')
  expect(brokenLinks('docs/example.md', text)).toEqual([
    '#old',
    '../README.md#nowhere',
    'missing.png',
  ])
})

test('every relative link and anchor in a document resolves', () => {
  expect(documents).toContain('README.md')
  const broken = documents.flatMap((file) =>
    brokenLinks(file, read(file)).map((link) => `${file}: ${link}`),
  )
  expect(broken).toEqual([])
})

/** Abbreviated or full. A word or a plain number is no hash, unless it is a release's. */
function commitHashesIn(text: string): string[] {
  return (text.match(/(?<![\w-])(?:[0-9a-f]{7,12}|[0-9a-f]{40})(?![\w-])/g) ?? []).filter(
    (word) => releases.some((commit) => word === commit) || (/\d/.test(word) && /\D/.test(word)),
  )
}

test('the hash check finds commits, and ignores words, numbers and longer names', () => {
  const text = 'Since 7101224 and `2faa11167`, defaced: 1048576 bytes in quire-backups-1a2b3c4d.'
  expect(commitHashesIn(text)).toEqual(['7101224', '2faa11167'])
})

test('the manual names commits only in the table of releases', () => {
  const table = nodesOf(read('docs/formats.md'), /\/Table$/).find((text) =>
    text.startsWith('| Release |'),
  )
  expect(commitHashesIn(table ?? '')).toEqual(releases)
  const elsewhere = documents
    .filter((file) => file === 'README.md' || file.startsWith('docs/'))
    .flatMap((file) =>
      commitHashesIn(read(file).replace(table ?? '', '')).map((hash) => `${file}: ${hash}`),
    )
  expect(elsewhere).toEqual([])
})

test('every npm script that a document names exists', () => {
  const { scripts } = JSON.parse(read('package.json'))
  const missing = documents.flatMap((file) =>
    [...read(file).matchAll(/npm run (?:-s |--silent )?([a-z][\w:-]*\w)/g)]
      .filter(([, name = '']) => !(name in scripts))
      .map(([command]) => `${file}: ${command}`),
  )
  expect(missing).toEqual([])
})

test('every invariant is stated once, and every cited one is stated', () => {
  const stated = documents.flatMap((file) =>
    [...read(file).matchAll(/^[-|] \**(\[[A-Z]+\d+\])/gm)].map(([, id]) => id),
  )
  expect(stated.filter((id, at) => stated.indexOf(id) !== at)).toEqual([])
  const unknown = filesMatching(/\.tsx?$/).flatMap((file) =>
    [...read(file).matchAll(/(?<=[\s'"`(])\[([A-Z]{1,2}\d+(?:, [A-Z]{1,2}\d+)*)\]/g)]
      .flatMap(([, ids = '']) => ids.split(', '))
      .filter((id) => !stated.includes(`[${id}]`))
      .map((id) => `${file}: ${id}`),
  )
  expect(unknown).toEqual([])
})
