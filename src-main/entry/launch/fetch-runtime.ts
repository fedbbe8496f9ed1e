import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'

/** Idle timeout, in ms. There is no overall timeout, so that a slow download can finish. */
export const silentMsMax = 20_000
/** Interval between progress lines, in ms. */
export const progressIntervalMs = 2_000

export interface Fetching {
  /** Directory of the npm package `electron`. */
  readonly packageDir: string
  readonly env: Readonly<Record<string, string | undefined>>
  print(line: string): void
  readonly silentMs?: number
}

/**
 * Downloads Electron's runtime, which the npm package does not include. The package's installer shows no progress, so this
 * function first downloads the archive into the installer's cache. It honours the installer's environment variables for mirror,
 * cache and platform.
 */
export async function fetchRuntime({
  packageDir,
  env,
  print,
  silentMs = silentMsMax,
}: Fetching): Promise<Outcome<null, string>> {
  const { downloadArtifact, initializeProxy } = await import('@electron/get')
  // Without this, the library ignores HTTP_PROXY and HTTPS_PROXY.
  initializeProxy()
  const read = (name: string) => JSON.parse(readFileSync(join(packageDir, name), 'utf8'))
  const hasRemoteSums =
    env.electron_use_remote_checksums ?? env.npm_config_electron_use_remote_checksums
  const platform = env.ELECTRON_INSTALL_PLATFORM || env.npm_config_platform || process.platform
  const arch = env.ELECTRON_INSTALL_ARCH || env.npm_config_arch || process.arch
  const stalled = new AbortController()
  const timer = setTimeout(() => stalled.abort(), silentMs)
  let reportedAt = performance.now()
  const getProgressCallback = async (progress: Progress): Promise<void> => {
    timer.refresh()
    if (performance.now() - reportedAt < progressIntervalMs) return
    reportedAt = performance.now()
    print(progressLine(progress))
  }
  try {
    await downloadArtifact({
      version: read('package.json').version,
      artifactName: 'electron',
      platform,
      arch,
      ...(env.electron_config_cache === undefined ? {} : { cacheRoot: env.electron_config_cache }),
      ...(hasRemoteSums ? {} : { checksums: read('checksums.json') }),
      downloadOptions: { quiet: true, signal: stalled.signal, getProgressCallback },
    })
  } catch (error) {
    const silence = `the network was silent for ${silentMs / 1_000} seconds`
    return fail(stalled.signal.aborted ? silence : reasonOf(error))
  } finally {
    clearTimeout(timer)
  }
  print('Unpacking it…')
  const installed = spawnSync(process.execPath, [join(packageDir, 'install.js')], {
    cwd: packageDir,
    // Pin the architecture: under Rosetta the installer would silently download a different archive.
    env: { ...env, npm_config_arch: arch, force_no_cache: '', ELECTRON_GET_USE_PROXY: 'true' },
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  return installed.status === 0 ? ok(null) : fail('it could not be unpacked')
}

interface Progress {
  /** Bytes. */
  readonly transferred: number
  readonly total: number | null
}

export function progressLine({ transferred, total }: Progress): string {
  const megabytes = (bytes: number) => Math.round(bytes / 1_000_000)
  if (total === null) return `${megabytes(transferred)} MB`
  const percent = Math.floor((100 * transferred) / total)
  return `${percent} % (${megabytes(transferred)} of ${megabytes(total)} MB)`
}

/** `fetch` throws only "fetch failed"; the real reason is in `cause`. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  return error.cause instanceof Error ? error.cause.message : error.message
}
