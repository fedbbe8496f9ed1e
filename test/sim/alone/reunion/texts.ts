/** What two people write in the same notes and canvases while they are apart. */
import { canvasText, card } from '../../../support/canvases.ts'
import type { Dice } from '../../editing/dice.ts'
import { drawSentence, repeatedLines } from '../story.ts'
import type { Plan } from './plan.ts'

export interface NoteTexts {
  readonly kind: 'canvas' | null
  readonly base: string
  /** For each author, the text after each round of writing. It may be that of the round before. */
  readonly rounds: readonly [readonly string[], readonly string[]]
}

/** A line, a paragraph or a card. */
interface Block {
  readonly id: number
  readonly text: string
}

type Blocks = readonly Block[]
type Edit = (blocks: Blocks) => Blocks

const manyEdits = 70
/** One word, which is cheap to merge. */
const hugeText = 'iVBORw0KGgo'.repeat(100_000)
const words = ['harbor', 'market', 'station', 'beach', 'Monday', 'Friday', 'Sunday', 'socks']
const wordPattern = new RegExp(words.join('|'), 'g')

export function drawTexts(dice: Dice, backlog: Plan['backlog']): NoteTexts[] {
  const pen = new Pen(dice)
  const formats = [
    { kind: null, render: (blocks: Blocks) => markdownOf(blocks, '\n\n') },
    { kind: null, render: (blocks: Blocks) => markdownOf(blocks, '\n') },
    { kind: 'canvas', render: canvasOf },
  ] as const
  const withBacklog = dice.below(backlog === 'huge' ? 2 : formats.length)
  return formats.map(({ kind, render }, at) => {
    const base = Array.from({ length: 2 + dice.below(5) }, () => pen.block())
    const shared = dice.chance(35) ? [pen.edit()] : []
    const write = (size: Plan['backlog']) => pen.versions(base, shared, size).map(render)
    // The second author is the one whose versions travel as parcels.
    const rounds = [write('few'), write(at === withBacklog ? backlog : 'few')] as const
    return { kind, base: render(base), rounds }
  })
}

function markdownOf(blocks: Blocks, separator: string): string {
  if (blocks.length === 0) return 'x'
  return `# Trip\n\n${blocks.map(({ text }) => text).join(separator)}\n`
}

function canvasOf(blocks: Blocks): string {
  return canvasText(blocks.map(({ id, text }) => card(`card-${id}`, { text, y: 100 * id })))
}

class Pen {
  readonly #dice: Dice
  #blocks = 0

  constructor(dice: Dice) {
    this.#dice = dice
  }

  block(): Block {
    const dice = this.#dice
    const text = dice.chance(65) ? drawSentence(dice) : dice.pick(repeatedLines)
    return { id: ++this.#blocks, text }
  }

  /** Adds, rewords or deletes a block. Both authors can make it. */
  edit(): Edit {
    const dice = this.#dice
    const place = dice.below(100)
    const word = dice.pick(words)
    const added = this.block()
    const reword: Edit = (blocks) =>
      blocks.map((block, at) =>
        at === place % blocks.length
          ? { ...block, text: reworded(block.text, place, word) }
          : block,
      )
    return dice.pick<Edit>([
      (blocks) => blocks.toSpliced(place % (blocks.length + 1), 0, added),
      reword,
      reword,
      (blocks) => (blocks.length > 1 ? blocks.toSpliced(place % blocks.length, 1) : blocks),
    ])
  }

  /** One author's versions. The `shared` edits are among them. */
  versions(base: Blocks, shared: readonly Edit[], size: Plan['backlog']): Blocks[] {
    const dice = this.#dice
    const moves = Array.from({ length: 1 + dice.below(3) }, () => this.#move())
    const insert = (move: (blocks: Blocks) => Blocks[]) =>
      moves.splice(dice.below(moves.length + 1), 0, move)
    for (const edit of shared) insert((blocks) => [edit(blocks)])
    if (size === 'huge') insert((blocks) => [[...blocks, { id: 0, text: hugeText }], blocks])
    if (size === 'many') insert((blocks) => this.#draftsBelow(blocks))
    const versions: Blocks[] = []
    for (const move of moves) versions.push(...move(versions.at(-1) ?? base))
    return versions
  }

  /** An edit, or a few that belong together. */
  #move(): (blocks: Blocks) => Blocks[] {
    const dice = this.#dice
    const edit = this.edit()
    const from = dice.below(100)
    const to = dice.below(100)
    const cutAndPaste = (blocks: Blocks, between: Edit) => {
      const at = from % blocks.length
      const rest = blocks.toSpliced(at, 1)
      const edited = between(rest)
      return [rest, edited, edited.toSpliced(to % (edited.length + 1), 0, blocks[at])]
    }
    return dice.pick<(blocks: Blocks) => Blocks[]>([
      (blocks) => [edit(blocks)],
      (blocks) => [edit(blocks)],
      // A change and a slip that are taken back, and a cut that is pasted where it was.
      (blocks) => [edit(blocks), blocks],
      (blocks) => [[], blocks],
      (blocks) => [blocks.slice(0, from % blocks.length), blocks],
      (blocks) => cutAndPaste(blocks, (rest) => rest),
      (blocks) => cutAndPaste(blocks, edit),
    ])
  }

  /** A last block is written again and again, and now and then the rest is gone for a moment. */
  #draftsBelow(blocks: Blocks): Blocks[] {
    const { id } = this.block()
    return Array.from({ length: manyEdits }, (_, at) => {
      const draft = { id, text: `Draft ${at}: ${drawSentence(this.#dice)}` }
      return at % 4 === 0 ? [draft] : [...blocks, draft]
    })
  }
}

function reworded(text: string, place: number, word: string): string {
  const found = text.match(wordPattern)
  return found === null ? `${text} ${word}` : text.replace(found[place % found.length], word)
}
