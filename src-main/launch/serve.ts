import { join } from 'node:path'
import { serveMain } from '../serve/main.ts'

await serveMain({
  args: process.argv.slice(2),
  // npm runs scripts in the project's folder; INIT_CWD is the user's working directory.
  from: process.env.INIT_CWD ?? process.cwd(),
  assets: join(import.meta.dirname, 'renderer'),
})
