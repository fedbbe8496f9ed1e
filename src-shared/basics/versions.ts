/** Compares numbers, so 0.10.0 is later than 0.8.0. A part that is missing or is no number counts as 0. */
export function isOlderVersion(version: string, than: string): boolean {
  const numbers = numbersOf(version)
  const differences = numbersOf(than).map((number, at) => (numbers[at] ?? 0) - number)
  return (differences.find((difference) => difference !== 0) ?? 0) < 0
}

function numbersOf(version: string): readonly number[] {
  return version.split('.').map((part) => Number.parseInt(part, 10) || 0)
}
