/**
 * `npm run doctor -- --data-dir DIR [--repair] [--export FILE]` checks a data directory. Exit codes: 0 sound, 1 repaired or
 * repairable, 2 damaged, 3 not examined. `--repair` does no more than the next start would. `--export` writes all readable notes
 * to a zip of Markdown, even from a damaged directory.
 */
import { consult } from './doctor-command.ts'
import { speaker } from './say.ts'

process.exitCode = await consult(process.argv.slice(2), speaker(), process.env.INIT_CWD)
