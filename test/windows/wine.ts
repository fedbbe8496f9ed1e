/** Windows' own Node and Python under Wine. What is missing is installed once: Wine from Debian, the rest from conda-forge. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { type DeviceHost, here, until } from '../support/headless-device.ts'

const cache = process.env.QUIRE_WINDOWS_CACHE ?? join(homedir(), '.cache/quire-windows')
const prefix = join(cache, 'prefix')
const env = {
  ...process.env,
  WINEPREFIX: prefix,
  WINEARCH: 'win64',
  WINEDEBUG: '-all',
  WINEDLLOVERRIDES: 'mscoree,mshtml=',
}
const driveC = join(prefix, 'drive_c')
/** This run's folder on drive C. */
export const folder = join(driveC, 'quire test')
const programs = { node: 'nodejs=22', python: 'python=3.11' }
const exe = (name: string): string => join(cache, name, `${name}.exe`)
const has = (command: string): boolean => spawnSync(command, ['--version']).error === undefined

/** Returns why the tests cannot run, or null. */
export function prepareWine(): string | null {
  if (process.platform !== 'linux' || process.arch !== 'x64') return 'it needs Linux on x64'
  if (!has('wine')) {
    if (process.getuid?.() !== 0 || !has('apt-get')) return 'it needs Wine'
    run('apt-get', 'update', '-qq')
    run('apt-get', 'install', '-y', '-qq', '--no-install-recommends', 'wine', 'wine64')
  }
  for (const [name, spec] of Object.entries(programs)) {
    if (existsSync(exe(name))) continue
    if (!has('micromamba')) return `it needs micromamba, to install ${spec} for Windows`
    run(
      'micromamba',
      'create',
      '-qy',
      '--platform',
      'win-64',
      '-p',
      join(cache, name),
      '-c',
      'conda-forge',
      spec,
    )
  }
  const mark = join(prefix, 'ready')
  if (!existsSync(mark)) {
    console.log(`Making a Wine prefix of about 700 MB in ${prefix}`)
    run('wineboot', '-i')
    run('wine', 'winecfg', '-v', 'win10')
    writeFileSync(mark, '')
  }
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  return null
}

/** Ends every process of this prefix, and of no other. */
export function stopWine(): void {
  spawnSync('wineserver', ['-k'], { env })
}

function run(command: string, ...args: readonly string[]): void {
  execFileSync(command, args, { env, stdio: 'ignore' })
}

function windowsPath(path: string): string {
  const full = path.startsWith(driveC) ? `C:${path.slice(driveC.length)}` : `Z:${path}`
  return full.replaceAll('/', '\\')
}

let outputs = 0

/** Windows' Node cannot write to a Unix pipe, so its output goes through a file. */
function spawnNode(args: readonly string[]): ChildProcess {
  const file = join(folder, `output-${++outputs}.txt`)
  const descriptor = openSync(file, 'w')
  const child = spawn('wine', [exe('node'), ...args], {
    env,
    stdio: ['ignore', descriptor, descriptor],
  })
  closeSync(descriptor)
  const stdout = new PassThrough()
  const stderr = new PassThrough()
  let bytesRead = 0
  const forward = (): void => {
    const fresh = readFileSync(file).subarray(bytesRead)
    bytesRead += fresh.length
    for (const stream of [stdout, stderr]) stream.write(fresh)
  }
  const timer = setInterval(forward, 100)
  child.once('exit', () => {
    clearInterval(timer)
    forward()
  })
  return Object.assign(child, { stdout, stderr })
}

export const onWindows: DeviceHost = {
  args: here.args,
  spawn: (program, args) =>
    spawnNode([program, ...args].map((arg) => (arg.startsWith('/') ? windowsPath(arg) : arg))),
  // After a kill, Wine's server may keep an old connection open without answering.
  reach: (url, init) => fetch(url, { ...init, headers: { ...init.headers, connection: 'close' } }),
}

const holder = `import os, sys, time
mark = sys.argv[1]
files = [open(path, 'rb') for path in open(mark + '.list', encoding='utf-8').read().splitlines()]
open(mark, 'w').close()
while os.path.exists(mark): time.sleep(0.05)
`

/** Another program opens these files as a virus scanner does, so that they can be neither renamed nor deleted. */
export async function holdOpen(paths: readonly string[]): Promise<() => Promise<void>> {
  const name = `held-${++outputs}`
  const mark = join(folder, name)
  writeFileSync(`${mark}.list`, paths.map(windowsPath).join('\n'))
  writeFileSync(join(folder, 'hold.py'), holder)
  // Python refuses the Unix handles that it would inherit.
  writeFileSync(
    `${mark}.bat`,
    `"${windowsPath(exe('python'))}" hold.py ${name} <NUL >${name}.txt 2>&1\r\n`,
  )
  const child = spawn('wine', ['cmd', '/c', `${name}.bat`], { env, cwd: folder, stdio: 'ignore' })
  const ended = once(child, 'exit')
  await until('the files to be held', () => existsSync(mark) || child.exitCode !== null)
  if (!existsSync(mark)) throw new Error(`Python failed: ${readFileSync(`${mark}.txt`, 'utf8')}`)
  return async () => {
    rmSync(mark)
    await ended
  }
}
