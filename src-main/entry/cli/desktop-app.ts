import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { posix, win32 } from 'node:path'
import type { Host } from './command.ts'

/**
 * The desktop app's executable; null if it is not installed or has no screen. It is also called `quire`, so a search of the PATH
 * could find this command again. An AppImage has no fixed place: QUIRE_DESKTOP names it.
 */
export function findDesktopApp(
  platform: string,
  env: Host['env'],
  exists: (path: string) => boolean = existsSync,
): string | null {
  if (env.QUIRE_DESKTOP) return env.QUIRE_DESKTOP
  return installPaths(platform, env).find((path) => exists(path)) ?? null
}

function installPaths(platform: string, env: Host['env']): readonly string[] {
  if (platform === 'darwin') {
    const executable = 'Applications/Quire.app/Contents/MacOS/Quire'
    return ['/', env.HOME ?? homedir()].map((root) => posix.join(root, executable))
  }
  if (platform === 'win32') {
    const roots = [env.LOCALAPPDATA && win32.join(env.LOCALAPPDATA, 'Programs'), env.ProgramFiles]
    return roots.flatMap((root) => (root ? [win32.join(root, 'Quire', 'Quire.exe')] : []))
  }
  return env.DISPLAY || env.WAYLAND_DISPLAY ? ['/opt/Quire/quire'] : []
}
