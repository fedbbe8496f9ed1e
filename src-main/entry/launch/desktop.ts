/** The entry point of the desktop app. It finds Chromium's profile, which holds the code cache, and loads the shell with that cache. */
import { join } from 'node:path'
import { prepareMcp } from '../shell/mcp-process.ts'
import { prepareLaunch } from '../shell/profile.ts'
import { runBuiltCli } from './built-cli.ts'
import { holdFiles, loadCached, writeCaches } from './cached-code.ts'
import type * as Shell from './desktop-program.ts'

const built = import.meta.dirname
const mcpArgs = prepareMcp()
if (mcpArgs !== null) {
  const loadEngine = () =>
    (loadCached(join(built, 'desktop/main.cjs')) as typeof Shell).loadEngine()
  // This ends the process. Electron starts Chromium only after its entry module has run, so no display or profile is opened.
  await runBuiltCli(built, mcpArgs, process.cwd(), loadEngine)
}

const launch = prepareLaunch()
const { codeCache } = launch
const { main } = loadCached(join(built, 'desktop/main.cjs'), codeCache ?? undefined) as typeof Shell

async function storeCode(): Promise<void> {
  if (!launch.isPackaged) holdFiles(join(built, 'desktop'))
  if (codeCache !== null) await writeCaches()
}

main(launch, { built, storeCode })
