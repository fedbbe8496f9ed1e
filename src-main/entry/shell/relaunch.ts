import { spawn } from 'node:child_process'
import { app } from 'electron'
import { appExecutable } from './app-executable.ts'

/** `read` returns when this process has exited, which closes the pipe and frees the single-instance lock. */
const afterExit = 'read -r _; exec "$@" </dev/null'

/** Starts the app again after this process has exited. */
export function startAgain(args: string[]): void {
  const execPath = appExecutable()
  const isLinuxPackage =
    process.platform === 'linux' && (app.isPackaged || execPath !== process.execPath)
  if (!isLinuxPackage) return app.relaunch({ args, execPath })
  // Electron's helper would run from an AppImage's mount, which is about to go. It also forbids setuid programs, and so both
  // `fusermount` and Chromium's sandbox helper.
  spawn('/bin/sh', ['-c', afterExit, 'sh', execPath, ...args], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
    .on('error', (error) => process.stderr.write(`Couldn’t start Quire again: ${error.message}\n`))
    .unref()
}
