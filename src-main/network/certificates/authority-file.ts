/** The stored certificates, with the intermediate's key sealed like the device's. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { z } from 'zod'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { makeDurableDir, readWholeIfThere } from '../../storage/disk/durable.ts'
import { type JsonFile, readJsonFile, writeJsonFile } from '../../storage/disk/json-file.ts'
import { fileVault, type Vault } from '../identity/vault.ts'
import type { Authority } from './issue.ts'

const dir = 'phones'

const schema = z.object({
  name: z.string(),
  root: z.string(),
  intermediate: z.string(),
  key: z.object({ vault: z.string(), sealed: z.base64() }),
})

const authorityFile: JsonFile<z.infer<typeof schema>> = {
  path: `${dir}/certificates.json`,
  version: 1,
  schema,
}

/** locked: the vault does not release the key. */
export type AuthorityError = 'missing' | 'locked' | 'damaged' | 'newer'

/** A key that a device without a keyring has stored moves into the keyring, as the device's key does. */
export async function readAuthority(
  disk: Disk,
  vault: Vault,
): Promise<Outcome<Authority, AuthorityError>> {
  const read = await readJsonFile(disk, authorityFile)
  if (!read.ok) return fail(read.error.kind === 'newer' ? 'newer' : 'damaged')
  if (read.value === null) return fail('missing')
  const { name, root, intermediate, key: stored } = read.value
  const opener = stored.vault === fileVault.name ? fileVault : vault
  const key = await opener.open(Buffer.from(stored.sealed, 'base64'), stored.vault)
  if (key === null) return fail('locked')
  const authority = { name, rootPem: root, intermediatePem: intermediate, key }
  if (!isIntact(authority)) return fail('damaged')
  if (stored.vault === fileVault.name && vault.name !== fileVault.name) {
    // A full disk must not keep the phones out. The next start tries again.
    await writeAuthority(disk, vault, authority).catch(() => undefined)
  }
  return ok(authority)
}

export async function writeAuthority(
  disk: Disk,
  vault: Vault,
  { name, rootPem, intermediatePem, key }: Authority,
): Promise<void> {
  const sealed = (await vault.seal(key)).toBase64()
  await makeDurableDir(disk, dir)
  await writeJsonFile(disk, authorityFile, {
    name,
    root: rootPem,
    intermediate: intermediatePem,
    key: { vault: vault.name, sealed },
  })
}

/** Also from a damaged file. Null if none is left. */
export async function readFormerName(disk: Disk): Promise<string | null> {
  const bytes = await readWholeIfThere(disk, authorityFile.path)
  return /quire-[0-9a-f]{10}\.local/.exec(Buffer.from(bytes ?? []).toString())?.[0] ?? null
}

/** The signatures serve as the file's checksum. */
function isIntact({ name, rootPem, intermediatePem, key }: Authority): boolean {
  try {
    const root = new X509Certificate(rootPem)
    const intermediate = new X509Certificate(intermediatePem)
    const privateKey = createPrivateKey({ key: Buffer.from(key), format: 'der', type: 'pkcs8' })
    return (
      root.verify(root.publicKey) &&
      intermediate.verify(root.publicKey) &&
      intermediate.checkPrivateKey(privateKey) &&
      intermediate.subject.startsWith(`O=${name}\n`)
    )
  } catch {
    return false
  }
}
