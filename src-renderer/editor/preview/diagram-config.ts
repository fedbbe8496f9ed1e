/** Mermaid's settings for each of the window's themes. A diagram is a picture, so it cannot use the window's CSS properties. */

export type Theme = 'light' | 'dark'

/** In CSS pixels: about the width of a note's text. Mermaid's own is twice that, so its labels would shrink to half their size. */
const ganttWidth = 640

/**
 * `fills` are Mermaid's twelve colors for the slices of a pie and the branches of a mind map or a timeline, behind a label in `ink`.
 * `strokes` are for bars and lines, which have no label.
 */
const palettes = {
  light: {
    paper: '#fffefb',
    fill: '#e2eee8',
    edge: '#276a58',
    ink: '#23211d',
    line: '#625d53',
    group: '#f5f2ec',
    fills: [
      '#8fcdb6',
      '#f0bd70',
      '#9dbbe8',
      '#eba39a',
      '#c7b0e3',
      '#cfd27c',
      '#8bd0de',
      '#cdbba4',
      '#eba9cf',
      '#a5d68f',
      '#b4b8c2',
      '#ecd95f',
    ],
    strokes: ['#3f9179', '#8a3d0c', '#3f68ad', '#b5483c', '#7c58ab', '#6f7418'],
  },
  dark: {
    paper: '#1c1b19',
    fill: '#21322c',
    edge: '#7cc3ab',
    ink: '#ebe7df',
    line: '#a09a8d',
    group: '#24231f',
    fills: [
      '#2b6f5b',
      '#875a17',
      '#3c5f9c',
      '#9a443b',
      '#6f4f99',
      '#62661b',
      '#216c7c',
      '#6f6150',
      '#934172',
      '#3f7029',
      '#565b69',
      '#4b48ad',
    ],
    strokes: ['#3f9179', '#f5c880', '#8fb1e8', '#eb968c', '#bfa3e3', '#c5c96a'],
  },
}

export function configFor(theme: Theme): object {
  const { paper, fill, edge, ink, line, group, fills, strokes } = palettes[theme]
  // Left to itself, Mermaid derives these from `fill`, and they come out close to the paper.
  const series = fills.flatMap((color, at) => [
    [`pie${at + 1}`, color],
    [`cScale${at}`, color],
    [`cScaleLabel${at}`, ink],
  ])
  const themeVariables = {
    darkMode: theme === 'dark',
    background: paper,
    primaryColor: fill,
    primaryBorderColor: edge,
    primaryTextColor: ink,
    textColor: ink,
    lineColor: line,
    edgeLabelBackground: paper,
    clusterBkg: group,
    clusterBorder: line,
    ...Object.fromEntries(series),
    pieOpacity: 1,
    pieStrokeColor: paper,
    pieOuterStrokeColor: paper,
    xyChart: { plotColorPalette: strokes.join(',') },
  }
  return {
    theme: 'base',
    securityLevel: 'strict',
    themeVariables,
    gantt: { useWidth: ganttWidth },
  }
}
