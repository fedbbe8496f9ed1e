/** An installed font that the user has named for the text of notes. */

const measuredSize = 100

export function applyNamedFont(name: string): void {
  const { style } = document.documentElement
  const fallback = getComputedStyle(document.documentElement).getPropertyValue('--face-serif')
  const families = `${familiesOf(name)}, ${fallback}`
  style.setProperty('--face-named', families)
  style.setProperty('--space-named', `${widthOf(' ', families) / measuredSize}em`)
}

/** A browser does not list its fonts. A missing one shows in that the text is as wide as in each fallback. */
export function isInstalled(name: string): boolean {
  const sample = 'mmmwwwlli 019 永あ'
  return ['monospace', 'serif'].some(
    (fallback) => widthOf(sample, `${familiesOf(name)}, ${fallback}`) !== widthOf(sample, fallback),
  )
}

/** People write a name with or without quotes, or several with commas. CSS needs quotes around one such as `Migu 1M`. */
function familiesOf(name: string): string {
  return name
    .split(',')
    .map((family) => `"${CSS.escape(family.trim().replace(/^["'“„](.*)["'”“]$/, '$1'))}"`)
    .join(', ')
}

function widthOf(text: string, families: string): number {
  const context = document.createElement('canvas').getContext('2d')
  if (context === null) return 0
  context.font = `${measuredSize}px ${families}`
  return context.measureText(text).width
}
