import fc from 'fast-check'
import { expect, test } from 'vitest'
import { PastFiles, pastMs, pastTextsMax } from '../../src-main/mirror/past-files.ts'

const entryOf = (text) => ({ hash: '', stamp: '', noteId: 'a', base: { text, links: [] } })

test('[I7] the base of a stale save is never newer than the text that the editor saw', () => {
  const lines = fc.array(fc.constantFrom('Milk\n', 'Eggs\n', '- [ ] pay\n'), {
    minLength: 2,
    maxLength: 2 * pastTextsMax,
    size: 'max',
  })
  const check = (added, opened) => {
    const versions = added.map((_, at) => added.slice(0, at + 1).join(''))
    const past = new PastFiles({ now: () => 0 })
    for (const text of versions.slice(0, -1)) past.add('List.md', entryOf(text))
    const seen = versions[opened % versions.length]
    const { base } = past.baseOf('List.md', entryOf(versions.at(-1)), `Shopping\n${seen}`)
    expect(seen.startsWith(base.text)).toBe(true)
    if (versions.length <= pastTextsMax + 1) expect(base.text).toBe(seen)
  }
  fc.assert(fc.property(lines, fc.nat(), check), { seed: 1, numRuns: 100 })
})

test('a former path is reserved for exactly its time', () => {
  let now = 0
  const past = new PastFiles({ now: () => now })
  past.add('Plan.md', entryOf('Plan'))
  const ownersAt = (ms) => {
    now = ms
    past.expire()
    return [...past.owners()]
  }
  expect([ownersAt(pastMs - 1), ownersAt(pastMs)]).toEqual([[['Plan.md', 'a']], []])
})
