import { Change, presentableDiff } from '@codemirror/merge'

const diffLimits = { scanLimit: 2_000, timeout: 40 }
/** Only of the scripts that separate words by spaces. */
const letter = /[\w\u00c0-\u1fff]/

/** Changes that begin and end between words. The library's own do not in a long word, at a zero, or if a few letters were added. */
export function wordDiff(before: string, after: string): readonly Change[] {
  const splitsWord = (inBefore: number, inAfter: number): boolean =>
    isInWord(before, inBefore) || isInWord(after, inAfter)
  const changes = presentableDiff(before, after, diffLimits)
  const widened: Change[] = []
  changes.forEach(({ fromA, toA, fromB, toB }, index) => {
    const previous = widened.at(-1)
    const start = previous?.toA ?? 0
    const end = changes[index + 1]?.fromA ?? before.length
    let left = 0
    while (fromA - left > start && splitsWord(fromA - left, fromB - left)) left += 1
    let right = 0
    while (toA + right < end && splitsWord(toA + right, toB + right)) right += 1
    const joined = previous?.toA === fromA - left ? widened.pop() : undefined
    widened.push(
      new Change(
        joined?.fromA ?? fromA - left,
        toA + right,
        joined?.fromB ?? fromB - left,
        toB + right,
      ),
    )
  })
  return widened
}

function isInWord(text: string, at: number): boolean {
  return letter.test(text.charAt(at - 1)) && letter.test(text.charAt(at))
}
