import type { SampleNote } from './test-device.ts'

const book = (title: string, properties: string): SampleNote => ({
  title,
  body: `---\ntags: [book]\n${properties}\n---\n`,
  age: 60,
})

/** Books with a property of each type, and an author. */
export const library: readonly SampleNote[] = [
  { title: 'Ursula Le Guin', body: 'Wrote about anarchists and wizards.', age: 60 },
  book(
    'Dune',
    'author: "[[Frank Herbert]]"\nyear: 1965\nstatus: Reading\ngenres: [Science fiction, Ecology]\nowned: true\nstarted: 2024-03-09\ncover: "#c98a4b"',
  ),
  book(
    'Earthsea',
    'author: "[[Ursula Le Guin]]"\nyear: 1968 # first edition\nstatus: Finished\ngenres:\n  - Fantasy\nowned: false\nstarted: 2023-11-20\ncover: "#3f7f8c"',
  ),
  book(
    'Middlemarch',
    'author: George Eliot\nyear: 1871\nstatus: Planned\ncover: https://example.org/m.png',
  ),
  book(
    'The Dispossessed',
    'author: "[[Ursula Le Guin]]"\nyear: 1974\nstatus: Finished\ngenres: [Science fiction, Utopia]\nowned: true\ncover: "#7b5ea7"',
  ),
  book('三体', 'author: 刘慈欣\nyear: 2008\ngenres: [Science fiction]'),
]

/** A note that shows the books. `view` holds the keys of its one view, a line each; `base` those beside `views`. */
export function shelf(view: readonly string[], base = ''): string {
  const keys = ['name: Books', ...view].join('\n    ')
  return `Books\n\n\`\`\`base\nfilters: file.hasTag("book")\n${base}views:\n  - ${keys}\n\`\`\`\n\nThe end.`
}
