import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'

export const root = resolve(import.meta.dirname, '../..')

export const build = ['src-main/entry/launch/build.ts']
export const check = ['test/suites/check.ts']
export const biome = 'node_modules/@biomejs/biome/bin/biome'
export const vitest = ['node_modules/vitest/vitest.mjs', 'run']
export const playwright = ['node_modules/@playwright/test/cli.js']
export const playwrightConfig = '--config=test/e2e/playwright.config.ts'

/** For a run of tests that follows a build. */
export const testEnv = {
  QUIRE_KEEP_DIST: resolve(root, 'dist'),
  // Node reads these certificates at every start, and the tests start many programs that reach no other machine.
  NODE_EXTRA_CA_CERTS: undefined,
}

/** npm's own script: that of the npm which started us, else the one that came with Node, on Windows or elsewhere. */
export function npm(): string {
  const besideNode = ['.', '../lib'].map((folder) =>
    resolve(dirname(process.execPath), folder, 'node_modules/npm/bin/npm-cli.js'),
  )
  const found = [process.env.npm_execpath ?? '', ...besideNode].find((path) => existsSync(path))
  if (found === undefined) throw new Error('Start the tests with npm.')
  return found
}

/** Runs a Node program in the project's folder, with its output on ours. True if it succeeded. */
export async function run(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: 'inherit',
  })
  const [code] = await once(child, 'exit')
  return code === 0
}
