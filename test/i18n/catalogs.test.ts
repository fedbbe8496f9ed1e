import { IntlMessageFormat } from 'intl-messageformat'
import { describe, expect, test } from 'vitest'
import { loadCatalog } from '../../src-shared/i18n/languages.ts'
import { extractTexts } from './extract.ts'

const { texts, problems } = extractTexts()

/** The names of the parameters of an ICU message. Throws if it is malformed. */
function parametersOf(pattern) {
  if (!pattern.includes('{')) return []
  const namesIn = (nodes) =>
    nodes.flatMap(({ type, value, options = {} }) => [
      ...(type === 0 || value === undefined ? [] : [value]),
      ...Object.values(options).flatMap((option) => namesIn(option.value)),
    ])
  const format = new IntlMessageFormat(pattern, 'en', undefined, { ignoreTag: true })
  return [...new Set(namesIn(format.getAst()))].sort()
}

test('every text is one literal and a well-formed ICU message, and a code has one text', () => {
  expect(problems).toEqual([])
  expect(texts.length).toBeGreaterThan(1000)
  for (const { english } of texts) expect(() => parametersOf(english), english).not.toThrow()
})

describe.each(['de', 'zh-Hans'])('%s', (language) => {
  test('has an entry for each text of the source, and no other (npm run i18n)', async () => {
    const keys = Object.keys(await loadCatalog(language))
    expect(keys.sort()).toEqual(texts.map(({ key }) => key).sort())
  })

  test('has the parameters of the English text in each translation', async () => {
    const catalog = await loadCatalog(language)
    for (const { key, english } of texts.filter((each) => catalog[each.key]))
      expect(parametersOf(catalog[key]), key).toEqual(parametersOf(english))
  })
})
