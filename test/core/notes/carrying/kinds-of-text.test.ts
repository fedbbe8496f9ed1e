/** [D11] Two edits of each kind of text meet on each path. Mapping by characters would garble them all. */
import { describe, expect, test } from 'vitest'
import { revertChange } from '../../../../src-main/features/history/revert-change.ts'
import { difference, textOf } from '../../../../src-renderer/session/difference.ts'
import { type DataKind, dataKindIn } from '../../../../src-shared/basics/data-kind.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { value } from '../../../app/support/devices.ts'
import { Authority, openView } from '../../../renderer/session/session-scene.ts'
import { adding, namesIn, pluginFile, shape, stroke } from '../../../shared/drawings/scenes.ts'
import { canvasText, card, nodeValues } from '../../../support/canvases.ts'
import { id, now, Stage } from './stage.ts'

interface Case {
  readonly base: string
  readonly first: string
  readonly second: string
  readonly dataKind?: DataKind
  /** What counts in the result. By default, all of its text. */
  readonly read?: (text: string) => unknown
  readonly result: unknown
  readonly hasConflict?: boolean
}

const fence = (yaml: string) => `Books\n\n\`\`\`base\n${yaml}\n\`\`\`\n`
const view = (yaml: string) => `views:\n  - type: table\n    name: All\n${yaml}`
const table = (...rows: string[]) =>
  ['Item | Count', '--- | ---', ...rows].map((row) => `| ${row} |\n`).join('')
const drawing = pluginFile([shape('box')])
const pills = (day: number) => `- [ ] Pills 🔁 every day 📅 2027-03-0${day}\n`
const checked = (doneDay: number) =>
  `${pills(2)}- [x] Pills 🔁 every day 📅 2027-03-01 ✅ 2027-03-0${doneDay}\n`

const kinds: Record<string, Case> = {
  'prose, in two places': {
    base: 'We meet on Monday.\n\nBring tea.\n',
    first: 'We meet on Tuesday.\n\nBring tea.\n',
    second: 'We meet on Monday.\n\nBring cake.\n',
    result: 'We meet on Tuesday.\n\nBring cake.\n',
  },
  'a line that is deleted while it is edited': {
    base: '- tea\n- figs\n- soap\n',
    first: '- tea\n- soap\n',
    second: '- tea\n- ripe figs\n- soap\n',
    result: '- tea\n- ripe figs\n- soap\n',
  },
  'a line that is edited while it is deleted': {
    base: '- tea\n- figs\n- soap\n',
    first: '- tea\n- figs, ripe\n- soap\n',
    second: '- tea\n- soap\n',
    result: '- tea\n- figs, ripe\n- soap\n',
  },
  'a table that is sorted while a row is edited': {
    base: table('tea | 1', 'soap | 2', 'figs | 3'),
    first: table('figs | 3', 'soap | 2', 'tea | 1'),
    second: table('tea | 12', 'soap | 2', 'figs | 3'),
    result: table('figs | 3', 'soap | 2', 'tea | 12'),
  },
  'a row that is edited while its table is sorted': {
    base: table('tea | 1', 'soap | 2', 'figs | 3'),
    first: table('teas | 1', 'soap | 2', 'figs | 3'),
    second: table('figs | 3', 'soap | 2', 'tea | 1'),
    result: table('figs | 3', 'soap | 2', 'teas | 1'),
  },
  'a new key of a `base` fence': {
    base: fence('a: 1'),
    first: fence('a: 1\norder:\n  - x'),
    second: fence('a: 1\norder:\n  - y'),
    read: (text) => text.split('\n').sort(),
    result: fence('a: 1\norder:\n  - x\n  - y').split('\n').sort(),
  },
  'one value of a `base` fence': {
    base: fence('limit: 10'),
    first: fence('limit: 20'),
    second: fence('limit: 50'),
    result: fence('limit: 50'),
    hasConflict: true,
  },
  'a new key of the front matter': {
    base: '---\na: 1\n---\nDune\n',
    first: '---\na: 1\nstatus: done\n---\nDune\n',
    second: '---\na: 1\nstatus: doing\n---\nDune\n',
    result: '---\na: 1\nstatus: doing\n---\nDune\n',
    hasConflict: true,
  },
  'new front matter': {
    base: 'Dune\n',
    first: '---\na: 1\n---\nDune\n',
    second: '---\nb: 2\n---\nDune\n',
    result: '---\na: 1\nb: 2\n---\nDune\n',
  },
  'a repeating task': {
    base: pills(1),
    first: checked(1),
    second: checked(2),
    result: checked(1),
  },
  'a drawing': {
    base: drawing,
    first: adding(drawing, stroke('first')),
    second: adding(drawing, stroke('second')),
    read: (text) => namesIn(text).sort(),
    result: ['box', 'first', 'second'],
  },
  'a canvas': {
    dataKind: 'canvas',
    base: canvasText([card('a', { x: 5 })]),
    first: canvasText([card('a', { x: 50 })]),
    second: canvasText([card('a', { x: 15 })]),
    read: (text) => nodeValues(text, 'x'),
    result: [15],
  },
  'a base': {
    dataKind: 'base',
    base: view(''),
    first: view('    order:\n      - x\n'),
    second: view('    order:\n      - y\n'),
    read: (text) => text.split('\n').sort(),
    result: view('    order:\n      - x\n      - y\n').split('\n').sort(),
  },
}

