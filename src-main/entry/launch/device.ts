/** `npm run device` is `quire device`. */
import { runSourceCli } from './source-cli.ts'

await runSourceCli('device')
