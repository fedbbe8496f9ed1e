import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SettingsFile } from '../../../../src-main/entry/shell/desktop-settings.ts'
import { chromiumFlags, loopbackOnly, Machine } from './machine.ts'

/** Where a test that also runs on macOS and Windows starts the app. On Linux it is a `Machine`; elsewhere, the user's own screen. */
export interface TestHost {
  /** Also the app's working directory. */
  readonly home: string
  readonly env: NodeJS.ProcessEnv
  /** Call it after the apps have ended. */
  close(): Promise<void>
}

export async function createTestHost(): Promise<TestHost> {
  if (process.platform === 'linux') return Machine.create()
  const home = mkdtempSync(join(tmpdir(), 'quire-shell-'))
  // Windows frees an ended process's files a moment later.
  const close = async () => rmSync(home, { recursive: true, force: true, maxRetries: 20 })
  return { home, env: process.env, close }
}

/** Prepares a data directory whose start asks no question, and returns the app's arguments. */
export function prepareStart(dataDir: string): string[] {
  mkdirSync(`${dataDir}-window`, { recursive: true })
  new SettingsFile(`${dataDir}-window`).change({ isOpenKeyAgreed: true })
  return [
    `--data-dir=${dataDir}`,
    ...loopbackOnly,
    ...chromiumFlags,
    '--lang=en-GB',
    '--use-mock-keychain',
  ]
}
