/** The judge of [M7] for one repeating task. It knows the invariant and its exemptions, and nothing of the rules. */

/** A date counts with its sign, so that a done date does not stand in for a due date. */
const wordsIn = (text: string): string[] => text.match(/(?:[🛫⏳📅✅💤] )?[\w:-]+/gu) ?? []

const linesOf = (text: string): string[] => text.split(/\r?\n/)
const occurrenceOf = (line: string) => /\[x\].*?(📅 \S+)/u.exec(line)?.[1]

/**
 * The first word, number or date that a device has added to the task, and that `result` lacks. `histories` has each device's versions
 * of the task that the others get to see. What two devices add counts once, so either can take it out again. So does a check, whatever its done dates.
 */
export function lostFromTask(
  base: string,
  histories: readonly (readonly string[])[],
  result: string,
): string | undefined {
  const versions = histories.map((history) => history.at(-1))
  const withdrawn = histories.flatMap((history, at) =>
    history.flatMap(wordsIn).filter((word) => !wordsIn(versions[at]).includes(word)),
  )
  const known = new Set([...wordsIn(base), ...wordsIn(result), ...withdrawn])
  const added = versions.flatMap((version, at) => {
    const others = [base, ...histories.toSpliced(at, 1).flat()].flatMap(linesOf)
    return linesOf(version).flatMap((line) => {
      const occurrence = occurrenceOf(line)
      if (occurrence && others.map(occurrenceOf).includes(occurrence))
        return wordsIn(line.replace(/✅ \S+/u, ''))
      const isFloating = /\[ \].*(?:when done|🏁 delete)/u.test(line)
      return wordsIn(isFloating ? line.replace(/[🛫⏳📅] \S+|💤 \S+ \S+/gu, '') : line)
    })
  })
  return added.find((word) => !known.has(word))
}
