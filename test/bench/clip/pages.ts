/** The test pages of two other clippers, each with the result that its own project expects. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseHtml, selectAll, textWithLines } from '../../../src-shared/html/dom.ts'
import { type Contents, contentsOf, wordsIn } from './contents.ts'

export interface TestPage {
  readonly name: string
  readonly url: string
  readonly html: string
  readonly expected: Contents
}

const securityCases = /javascript-links|js-link|inside-script|title-escaping|crash/

const namesIn = (folder: string) => readdirSync(folder).filter((name) => !securityCases.test(name))
const read = (...path: string[]) => readFileSync(join(...path), 'utf8')

/** The day as it is written, or nothing if the text names none. */
function daysIn(written: string | null): string[] {
  const iso = /^\d{4}-\d\d-\d\d/.exec(written ?? '')
  if (iso) return [iso[0]]
  const date = new Date(`${/.*?\d{4}/.exec(written ?? '')} UTC`)
  return Number.isNaN(date.getTime()) ? [] : [date.toISOString().slice(0, 10)]
}

export function* defuddlePages(folder: string): Generator<TestPage> {
  for (const file of namesIn(join(folder, 'fixtures'))) {
    const name = basename(file, '.html')
    const html = read(folder, 'fixtures', file)
    const result = read(folder, 'expected', `${name}.md`)
    const [, facts, markdown] = /^```json\n(.*?)\n```(.*)/s.exec(result)
    const named = /<!--\s*\{"url":\s*"(.*?)"/.exec(html)?.[1]
    const url = named ?? `https://${name.replace(/^[a-z]+--/, '').replace(/[@=]/g, '-')}`
    const dates = daysIn(JSON.parse(facts).published)
    yield { name, url, html, expected: { ...contentsOf(markdown), dates } }
  }
}

export function* readabilityPages(folder: string): Generator<TestPage> {
  for (const name of namesIn(folder)) {
    const article = parseHtml(read(folder, name, 'expected.html'))
    const expected = {
      words: wordsIn(textWithLines(article)),
      code: selectAll(article, 'pre').map((block) => block.textContent.replace(/\s/g, '')),
      footnotes: [],
      formulas: [],
      dates: daysIn(JSON.parse(read(folder, name, 'expected-metadata.json')).publishedTime),
    }
    const html = read(folder, name, 'source.html')
    yield { name, url: 'http://pages.invalid/test/page.html', html, expected }
  }
}
