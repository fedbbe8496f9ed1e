import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { remerge } from '../../../src-main/features/history/remerge.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { viewSpecsLengthMax } from '../../../src-shared/merging/structures/by-structure.ts'
import {
  fenceLengthMax,
  mergedDepthMax,
  mergeViewSpec,
} from '../../../src-shared/merging/view-specs/merge-view-spec.ts'
import { cases } from '../../support/volume.ts'

const fence = (yaml: string) => `\`\`\`base\n${yaml}\n\`\`\``
const layouts: Record<string, (yaml: string) => string> = {
  plain: (yaml) => `# Books\n\n${fence(yaml)}\n\nMore text.\n`,
  alone: fence,
  tildes: (yaml) => `Books:\n~~~~ base\n${yaml}\n~~~~\nMore text.\n`,
  crlf: (yaml) => `---\na: 1\n---\n${fence(yaml)}\n`.replaceAll('\n', '\r\n'),
  quote: (yaml) => `> [!note] Books\n${fence(yaml).replace(/^/gm, '> ').replace(/ $/gm, '')}\n`,
  list: (yaml) => `- one\n  - two\n${fence(yaml).replace(/^(?=.)/gm, '    ')}\n- three\n`,
  item: (yaml) => `1. ${fence(yaml).replace(/\n(?=.)/g, '\n   ')}\n2. two\n`,
}
const view = (more: string, name = 'All') =>
  `views:\n  - type: table\n    name: ${name}${more.replaceAll('\n', '\n    ')}`
const sort = (property: string, direction = 'ASC') =>
  `\n  - property: ${property}\n    direction: ${direction}`
const cards = '\n  - type: cards\n    name: Covers'

/** Title, base, committed, ours, result. */
const clean: readonly (readonly [string, string, string, string, string])[] = [
  [
    'a column and a sort',
    view('\norder:\n  - a'),
    view('\norder:\n  - a\n  - b'),
    view(`\norder:\n  - a\nsort:${sort('a')}`),
    view(`\norder:\n  - a\n  - b\nsort:${sort('a')}`),
  ],
  [
    'two columns',
    view('\norder: [a] # shown'),
    view('\norder: [a, b] # shown'),
    view('\norder: [c, a] # shown'),
    view('\norder: [c, a, b] # shown'),
  ],
  [
    'a list that one side restyled',
    'order: [a, b]',
    'order:\n- a\n- b\n- "c, d"',
    'order: [b]',
    'order:\n- b\n- "c, d"',
  ],
  [
    'an item that does not fit between brackets',
    'order:\n  - a',
    'order: [a, b]',
    'order:\n  - a\n  - c, d',
    'order:\n  - a\n  - b\n  - c, d',
  ],
  [
    'a list that both emptied',
    'order:\n  - a\n  - b',
    'order:\n  - a',
    'order:\n  - b',
    'order: []',
  ],
  [
    'two first sorts',
    view(''),
    view(`\nsort:${sort('a')}`),
    view(`\nsort:${sort('b', 'DESC')}`),
    view(`\nsort:${sort('a')}${sort('b', 'DESC')}`),
  ],
  [
    'two first groups of filters',
    'a: 1',
    'filters:\n  and:\n    - x\na: 1',
    'a: 1\nfilters:\n  and:\n    - y',
    'filters:\n  and:\n    - x\n    - y\na: 1',
  ],
  [
    'two first expressions',
    '',
    'filters: x > 1',
    'filters: y',
    'filters:\n  and:\n    - x > 1\n    - y',
  ],
  [
    'first groups of two kinds',
    'a: 1',
    'a: 1\nfilters:\n  and:\n    - x',
    'a: 1\nfilters:\n  or:\n    - y\n    - z',
    'a: 1\nfilters:\n  and:\n    - x\n    - or:\n        - y\n        - z',
  ],
  [
    'an expression that one side grouped',
    'filters: x > 1',
    'filters:\n  and:\n    - x > 1\n    - y',
    'filters: x > 2',
    'filters:\n  and:\n    - x > 2\n    - y',
  ],
  [
    'a group of another kind',
    'filters:\n  and:\n    - x',
    'filters:\n  or:\n    - x',
    'filters:\n  and:\n    - x\n    - y',
    'filters:\n  or:\n    - x\n    - y',
  ],
  [
    'the last filter removed and another added',
    'a: 1\nfilters:\n  and:\n    - x',
    'a: 1',
    'a: 1\nfilters:\n  and:\n    - x\n    - y',
    'a: 1\nfilters:\n  and:\n    - y',
  ],
  [
    'a renamed view',
    view('') + cards,
    view('', 'Read') + cards,
    view('\nlimit: 5') + cards,
    view('\nlimit: 5', 'Read') + cards,
  ],
  [
    'a new first view',
    view(''),
    view('').replace('views:', `views:${cards}`),
    view('\nlimit: 5'),
    view('\nlimit: 5').replace('views:', `views:${cards}`),
  ],
  [
    'an edited view that was deleted',
    view('') + cards,
    view(''),
    `${view('') + cards}\n    limit: 5`,
    `${view('') + cards}\n    limit: 5`,
  ],
  [
    'widths',
    view(''),
    view('\ncolumnSize:\n  note.a: 90'),
    view('\ncolumnSize:\n  note.b: 200'),
    view('\ncolumnSize:\n  note.a: 90\n  note.b: 200'),
  ],
  [
    'a mapping in braces',
    'groupBy: { property: a, direction: ASC }',
    'groupBy: { property: b, direction: ASC }',
    'groupBy: { property: a, direction: DESC }',
    'groupBy: { property: b, direction: DESC }',
  ],
  [
    'new indentation',
    'views:\n- name: A\n  limit: 1',
    'views:\n  - name: A\n    limit: 2',
    'views:\n- name: A\n  limit: 1\n- name: B',
    'views:\n  - name: A\n    limit: 2\n  - name: B',
  ],
  [
    'comments and quotes',
    "# top\na: 'x'\n\n# why\nb: |\n  one\n  # two\nc: 1",
    '# top\na: "x"\n\n# why not\nb: |\n  one\n  # two\nc: 2',
    "# top\na: 'y'\n\n# why\nb: |\n  one\n  # three\nc: 1",
    "# top\na: 'y'\n\n# why not\nb: |\n  one\n  # three\nc: 2",
  ],
]

