import { join } from 'node:path'
import type * as Engine from '../cli/engine/entry.ts'
import type * as Cli from '../cli/process-main.ts'
import { holdFiles, loadCached } from './cached-code.ts'

/** Runs a command from the built files in `dist`, and exits. */
export function runBuiltCli(
  dist: string,
  args: readonly string[],
  cwd: string,
  loadEngine = async () => loadHeadless(join(dist, 'headless')),
): Promise<never> {
  const { main } = loadCached(join(dist, 'cli/main.cjs')) as typeof Cli
  return main(args, { cwd, dist, loadEngine })
}

function loadHeadless(folder: string): typeof Engine {
  holdFiles(folder)
  return loadCached(join(folder, 'main.cjs')) as typeof Engine
}
