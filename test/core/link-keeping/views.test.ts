/** [E39] A name in a view spec or a query keeps its note, as an ordinary link does. */
import { expect, test } from 'vitest'
import { viewLinksIn } from '../../../src-main/logic/evaluator/view-links.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { rootOf } from '../../sim/clashes/world.ts'
// It loads what the device would load on demand.
import '../../sim/renames/screen.ts'
import { create, idWith, importFolder, reportsOn, rest, revOf, withGroup } from './support.ts'

const specOf = (filter: string) =>
  `filters:\n  and:\n    - ${filter}\nviews:\n  - type: table\n    name: All\n`
const fence = (language: string, source: string) => `\`\`\`${language}\n${source}\`\`\`\n`
const spec = specOf('categories.contains(link("Books"))')
const query = 'LIST FROM [[Books]]\n'
const dune = '---\ncategories:\n  - "[[Books]]"\n---\nSpice'

async function rowsOf(on: Computer, id: string): Promise<string[]> {
  const text = await on.textOf(id)
  const [, language = 'base', source = text] = /^```(\w+)\n([^`]*)^```/m.exec(text) ?? []
  const request = { source, language, this: { note: id }, offset: 0, limit: 10 }
  return (await on.call('views/query', request)).rows.map(({ target }) => target.id)
}

test.for([
  ['Home', 'Home'],
  ['Home', 'Garden'],
  ['Home', 'References'],
  ['Categories', 'Garden'],
  ['Categories', 'References'],
])('views in %s keep their rows when %s gets a namesake', ([home, other]) =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Categories/Books')
    const row = await create(on, 'References/Dune', dune)
    const text = `${spec}# A file\n`
    await on.call('files/new-text', { kind: 'base', name: 'Shelf', notebook: home, text })
    await rest(cast)
    const views = [
      await idWith(on, '# A file'),
      await create(on, `${home}/Table`, fence('base', spec)),
      await create(on, `${home}/List`, fence('dataview', query)),
    ]
    await create(on, `${other}/Books`)
    await rest(cast)

    for (const id of views) expect(await rowsOf(on, id)).toEqual([row])
    expect(await reportsOn(on)).toEqual([])
  }),
)

test('a name that only views use is kept, also after an import, and is no backlink', () =>
  withGroup(1, async (cast, on) => {
    const books = await create(on, 'Categories/Books')
    const textFor = (name: string) =>
      `\`= [[${name}]].size\`\n\n> \`\`\`dataview\n> LIST FROM [[${name}]]\n> \`\`\`\n`
    await importFolder(on, 'Vault', { 'Shelf.md': textFor('Books'), 'Shelf.base': spec })
    await rest(cast)
    await create(on, 'Books')
    await rest(cast)

    expect(await on.textOf(await idWith(on, 'LIST'))).toBe(textFor('Categories/Books'))
    expect(await on.textOf(await idWith(on, 'filters'))).toContain('link("Categories/Books")')
    expect((await on.call('GET /v1/notes/{id}/links', { id: books })).backlinks).toEqual([])
  }))

test('a namesake from another device leaves the view’s rows', () =>
  withGroup(2, async (cast, on, other) => {
    await create(on, 'Categories/Books')
    const row = await create(on, 'References/Dune', dune)
    const table = await create(on, 'Home/Table', fence('base', spec))
    await rest(cast)
    await create(other, 'Home/Books')
    await rest(cast, 4_000)
    for (const each of [on, other]) expect(await rowsOf(each, table)).toEqual([row])
  }))

test.for([
  ["Anna's", 'file.hasLink("Books")', `file.hasLink("Anna's/Books")`],
  ["Anna's", "file.hasLink('Books')", "file.hasLink('Anna\\'s/Books')"],
  ["Anna's", `'!file.hasLink("Books")'`, `'!file.hasLink("Anna''s/Books")'`],
  ['Work', '"kind == \\"[[Books|b]]\\""', '"kind == \\"[[Work/Books|b]]\\""'],
  ['Work', 'link("Books" + x) # link("Books")', 'link("Books" + x) # link("Books")'],
  ['A: B', 'file.hasLink("Books")', 'file.hasLink("quire-note:ID")'],
])('a path through %s is written into %s as its quotes need', ([notebook, before, after]) =>
  withGroup(1, async (cast, on) => {
    const books = await create(on, `${notebook}/Books`)
    const id = await create(on, 'Shelf', fence('base', specOf(before)))
    await create(on, 'Books')
    await rest(cast)
    const text = await on.textOf(id)
    expect(text).toBe(fence('base', specOf(after.replace('ID', books))))
    for (const { path } of viewLinksIn(text))
      expect([`${notebook}/Books`, `quire-note:${books}`]).toContain(path)
  }),
)

