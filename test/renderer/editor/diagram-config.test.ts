import mermaid from 'mermaid'
import { describe, expect, test } from 'vitest'
import { configFor } from '../../../src-renderer/editor/preview/diagram-config.ts'
import { contrast } from '../../support/contrast.ts'

describe.each(['light', 'dark'] as const)('in the %s theme', (theme) => {
  const config = configFor(theme)
  const colors = config.themeVariables
  const draw = (source: string) => mermaid.render('diagram', source, { config })

  test('twelve slices of a pie differ from each other and from the paper, and their labels are legible', async () => {
    const numbers = Array.from({ length: 12 }, (_, at) => at + 1)
    const { svg } = await draw(`pie\n${numbers.map((n) => `"Part ${n}": 1`).join('\n')}`)
    const fills = numbers.map((n) => colors[`pie${n}`])
    expect(new Set(fills).size).toBe(12)
    for (const fill of fills) {
      expect(svg).toContain(fill)
      expect(contrast(fill, colors.background)).toBeGreaterThan(1.4)
      expect(contrast(fill, colors.textColor)).toBeGreaterThan(4.5)
    }
  })

  test('the branches of a mind map have such colors', async () => {
    const { svg } = await draw('mindmap\n root((Garden))\n  Tools\n  Plants')
    for (const fill of [colors.pie2, colors.pie3]) expect(svg).toContain(fill)
  })

  test('bars and lines stand out from the paper', async () => {
    const { svg } = await draw('xychart-beta\n bar [5, 6, 9]\n line [4, 7, 8]')
    const strokes = colors.xyChart.plotColorPalette.split(',')
    for (const stroke of strokes.slice(0, 2)) expect(svg).toContain(stroke)
    for (const stroke of strokes) expect(contrast(stroke, colors.background)).toBeGreaterThan(3)
  })

  test('a Gantt chart is no wider than a note’s text, so that it is not scaled down', async () => {
    const { width } = await draw('gantt\n dateFormat YYYY-MM-DD\n Write :2027-01-01, 10d')
    expect(width).toBeLessThan(700)
  })
})