describe.each(Object.entries(layouts))('in the layout %s', (_, layout) => {
  test.each(clean)('both edits are kept: %s', (_, base, committed, ours, result) => {
    const merged = merge(layout(base), layout(committed), layout(ours))
    expect({
      ...merged,
      text: base === '' ? merged.text.replace(/\n[> ]*\r?\n(?=[> ]*filters)/, '\n') : merged.text,
    }).toEqual({ text: layout(result), conflicts: [] })
  })

  test('one setting with two values is a conflict of that line, and the other edits hold', () => {
    const texts = ['\nlimit: 1', '\nlimit: 2\norder: [a]', '\nlimit: 3'].map((each) =>
      layout(view(each)),
    ) as [string, string, string]
    const { text, conflicts } = merge(...texts)
    expect(text).toBe(layout(view('\nlimit: 3\norder: [a]')))
    const quoted = conflicts.map(({ base, committed, ours, merged }) =>
      [base, committed, ours, merged].map(({ from, to }, at) =>
        (texts[at] ?? text).slice(from, to),
      ),
    )
    expect(quoted).toEqual([['limit: 1', 'limit: 2', 'limit: 3', 'limit: 3']])
  })
})

test.each([
  [
    'one filter',
    'filters:\n  and:\n    - status == "a"',
    'filters:\n  and:\n    - status == "b"',
    'filters:\n  and:\n    - status == "c"',
  ],
  ['one sort', `sort:${sort('a')}`, `sort:${sort('b')}`, `sort:${sort('c')}`],
  ['the kind of a group', 'filters:\n  and: [x]', 'filters:\n  or: [x]', 'filters:\n  not: [x]'],
  ['the name of a view', view(''), view('', 'B'), view('', 'C')],
  ['the type of a value', 'a: 1', 'a: [1, 2]', 'a:\n  b: 1'],
])('two changes of %s are a conflict, and the later wins', (_, base, committed, ours) => {
  expect(merge(fence(base), fence(committed), fence(ours))).toMatchObject({
    text: fence(ours),
    conflicts: [{}],
  })
})

