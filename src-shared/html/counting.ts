/** The numbers of lists in letters. Each takes a whole number from 1. */

const romanDigits = Object.entries({
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
})

/** A larger number is written in digits, as browsers do. */
const romanMax = 3999

export const latinLetters = 'abcdefghijklmnopqrstuvwxyz'

export function roman(number: number): string {
  if (number > romanMax) return String(number)
  const [letters, value] = romanDigits.find(([, each]) => each <= number) ?? ['', 0]
  return value === 0 ? '' : letters + roman(number - value)
}

/** As browsers count: z, aa, ab. */
export function alphabetic(number: number, letters = latinLetters): string {
  if (number === 0) return ''
  const higher = alphabetic(Math.floor((number - 1) / letters.length), letters)
  return higher + letters.charAt((number - 1) % letters.length)
}
