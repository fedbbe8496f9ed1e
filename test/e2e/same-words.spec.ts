/** The reading view and a saved HTML file, side by side in one page without a device. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { build, type Rolldown } from 'vite'
import { linksOf } from '../../src-shared/markdown/links.ts'
import { examples } from '../support/commonmark-examples.ts'
import { missingData } from '../support/expected-skips.ts'
import { thirdParty } from '../support/third-party.ts'
import { test } from './support/page-errors.ts'
import type { WordsOf } from './support/words-page.ts'

const vault = thirdParty('import/obsidian/kepano')

test.describe.configure({ mode: 'default' })

let page: Page

test.beforeAll(async ({ browser }) => {
  const input = join(import.meta.dirname, 'support/words-page.ts')
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, minify: false, rolldownOptions: { input } },
  })) as Rolldown.RolldownOutput
  page = await browser.newPage()
  await page.route('**/*', (route) => {
    const file = output.find(({ fileName }) => route.request().url().endsWith(fileName))
    const script = `<!doctype html><body><script type="module" src="/${output[0].fileName}"></script>`
    if (file === undefined) return route.fulfill({ contentType: 'text/html', body: script })
    return file.type === 'chunk'
      ? route.fulfill({ contentType: 'text/javascript', body: file.code })
      : route.fulfill({ body: Buffer.from(file.source) })
  })
  await page.goto('http://localhost/')
})

test.afterAll(() => page.close())

/** Pictures and embedded notes come from a device, and have tests of their own. */
function withoutEmbeds(text: string): string {
  const embeds = linksOf(text).filter(({ isEmbed }) => isEmbed)
  return embeds.reduce(
    (rest, { from, to }) => rest.slice(0, from) + '.'.repeat(to - from) + rest.slice(to),
    text,
  )
}

async function differences(texts: readonly string[]): Promise<string> {
  return page.evaluate(async (texts) => {
    const found: string[] = []
    for (const text of texts) {
      const { reading, saved } = await (window as unknown as { wordsOf: WordsOf }).wordsOf(text)
      if (reading !== saved) found.push(JSON.stringify({ text, reading, saved }))
    }
    return found.join('\n')
  }, texts.map(withoutEmbeds))
}

test('words beside comments and in angle brackets are shown and saved', async () => {
  for (const [text, words] of [
    ['<!-- todo --> Call the bank', 'Call bank the'],
    ['<Name>', 'Name'],
    ['```ad-tip\ntitle: A\nicon: x\n**b**\n```\n\n```ad-note\nc\n```', 'A Note b c'],
    ['![A](https://youtu.be/x)', 'A be https x youtu'],
    ['<iframe src="https://youtu.be/x"></iframe>', 'be https x youtu'],
    ['<div>Dear <Name><script>run()</script></div>', 'Dear Name'],
    ['| a |\n|---|\n| <ul><li>x</li><li>y</li></ul> |', 'a x y'],
    ['%%[^b]%% [^none] a [^a]\n\n[^b]: B\n\n> [^a]: A', '1 A a none'],
    ['a\n\n<!-- b[^1] -->\n\n[^1]: c[^2]\n\n> [^2]: d\n\n[^3]: e', 'a e'],
    ['a %% b[^1]\n\nc %%\n\n[^1]: d', 'a b1 c d'],
  ] as const) {
    const shown = await page.evaluate(
      (text) => (window as unknown as { wordsOf: WordsOf }).wordsOf(text),
      text,
    )
    expect.soft(shown).toEqual({ reading: words, saved: words })
  }
})

test('each example of CommonMark has the same words in the reading view and in saved HTML', async () => {
  expect(await differences(examples.map(({ markdown }) => markdown))).toBe('')
})

test('each note of a real vault has the same words in the reading view and in saved HTML', async () => {
  test.info().skip(!existsSync(vault), missingData(vault))
  const names = readdirSync(vault, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.md'),
  )
  expect(await differences(names.map((name) => readFileSync(join(vault, name), 'utf8')))).toBe('')
})
