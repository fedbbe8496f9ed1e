import { readdirSync, readFileSync, statSync } from 'node:fs'
import { hostname } from 'node:os'
import { dirname, join as joinPath, sep } from 'node:path'
import type { HeadlessDevice } from '../../support/headless-device.ts'
import type { StoredDevice } from './fixture.ts'
import { filesWithPaths, rootMark } from './folders.ts'
import { observe } from './observe.ts'

/** Ends the device, and packs its data directory for a fixture. Of its former groups, only the identities can be included. */
export async function store(
  device: HeadlessDevice,
  signal: NodeJS.Signals,
  { hasFormerGroups = false } = {},
): Promise<StoredDevice> {
  const folder = dirname(device.dataDir)
  const notes = await observe(device)
  await device.end(signal)
  const files: Record<string, string> = {}
  for (const name of readdirSync(device.dataDir, { recursive: true, encoding: 'utf8' })) {
    const path = joinPath(device.dataDir, name)
    const isLeftOut = /^(sealed.)?(logs|lock|old|api\.json|wal.reserve)/.test(name)
    const isWanted = hasFormerGroups && /^old.+identity/.test(name)
    if ((isLeftOut && !isWanted) || !statSync(path).isFile()) continue
    const key = name.replaceAll(sep, '/')
    const bytes = filesWithPaths.includes(key)
      ? Buffer.from(readFileSync(path, 'utf8').replaceAll(folder, rootMark))
      : readFileSync(path)
    if (bytes.includes(folder) || bytes.includes(`"${hostname()}"`)) {
      throw new Error(`${name} names this machine`)
    }
    files[key] = bytes.toString('base64')
  }
  return { files, notes }
}
