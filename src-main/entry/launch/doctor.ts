/** `npm run doctor` is `quire doctor`. */
import { runSourceCli } from './source-cli.ts'

await runSourceCli('doctor')
