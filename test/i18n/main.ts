/**
 * `npm run i18n` brings the catalogs into step with the source: it drops texts that are gone, and adds new ones with an empty
 * translation. `npm run i18n -- --list` prints every English text as a JSON line instead.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { languageNames } from '../../src-shared/i18n/languages.ts'
import { extractTexts, root } from './extract.ts'

const { texts, problems } = extractTexts()
for (const problem of problems) console.error(problem)
process.exitCode = problems.length > 0 ? 1 : 0

if (process.argv.includes('--list')) {
  for (const text of texts) console.log(JSON.stringify(text))
} else {
  for (const language of Object.keys(languageNames).filter((each) => each !== 'en')) {
    const file = join(root, 'src-shared/i18n/locales', `${language}.json`)
    const old = JSON.parse(readFileSync(file, 'utf8'))
    const keys = texts.map(({ key }) => key).sort()
    const catalog = Object.fromEntries(keys.map((key) => [key, old[key] ?? '']))
    writeFileSync(file, `${JSON.stringify(catalog, null, 2)}\n`)
    const missing = keys.filter((key) => catalog[key] === '').length
    console.log(`${language}: ${keys.length} texts, ${missing} without a translation`)
  }
}
