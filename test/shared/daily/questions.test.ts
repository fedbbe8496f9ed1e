/** A template's name, its questions, and their answers. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { fillTemplate, withoutName } from '../../../src-shared/daily/templates.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { derivedTitle, plainLine } from '../../../src-shared/notes/title.ts'

const values = { date: '2027-01-14', time: '09:30', title: 'Kickoff' }
const fill = (template: string, ...given: string[]) => {
  const { questions } = fillTemplate(template, values)
  const answers = Object.fromEntries(given.map((answer, at) => [questions[at].key, answer]))
  return fillTemplate(template, { ...values, answers })
}

test.each([
  ['Meeting\n\n## Agenda\n', '## Agenda\n'],
  ['Meeting\nWith: \n', 'With: \n'],
  ['\n# Meeting #\r\n \r\n    code\r\n', '    code\r\n'],
  ['**meeting**\nText', 'Text'],
  ['Meeting\n=======\n\nText', 'Text'],
  ['---\ntype: call\n---\n\n## Meeting\n\nText', '---\ntype: call\n---\nText'],
  ['Meeting\n\n---\nNote: be brief\n---\n', '\n---\nNote: be brief\n---\n'],
  ['Meeting\n\nMeeting\n', 'Meeting\n'],
  ['Meeting', ''],
])('the name stays out of %j', (template, rest) => {
  expect(withoutName(template, 'Meeting')).toBe(rest)
})

test.each([
  '- [ ] Meeting\nText',
  '[[Meeting]]\nText',
  '#Meeting\nText',
  '> Meeting\nText',
  '![](logo.png)\nMeeting\n',
  '# {{date}}\n\nText',
  'Call with {{ask:Client}}\nText',
  '# <% tp.file.title %>\nText',
  'status:: open\nText',
  'Meeting #work\nText',
  '',
])('%j keeps its first line, although it is named after it', (template) => {
  expect(withoutName(template, derivedTitle(template))).toBe(template)
})

test('a first line with other words than the name stays', () => {
  expect(withoutName('# Meeting notes\n', 'Meeting')).toBe('# Meeting notes\n')
})

test.each(['<% tp.date.now("YYYY-MM-DD") %>', '"<% tp.file.title %>"', '{{title}}', 'On {{date}}'])(
  'a file with the title %s is listed by its name',
  (title) => {
    expect(derivedTitle(`---\ntitle: ${title}\n---\nText`, 'Templates/Call.md')).toBe('Call')
  },
)

const choices = [
  { label: 'To do', value: 'todo' },
  { label: 'Done, [x]', value: '#done' },
]

test.each([
  ['{{ask:Client}}', { label: 'Client', initial: '', choices: null }],
  ['{{ ASK: Who is it? }}', { label: 'Who is it?' }],
  ['<% tp.system.prompt() %>', { label: '', initial: '' }],
  ['<% await tp.system.prompt("Mood (1, 2)", "good", true) %>', { initial: 'good' }],
  [`<% tp.system.prompt('Name', tp.file.title); %>`, { initial: 'Kickoff' }],
  ['<% tp.system.prompt("Name", null, false, true) %>', { label: 'Name', initial: '' }],
  ['<% tp.system.suggester(["To do", "Done, [x]"], ["todo", "#done"]) %>', { choices }],
  [
    `<% tp.system.suggester([\n\t'To do', 'Done, [x]',\n], ['todo', '#done'], true, 'State') %>`,
    { label: 'State', choices },
  ],
  ['<% tp.system.suggester((item) => item, [1]) %>', { choices: [{ label: '1', value: '1' }] }],
])('%s asks', (template, question) => {
  expect(fill(template)).toMatchObject({ questions: [question], skipped: 0 })
})

test.each([
  '<%* const name = await tp.system.prompt("Name") %>',
  '<% tp.system.prompt("Name " + name) %>',
  '<% tp.system.prompt("a") + tp.system.prompt("b") %>',
  '<% tp.system.suggester((file) => file.name, ["a"]) %>',
  '<% tp.system.suggester(["a"], [app.vault]) %>',
  '<% tp.system.suggester([], []) %>',
  '<% tp.system.suggester("a", "b") %>',
  '<% tp.date.now(["YYYY"]) %>',
  '{{ask}} {{ask: }}',
])('%s asks nothing, and stays as written', (template) => {
  expect(fill(template)).toMatchObject({ text: template, questions: [] })
})

test('`ask` has one answer for a repeated question, and each prompt its own', () => {
  const goal = '<% tp.system.prompt("Goal") %>'
  const template = `{{ask:Client}}: ${goal}, ${goal}. Bill [[{{ask:Client}}]].`
  expect(fill(template).questions.map(({ label }) => label)).toEqual(['Client', 'Goal', 'Goal'])
  expect(fill(template, 'Acme', 'Plan', 'Ship').text).toBe('Acme: Plan, Ship. Bill [[Acme]].')
})

test('a question that nobody answers gets its default, or else nothing', () => {
  const template = `---\nclient: {{ask:Client}}\n---\n<% tp.system.prompt("Mood", "good") %><% tp.system.suggester(["a"], ["a"]) %>.`
  expect(fill(template).text).toBe('---\nclient: \n---\ngood.')
})

test('a number is a number, and a choice may be a tag or a link', () => {
  const pick = '<% tp.system.suggester(["a"], ["[[Acme]] #work"]) %>'
  const template = `---\nhours: {{ask:Hours}}\nzip: {{ask:Zip}}\nfor: ${pick}\n---\n${pick}`
  expect(fill(template, '1.5', '007', '[[Acme]] #work', '[[Acme]] #work').text).toBe(
    '---\nhours: 1.5\nzip: "007"\nfor: "[[Acme]] #work"\n---\n[[Acme]] #work',
  )
})

test('any answer stays text, in properties and in prose', () => {
  const piece = fc.constantFrom(
    ...['{{date}}', '{{ask:Client}}', '<% tp.file.title %>', '<%* run() %>', '$&', 'Acme', 'true'],
    ...[': ', ' #', '- ', '"', "'", '[', ']', '{', ', ', '*', '&a', '!', '|', '---', '\\', '%'],
  )
  const answers = fc
    .array(piece, { minLength: 1, maxLength: 5 })
    .map((pieces) => pieces.join('').replace(/\s+/g, ' ').trim())
  const ask = '{{ask:Client}}'
  const template = `---\na: ${ask}\nb: "${ask}"\nc: [x, ${ask}]\nd:\n  - ${ask}\n---\nFor ${ask} today`
  return fc.assert(
    fc.property(answers, (answer) => {
      const { text, questions, skipped } = fill(template, answer)
      const { content, end } = frontMatterOf(text)
      expect([questions.length, skipped]).toEqual([1, 0])
      expect(parse(text.slice(content.from, content.to))).toEqual({
        a: answer,
        b: answer,
        c: ['x', answer],
        d: [answer],
      })
      expect(plainLine(text.slice(end))).toBe(`For ${answer} today`)
    }),
    { seed: 139, numRuns: 300 },
  )
})
