import { afterEach, expect, test, vi } from 'vitest'
import { timeLocaleOf } from '../../../src-main/entry/serve/options.ts'
import { regionalVariantOf, setSystemRegion, userRegion } from '../../../src-shared/i18n/region.ts'

afterEach(() => {
  setSystemRegion(null)
  vi.unstubAllGlobals()
})

test('on Linux LC_ALL goes before LC_TIME, and that before LANG', () => {
  const env = { LANG: 'en_US.UTF-8', LC_TIME: 'de_DE.UTF-8', LC_MESSAGES: 'fr_FR' }
  expect(timeLocaleOf('linux', { ...env, LC_ALL: 'C' })).toBe('C')
  expect(timeLocaleOf('linux', { ...env, LC_ALL: '' })).toBe('de_DE.UTF-8')
  expect(timeLocaleOf('linux', { LANG: env.LANG })).toBe('en_US.UTF-8')
  expect(timeLocaleOf('darwin', env)).toBeNull()
})

test.for([
  ['de_DE.UTF-8', 'de-DE', 'en-DE'],
  ['de_AT@euro', 'de-AT', 'en-AT'],
  ['en-US', 'en-US', 'en-US'],
  // macOS gives its locale identifier with only the underscores replaced (`GetCurrentSystemLocale` in Electron).
  ['en-US@rg=dezzzz', 'en-DE', 'en-DE'],
  ['en-US@calendar=iso8601;rg=gbzzzz', 'en-GB', 'en-GB'],
  ['en-BR', 'pt-Latn-BR', null],
])('the system’s %s is the region %s, and writes English as %s', ([locale, region, english]) => {
  setSystemRegion(locale)
  expect([userRegion(), regionalVariantOf('en')]).toEqual([region, english])
})

test.for([null, '', 'C', 'C.UTF-8', 'POSIX', 'en-US@posix', 'en', '/my/locale', '_@rg=de'])(
  'without a region, as in %s, the browser’s language counts',
  (locale) => {
    vi.stubGlobal('navigator', { language: 'de-CH', languages: ['de-CH', 'en-IE'] })
    setSystemRegion(locale)
    expect([userRegion(), regionalVariantOf('en')]).toEqual(['de-CH', 'en-IE'])
    expect(regionalVariantOf('zh-Hans')).toBeNull()
  },
)
