export const paperSizes = ['a4', 'letter'] as const

export type PaperSize = (typeof paperSizes)[number]

const letterCountries: readonly string[] = ['US', 'CA', 'MX', 'PH', 'CL', 'CO']

/** The size that is usual in the region of a language tag. */
export function usualPaper(locale: string): PaperSize {
  return letterCountries.includes(new Intl.Locale(locale).region ?? '') ? 'letter' : 'a4'
}