type Scene = Awaited<ReturnType<typeof Stage.withNote>>

/** `play` makes the edits. Then all devices meet, and must show the same text. */
function onDevices(play: (scene: Scene, edits: Case) => Promise<unknown>) {
  return async (edits: Case) => {
    const scene = await Stage.withNote(edits.base, undefined, dataKindIn(edits))
    const { stage, a, b, home } = scene
    await play(scene, edits)
    await stage.lead(a, b, home)
    const { body, conflicts } = stage.note
    expect([a, b, home].map((device) => device.textOf(id))).toEqual([body, body, body])
    return { text: body, hasConflict: conflicts.length > 0 }
  }
}

/** Each device makes its edit before it has seen the other's, although both have a leader. */
function atOnce(write: (scene: Scene, device: Scene['a'], text: string, base: string) => unknown) {
  return onDevices(async (scene, { base, first, second }) => {
    await scene.stage.lead(scene.a, scene.b)
    await write(scene, scene.a, first, base)
    await write(scene, scene.b, second, base)
  })
}

const put = async ({ writes }: Scene['a'], body: string) =>
  value(await writes.putText(id, { body, baseRev: 1 }, now))
const patch = async ({ writes }: Scene['a'], base: string, text: string) =>
  value(await writes.changeText(id, { changes: diff(base, text), baseRev: 1 }, now))
const save = async ({ writes }: Scene['a'], base: string, body: string) =>
  value(await writes.mergeText(id, { base, body }, now))

const livePaths = {
  'live on two devices': atOnce(({ stage }, device, text) => stage.write(device, () => text)),
  async 'live in two windows'({ base, first, second, dataKind }: Case) {
    const authority = new Authority(base)
    authority.dataKind = dataKind
    const views = [await openView(authority, 'a'), await openView(authority, 'b')]
    for (const [at, each] of views.entries()) {
      const changes = difference(each.state.doc, textOf([first, second][at]))
      each.dispatch(each.state.update({ changes }))
    }
    await authority.settle()
    const text = authority.text.toString()
    expect(views.map((each) => each.text)).toEqual([text, text])
    return { text, hasConflict: authority.pushes.some(({ conflict }) => conflict !== undefined) }
  },
}

const apartPaths = {
  offline: onDevices(async ({ stage, a, b }, { first, second }) => {
    await stage.write(a, () => first)
    await stage.write(b, () => second)
    await stage.lead(a)
  }),
  carried: onDevices(async ({ stage, a, b, home }, { first, second }) => {
    await stage.write(a, () => first)
    await stage.write(b, () => second)
    await stage.meet(a, home)
    await stage.meet(b, home)
  }),
  'from the mirror': onDevices(async ({ stage, home }, { base, first, second }) => {
    await stage.write(home, () => first)
    await save(home, base, second)
  }),
  'from the mirrors of two devices': atOnce((_, device, text, base) => save(device, base, text)),
}

const textPaths = {
  'a script’s text on pending typing': onDevices(async ({ stage, a }, { first, second }) => {
    await stage.write(a, () => first)
    await put(a, second)
  }),
  'a script’s text on saved typing': onDevices(async ({ stage, home }, { first, second }) => {
    await stage.write(home, () => first)
    await stage.pass(4)
    await put(home, second)
  }),
  'scripts’ texts on two devices': atOnce((_, device, text) => put(device, text)),
}

