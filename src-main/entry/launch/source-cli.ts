import { resolve } from 'node:path'
import { main } from '../cli/process-main.ts'

/** Runs `quire COMMAND` for an npm script, without a build. */
export function runSourceCli(command: string): Promise<never> {
  return main([command, ...process.argv.slice(2)], {
    // npm runs scripts in the project's folder; INIT_CWD is the user's working directory.
    cwd: process.env.INIT_CWD ?? process.cwd(),
    dist: resolve(import.meta.dirname, '../../../dist'),
    loadEngine: () => import('../cli/engine/entry.ts'),
  })
}
