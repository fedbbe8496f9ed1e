import { createRequire } from 'node:module'

export interface Example {
  readonly number: number
  readonly markdown: string
  readonly html: string
}

const { tests } = createRequire(import.meta.url)('commonmark-spec') as { tests: Example[] }

/** The specification writes a tab as an arrow. */
export const examples: readonly Example[] = tests.map(({ number, markdown, html }) => ({
  number,
  markdown: markdown.replaceAll('→', '\t'),
  html: html.replaceAll('→', '\t'),
}))
