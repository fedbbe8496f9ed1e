/** Why Electron cannot run, and what helps. */
import { spawnSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { readText } from './read-text.ts'

const probeMsMax = 20_000
const appArmorSwitch = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns'

/** Starts Electron once more, to read its error. The app's own output is not piped, because a relaunched app outlives this process. */
export function diagnoseStart(executable: string, args: readonly string[]): string | null {
  if (process.platform !== 'linux') return null
  const { stderr } = spawnSync(executable, ['--version', ...args], {
    encoding: 'utf8',
    timeout: probeMsMax,
  })
  return startAdvice(stderr ?? '', executable, readText(appArmorSwitch)?.trim() === '1')
}

/** Null: the sandbox is not the cause. */
export function startAdvice(
  error: string,
  executable: string,
  isAppArmorStrict: boolean,
): string | null {
  if (error.includes('Running as root')) {
    return [
      'Its sandbox does not work for root. Use an ordinary account, or give up that protection:',
      '  npm start -- --no-sandbox',
    ].join('\n')
  }
  if (!/SUID sandbox helper|No usable sandbox/.test(error)) return null
  const helper = `'${join(dirname(executable), 'chrome-sandbox').replaceAll("'", "'\\''")}'`
  return [
    `${isAppArmorStrict ? 'AppArmor' : 'This system'} denies it the user namespaces that its sandbox needs.`,
    'Install the .deb that `npm run pack` builds, or set up the sandbox’s helper and start again:',
    `  sudo chown root ${helper}`,
    `  sudo chmod 4755 ${helper}`,
  ].join('\n')
}
