/** The installers list Quire for Markdown files, and leave the default as it is. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')
const config = parse(read('electron-builder.yml'))

test('macOS and Linux are told the type, and macOS that Quire is an alternative', () => {
  expect(config.mac.fileAssociations).toMatchObject([
    { ext: ['md', 'markdown'], rank: 'Alternate' },
  ])
  for (const target of [config.appImage, config.deb])
    expect(target.mimeTypes).toEqual(['text/markdown'])
})

test('Windows gets only entries under OpenWithProgids, which uninstalling removes', () => {
  // These would write the default of the ending.
  expect([config.fileAssociations, config.win.fileAssociations]).toEqual([undefined, undefined])
  const lines = read(config.nsis.include).matchAll(
    /(\w+) SHELL_CONTEXT "Software\\Classes\\(\..*?)"/g,
  )
  expect(Array.from(lines, ([, verb, key]) => `${verb} ${key}`)).toEqual([
    'WriteRegStr .md\\OpenWithProgids',
    'WriteRegStr .markdown\\OpenWithProgids',
    'DeleteRegValue .md\\OpenWithProgids',
    'DeleteRegValue .markdown\\OpenWithProgids',
  ])
})
