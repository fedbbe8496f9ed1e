/** What the tests on Windows need. What is missing is installed once: Wine from Debian, the rest from conda-forge. */
import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { root } from '../suites/programs.ts'

export const cache = process.env.QUIRE_WINDOWS_CACHE ?? join(homedir(), '.cache/quire-windows')
export const prefix = join(cache, 'prefix')
/** The file system of a Debian 13, for a machine whose own Wine is too old. */
const debian = join(cache, 'debian')
const programs = { node: 'nodejs=26', python: 'python=3.11' }
/** Named after the version, so that a raised one is installed. */
const folderOf = (spec: string): string => join(cache, spec.replace('=', '-'))

export const wineEnv = {
  HOME: cache,
  PATH: process.env.PATH,
  LANG: 'C.UTF-8',
  WINEPREFIX: prefix,
  WINEARCH: 'win64',
  WINEDEBUG: '-all',
  WINEDLLOVERRIDES: 'mscoree,mshtml=',
  WINEPATH: folderOf(programs.node),
}

export function exe(name: keyof typeof programs): string {
  return join(folderOf(programs[name]), `${name}.exe`)
}

const has = (command: string): boolean => spawnSync(command, ['--version']).error === undefined
const isRoot = process.getuid?.() === 0
const ownVersion = /\d+/.exec(String(spawnSync('wine', ['--version']).stdout))?.[0]
const hasOwnWine10 = Number(ownVersion) >= 10
const usesDebian = !hasOwnWine10 && isRoot && has('apt-get')

/** A device also runs on Wine 8, but the build and Vitest have only been seen to run on this. */
export const hasWine10 = hasOwnWine10 || usesDebian

/** The mounts exist only in the command's own namespace. Each program replaces the one before, so that signals reach Wine. */
const enterDebian = `debian=$1 cache=$2 project=$3; shift 3
mount -t proc proc "$debian/proc"
mount --rbind /dev "$debian/dev"
for folder in "$cache" "$project"; do mkdir -p "$debian$folder"; mount --bind "$folder" "$debian$folder"; done
exec chroot "$debian" env -C "$PWD" XDG_RUNTIME_DIR=/tmp "$@"`

/** The command line for one of Wine's programs. It needs `wineEnv`, and reaches the cache and the project. */
export function wineCommand(program: string, args: readonly string[]): [string, string[]] {
  if (!usesDebian) return [program, [...args]]
  return ['unshare', ['-m', 'sh', '-ec', enterDebian, 'sh', debian, cache, root, program, ...args]]
}

/** Returns why the tests cannot run, or null. */
export function installWine(): string | null {
  if (process.platform !== 'linux' || process.arch !== 'x64') return 'it needs Linux on x64'
  if (!usesDebian && ownVersion === undefined) return 'it needs Wine'
  mkdirSync(cache, { recursive: true })
  for (const [name, spec] of Object.entries(programs)) {
    const folder = folderOf(spec)
    if (existsSync(join(folder, `${name}.exe`))) continue
    if (!has('micromamba')) return `it needs micromamba, to install ${spec} for Windows`
    const options = ['-qy', '--platform', 'win-64', '-p', folder, '-c', 'conda-forge']
    run('micromamba', 'create', ...options, spec)
  }
  if (usesDebian) installOnce(debian, 'Debian 13 with Wine 10', installDebian)
  installOnce(prefix, 'a Wine prefix', () => {
    execFileSync(...wineCommand('wineboot', ['-i']), { env: wineEnv, stdio: 'ignore' })
    const asWindows10 = wineCommand('wine', ['winecfg', '-v', 'win10'])
    execFileSync(...asWindows10, { env: wineEnv, stdio: 'ignore' })
  })
  return null
}

function installOnce(folder: string, what: string, install: () => void): void {
  const mark = join(folder, 'ready')
  if (existsSync(mark)) return
  console.log(`Installing ${what} in ${folder}`)
  install()
  writeFileSync(mark, '')
}

function installDebian(): void {
  const aptInstall = ['apt-get', 'install', '-y', '-qq', '--no-install-recommends'] as const
  if (!has('debootstrap')) {
    run('apt-get', 'update', '-qq')
    run(...aptInstall, 'debootstrap')
  }
  run('debootstrap', '--variant=minbase', 'trixie', debian)
  for (const file of ['/etc/hosts', '/etc/resolv.conf']) copyFileSync(file, join(debian, file))
  run('chroot', debian, 'apt-get', 'update', '-qq')
  run('chroot', debian, ...aptInstall, 'wine', 'wine64')
}

function run(command: string, ...args: readonly string[]): void {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  execFileSync(command, args, { env, stdio: ['ignore', 'ignore', 'inherit'] })
}
