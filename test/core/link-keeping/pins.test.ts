import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sitesIn } from '../../../src-main/core/link-keeping/anchors.ts'
import { inferred, isStale, NotePins, pinsMax } from '../../../src-main/core/link-keeping/pins.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { validateCommand } from '../../../src-shared/notes/replicated/command-check.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { noteId } from '../../features/activity/support.ts'
import { cases } from '../../support/volume.ts'

const [laptop, desktop] = ['a', 'b'].map((letter) => letter.repeat(32))

const pinsFor = (text: string, targetOf: (at: number) => string, rank = 1) =>
  sitesIn(text).map(({ mark, around }, at) => ({ mark, around, target: targetOf(at), rank }))

const withPins = (fields, device: string, pins) =>
  new NotePins(fields, device).settingsFor(pins).reduce(withField, fields)

function targetsIn(fields, text: string) {
  const sites = sitesIn(text)
  const found = new NotePins(fields, laptop).find(sites)
  return sites.map((site) => found.get(site)?.target)
}

test.for([pinsMax, pinsMax + 1])(
  'of %i pins, up to the limit are stored in valid fields',
  (count) => {
    const text = Array.from({ length: count }, (_, at) => `${at}: [[Plan]]`).join('\n')
    const pins = pinsFor(text, noteId, 999_999_999)
    const settings = new NotePins({}, laptop).settingsFor(pins)
    const header = { noteId: noteId(1), client: laptop, seq: 1, at: '2027-01-01T00:00:00.000Z' }
    for (const setting of settings)
      expect(validateCommand({ kind: 'note.set', ...header, ...setting, merge: 'last' })).toBeNull()
    expect(new NotePins(settings.reduce(withField, {}), laptop).own).toEqual(pins.slice(0, pinsMax))
  },
)

test('a later claim goes before an earlier one, and an author’s before an inferred one', () => {
  const text = 'See [[Plan]].'
  const claimed = (rank: number, words: string) => {
    const own = withPins(
      {},
      laptop,
      pinsFor(words, () => noteId(1), 2),
    )
    return withPins(
      own,
      desktop,
      pinsFor(text, () => noteId(2), rank),
    )
  }
  expect(targetsIn(claimed(3, text), text)).toEqual([noteId(2)])
  expect(targetsIn(claimed(1, text), text)).toEqual([noteId(1)])
  expect(targetsIn(claimed(inferred, 'Read [[Plan]] soon'), text)).toEqual([noteId(1)])
})

/** Invariant: the links that two devices have added each find their own pin, wherever a merge puts the lines and whatever is typed behind them. */
test('equal links of two devices find their own pins', async () => {
  const line = fc.record({
    name: fc.constantFrom('Plan', 'Trip'),
    author: fc.constantFrom(laptop, desktop),
    typedLater: fc.constantFrom('', '.', ' and more'),
    place: fc.nat(9),
  })
  const property = fc.property(fc.array(line, { minLength: 1, maxLength: 8 }), (drawn) => {
    const lines = drawn.map((each, at) => ({ ...each, at, text: `Day ${at}: [[${each.name}]]` }))
    let fields = {}
    for (const device of [laptop, desktop]) {
      const own = lines.filter(({ author }) => author === device)
      const text = own.map((each) => each.text).join('\n\n')
      fields = withPins(
        fields,
        device,
        pinsFor(text, (at) => noteId(own[at].at)),
      )
    }
    const merged = lines.toSorted((one, other) => one.place - other.place)
    const text = merged.map((each) => each.text + each.typedLater).join('\n\n')
    expect(targetsIn(fields, text)).toEqual(merged.map(({ at }) => noteId(at)))
  })
  await fc.assert(property, cases(300))
})

test.for([
  ['stays', ['See [[Plan]] soon'], false],
  ['is deleted and typed again', ['See', 'See [[Plan]]'], true],
  ['is respelled and typed back', ['See [[Work/Plan]]', 'See [[Plan]]'], true],
] as const)('the pin of a link that %s', ([, versions, expected]) => {
  const texts = ['See [[Plan]]', ...versions]
  const [pin] = pinsFor(texts[0], () => noteId(1))
  const commands = [
    { kind: 'note.create', body: texts[0] },
    { kind: 'note.set', ...new NotePins({}, laptop).settingsFor([pin])[0] },
    ...versions.map((text, at) => ({ kind: 'note.change', changes: diff(texts[at], text) })),
  ]
  const frames = commands.map((command) => ({ kind: 'step', command }))
  expect(isStale(frames, pin, '[Plan')).toBe(expected)
})
