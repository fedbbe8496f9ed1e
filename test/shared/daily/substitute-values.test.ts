import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { fillTemplate } from '../../../src-shared/daily/templates.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { cases } from '../../support/volume.ts'

const fill = (template: string, title: string) =>
  fillTemplate(template, { date: '2027-01-02', time: '14:05:09', title }).text

test.each([
  ['book: {{title}}', 'Dune: Part Two', 'book: "Dune: Part Two"'],
  ['book: {{title}} # mine', 'Dune', 'book: Dune # mine'],
  ['book: {{title}}', '007', 'book: "007"'],
  ['day: {{date}}\nyear: {{date:YYYY}}', '', 'day: 2027-01-02\nyear: 2027'],
  ['up: [[{{title}}]]', 'Dune', 'up: [[Dune]]'],
  ['up: [[{{title}}]]', 'Dune, Two', 'up: "[[Dune, Two]]"'],
  ['up: [[A]], [[B]]\nbook: {{title}}', '#1', 'up: [[A]], [[B]]\nbook: "#1"'],
])('the property %j takes the title %j', (yaml, title, filled) => {
  expect(fill(`---\n${yaml}\n---\n`, title)).toBe(`---\n${filled}\n---\n`)
})

test.each([
  ['| {{title}} |\n| - |', 'A | B', '| A \\| B |\n| - |'],
  ['[{{title}}](https://a.example/{{title}})', 'a] (b', '[a\\] (b](https://a.example/a]%20%28b)'],
  ['{{title}}\n# {{title}}', '1. Intro', '1\\. Intro\n# 1. Intro'],
  ['`{{title}}` [[{{title}}]]', '*a*', '`*a*` [[*a*]]'],
  ['`{{title}}` `b`', 'Use `ls`', '`` Use `ls` `` `b`'],
  ['```\n{{title}}\n```\nEnd', '```', '````\n```\n````\nEnd'],
  ['[[{{title}}]] [[A#{{title}}]]', 'C# | F#', '[[C F]] [[A#C F]]'],
  ['[[A|{{title}}]]', 'Plan [draft]', '[[A|Plan [draft]]]'],
  ['[[A|{{title}}]]', 'a]] b', '[[A|a)) b]]'],
  ['$\\text{ {{title}} }$', '5% of $20', '$\\text{ 5\\% of \\$20 }$'],
  ['$x = {{title}}$', 'e^{i\\pi}', '$x = e^{i\\pi}$'],
])('the text %j takes the title %j', (template, title, filled) => {
  expect(fill(template, title)).toBe(filled)
})

const pieces = [
  ...':#,[]{}"\'\\|*&!%@`->?$ ',
  ': ',
  ' #',
  'Dune',
  '1.50',
  'null',
  'true',
  '---',
  'é',
]
const titles = fc
  .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 5 })
  .map((parts) => parts.join('').trim())
  .filter((title) => title !== '')

test('any title stays that value in every style of property, and in its cell', async () => {
  const yaml = `a: {{title}}\nb: "on {{title}}"\nc: '{{title}}'\nd: [x, {{title}}]\ne:\n- {{title}}\nf:\n  g: on {{title}}\nh: |-\n  {{title}}\n`
  const template = `---\n${yaml}---\n| {{title}} | b |\n| - | - |\n| c |{{title}}|\n`
  const holds = (title: string): void => {
    const filled = fill(template, title)
    const on = `on ${title}`
    expect(parse(filled.slice(4, filled.indexOf('\n---\n')))).toEqual({
      a: title,
      b: on,
      c: title,
      d: ['x', title],
      e: [title],
      f: { g: on },
      h: title,
    })
    expect(`${parseMarkdown(filled)}`.match(/TableCell/g)).toHaveLength(4)
  }
  await fc.assert(fc.property(titles, holds), cases(300))
})

test('any title stays within its code, formula or wiki link, and code holds it exactly', async () => {
  const template =
    '`{{title}}` $x{{title}}x$ [[a{{title}}|a{{title}}]]\n\n```\n{{title}}\n```\n\nEnd'
  const nodesOf = (text: string) => `${parseMarkdown(text)}`
  const holds = (title: string): void => {
    const filled = fill(template, title)
    expect(nodesOf(filled)).toBe(nodesOf(fill(template, 'word')))
    const [, , code] = /^(`+)(?!`)(.*?)(?<!`)\1(?!`)/.exec(filled)
    expect(code.replace(/^ (.*) $/, '$1')).toBe(title)
    expect(filled.split('\n')[3]).toBe(title)
  }
  await fc.assert(fc.property(titles, holds), cases(500))
})
