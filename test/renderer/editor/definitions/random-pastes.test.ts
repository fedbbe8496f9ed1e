/** The judge reads the notes as the preview does, and knows only which source each sentence was written with. */
import { expect, test } from 'vitest'
import { footnoteKey, footnotesIn } from '../../../../src-shared/markdown/footnote-numbers.ts'
import { lazyDefinitions, linkAt } from '../../../../src-shared/markdown/link-nodes.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import { seededRandom } from '../../../support/seeded-random.ts'
import { expectedAtLeast, seedRange } from '../../../support/volume.ts'
import { type Copied, Note } from './clipboard.ts'

const citations = [
  '[^1]',
  '[^2]',
  '[^Bird]',
  '[^bird][^1]',
  '[^1-2]',
  '[^9]',
  ' [map][1]',
  ' [*old* map][1][^2]',
  ' ![atlas]',
]
const sentence = /S\d+ hovers.*?;/g

/** Each note has the same labels. Few books exist, so some definitions have the same text. `[^9]` may have none. */
function noteText(number: number, below: (bound: number) => number): string {
  const book = () => `Book ${below(3)}`
  const definitions = [
    `[^1]: ${book()}`,
    `[^2]: ${book()}, after[^1]${below(2) ? '[^bird]' : ''}`,
    `[^BIRD]: ${book()}\n\n    See [there][1] and[^2]`,
    `[^1-2]: ${book()}`,
    `[1]: https://example.org/${below(3)}`,
    `[atlas]: https://example.org/${below(3)}.png`,
    ...(below(2) ? [`[^9]: ${book()}`] : []),
  ]
  const blocks = Array.from({ length: 6 }, (_, at) => {
    const lead = ['', '', '- ', '> '][below(4)]
    return `${lead}S${number}${at} hovers${citations[below(citations.length)]};`
  })
  for (const each of definitions)
    blocks.splice(below(2) ? blocks.length : below(blocks.length), 0, each)
  const text = `Note\n\n${blocks.join('\n\n')}${['', '\n', '\n\n```\n[^1]'][below(3)]}`
  return below(4) === 0 ? text.replaceAll('\n', '\r\n') : text
}

/** Each sentence's name, with the words of what it cites, and of what that cites. */
function sourcesIn(text: string): (readonly [string, string])[] {
  const tree = parseMarkdown(text)
  const read = (from: number, to: number) => text.slice(from, to)
  const { definitions } = footnotesIn(tree, read)
  const addresses = lazyDefinitions(tree, read)
  const cited = (from: number, to: number, depth: number): string => {
    const found: string[] = []
    tree.iterate({
      from,
      to,
      enter: ({ node }) => {
        if (node.from < from || node.to > to) return
        const link = linkAt(node, read, addresses)
        if (link !== null) found.push(link.path)
        if (node.name !== 'FootnoteReference' || depth === 0) return
        const source = definitions.get(String(footnoteKey(node, read)))
        if (source === undefined) return void found.push('nothing')
        const words = read(source.from, source.to).replace(/\[[^\]]*\]|\s/g, '')
        found.push(`${words}(${cited(source.from, source.to, depth - 1)})`)
      },
    })
    return found.join()
  }
  return [...text.matchAll(sentence)].map(({ 0: words, index }) => [
    words.split(' ')[0],
    cited(index, index + words.length, 4),
  ])
}

/** Returns how many pastes had to change a label. */
function play(seed: number): number {
  const { below } = seededRandom(seed)
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]
  const notes = [1, 2, 3].map((number) => new Note(noteText(number, below)))
  const written = new Map(notes.flatMap(({ text }) => sourcesIn(text)))
  const check = ({ text }: Note): void => {
    for (const [name, source] of sourcesIn(text))
      expect(source, `${name} in ${JSON.stringify(text)}`).toBe(written.get(name))
  }
  const count = (text: string) => text.match(sentence)?.length ?? 0
  let copied: Copied | null = null
  let relabeled = 0
  for (let step = 0; step < 16; step++) {
    const note = pick(notes)
    const before = note.text
    const found = [...before.matchAll(sentence)]
    const ends = found.map((each) => each.index + each[0].length)
    if (copied !== null && below(3) > 0) {
      note.select(pick(['Note'.length, ...ends])).paste(copied, pick(['input.paste', 'input.drop']))
      expect(count(note.text)).toBe(count(before) + count(copied.text))
      if (!note.text.includes(copied.text)) relabeled++
      check(note)
      if (below(6) === 0) expect(note.undo().text).toBe(before)
    } else if (found.length > 0) {
      // Several sentences take along the definitions that stand between them.
      const first = below(found.length)
      const last = Math.min(found.length - 1, first + pick([0, 0, 1, 3]))
      note.select(found[first].index, ends[last])
      copied = below(2) ? note.cut() : note.copy()
      check(note)
    }
  }
  return relabeled
}

test('after any cuts and pastes among three notes with the same labels, each sentence has its own source', () => {
  const seeds = seedRange(60)
  const failures: string[] = []
  let relabeled = 0
  for (const seed of seeds) {
    try {
      relabeled += play(seed)
    } catch (error) {
      failures.push(`seed ${seed}: ${error.message}`)
    }
  }
  expect(failures.length, failures.slice(0, 3).join('\n')).toBe(0)
  expect(relabeled).toBeGreaterThanOrEqual(expectedAtLeast(0.5, seeds.length))
})