test('a view renamed to the name of a new one is a conflict, and both stay', () => {
  const { text, conflicts } = merge(
    fence(view('')),
    fence(view('', 'Covers')),
    fence(view('') + cards),
  )
  expect([text, conflicts.length]).toEqual([fence(view('', 'Covers') + cards), 1])
})

test('each of two fences merges with its own versions, also after a move', () => {
  const [books, films] = ['Books', 'Films'].map(
    (name) => (more: string) => `## ${name}\n\n${fence(view(`\norder:\n  - a${more}`, name))}\n\n`,
  )
  const merged = merge(
    books!('') + films!(''),
    films!('\n  - b') + books!('\nlimit: 1'),
    books!('\n  - c') + films!('\n  - d'),
  )
  expect(merged).toEqual({
    text: films!('\n  - b\n  - d') + books!('\n  - c\nlimit: 1'),
    conflicts: [],
  })
})

test('two new fences in one place stay whole', () => {
  const one = fence(view('\norder: [a]'))
  const other = fence(view('\norder: [b]'))
  const { text } = merge('Text\n', `Text\n\n${one}\n`, `Text\n\n${other}\n`)
  expect(text.replaceAll('\n\n', '\n')).toBe(`Text\n${one}\n${other}\n`)
})

test.each(['a: [1', 'a: 1\na: 2', 'a: &x 1\nc: *x', '- a', `a: ${'['.repeat(5000)}`])(
  'a fence with %#, which is no plain mapping, merges like other code',
  (broken) => {
    const texts = ['b: 1', 'b: 2', `${broken}\nb: 3`].map(fence) as [string, string, string]
    const asCode = merge(...(texts.map((text) => text.replace('base', 'yaml')) as typeof texts))
    expect(merge(...texts).text).toBe(asCode.text.replace('yaml', 'base'))
  },
)

describe('limits', () => {
  const padded = (length: number, value: number, name = 'a') => {
    const short = fence(`${name}: ${value}\nz: `)
    return fence(`${name}: ${value}\nz: ${name.repeat(length - short.length)}`)
  }
  const three = <T>(make: (value: number) => T) => [make(1), make(2), make(3)] as const

  test('a fence merges by key up to fenceLengthMax', () => {
    const merged = (length: number) =>
      mergeViewSpec(three((value) => padded(length, value).split('\n')))
    expect(merged(fenceLengthMax)).not.toBeNull()
    expect(merged(fenceLengthMax + 1)).toBeNull()
  })

  test('the fences of a note merge by key up to viewSpecsLengthMax', () => {
    const merged = (extra: number) => {
      const note = (value: number) =>
        ['a', 'b', 'c', 'd']
          .map(
            (name) =>
              `# ${name}\n${padded(viewSpecsLengthMax / 4 + (name === 'd' ? extra : 0), value, name)}\n`,
          )
          .join('')
      return merge(...three(note)).text
    }
    expect(merged(0)).not.toContain('d: 2')
    expect(merged(1)).toContain('d: 2')
  })

  test('collections merge down to mergedDepthMax', () => {
    const nested = (depth: number, value: object) =>
      fence(
        stringify(Array.from({ length: depth }).reduce((inner) => ({ k: inner }), value)).trimEnd(),
      )
    const conflicts = (depth: number) =>
      merge(nested(depth, { a: 1 }), nested(depth, { a: 2 }), nested(depth, { a: 1, b: 1 }))
        .conflicts.length
    expect([conflicts(mergedDepthMax), conflicts(mergedDepthMax + 1)]).toEqual([0, 1])
  })
})

interface View {
  type: string
  name: string
  order: string[]
  filters?: { and: string[] }
  sort?: object[]
  columnSize?: object
}

