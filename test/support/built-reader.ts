import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type StartProcess, startNodeProcess } from '../../src-main/core/subprocess/parent.ts'

const folder = fileURLToPath(new URL('../../dist/headless', import.meta.url))

/** Starts the built program that reads imports or PDFs. From the source, it is compiled at each start, which takes seconds. */
export const startBuiltReader: StartProcess = (_source, args, events) => {
  const entry = new RegExp(`^${args[0].replace('quire-', '')}-.*\\.cjs$`)
  const name = readdirSync(folder).find((each) => entry.test(each))
  if (name === undefined) throw new Error('Build first: npm run build')
  return startNodeProcess(join(folder, name), args, events)
}

/** Only in a suite is the build known to be up to date. */
export const startReader = process.env.QUIRE_KEEP_DIST ? startBuiltReader : startNodeProcess
