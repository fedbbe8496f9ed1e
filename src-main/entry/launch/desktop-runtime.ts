import { join } from 'node:path'

interface RuntimeLookup {
  readonly env: Readonly<Record<string, string | undefined>>
  /** Directory of the npm package `electron`; null if not installed. */
  readonly packageDir: string | null
  exists(path: string): boolean
  read(path: string): string | null
}

/** The executable that the npm package would start, without asking the package to download it. Null: it is not there. */
export function findElectron({ env, packageDir, exists, read }: RuntimeLookup): string | null {
  if (packageDir === null) return null
  const name = read(join(packageDir, 'path.txt'))?.trim()
  const override = env.ELECTRON_OVERRIDE_DIST_PATH
  const executable = override
    ? join(override, name ?? 'electron')
    : name && join(packageDir, 'dist', name)
  return executable && exists(executable) ? executable : null
}
