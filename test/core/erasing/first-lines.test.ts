/** [ER1] A word that was typed out of a note's first line goes with the older versions, unless a link needs that name. */
import { expect, test } from 'vitest'
import { create, rest, withGroup } from '../link-keeping/support.ts'
import { deleteOlderVersions, eraseNow, marker, markersOn, replacing } from './markers.ts'

const slip = `Bank ${marker.oldfirstline}`

const stories = {
  'a plain note': {},
  'a note that has links': { more: 'See [[Rent]] and [the site](https://example.com).\n' },
  'a note that was moved': { notebook: 'Money' },
  'a note that gets the name of another': { other: 'Bank' },
}

test.for(Object.keys(stories))('a slip in the first line of %s is erased', (story) =>
  withGroup(1, async (cast, on) => {
    const { more = '', notebook, other = 'Rent' } = stories[story]
    await create(on, other)
    await create(on, 'Home', '[[Garden]]')
    const { id } = await on.call('notes/create', { body: `Money\n\nCall them.\n${more}` })
    for (const change of [replacing('Money', slip), replacing(slip, 'Bank')]) {
      await on.typeIn(id, change)
      await on.call('links/title-left', { id })
      if (notebook) await on.call('notes/edit', { id, notebook })
      await rest(cast)
    }
    expect(markersOn(on)).toHaveProperty('oldfirstline')
    await deleteOlderVersions(on, id)
    await rest(cast)
    await eraseNow(on)
    expect(markersOn(on)).toEqual({})
    expect(await on.textOf(id)).toBe(`Bank\n\nCall them.\n${more}`)
  }),
)

test.for(['link', 'first line'])(
  'a link keeps its note when the %s is written apart, though no former name is recorded',
  (writtenApart) =>
    withGroup(3, async (cast, on) => {
      const other = cast.computers[2]
      const { id } = await on.call('notes/create', { body: 'Money\n\nCall them.\n' })
      await rest(cast)
      cast.world.apart.add((writtenApart === 'link' ? other : on).machine)
      const home = await create(other, 'Home', 'See [[Money]]')
      await on.typeIn(id, replacing('Money', 'Bank'))
      await on.call('links/title-left', { id })
      await cast.world.run(5_000)
      await rest(cast)
      expect(await on.textOf(home)).toBe('See [[Bank|Money]]')
    }),
)
