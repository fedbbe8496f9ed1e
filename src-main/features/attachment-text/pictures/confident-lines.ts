/** Keeps the words that Tesseract is sure of. It sees letters in grass and gravel too, but few at a time. */

export interface Word {
  readonly text: string
  /** From 0 to 100. */
  readonly confidence: number
}

export const wordConfidenceMin = 50
/** A line needs a word of this confidence, and `sureLettersMin` letters or digits in it. An ideograph counts for one and a half. */
export const sureConfidenceMin = 80
const sureLettersMin = 3
/** The share of a line's letters that must be in kept words. */
const keptShareMin = 0.5

/** The words of each line in Tesseract's table, whose columns are level, page, block, paragraph, line, word, box, confidence and text. */
export function linesIn(table: string): Word[][] {
  const lines: Word[][] = []
  for (const row of table.split('\n')) {
    const cells = row.split('\t')
    if (cells[0] === '4') lines.push([])
    if (cells[0] === '5')
      lines.at(-1)?.push({ text: cells[11] ?? '', confidence: Number(cells[10]) })
  }
  return lines
}

export function confidentLines(lines: readonly (readonly Word[])[]): string[] {
  return lines.flatMap((words) => {
    const kept = words.filter(({ confidence }) => confidence >= wordConfidenceMin)
    const isText = hasSureWord(words) && lettersIn(kept) >= keptShareMin * lettersIn(words)
    return isText ? kept.map(({ text }) => text).join(' ') : []
  })
}

/** How well a picture was read. */
export interface Quality {
  /** All that Tesseract saw. */
  readonly letters: number
  /** Those of the sure words that are long enough to be no accident. */
  readonly sureLetters: number
}

export function qualityOf(lines: readonly (readonly Word[])[]): Quality {
  const isSure = (word: Word): boolean =>
    word.confidence >= sureConfidenceMin &&
    (lettersIn([word]) >= sureLettersMin || /\p{sc=Han}/u.test(word.text))
  const textLines = lines.filter((words) => confidentLines([words]).length > 0)
  const sureLetters = lettersIn(textLines.flat().filter(isSure))
  return { letters: lettersIn(lines.flat()), sureLetters }
}

/** A reading with so many sure letters, and with this share of them, is of a document and not of gravel. */
export const documentLettersMin = 60
export const documentShareMin = 0.2

/** Of a document it keeps doubtful words too: on a faint receipt, many of them are right. */
export function keptLines(lines: readonly (readonly Word[])[]): string[] {
  const { letters, sureLetters } = qualityOf(lines)
  if (sureLetters < Math.max(documentLettersMin, documentShareMin * letters))
    return confidentLines(lines)
  return lines
    .filter((words) => lettersIn(words) >= sureLettersMin)
    .map((words) => words.map(({ text }) => text).join(' '))
}

/** Those of `others` whose words are mostly new. The rest is a second, and worse, reading of what `known` has. */
export function linesNotAmong(known: readonly string[], others: readonly string[]): string[] {
  const text = known.join('').replaceAll(' ', '')
  return others.filter((line) => {
    const words = line.split(' ')
    return 2 * words.filter((word) => text.includes(word)).length <= words.length
  })
}

/** Tesseract cuts Chinese into single characters, so those of a line count as one word. */
function hasSureWord(words: readonly Word[]): boolean {
  const sure = words.filter(({ confidence }) => confidence >= sureConfidenceMin)
  const ideographs = new Set(sure.flatMap(({ text }) => text.match(/\p{sc=Han}/gu) ?? []))
  const longest = Math.max(1.5 * ideographs.size, ...sure.map((word) => lettersIn([word])))
  return longest >= sureLettersMin
}

function lettersIn(words: readonly Word[]): number {
  return words.reduce((sum, { text }) => sum + (text.match(/[\p{L}\p{N}]/gu)?.length ?? 0), 0)
}