test('a name that was written for each row’s own neighbor stays', () =>
  withGroup(1, async (cast, on) => {
    for (const notebook of ['A', 'B']) await create(on, `${notebook}/Books`)
    const id = await create(on, 'Shelf', fence('base', spec))
    const rev = await revOf(on, id)
    await create(on, 'C/Books')
    await rest(cast)
    expect(await revOf(on, id)).toBe(rev)
  }))

test('the mirror’s files name the note that an imported view means, and a save there changes no name', () =>
  withGroup(1, async (cast, on) => {
    const text = fence('base', spec) + fence('dataview', query)
    const texts = { 'Home/Table.md': text, 'Home/Shelf.base': `${spec}# A file\n` }
    await importFolder(on, 'Vault', { ...texts, 'Categories/Books.md': '' })
    await on.chooseMirror()
    await rest(cast, 4_000)
    await create(on, 'Home/Books')
    await rest(cast, 4_000)
    const ids = [await idWith(on, 'LIST'), await idWith(on, '# A file')]
    for (const id of ids) expect(Object.values(texts)).toContain(await on.textOf(id))

    for (const [at, [path, before]] of Object.entries(texts).entries()) {
      const file = `${rootOf(on.machine)}/${path}`
      const translated = before.replaceAll('Books', 'Categories/Books')
      expect(cast.world.files.text(file)).toBe(translated)
      cast.world.files.save(file, `${translated}# Saved ${at}\n`)
      await rest(cast, 4_000)
      expect(await on.textOf(ids[at])).toBe(`${before}# Saved ${at}\n`)
    }
  }))

test('a folder whose view spec names each row’s own neighbor is taken in unchanged', () =>
  withGroup(1, async (cast, on) => {
    await on.chooseMirror()
    await rest(cast)
    const texts = {
      'A/Books.md': 'A',
      'B/Books.md': 'B',
      'Shelf.base': spec,
      'Table.md': fence('base', spec),
    }
    const fileAt = (path: string) => `${rootOf(on.machine)}/${path}`
    for (const [path, text] of Object.entries(texts)) cast.world.files.save(fileAt(path), text)
    await rest(cast, 6_000)
    for (const [path, text] of Object.entries(texts))
      expect(cast.world.files.text(fileAt(path))).toBe(text)
  }))

test('the views of a restored version follow the tags and notebooks that were renamed since', () =>
  withGroup(1, async (cast, on) => {
    const textFor = (notebook: string, tag: string) =>
      fence('dataview', `LIST FROM #${tag} OR "${notebook}" OR "Garden"\n`) +
      fence('tasks', `path includes ${notebook}/Plan\n`) +
      fence('base', specOf(`file.inFolder("${notebook}") && file.hasTag("${tag}")`))
    await create(on, 'Work/Plan', 'For a #client')
    await create(on, 'Garden/Roses')
    const id = await create(on, 'Hub', textFor('Work', 'client'))
    for (const [what, from, to] of [
      ['notebook', 'Work', 'Job'],
      ['tag', 'client', 'customer'],
      ['notebook', 'Job', 'Office'],
      ['notebook', 'Garden', 'Yard'],
      ['notebook', 'Yard', 'Garden'],
    ]) {
      await on.call('names/rename', { what, from, to })
      await rest(cast)
    }
    await on.typeIn(id, () => 'No views')
    await rest(cast)
    await on.call('notes/restore-version', { id, rev: 1, pending: true })
    await rest(cast)
    expect(await on.textOf(id)).toBe(textFor('Office', 'customer'))
  }))

test('a restored query stays with the tag that comes back beside it', () =>
  withGroup(1, async (cast, on) => {
    const text = `- [ ] Call #client\n\n${fence('tasks', 'tags include #client\n')}`
    const id = await create(on, 'Hub', text)
    await on.call('names/rename', { what: 'tag', from: 'client', to: 'customer' })
    await rest(cast)
    await on.call('notes/restore-version', { id, rev: 1, pending: true })
    await rest(cast)
    expect(await on.textOf(id)).toBe(text)
  }))
