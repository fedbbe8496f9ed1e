import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, vi } from 'vitest'
import { startAgain } from '../../../src-main/entry/shell/relaunch.ts'
import { testOnLinux } from '../../support/skipping.ts'

vi.mock('electron', () => ({ app: { isPackaged: true } }))
vi.mock('node:child_process', { spy: true })

testOnLinux('an AppImage starts again with its arguments, once the app has exited', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quire-relaunch-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const image = join(folder, 'Quire 1.AppImage')
  const started = `${image}.started`
  writeFileSync(image, '#!/bin/sh\nprintf "%s|" "$@" > "$0.started"\n', { mode: 0o755 })
  vi.stubEnv('APPDIR', dirname(process.execPath))
  vi.stubEnv('APPIMAGE', image)
  startAgain(['--data-dir=/my notes', '--name=$HOME; "a"'])
  await new Promise((resume) => setTimeout(resume, 200))
  expect(existsSync(started)).toBe(false)
  // What the exit of this process would do.
  vi.mocked(spawn).mock.results[0].value.stdin.destroy()
  await expect
    .poll(() => readFileSync(started, 'utf8'), { timeout: 60_000 })
    .toBe('--data-dir=/my notes|--name=$HOME; "a"|')
})