const changePaths = {
  'a script’s changes': onDevices(async ({ stage, home }, { base, first, second }) => {
    await stage.write(home, () => first)
    await patch(home, base, second)
  }),
  'scripts’ changes on two devices': atOnce((_, device, text, base) => patch(device, base, text)),
}

const paths = { ...livePaths, ...apartPaths, ...textPaths, ...changePaths }

describe.each(Object.entries(kinds))('%s', (_, edits) => {
  const { base, first, second, dataKind = null, read = (text) => text } = edits
  const { result, hasConflict = false } = edits

  test.for(Object.entries(paths))('%s', async ([, meet]) => {
    const met = await meet(edits)
    expect([read(met.text), met.hasConflict]).toEqual([result, hasConflict])
  })

  test('undo', () => {
    // The first edit is the undoing of an older change, and the second was made since.
    const undone = revertChange(first, [diff(first, base)], [diff(base, second)], false, dataKind)
    expect(read(splice(second, undone.changes))).toEqual(result)
  })
})

describe.each([
  ['replace one word', 'Monday', 'Tuesday', 'Friday', changePaths],
  ['replace one digit', '5', '6', '7', changePaths],
  ['lengthen one number', '5', '50', '15', {}],
  ['fill one gap', '', 'Tuesday', 'Friday', {}],
])('two edits that %s, not both typed,', (_, old, one, other, morePaths) => {
  const [base, first, second] = [old, one, other].map((word) => `Plan\n\nWe meet: ${word}\n`)
  const whole = { ...apartPaths, ...textPaths, ...morePaths }

  test.for(Object.entries(whole))('keep both words apart: %s', async ([, meet]) => {
    const { text } = await meet({ base, first, second, result: null })
    expect(new Set(text.match(/\w+/g))).toEqual(new Set(['Plan', 'We', 'meet', one, other]))
  })
})

test('two texts that replace one word are listed for review', async () => {
  const [base, first, second] = ['Monday', 'Tuesday', 'Friday'].map((day) => `We meet on ${day}.\n`)
  for (const meet of Object.values(textPaths))
    expect((await meet({ base, first, second, result: null })).hasConflict).toBe(true)
})

describe.each([
  ['a sentence', 'Bring 2 eggs and bread.', '\n\nAsk', ' Or\n\nAsk'],
  ['a part of a line', '2 eggs and bread', '2 eggs', '12 eggs'],
  ['a word that the link repeats', 'Food for all of us', 'Food', 'Fo-od'],
  ['a passage that ends with a link', 'Bring all of [[Shopping]]', 'all', 'nearly all'],
  ['a passage that begins with a link', '[[Shopping]] has it all', 'it all', 'it nearly all'],
  ['a section', '## Meals\n\nBring 2 eggs.\nBring bread.', '2 eggs', '12 eggs'],
])('[M8] keys that are typed into %s while it is extracted', (_, passage, from, to) => {
  const base = `# Trip\n\nLeave at 9.\n\n${passage.startsWith('2') ? 'Bring ' : ''}${passage}\n\nAsk Ann.\n`
  const extracted = base.replace(passage, '[[Food]]')

  test.for(Object.entries(livePaths))('are listed for review: %s', async ([, meet]) => {
    const typed = base.replace(from, to)
    for (const [first, second] of [
      [extracted, typed],
      [typed, extracted],
    ]) {
      const { text, hasConflict } = await meet({ base, first, second, result: null })
      expect([text, hasConflict]).toEqual([expect.stringContaining(to), true])
      expect(text).toContain('[[Food]]')
    }
  })

  test.for(Object.entries(livePaths))('need no review elsewhere: %s', async ([, meet]) => {
    const second = base.replace('at 9', 'at 19')
    expect(await meet({ base, first: extracted, second, result: null })).toEqual({
      text: extracted.replace('at 9', 'at 19'),
      hasConflict: false,
    })
  })
})

test.for([
  ['brackets around a word', 'Ask Ann, Bo or Cy.', 'Ask [[Ann]], Bo or Cy.'],
  ['renamed links', 'Ask [[Al]], Bo or [[Al]], [[Al]].', 'Ask [[Di]], Bo or [[Di]], [[Di]].'],
])('live keys beside %s need no review', async ([, base, first]) => {
  const second = base.replace('Bo', 'Bob')
  for (const meet of Object.values(livePaths))
    expect(await meet({ base, first, second, result: null })).toEqual({
      text: first.replace('Bo', 'Bob'),
      hasConflict: false,
    })
})
