/** The user's formats for dates and weeks, which need not be those of the language. Like the language, they are state of the process. */

/** Shared code is compiled without the types of Node and the browser. */
const browser = globalThis as {
  readonly navigator?: { readonly language?: string; readonly languages?: readonly string[] }
}

let systemLocale = ''
/** Undefined: not worked out yet, because the first use of Intl would delay the start. */
let systemRegion: Intl.Locale | null | undefined

/** `locale` is written as the system does it, such as `de_DE.UTF-8@euro`. A browser has none. */
export function setSystemRegion(locale: string | null): void {
  systemLocale = locale ?? ''
  systemRegion = undefined
}

/** A language tag that decides the order of day and month, and the week's first day. */
export function userRegion(): string {
  const system = regionOfSystem()
  if (system === null)
    return browser.navigator?.language ?? Intl.DateTimeFormat().resolvedOptions().locale
  // Intl would read English in France as American English. The country's own language has its formats.
  return hasFormats(system)
    ? system.baseName
    : new Intl.Locale(`und-${system.region}`).maximize().baseName
}

/** The variant of a language in which the user's dates are written. Null: there is none. */
export function regionalVariantOf(language: string): string | null {
  const system = regionOfSystem()
  if (system === null)
    return browser.navigator?.languages?.find((tag) => tag.startsWith(language)) ?? null
  const variant = new Intl.Locale(language, { region: system.region })
  return hasFormats(variant) ? variant.baseName : null
}

function regionOfSystem(): Intl.Locale | null {
  if (systemRegion === undefined) systemRegion = parseRegion(systemLocale)
  return systemRegion
}

/** Null: it names no country. That includes `C` and `POSIX`, which Electron reports as `en-US@posix`. */
function parseRegion(locale: string): Intl.Locale | null {
  if (/posix/i.test(locale)) return null
  const [tag = ''] = locale.replaceAll('_', '-').split(/[.@]/)
  // macOS appends a region that is not the language's own: `en-US@rg=dezzzz`.
  const region = /[@;]rg=([a-z]{2})/i.exec(locale)?.[1]
  try {
    const parsed = new Intl.Locale(tag, { region })
    return parsed.region === undefined ? null : parsed
  } catch {
    return null
  }
}

function hasFormats({ baseName, region }: Intl.Locale): boolean {
  const { locale } = new Intl.DateTimeFormat(baseName).resolvedOptions()
  return new Intl.Locale(locale).region === region
}
