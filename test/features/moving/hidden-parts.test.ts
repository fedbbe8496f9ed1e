/** [MV4] The renderer judges what the reading view hides. */
import { expect, test } from 'vitest'
import { hiddenPartsOf } from '../../../src-main/features/moving/hidden-parts.ts'
import { renderMarkdown } from '../../../src-renderer/editor/preview/render-markdown.ts'
import { provideDom } from '../../renderer/markdown/dom.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { drawingText, words } from '../../support/drawing-samples.ts'
import { seedRange } from '../../support/volume.ts'

provideDom()

test.each([
  ['---\naliases: [Clinic]\n---\nVisit', ['properties']],
  ['---\r\nsee: "[[Clinic|there]]"\r\n---\r\nVisit %%why%%', ['properties', 'comments']],
  ['%%\nwhy\n\nnot\n%%', ['comments']],
  ['Visit <!-- why -->', ['comments']],
  ['<div>\n<!-- why -->\n</div>', ['comments']],
  ['[[Clinic|the place]]', ['link-details']],
  ['[map](https://example.com/clinic)', ['link-details']],
  ['[unused]: https://example.com/clinic', ['link-details']],
  ['![my knee](scan.png)', ['link-details']],
  ['![[Health/scan.png]]', ['link-details']],
  ['Visit[^why] ^knee\n\n[^why]: Later.', ['labels']],
  ['> [!note] Visit[^1]\n\n[^1]: Later.', []],
  ['<span title="why">Visit</span>', ['source']],
  ['<script>why</script>', ['source']],
  ['<style>\nwhy', ['source']],
  ['```mermaid\ngraph TD\n%% why\n```', ['source']],
  ['```dataview\nLIST FROM "Health"\n```', ['source']],
  ['`= [[Clinic]].phone`', ['source']],
  ['$$\nx % why\n$$', ['source']],
  ['# Visit\n\n- [x] **Call** [[Ann]] #soon https://example.com <b>List<String></b>', []],
  ['![](scan.png) ![[scan.png|300]] $x^2$ 100 %', []],
  ['`%%code%%` `=SUM(A1)`\n\n```html\n<!-- code -->\n```\n\n---\n\nname: value\n\n---', []],
])('%j hides %j', (text, parts) => {
  expect(hiddenPartsOf(null, text)).toEqual(parts)
})

test('a canvas hides what its cards do, and keys that Quire does not show', () => {
  const inCanvas = (...cards) => hiddenPartsOf('canvas', canvasText(cards))
  expect(inCanvas(card('a', { text: '  Costs $$' }), fileCard('b', 'tent.png'))).toEqual([])
  expect(inCanvas(card('a', { text: 'Camp %%why%%' }))).toEqual(['comments'])
  expect(inCanvas(fileCard('a', 'Health/scan.png'))).toEqual(['link-details'])
  expect(inCanvas(card('a', { text: 'Camp', author: 'Ann' }))).toEqual(['source'])
  for (const text of ['{"metadata":{"author":"Ann"}}', '{"nodes": ['])
    expect(hiddenPartsOf('canvas', text)).toEqual(['source'])
})

test('a base and a drawing always have a source', () => {
  expect(hiddenPartsOf('base', 'views: []')).toEqual(['source'])
  expect(hiddenPartsOf(null, drawingText([words('k3Jd8xQa', 'North')]))).toContain('source')
})

/** Each has the marker in another place. */
const places = [
  'zebra',
  '%%zebra%%',
  '%%\nzebra\n%%',
  '<!-- zebra -->',
  '<!-- zebra',
  '<? zebra ?>',
  '<!DOCTYPE zebra>',
  '<![CDATA[zebra]]>',
  '<zebra>',
  '<i title="zebra">a</i>',
  '<i zebra>a</i>',
  '[a](zebra)',
  '[](zebra)',
  '[a](a "zebra")',
  '[a][zebra]\n\n[zebra]: a',
  '[[zebra]]',
  '[[zebra|a]]',
  '[[a#zebra|a]]',
  '[[zebra/a]]',
  '![zebra](a.png)',
  '![](zebra/a.png)',
  '![](a.png#zebra)',
  '![[a.png|zebra]]',
  'a[^zebra]\n\n[^zebra]: a',
  '[^a]: zebra',
  'a^[zebra]',
  'a ^zebra',
  '```js zebra\na\n```',
  '> [!note|zebra] a\n> a',
  '> [!note]- a\n> zebra',
  '```ad-note\nicon: zebra\na\n```',
  '| a |\n|---|\n| a | zebra |',
  '---\na: zebra\n---',
  '---\n# zebra\n---',
]
const surroundings = ['', 'a ', 'a\n\n', '> ', '- ', '# ', '**a** ', '`a` ', '| a |\n|---|\n| ']

function expectReported(text: string): void {
  const { element } = renderMarkdown(text, { isImmediate: true })
  if (!/zebra/i.test(element.textContent)) expect(hiddenPartsOf(null, text), text).not.toEqual([])
}

test.each(places)('a word that the renderer leaves out is reported: %j', expectReported)

test.each(seedRange(3))('the same holds in any surroundings (seed %i)', (seed) => {
  const dice = new Dice(seed)
  for (let run = 0; run < 300; run++) {
    const before = dice.pick(surroundings) + dice.pick(surroundings)
    expectReported(before + dice.pick(places) + dice.pick(['', ' a', '\na', '\n\na']))
  }
})
