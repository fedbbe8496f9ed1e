/** [RP1] [RP3] on random notes. `SEED` is the first case, and `RUNS` their number. */
import { afterAll, expect, test } from 'vitest'
import { Household, value } from '../../app/support/devices.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { create, shown } from '../assistants/support.ts'
import { apply, preview, undo } from './support.ts'

const house = new Household()
const device = await house.start('Laptop')
afterAll(() => house.close())

const lines = [
  '- [ ] call Acme',
  '- [ ] call Acme',
  '1. acme, ACME and Acmes 😀',
  '## Über Acme',
  '`Acme` #acme https://acme.test',
  '| Acme | İ Acme |',
  'éAcme Acme.  ',
  '',
]
/** Each with the same search as JavaScript does it. */
const searches = [
  [{ find: 'acme' }, /acme/giu],
  [{ find: 'Acme', caseSensitive: true }, /Acme/gu],
  [{ find: 'acme', wholeWord: true }, /(?<!\p{L})acme(?!\p{L})/giu],
  [{ find: 'acme.?', regex: true }, /acme.?/giu],
  [{ find: 'acme$', regex: true }, /acme$/gimu],
] as const

test.for(seedRange(20))(
  'exactly the chosen hits change, links keep their notes, and Undo gives back every byte (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const pick = <T>(items: readonly T[]): T => items[random.below(items.length)]
    const notebook = `Case ${seed}`
    const names = ['a', 'b', 'c', 'd'].map((letter) => `${letter}${seed} Acme x`)
    const ids: string[] = []
    for (const name of names) {
      const isTitled = random.below(2) === 0
      const rest = Array.from({ length: random.below(8) }, () => pick(lines))
      const body = [isTitled ? 'Top' : `# ${name}`, ...rest, '', `[[${pick(names)}]]`, '']
      const more = { notebook, ...(isTitled && { title: name }) }
      ids.push(await create(device, body.join(pick(['\n', '\r\n'])), more))
    }
    const all = () => Promise.all(ids.map((id) => shown(device, id)))
    const before = await all()
    const [query, pattern] = pick(searches)
    const replace = pick(['Zenith', 'Acme Corp', '', '𝒳 $'])
    const found = await preview(device, {
      ...query,
      replace,
      scope: { kind: 'notebook', notebook },
    })

    const chosen: number[] = []
    const expected = before.map(({ title, text }, at) => {
      const hits = [...(found.notes.find(({ id }) => id === ids[at])?.hits ?? [])]
      const replaced = (source: string) =>
        source.replace(pattern, (match) => {
          const hit = hits.shift()
          expect(hit?.match).toBe(match)
          if (hit.place === 'link' || random.below(3) === 0) return match
          chosen.push(hit.id)
          return replace
        })
      const own = text.startsWith('Top') ? replaced(title) : null
      const after = replaced(text)
      expect(hits).toEqual([])
      return { title: own ?? /# (.*)/.exec(after)[1].replace(/ +/g, ' '), text: after }
    })
    expect(value(await apply(device, found, chosen)).replaced).toBe(chosen.length)
    const withNewNames = (text: string) =>
      text.replace(/\[\[(.*)\]\]/, (_, name) => `[[${expected[names.indexOf(name)].title}]]`)
    expect(await all()).toMatchObject(
      expected.map(({ title, text }) => ({ title, text: withNewNames(text) })),
    )
    if (chosen.length > 0)
      expect(new Set(await undo(device, found.id))).toEqual(new Set(['undone']))
    expect(await all()).toEqual(before)
  },
)
