/** Generated notes, and the offline edits that two people may make to one. */
import * as fc from 'fast-check'

const word = fc.constantFrom(
  ...'milk eggs tea call Ann mail rent tickets hotel lamp stove rain lake the a and to for'.split(
    ' ',
  ),
)
const words = fc.array(word, { minLength: 1, maxLength: 6 }).map((all) => all.join(' '))

const line = fc.oneof(
  { weight: 4, arbitrary: words.map((text) => `- [ ] ${text}`) },
  { weight: 3, arbitrary: words.map((text) => `- ${text}`) },
  { weight: 2, arbitrary: words.map((text) => `  - ${text}`) },
  {
    weight: 4,
    arbitrary: fc
      .array(words, { minLength: 1, maxLength: 3 })
      .map((all) => all.map((text) => `${text} here.`).join(' ')),
  },
  { weight: 1, arbitrary: words.map((text) => `## ${text}`) },
  { weight: 2, arbitrary: fc.tuple(word, word, word).map((cells) => `| ${cells.join(' | ')} |`) },
  { weight: 2, arbitrary: fc.constant('') },
  { weight: 1, arbitrary: fc.constant('```') },
)

/** One thing a person does, at a place that is a share of the text. */
type Step = (lines: readonly string[], fresh: () => string) => readonly string[]

const share = fc.double({ min: 0, max: 0.999, noNaN: true })
const positionIn = (all: readonly unknown[], at: number) => Math.floor(all.length * at)

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.tuple(share, share).map(
    ([at, within]): Step =>
      (lines, fresh) => {
        const position = positionIn(lines, at)
        const parts = (lines[position] ?? '').split(' ')
        return lines.with(position, parts.with(positionIn(parts, within), fresh()).join(' '))
      },
  ),
  fc.tuple(share, share).map(
    ([at, within]): Step =>
      (lines, fresh) => {
        const position = positionIn(lines, at)
        const parts = (lines[position] ?? '').split(' ')
        return lines.with(
          position,
          parts.toSpliced(positionIn(parts, within) + 1, 0, fresh()).join(' '),
        )
      },
  ),
  share.map(
    (at): Step =>
      (lines, fresh) =>
        lines.toSpliced(positionIn(lines, at), 0, `- ${fresh()}`),
  ),
  share.map(
    (at): Step =>
      (lines, fresh) =>
        lines.toSpliced(positionIn(lines, at), 0, `So ${fresh()} came.`),
  ),
  share.map(
    (at): Step =>
      (lines) =>
        lines.length < 2 ? lines : lines.toSpliced(positionIn(lines, at), 1),
  ),
  fc.tuple(share, share).map(
    ([at, to]): Step =>
      (lines) => {
        const [moved = ''] = lines.slice(positionIn(lines, at))
        const rest = lines.toSpliced(positionIn(lines, at), 1)
        return rest.toSpliced(positionIn(rest, to), 0, moved)
      },
  ),
  share.map(
    (at): Step =>
      (lines) => {
        const position = positionIn(lines, at)
        return lines.with(position, (lines[position] ?? '').replace('[ ]', '[x]'))
      },
  ),
  share.map(
    (at): Step =>
      (lines) => {
        const position = positionIn(lines, at)
        return lines.with(position, `# ${lines[position]}`)
      },
  ),
)

/** A text and two edits of it. Each side's new words are unique to it, so that they cannot be confused. */
export const editedOffline = fc
  .tuple(
    fc.array(line, { minLength: 1, maxLength: 12 }),
    fc.array(step, { minLength: 1, maxLength: 4 }),
    fc.array(step, { minLength: 1, maxLength: 4 }),
  )
  .map(([lines, steps, otherSteps]) => ({
    base: `${lines.join('\n')}\n`,
    one: `${edited(lines, steps, 'north').join('\n')}\n`,
    other: `${edited(lines, otherSteps, 'south').join('\n')}\n`,
  }))

function edited(lines: readonly string[], steps: readonly Step[], name: string): readonly string[] {
  let count = 0
  const fresh = () => `${name}${count++}`
  return steps.reduce((now, step) => step(now, fresh), lines)
}
