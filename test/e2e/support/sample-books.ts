/** A few notes with properties, and a base over them. */
import type { SampleNote } from './test-device.ts'

export const books: readonly SampleNote[] = [
  ['Dune', 'Frank Herbert', 1965, 'read'],
  ['Solaris', 'Stanisław Lem', 1961, 'reading'],
  ['The Dispossessed', 'Ursula K. Le Guin', 1974, 'read'],
  ['Piranesi', 'Susanna Clarke', 2020, 'wanted'],
].map(([title, author, year, status]) => ({
  body: `---\nauthor: ${author}\nyear: ${year}\nstatus: ${status}\ntags: [book]\n---\n# ${title}\n`,
  age: 60,
}))

export const booksBase = `# My shelf
filters:
  and:
    - file.hasTag("book")
plugin: kept
views:
  - type: table
    name: All
    order:
      - file.name
      - author
      - year
  - type: table
    name: Read
    filters:
      and:
        - status == "read"
        - or:
            - year > 1950
            - author.lower().contains("le")
    order:
      - file.name
      - year
    sort:
      - column: year
        direction: DESC
`

/** `prefix` stands before each line. */
export function fenced(yaml: string, prefix = ''): string {
  return `\`\`\`base\n${yaml.trimEnd()}\n\`\`\``.replace(/^/gm, prefix)
}
