/**
 * Rebuilds dist/ if it is stale: the window, the Node programs, and Electron's main process and preload script. If several
 * processes start at once, one builds and the others wait.
 */

import { createHash } from 'node:crypto'
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { chmod, cp, mkdir, rename, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { BuildEnvironmentOptions } from 'vite'
import { appVersion } from '../../app/version.ts'
import { tesseractFiles } from '../../features/attachment-text/pictures/tesseract-files.ts'
import { retryWhileBusy } from '../../storage/host/busy-retry.ts'
import { loadCached, writeCaches } from './cached-code.ts'
import { modulesFile, workerModulesFile, writeLicenses } from './licenses.ts'
import { listPhoneFiles } from './phone-build.ts'
import { phoneWorkerConfig } from './phone-worker.ts'
import { readText } from './read-text.ts'

const root = resolve(import.meta.dirname, '../../..')
const dist = join(root, 'dist')
const lock = join(root, '.build.lock')
const waitMsMax = 180_000
const denialsMax = 20
let denials = 0
const sources = [
  'src-shared',
  'src-main',
  'src-renderer',
  'docs',
  'README.md',
  'package-lock.json',
  'LICENSE',
]

/** A fingerprint of everything that a build reads: names, sizes and times, and the Node that compiles it. */
function fingerprint(): string {
  const hash = createHash('sha256').update(process.version)
  const add = (path: string): void => {
    const stat = statSync(path)
    if (stat.isDirectory()) for (const name of readdirSync(path).sort()) add(join(path, name))
    else hash.update(`${path}\0${stat.size}\0${stat.mtimeMs}\n`)
  }
  for (const source of sources) add(join(root, source))
  return hash.digest('hex')
}

function isFresh(stamp: string): boolean {
  return readText(join(dist, 'stamp')) === stamp
}

/** True if the lock was acquired. Removes a dead owner's lock, so that the next attempt can succeed. */
function acquireLock(): boolean {
  try {
    writeFileSync(lock, String(process.pid), { flag: 'wx' })
    return true
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    // Windows refuses to create a file that is still being deleted.
    const mayBeDeleting = code === 'EPERM' && process.platform === 'win32' && ++denials < denialsMax
    if (code !== 'EEXIST' && !mayBeDeleting) {
      exitWith(
        `Couldn’t build Quire, because ${root} can’t be written to (${code}). Build it in a writable folder, or install the package.`,
      )
    }
    const owner = Number(readText(lock)) // 0 if it was just released
    if (owner > 0 && !isAlive(owner)) rmSync(lock, { force: true })
    return false
  }
}

function exitWith(message: string): never {
  process.stderr.write(`${message}\n`)
  process.exit(1)
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

/** Vite is large, so it is loaded only when a build is needed. */
async function build(into: string): Promise<void> {
  const { build: vite, mergeConfig } = await import('vite')
  // Lists the modules that went into a build, with the text of their licenses.
  const license = { fileName: modulesFile }
  await vite({
    configFile: join(root, 'src-renderer/vite.config.ts'),
    logLevel: 'warn',
    build: { outDir: join(into, 'renderer'), emptyOutDir: true, license },
  })
  await vite({
    configFile: join(root, 'src-renderer/lock.config.ts'),
    logLevel: 'warn',
    build: { outDir: join(into, 'renderer'), emptyOutDir: false },
  })
  await vite({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: {
      outDir: join(into, 'renderer'),
      emptyOutDir: false,
      rolldownOptions: {
        input: join(root, 'src-renderer/phone/service-worker/main.ts'),
        output: { format: 'iife', entryFileNames: 'service-worker.js' },
      },
    },
  })
  await vite(
    mergeConfig(phoneWorkerConfig(join(into, 'renderer')), {
      build: { license: { fileName: workerModulesFile } },
    }),
  )
  const launch = (name: string) => join(root, 'src-main/entry/launch', `${name}.ts`)
  const forNode = (build: BuildEnvironmentOptions) =>
    vite({
      root,
      configFile: false,
      logLevel: 'warn',
      publicDir: false,
      ssr: { noExternal: true, external: ['electron', 'bufferutil', 'utf-8-validate'] },
      build: { ssr: true, target: 'node26', outDir: into, emptyOutDir: false, ...build },
    })
  await forNode({
    sourcemap: true,
    license,
    rolldownOptions: {
      input: { serve: launch('serve'), demo: launch('demo') },
      output: { entryFileNames: '[name].js', chunkFileNames: 'chunks/[name]-[hash].js' },
    },
  })
  const buildCacheable = async (folder: string, input: Record<string, string>): Promise<void> => {
    await forNode({
      outDir: join(into, folder),
      sourcemap: true,
      license,
      rolldownOptions: {
        input,
        output: {
          format: 'cjs',
          comments: false,
          // V8 keeps the source in memory, with two bytes for every character if a single one is beyond Latin-1.
          // The names of functions and classes stay, for the stacks in the log.
          minify: {
            compress: { keepNames: { function: true, class: true } },
            mangle: { keepNames: true },
            codegen: { removeWhitespace: true, asciiOnly: true },
          },
          strict: true,
          // With a fixed name, a running device would start the worker of a later build.
          entryFileNames: ({ name }) => (name === 'main' ? 'main.cjs' : '[name]-[hash].cjs'),
          chunkFileNames: '[name]-[hash].cjs',
        },
      },
    })
  }
  // As an entry of its own, a thread or a child process loads only the code that it shares with the main program.
  const workers = {
    worker: join(root, 'src-main/app/threads/worker.ts'),
    'pdf-reader': join(root, 'src-main/features/attachment-text/program.ts'),
    'import-reader': join(root, 'src-main/features/import/reader/program.ts'),
  }
  await buildCacheable('headless', {
    main: join(root, 'src-main/entry/cli/engine/entry.ts'),
    ...workers,
  })
  await buildCacheable('cli', { main: join(root, 'src-main/entry/cli/process-main.ts') })
  for (const folder of ['headless', 'cli']) loadCached(join(into, folder, 'main.cjs'))
  await writeCaches()
  // Electron has another V8, so the desktop app writes its caches itself.
  await buildCacheable('desktop', { main: launch('desktop-program'), ...workers })
  await forNode({
    rolldownOptions: { input: { main: launch('desktop') }, output: { comments: false } },
  })
  const singleFile = (input: Record<string, string>) => {
    const output = { format: 'cjs', entryFileNames: '[name].cjs', codeSplitting: false } as const
    return forNode({ rolldownOptions: { input, output } })
  }
  await singleFile({ quire: launch('quire') })
  await chmod(join(into, 'quire.cjs'), 0o755)
  // A sandboxed preload script must be one file of CommonJS.
  await singleFile({ preload: join(root, 'src-main/entry/shell/preload.ts') })
}

const deadline = Date.now() + waitMsMax
// Set by the test runner: a source that is edited during a run must not replace the build under the running tests.
const isInUse = process.env.QUIRE_KEEP_DIST === dist
while (!isInUse && !isFresh(fingerprint())) {
  if (!acquireLock()) {
    if (Date.now() > deadline)
      exitWith(`Another build is still running. If it isn’t, delete ${lock}.`)
    await wait(100)
    continue
  }
  try {
    const stamp = fingerprint()
    if (isFresh(stamp)) break
    const next = `${dist}.next`
    await rm(next, { recursive: true, force: true })
    await mkdir(next, { recursive: true })
    await build(next)
    await writeLicenses(next)
    listPhoneFiles(join(next, 'renderer'), appVersion)
    const resources = join(root, 'src-main/entry/shell/resources')
    await cp(join(resources, 'tray'), join(next, 'icons'), { recursive: true })
    await cp(join(resources, 'icons/256x256.png'), join(next, 'icons/icon.png'))
    for (const [name, file] of Object.entries(tesseractFiles))
      await cp(join(root, 'node_modules', file), join(next, 'ocr', name))
    // The desktop app names this Node to assistants, however it was started.
    writeFileSync(join(next, 'node-path'), process.execPath)
    writeFileSync(join(next, 'stamp'), stamp)
    await rm(`${dist}.old`, { recursive: true, force: true })
    await retryWhileBusy(() => rename(dist, `${dist}.old`)).catch(() => undefined) // the first build has nothing to set aside
    await retryWhileBusy(() => rename(next, dist))
    await rm(`${dist}.old`, { recursive: true, force: true }).catch(() => undefined) // the next build removes it
  } finally {
    rmSync(lock, { force: true })
  }
}