describe('generated edits', () => {
  const start = () => ({
    formulas: { age: 'now() - born' } as Record<string, string>,
    views: [
      { type: 'table', name: 'All', order: ['file.name', 'x0', 'x1'] },
      { type: 'table', name: 'Read', filters: { and: ['read'] }, order: ['file.name', 'x0', 'x1'] },
    ] as View[],
  })
  /** `own` is a word that only one side uses. `side` picks what only that side may change. */
  const edits: Record<
    string,
    (view: View, own: string, side: number, base: ReturnType<typeof start>) => void
  > = {
    addColumn: (view, own) => view.order.push(own),
    addFirstColumn: (view, own) => view.order.unshift(own),
    removeColumn: (view, _, side) =>
      Object.assign(view, { order: view.order.filter((each) => each !== `x${side}`) }),
    filter: (view, own) =>
      Object.assign(view, {
        filters: { and: [...(view.filters?.and ?? []), `${own}.contains("a, b")`] },
      }),
    sort: (view, own) =>
      Object.assign(view, { sort: [...(view.sort ?? []), { property: own, direction: 'ASC' }] }),
    width: (view, own) => Object.assign(view, { columnSize: { ...view.columnSize, [own]: 100 } }),
    formula: (_, own, __, base) => Object.assign(base.formulas, { [own]: 'a +\nb' }),
    addView: (_, own, __, base) => base.views.push({ type: 'cards', name: own, order: [] }),
    renameOrLimit: (view, own, side) =>
      Object.assign(view, side === 0 ? { name: own } : { limit: 7 }),
  }
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(edits)), fc.nat(1)), {
    minLength: 1,
    maxLength: 4,
  })
  const style = fc.constantFrom(
    {},
    {},
    { indentSeq: false },
    { indent: 4 },
    { defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' },
  ) as fc.Arbitrary<object>
  const layout = fc.constantFrom(layouts.plain!, layouts.crlf!, layouts.quote!)
  const kept = "# mine\nplugin:   { keep: 'this' }  # too\n"
  const written = (data: object, options: object) => kept + stringify(data, options).trimEnd()
  const applied = (data: ReturnType<typeof start>, all: [string, number][], side: number) => {
    for (const [at, [name, view]] of all.entries())
      edits[name]!(data.views[view], `s${side}n${at}`, side, data)
    return data
  }
  const read = (text: string) => parse(/```base\r?\n(.*)```/s.exec(text.replace(/^> ?/gm, ''))![1]!)
  const unordered = (data: unknown): unknown =>
    Array.isArray(data)
      ? data.map((each) => JSON.stringify(unordered(each))).sort()
      : typeof data === 'object'
        ? Object.entries(data!)
            .map(([key, value]) => [key, unordered(value)])
            .sort()
        : data

  test('different edits all hold without a conflict, and other lines keep their bytes', async () => {
    const property = fc.property(
      steps,
      steps,
      style,
      style,
      layout,
      (one, other, first, second, layout) => {
        const { text, conflicts } = merge(
          layout(written(start(), {})),
          layout(written(applied(start(), one, 0), first)),
          layout(written(applied(start(), other, 1), second)),
        )
        const both = applied(applied(start(), one, 0), other, 1)
        expect(unordered(read(text))).toEqual(unordered({ plugin: { keep: 'this' }, ...both }))
        expect(conflicts).toEqual([])
        expect(text).toContain("plugin:   { keep: 'this' }  # too")
      },
    )
    await fc.assert(property, cases(120, 51))
  })

  test('any three mappings give valid YAML, also after either choice in a review', async () => {
    const key = fc.constantFrom('a', 'name', 'filters', 'and', 'or', 'views', 'sort')
    const { map } = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom(1, 'x', 'x, y', 'a\nb', null),
        tie('map'),
        fc.array(tie('value'), { maxLength: 3 }),
      ),
      map: fc.dictionary(key, tie('value'), { minKeys: 1, maxKeys: 3 }),
    }))
    const version = fc
      .tuple(map, style)
      .map(([data, options]) =>
        fence(stringify(data, { ...options, aliasDuplicateObjects: false }).trimEnd()),
      )
    const property = fc.property(fc.tuple(version, version, version), (texts) => {
      const { text } = merge(...texts)
      expect(text.match(/```/g)).toHaveLength(2)
      read(text)
      const { conflicts } = remerge(texts[0], texts[1], diff(texts[0], texts[2]), text, [])
      for (const { slot, result } of conflicts.flatMap((each) => Object.values(each.placements)))
        read(applyEdits(text, [{ ...slot, insert: result }]))
    })
    await fc.assert(property, cases(200, 51))
  })
})
