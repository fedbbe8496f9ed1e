/** [E39] Other devices get an import in parts, and must not keep its links on what they open until the rest is there. */
import { expect, test } from 'vitest'
import { idWith, importFolder, openedBy, rest, withGroup } from './support.ts'

const readme = 'See [the terms](Terms) and ![[logo.png]].'
const first = { 'Tool/Readme.md': readme, 'Zoo/Terms.md': 'Of the zoo', 'Zoo/logo.png': 'Zoo' }
const second = { 'Tool/Terms.md': 'Of the tool', 'Tool/logo.png': 'Tool' }

test.for(['Vault', ''])('a slow import from the source %j keeps its texts', (source) =>
  withGroup(2, async (cast, laptop, nas) => {
    const { links } = await laptop.done('the member', laptop.device.member())
    await links.keeper.inBatch(async () => {
      await importFolder(laptop, source, first)
      await cast.world.run(10_000)
      await importFolder(laptop, source, second)
    })
    await rest(cast, 10_000)
    for (const on of [laptop, nas]) expect(await on.textOf(await idWith(on, 'See'))).toBe(readme)
  }),
)

test.for([0, 1])('a later import without a source takes no link, made on device %i', (at) =>
  withGroup(2, async (cast, ...computers) => {
    const [laptop] = computers
    await importFolder(laptop, '', { 'Tool/Readme.md': 'See [[Terms]].', 'Zoo/Terms.md': 'Zoo' })
    await rest(cast)
    const id = await idWith(laptop, 'See')
    const before = await openedBy(laptop, id)
    await importFolder(computers[at], '', { 'Tool/Terms.md': 'Of the tool' })
    await rest(cast, 10_000)
    expect(await openedBy(laptop, id)).toEqual(before)
  }),
)

test.for(['Vault', ''])('a view spec for each row’s own neighbor stays, from %j', (source) =>
  withGroup(2, async (cast, laptop, nas) => {
    const shelf = '```base\nfilters: file.hasLink("Books")\n```\n'
    const { links } = await laptop.done('the member', laptop.device.member())
    await links.keeper.inBatch(async () => {
      await importFolder(laptop, source, { 'Shelf.md': shelf, 'A/Books.md': 'A' })
      await cast.world.run(10_000)
      await importFolder(laptop, source, { 'B/Books.md': 'B' })
    })
    await rest(cast, 10_000)
    for (const on of [laptop, nas]) expect(await on.textOf(await idWith(on, 'hasLink'))).toBe(shelf)
  }),
)
