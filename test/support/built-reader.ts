import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { ReaderOptions } from '../../src-main/features/import/reader/reader-process.ts'
import { startNodeProcess } from '../../src-main/features/import/reader/start-process.ts'

const folder = fileURLToPath(new URL('../../dist/headless', import.meta.url))

/** Starts the built program that reads imports. From the source, it is compiled at each start, which takes seconds. */
export const builtReader: ReaderOptions = {
  start(_source, args, events) {
    const name = readdirSync(folder).find((each) => /^import-reader-.*\.cjs$/.test(each))
    if (name === undefined) throw new Error('Build first: npm run build')
    return startNodeProcess(join(folder, name), args, events)
  },
}
