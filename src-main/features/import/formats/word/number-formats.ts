/** The ways in which Word writes the number of a paragraph (ECMA-376 Part 1, §17.18.59). */
import { latinLetters, roman } from '../../../../../src-shared/html/counting.ts'

/** Takes a number from 1. Null if it cannot write that number, or not in that language. */
type Format = (number: number, language: string) => string | null

/** Word starts again at one letter after so many. */
const repeatsMax = 30

/** z, aa, bb */
function repeating(letters: string): Format {
  return (number) => {
    const repeats = (Math.floor((number - 1) / letters.length) % repeatsMax) + 1
    return letters.charAt((number - 1) % letters.length).repeat(repeats)
  }
}

function cycling(letters: string): Format {
  return (number) => letters.charAt((number - 1) % letters.length)
}

/** Beyond its signs, Word counts on in digits. */
function listed(signs: string): Format {
  return (number) => signs[number - 1] ?? String(number)
}

function inDigits(digits: string): Format {
  return (number) => String(number).replace(/\d/g, (digit) => digits.charAt(Number(digit)))
}

function upper(format: Format): Format {
  return (number, language) => format(number, language)?.toUpperCase() ?? null
}

function range(first: string, length: number): string {
  return String.fromCharCode(...Array.from({ length }, (_, at) => first.charCodeAt(0) + at))
}

const hanDigits = '〇一二三四五六七八九'

/** Below 10,000, with a sign for each power of ten, and `zero` for those that are skipped. */
function inHan(number: number, digits: string, powers: string, zero: string): string | null {
  if (number >= 10_000) return null
  const places = Array.from(String(number), (digit, at) => {
    const power = powers[String(number).length - at - 2] ?? ''
    return digit === '0' ? '0' : digits.charAt(Number(digit)) + power
  })
  return places.join('').replace(/0+$/, '').replace(/0+/g, zero)
}

const chinese = (number: number): string | null =>
  inHan(number, hanDigits, '十百千', '〇')?.replace(/^一十/, '十') ?? null
const chineseBelow100: Format = (number, language) =>
  number < 100 ? chinese(number) : inDigits('○一二三四五六七八九')(number, language)

const small =
  'one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(
    ' ',
  )
const tens = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ')
const irregular = new Map(
  Object.entries({
    one: 'first',
    two: 'second',
    three: 'third',
    five: 'fifth',
    eight: 'eighth',
    nine: 'ninth',
    twelve: 'twelfth',
  }),
)

function inEnglish(number: number): string {
  if (number < 20) return small[number - 1] ?? ''
  if (number < 100)
    return `${tens[Math.floor(number / 10) - 2]}-${inEnglish(number % 10)}`.replace(/-$/, '')
  const [unit, name] = number < 1000 ? [100, 'hundred'] : [1000, 'thousand']
  return `${inEnglish(Math.floor(number / unit))} ${name} ${inEnglish(number % unit)}`.trim()
}

const cardinalText: Format = (number, language) =>
  language === 'en' && number < 1e6
    ? inEnglish(number).replace(/^./, (first) => first.toUpperCase())
    : null

const ordinalText: Format = (number, language) =>
  cardinalText(number, language)?.replace(/\w+$/, (last) => {
    const word = irregular.get(last.toLowerCase()) ?? `${last.replace(/y$/, 'ie')}th`
    return last.charAt(0) === last.charAt(0).toLowerCase()
      ? word
      : word.charAt(0).toUpperCase() + word.slice(1)
  }) ?? null

const ordinal: Format = (number, language) => {
  if (language === 'fr') return number === 1 ? '1er' : `${number}e`
  if (/^(?:de|da|nb|nn|fi|cs|sk|pl|hu|tr)$/.test(language)) return `${number}.`
  if (language !== 'en') return null
  const isTeen = Math.floor(number / 10) % 10 === 1
  return number + ((isTeen ? undefined : ['th', 'st', 'nd', 'rd'][number % 10]) ?? 'th')
}

const russian = repeating('абвгдежзиклмнопрстуфхцчшщыэюя')

const hebrew: Format = (number) => {
  if (number >= 100) return null
  if (number === 15 || number === 16) return `ט${'וז'.charAt(number - 15)}`
  return 'יכלמנסעפצ'.charAt(Math.floor(number / 10) - 1) + 'אבגדהוזחט'.charAt((number % 10) - 1)
}

const formats = new Map<string, Format>(
  Object.entries({
    decimal: (number) => String(number),
    decimalHalfWidth: (number) => String(number),
    numberInDash: (number) => `- ${number} -`,
    hex: (number) => number.toString(16).toUpperCase(),
    lowerRoman: roman,
    upperRoman: upper(roman),
    lowerLetter: repeating(latinLetters),
    upperLetter: upper(repeating(latinLetters)),
    russianLower: russian,
    russianUpper: upper(russian),
    chicago: repeating('*†‡§'),
    ordinal,
    cardinalText,
    ordinalText,
    decimalEnclosedCircle: listed(range('①', 20)),
    decimalEnclosedCircleChinese: listed(range('①', 10)),
    decimalEnclosedParen: listed(range('⑴', 20)),
    decimalEnclosedFullstop: listed(range('⒈', 20)),
    ideographEnclosedCircle: listed(range('㈠', 10)),
    ideographTraditional: listed('甲乙丙丁戊己庚辛壬癸'),
    ideographZodiac: listed('子丑寅卯辰巳午未申酉戌亥'),
    decimalFullWidth: inDigits(range('０', 10)),
    decimalFullWidth2: inDigits(range('０', 10)),
    thaiNumbers: inDigits(range('๐', 10)),
    hindiNumbers: inDigits(range('०', 10)),
    ideographDigital: inDigits(hanDigits),
    chineseCounting: chineseBelow100,
    taiwaneseCounting: chineseBelow100,
    chineseCountingThousand: chinese,
    taiwaneseCountingThousand: chinese,
    chineseLegalSimplified: (number) => inHan(number, '零壹贰叁肆伍陆柒捌玖', '拾佰仟', '零'),
    ideographLegalTraditional: (number) => inHan(number, '零壹貳參肆伍陸柒捌玖', '拾佰仟', '零'),
    japaneseCounting: (number) =>
      inHan(number, hanDigits, '十百千', '')?.replace(/一(?=[十百千])/g, '') ?? null,
    aiueoFullWidth: cycling(
      'アイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワヲン',
    ),
    irohaFullWidth: cycling(
      'イロハニホヘトチリヌルヲワカヨタレソツネナラムウヰノオクヤマケフコエテアサキユメミシヱヒモセスン',
    ),
    ganada: cycling('가나다라마바사아자차카타파하'),
    chosung: cycling('ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ'),
    hebrew1: hebrew,
    hebrew2: (number) => 'אבגדהוזחטיכלמנסעפצקרשת'[number - 1] ?? null,
    arabicAlpha: repeating('أبتثجحخدذرزسشصضطظعغفقكلمنهوي'),
    arabicAbjad: repeating('أبجدهوزحطيكلمنسعفصقرشتثخذضظغ'),
  } satisfies Record<string, Format>),
)

/** `format` is a name, or a sample such as `001, 002, 003, ...`. `language` is a code such as `en`. Null if Quire cannot write it. */
export function formatNumber(number: number, format: string, language: string): string | null {
  if (format === 'none' || format === 'bullet') return ''
  const padded = format === 'decimalZero' ? '01' : /^0+1(?=,)/.exec(format)?.[0]
  if (padded !== undefined) return String(number).padStart(padded.length, '0')
  return number < 1 ? String(number) : (formats.get(format)?.(number, language) ?? null)
}
