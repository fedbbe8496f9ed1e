/** Notes with repeated lines, from which a passage is lost and in which people change numbers. */
import type { Dice } from '../../sim/editing/dice.ts'

const blocks = [
  'The plumber comes at 9.',
  'Paint dries in 4 hours. Open both windows. Anna has 2 keys.',
  '## Monday\n- [ ] water plants\n- [ ] take 5 mg',
  '## Tuesday\n- [ ] water plants\n- [ ] run 3 miles',
  '| item | count |\n|---|---|\n| oak planks | 7 |\n| brass screws | 8 |',
  '> Rent is due on day 6',
]

/** Each edit changes another number in the lost passage. */
export function lostChores(dice: Dice) {
  const all: string[] = []
  for (const block of blocks) all.splice(dice.below(all.length + 1), 0, block)
  const kept = [...all]
  const lost = kept.splice(dice.below(all.length - 1), 2 + dice.below(all.length))
  const digits = [...lost.join().match(/\d/g)]
  const edit = () => {
    const [digit] = digits.splice(dice.below(digits.length), 1)
    const number = dice.pick([`1${digit}`, `${digit}0`])
    return (text: string) => text.replace(digit, number)
  }
  const end = dice.pick(['', '\n'])
  const textOf = (some: string[]) => ['House', ...some].join('\n\n') + end
  return { whole: textOf(all), damaged: textOf(kept), edits: [edit(), edit()] }
}
