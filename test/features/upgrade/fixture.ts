/** Data directories that a release wrote, and what that release showed of them. make-fixture.ts makes them. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { StoredCollections } from './collections.ts'
import type { StoredFolders } from './folders.ts'
import type { Observed } from './observe.ts'

export interface StoredDevice {
  /** The content of each file in base64, by path. */
  readonly files: Readonly<Record<string, string>>
  readonly notes: readonly Observed[]
}

/** `Solo` is a group of one. `Laptop` and `Desktop` are a group, and each has edits that the other lacks. */
export type Fixture = Readonly<Record<'Solo' | 'Laptop' | 'Desktop', StoredDevice>> & {
  /** Absent for a release without a mirror and backups. */
  readonly folders?: StoredFolders
  /** Absent for a release without collections. */
  readonly collections?: StoredCollections
  /** A bundle of `Away` waits, and the learner `Pi` carries it. Absent for a release without bundles. */
  readonly group?: Readonly<Record<'Study' | 'Server' | 'Away' | 'Pi', StoredDevice>>
  /** Absent for a release without encryption. */
  readonly encrypted?: {
    readonly device: StoredDevice
    readonly passphrase: string
    readonly recoveryCode: string
  }
}

export const fixturesDir = join(import.meta.dirname, 'fixtures')

export function fixtureReleases(): string[] {
  return readdirSync(fixturesDir).map((name) => name.replace('.json.gz', ''))
}

export function readFixture(release: string): Fixture {
  return JSON.parse(String(gunzipSync(readFileSync(join(fixturesDir, `${release}.json.gz`)))))
}

export function unpack({ files }: Pick<StoredDevice, 'files'>, dir: string): string {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true, mode: 0o700 })
    writeFileSync(join(dir, path), content, { encoding: 'base64', mode: 0o600 })
  }
  return dir
}
