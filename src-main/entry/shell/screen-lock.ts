/** Notices that the system locks its screen or goes to sleep. */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { powerMonitor } from 'electron'

/** Every desktop has its own screensaver interface with this signal. */
const screensaverRule = "type='signal',member='ActiveChanged'"
const logindRules = [
  "type='signal',interface='org.freedesktop.login1.Session',member='Lock'",
  "type='signal',member='PropertiesChanged',arg0='org.freedesktop.login1.Session'",
]

/** `read` returns when this process has ended, however it did, so the monitor never outlives it. */
const untilExit = 'dbus-monitor "$@" </dev/null & read -r _; kill $!'

export function watchScreenLock(platform: string, locked: () => void): void {
  powerMonitor.on('suspend', locked)
  powerMonitor.on('lock-screen', locked)
  if (platform !== 'linux') return
  monitor(['--session', screensaverRule], locked)
  monitor(['--system', ...logindRules], locked)
}

/** Without the program or the bus, nothing is noticed. */
function monitor(args: readonly string[], locked: () => void): void {
  const child = spawn('/bin/sh', ['-c', untilExit, 'sh', ...args], {
    stdio: ['pipe', 'pipe', 'ignore'],
  })
  child.on('error', (error) => process.stderr.write(`Couldn’t watch the screen: ${error}\n`))
  let before = ''
  createInterface({ input: child.stdout }).on('line', (line) => {
    if (meansLocked(before, line)) locked()
    before = line
  })
}

/** dbus-monitor prints a signal on one line, and each of its values on the next ones. */
export function meansLocked(before: string, line: string): boolean {
  if (/interface=org\.freedesktop\.login1\.Session; member=Lock$/.test(line)) return true
  const isNamed = /ScreenSaver; member=ActiveChanged$|^\s+string "LockedHint"$/.test(before)
  return isNamed && /\sboolean true$/.test(line)
}
