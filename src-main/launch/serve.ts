import { join } from 'node:path'
import type * as Main from '../serve/main.ts'
import { loadCached } from './cached-code.ts'

const { serveMain } = loadCached(join(import.meta.dirname, 'headless/main.cjs')) as typeof Main

await serveMain({
  args: process.argv.slice(2),
  // npm runs scripts in the project's folder; INIT_CWD is the user's working directory.
  from: process.env.INIT_CWD ?? process.cwd(),
  assets: join(import.meta.dirname, 'renderer'),
})
