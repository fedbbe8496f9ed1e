import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** A private copy of the built window, so that concurrent builds and tests do not disturb each other. */
export const windowUnderTest = join(root, '.data/window-under-test')

/** The window is tested as it is shipped: built. A build that is up to date is not repeated. */
export function buildWindow(): void {
  const script = ['src-main/entry/launch/build.ts']
  execFileSync(process.execPath, script, { cwd: root, stdio: 'inherit' })
  rmSync(windowUnderTest, { recursive: true, force: true })
  cpSync(join(root, 'dist/renderer'), windowUnderTest, { recursive: true })
}

/** Whether the address is of a script or a style sheet that is not part of the window's start. */
export function loadsLate(path: string): boolean {
  if (!/^\/assets\/.*\.(?:js|css)$/.test(path)) return false
  return !readFileSync(join(windowUnderTest, 'index.html'), 'utf8').includes(path)
}

// biome-ignore lint/style/noDefaultExport: Playwright's global set-up is a default export.
export default buildWindow
