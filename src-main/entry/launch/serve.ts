/** `npm run serve` is `quire serve`. */
import { runBuiltCli } from './built-cli.ts'

// npm runs scripts in the project's folder; INIT_CWD is the user's working directory.
const cwd = process.env.INIT_CWD ?? process.cwd()
await runBuiltCli(import.meta.dirname, ['serve', ...process.argv.slice(2)], cwd)
