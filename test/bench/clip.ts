/** How much the clipper keeps of other clippers' test pages, which `npm run test:data` downloads. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { thirdParty } from '../support/third-party.ts'
import { contentsOf, kinds, missingFrom } from './clip/contents.ts'
import { defuddlePages, readabilityPages, type TestPage } from './clip/pages.ts'
import { projects } from './speed/turns.ts'

const sets = { defuddle: defuddlePages, readability: readabilityPages }

async function measure(project: string, pages: readonly TestPage[]): Promise<object> {
  const source = join(project, 'src-main/features/import/clip/article.ts')
  if (!existsSync(source)) return { skipped: 'this needs a checkout that has the clipper' }
  const { articleOf } = await import(pathToFileURL(source).href)
  const results = pages.map(({ url, html, expected }) => {
    const parts = articleOf({ url, html }).value?.parts ?? []
    const text = parts.map((part) => (typeof part === 'string' ? part : '![](p)')).join('')
    return { expected, found: contentsOf(text), isRefused: text === '' }
  })
  const shares = kinds.map((kind) => {
    const all = results.flatMap(({ expected }) => expected[kind]).length
    const missing = results.flatMap(({ found, expected }) =>
      missingFrom(found[kind], expected[kind]),
    )
    return [kind, `${all - missing.length}/${all}`]
  })
  return {
    pages: pages.length,
    refused: results.filter(({ isRefused }) => isRefused).length,
    ...Object.fromEntries(shares),
    otherWords: results.flatMap(({ found, expected }) => missingFrom(expected.words, found.words))
      .length,
  }
}

export async function benchClip(print: (line: object) => void): Promise<void> {
  for (const [set, read] of Object.entries(sets)) {
    const folder = thirdParty(`clip/${set}`)
    if (!existsSync(folder)) {
      print({ set, skipped: 'run npm run test:data first' })
      continue
    }
    const pages = [...read(folder)]
    for (const [build, project] of Object.entries(projects()))
      print({ set, build, ...(await measure(project, pages)) })
  }
}
