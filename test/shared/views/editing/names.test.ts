/** Renames and templates write names into bases. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseExpression } from '../../../../src-main/logic/evaluator/expression.ts'
import { renameInViewSpec } from '../../../../src-main/logic/evaluator/renamed-names.ts'
import { fillTemplate } from '../../../../src-shared/daily/templates.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { viewSpecFencesIn } from '../../../../src-shared/markdown/view-fences.ts'
import { viewSpecFenceEdits } from '../../../../src-shared/views/editing/view-spec-texts.ts'
import { readData } from '../../../../src-shared/views/editing/yaml-data.ts'

const renamed = (name: string) => (name === 'x' ? 'y' : name)

test.each([
  ['notebook', 'file.inFolder("/@/") && "@" != file.folder && folder == "x" && file.hasTag("x")'],
  ['notebook', 'this.file.folder == \'@\' && file.inFolder("xx") && file.inFolder("x" + "x")'],
  ['tag', 'file.hasTag("#@", ["@"]) && !list(note.tags).containsAny("@", "a") && tags == "@"'],
  ['tag', 'file.tags.contains("@") && genre.contains("x") && file.inFolder("x") && "x".lower()'],
  ['note', 'link("@#h", "x") == file("@") && file.hasLink("@") && by == "[[@|x]]" && by == "x"'],
  ['note', 'if(a, [link("@")][0], "file(\'x\')") && file.hasTag("x")'],
])('a renamed %s follows where @ stands: %s', (what, expression) => {
  const base = (name: string) => {
    const text = expression.replaceAll('@', name)
    const view = { name: 'link("x")', filters: { or: [{ not: [text] }] } }
    return { filters: text, formulas: { x: text }, summaries: { x: text }, views: [view] }
  }
  expect(readData(renameInViewSpec(JSON.stringify(base('x')), what, renamed))).toEqual(base('y'))
})

test('a board’s columns follow a note, and no tag of its name', () => {
  const base = (name: string) => `views:\n  - groupOrder: ["[[${name}]]", x, ""]\n`
  expect(renameInViewSpec(base('x'), 'note', renamed)).toBe(base('y'))
  expect(renameInViewSpec(base('x'), 'tag', renamed)).toBe(base('x'))
})

test.each(['a: [', 'filters: file.hasTag("x"', 'a: &a file.hasTag("x")\nb: *a\nfilters: *a\nc: ['])(
  'what cannot be read stays: %s',
  (source) => expect(renameInViewSpec(source, 'tag', renamed)).toBe(source),
)

const names = fc
  .array(fc.constantFrom(...'a"\'\\:#{}[],-&*|>%@é😀', ': ', ' #', '```', '$&'), {
    minLength: 1,
    maxLength: 6,
  })
  .map((parts) => parts.join(''))

/** A note with a base in some container, whose filter has `name` in one of its spellings. */
const notes = fc
  .record({
    prefix: fc.constantFrom('', '> ', '  '),
    end: fc.constantFrom('\n', '\r\n'),
    filter: fc.constantFrom(
      'file.inFolder("@")',
      "file.inFolder('@')",
      '\'file.inFolder("@")\'',
      '"file.inFolder(\\"@\\")"',
      '|-\n  file.inFolder("@")',
    ),
  })
  .map(({ prefix, end, filter }) => {
    const yaml = `# Kept\nfilters: ${filter}\nviews:\n  - name: On @ # too\n`
    const fence = `\`\`\`base\n${yaml}\`\`\``.replace(/^/gm, prefix)
    return (name: string) => `Above\n\n${fence}\n\nBelow`.replaceAll('@', name).replace(/\n/g, end)
  })

function read(note: string) {
  const [{ from, to, yaml }] = viewSpecFencesIn(note)
  const { filters, views } = readData(yaml)
  const around = [note.slice(0, from), note.slice(to), yaml.match(/# (?:Kept|too)/g)]
  return { folder: parseExpression(filters).value.args[0].value, view: views[0].name, around }
}

test('[Y5] any new name reads as itself, and nothing else changes', async () => {
  await fc.assert(
    fc.property(notes, names, (note, name) => {
      const before = note('x')
      const edits = viewSpecFenceEdits(before, (yaml) =>
        renameInViewSpec(yaml, 'notebook', () => name),
      )
      expect(read(applyEdits(before, edits))).toEqual({ ...read(before), folder: name })
    }),
  )
})

test('any title in a template’s base reads as itself', async () => {
  await fc.assert(
    fc.property(notes, names, (note, title) => {
      const filled = fillTemplate(note('{{title}}'), {
        title,
        date: '2027-01-02',
        time: '14:05',
      }).text
      expect(read(filled)).toEqual({ ...read(note('x')), folder: title, view: `On ${title}` })
    }),
  )
})
