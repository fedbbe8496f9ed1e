import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { contrast } from '../../support/contrast.ts'

type Colors = Readonly<Record<string, string>>

const css = ['tokens', 'accents']
  .map((name) => new URL(`../../../src-renderer/styles/${name}.css`, import.meta.url))
  .map((url) => readFileSync(url, 'utf8'))
  .join('\n')

/** The colors that the first rule with this selector sets. */
function colorsOf(selector: string): Colors {
  const at = css.indexOf(selector)
  expect(at, selector).toBeGreaterThan(-1)
  const rule = css.slice(at, css.indexOf('}', at))
  return Object.fromEntries([...rule.matchAll(/--([\w-]+): (#\w{6});/g)].map((m) => m.slice(1)))
}

const themes = { light: ':root', dark: ':root[data-theme="dark"]' }
const surfaces = ['list', 'side', 'raised', 'hover', 'press', 'selected', 'code']
const grounds = ['paper', 'accent-wash', ...surfaces.map((name) => `surface-${name}`)]
const pairs: readonly (readonly [inks: string[], grounds: string[], least: number])[] = [
  [['accent', 'accent-ink', 'ink', 'ink-soft', 'ink-faint'], grounds, 4.5],
  [['wait', 'danger'], ['surface-selected'], 4.5],
  [['on-accent'], ['accent', 'accent-ink'], 4.5],
  [['ink', 'accent-ink'], ['selection'], 4.5],
  [['focus'], grounds, 3],
]

test('contrast runs from 1 to 21', () => {
  expect(contrast('#000000', '#ffffff')).toBeCloseTo(21)
  expect(contrast('#767676', '#ffffff')).toBeCloseTo(4.54)
  expect(contrast('#276a58', '#276a58')).toBe(1)
})

for (const [theme, root] of Object.entries(themes)) {
  test.each(['green', 'blue', 'purple', 'pink', 'graphite'])(
    `the %s accent has AA contrast in the ${theme} theme`,
    (accent) => {
      const own = accent === 'green' ? {} : colorsOf(`${root}[data-accent="${accent}"]`)
      const colors = { ...colorsOf(`${root} {`), ...own }
      for (const [inks, behind, least] of pairs)
        for (const ink of inks)
          for (const ground of behind)
            expect
              .soft(contrast(colors[ink], colors[ground]), `${ink} on ${ground}`)
              .toBeGreaterThanOrEqual(least)
    },
  )
}

test('the green tile in Settings has the default accent', () => {
  expect(colorsOf('\n.choice-green').accent).toBe(colorsOf(':root {').accent)
  expect(colorsOf('"dark"] .choice-green').accent).toBe(colorsOf(`${themes.dark} {`).accent)
})
