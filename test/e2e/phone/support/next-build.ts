import { appendFileSync, cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { listPhoneFiles } from '../../../../src-main/entry/launch/phone-build.ts'
import { windowUnderTest } from '../../support/build.ts'

/** Makes another release in this folder. Its page, its worker and its formulas, which load late, each set `globalThis.builds[part]`. */
export function makeBuild(folder: string, version: string): string {
  cpSync(windowUnderTest, folder, { recursive: true })
  const assets = readdirSync(join(folder, 'assets')).map((name) => `assets/${name}`)
  const parts = {
    page: assets.find((name) => /^assets\/boot-.*\.js$/.test(name)),
    formulas: assets.find((name) => /^assets\/katex-library-.*\.js$/.test(name)),
    worker: 'phone-worker.js',
  }
  for (const [part, file] of Object.entries(parts)) {
    if (file === undefined) throw new Error(`the build has no script for the ${part}`)
    appendFileSync(join(folder, file), `\n;(globalThis.builds ??= {}).${part} = '${version}'`)
  }
  listPhoneFiles(folder, version)
  return folder
}
