/** The two collections that a release wrote, with their list. make-fixture.ts makes them. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { platformDataDir } from '../../../src-main/entry/serve/options.ts'
import { type StoredDevice, unpack } from './fixture.ts'
import { rootMark } from './folders.ts'

export interface StoredCollections {
  /** The text of `collections.json`. Its paths start with `rootMark`. */
  readonly list: string
  /** The default collection. */
  readonly Private: StoredDevice
  readonly Work: StoredDevice
}

/** Where a user with this home folder has their collections, and the environment that says so. */
export function placesIn(home: string) {
  const env = { HOME: home, XDG_CONFIG_HOME: home, APPDATA: home }
  const defaultDir = platformDataDir(process.platform, env)
  return { env, defaultDir, listPath: join(`${defaultDir}-collections`, 'collections.json') }
}

export function unpackCollections(stored: StoredCollections, home: string) {
  const { env, defaultDir, listPath } = placesIn(home)
  const relocate = (_key: string, value: unknown) =>
    typeof value === 'string' && value.startsWith(rootMark)
      ? join(dirname(defaultDir), value.slice(rootMark.length))
      : value
  const list = JSON.parse(stored.list, relocate)
  mkdirSync(dirname(listPath), { recursive: true })
  writeFileSync(listPath, JSON.stringify(list))
  return {
    env,
    privateDir: unpack(stored.Private, defaultDir),
    workDir: unpack(stored.Work, list.collections[0].dataDir),
  }
}
