/** What `quire encryption` does to a stopped data folder. */
import { createWriteStream, existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { updateBackupKeys, withClosedFolder } from '../../../app/encryption/closed-folder.ts'
import { openDataDisk, sealedPartOf } from '../../../app/encryption/data-disk.ts'
import { Encryption } from '../../../app/encryption/encryption.ts'
import type { FolderKey } from '../../../app/encryption/folder-key.ts'
import type { Result } from '../../../core/requests/errors.ts'
import { fileVault } from '../../../network/identity/vault.ts'
import { chunksOf } from '../../../storage/contents/content-file.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { measureSpace } from '../../../storage/host/disk-space.ts'
import { withDisk } from '../../../storage/host/node-disk.ts'
import { systemRandom } from '../../../storage/host/system-random.ts'
import { type KeyOptions, progressPrinter } from '../../serve/headless-key.ts'

type Failure = { readonly kind: string; readonly message: string }

/** Runs `change`, and then the conversion that it has asked for. */
export async function changeEncryption(
  dataDir: string,
  options: KeyOptions,
  change: (encryption: Encryption) => Result<null>,
): Promise<Outcome<unknown, Failure>> {
  const opened = await withClosedFolder(dataDir, options, async (data) => {
    let turned: FolderKey | undefined
    const encryption = new Encryption({
      ...data,
      random: systemRandom,
      vault: fileVault,
      measureSpace: () => measureSpace(dataDir),
      onTurned: (key) => {
        turned = key
      },
    })
    const changed = await change(encryption)
    if (turned === undefined) return changed
    // Backups may stay encrypted, and this is the last chance to put them under the present passphrase.
    await updateBackupKeys(data, options.key)
    const converting = { key: turned, random: systemRandom, onConverting: progressPrinter() }
    return openDataDisk(data.stored, converting)
  })
  return opened.ok ? opened.value : opened
}

/** Writes the file or the folder `name` into the new folder `target`, in plain text. It only reads, so Quire may be running. */
export async function extractFiles(
  dataDir: string,
  key: FolderKey,
  name: string,
  target: string,
): Promise<Outcome<number, string>> {
  if (existsSync(target)) return fail(`${target} exists already. Name a new folder.`)
  let count = 0
  await withDisk(dataDir, async (stored) => {
    const disk = await sealedPartOf(stored, key)
    for await (const file of filesAt(disk, '', name.split(/[\\/]/).filter(Boolean))) {
      const path = join(target, file.name)
      await mkdir(join(path, '..'), { recursive: true, mode: 0o700 })
      const output = createWriteStream(path, { flags: 'wx', mode: 0o600 })
      await pipeline(chunksOf(disk, file.name, 0, file.size), output)
      count++
    }
  })
  return count > 0 ? ok(count) : fail(`The encrypted folder has no file at ${name}.`)
}

/** The files below `dir` whose path there begins with the names in `wanted`. */
async function* filesAt(
  disk: Disk,
  dir: string,
  wanted: readonly string[],
): AsyncIterable<{ readonly name: string; readonly size: number }> {
  for (const { name, size } of await disk.list(dir)) {
    const bare = name.replace(/\/$/, '')
    if (wanted.length > 0 && bare !== wanted[0]) continue
    const path = dir === '' ? bare : `${dir}/${bare}`
    if (bare !== name) yield* filesAt(disk, path, wanted.slice(1))
    else if (wanted.length <= 1) yield { name: path, size }
  }
}
