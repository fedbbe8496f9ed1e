import { expect, test } from 'vitest'
import {
  createIdentity,
  identityFile,
  openIdentity,
  soloIdentity,
} from '../../../src-main/network/identity/identity.ts'
import { fileVault, type Vault } from '../../../src-main/network/identity/vault.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { isDeviceId } from '../../../src-shared/basics/ids.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'

const fields = soloIdentity(seededRandom(1), 'Desktop')
/** The certificate is signed anew at every start: all else stays. */
const lasting = {
  ...fields,
  credential: { ...fields.credential, certificatePem: expect.any(String) },
}

async function opened(disk: WatchedDisk) {
  const outcome = await openIdentity(disk, fileVault)
  if (!outcome.ok) throw new Error(outcome.error.message)
  return outcome.value
}

test('opening a directory without an identity reports that and creates none', async () => {
  const disk = new WatchedDisk()
  expect(await opened(disk)).toBe(null)
  expect(disk.fileNames()).toEqual([])
})

test('a new device has an id of its own and is alone in a cluster of its own', () => {
  const other = soloIdentity(seededRandom(2), 'Desktop')
  expect(isDeviceId(fields.nodeId)).toBe(true)
  expect(other.nodeId).not.toBe(fields.nodeId)
  expect(other.clusterId).not.toBe(fields.clusterId)
})

test('every start increments the boot counter and changes nothing else', async () => {
  const disk = new WatchedDisk()
  expect(await createIdentity(disk, fileVault, fields)).toEqual({ ...fields, bootCounter: 1 })
  expect(await opened(disk)).toEqual({ ...lasting, bootCounter: 2 })
  expect(await opened(disk.afterPowerCut(() => false))).toEqual({ ...lasting, bootCounter: 3 })
})

test('an identity is not written over', async () => {
  const disk = new WatchedDisk()
  await createIdentity(disk, fileVault, fields)
  await expect(createIdentity(disk, fileVault, soloIdentity(seededRandom(3), 'x'))).rejects.toThrow(
    DiskFailed,
  )
  expect((await opened(disk))?.nodeId).toBe(fields.nodeId)
})

test('the start counter never repeats after a power cut', async () => {
  for (const survives of [() => true, () => false, coin(5), coin(6), coin(7)]) {
    for (let diesAt = 1; diesAt < 12; diesAt++) {
      const disk = new WatchedDisk()
      await createIdentity(disk, fileVault, fields)
      await opened(disk)
      const dying = disk.afterPowerCut(() => false)
      dying.diesAt = diesAt
      const used = await openIdentity(dying, fileVault).catch(() => null)
      const highest = used?.ok ? (used.value?.bootCounter ?? 0) : 2
      const next = await opened(dying.afterPowerCut(survives))
      expect(next?.nodeId).toBe(fields.nodeId)
      expect(next?.bootCounter).toBeGreaterThan(highest)
    }
  }
})

test('any flipped bit in the identity file is detected', async () => {
  const disk = new WatchedDisk()
  await createIdentity(disk, fileVault, fields)
  const sound = disk.get(identityFile)
  for (let bit = 0; bit < sound.length * 8; bit++) {
    const flipped = sound.slice()
    flipped[bit >> 3] = (flipped[bit >> 3] ?? 0) ^ (1 << (bit & 7))
    const damaged = new WatchedDisk()
    damaged.put(identityFile, flipped)
    const outcome = await openIdentity(damaged, fileVault)
    expect(outcome.ok, `bit ${bit} of ${new TextDecoder().decode(flipped)}`).toBe(false)
    expect(damaged.get(identityFile)).toEqual(flipped)
  }
})

test('a truncated or empty file is damaged, and is left as it is', async () => {
  const disk = new WatchedDisk()
  await createIdentity(disk, fileVault, fields)
  const sound = disk.get(identityFile)
  for (const length of [0, 1, 20, sound.length - 1]) {
    const torn = new WatchedDisk()
    torn.put(identityFile, sound.slice(0, length))
    const outcome = await openIdentity(torn, fileVault)
    expect(outcome).toMatchObject({ ok: false, error: { kind: 'damaged', file: identityFile } })
    expect(torn.get(identityFile).length).toBe(length)
  }
})

test('a file of a newer version is rejected as newer', async () => {
  const disk = new WatchedDisk()
  disk.put(identityFile, new TextEncoder().encode('{"format":"quire-device","version":2}'))
  expect(await openIdentity(disk, fileVault)).toMatchObject({ ok: false, error: { kind: 'newer' } })
})

test('leftovers of an earlier crash do not get into the identity file', async () => {
  const disk = new WatchedDisk()
  await createIdentity(disk, fileVault, fields)
  disk.put(`${identityFile}.tmp`, new Uint8Array(5_000).fill(0x7d))
  await opened(disk)
  expect(await opened(disk)).toEqual({ ...lasting, bootCounter: 3 })
})

test('a failed fsync fails the start', async () => {
  const disk = new WatchedDisk()
  await createIdentity(disk, fileVault, fields)
  disk.fails = (verb) => (verb === 'sync' ? 'broken' : null)
  await expect(openIdentity(disk, fileVault)).rejects.toThrow(DiskFailed)
})

function coin(seed: number): () => boolean {
  const random = seededRandom(seed)
  return () => random.below(2) === 1
}

const turned = async (bytes: Uint8Array) => bytes.map((byte) => byte ^ 0x5a)
const ring: Vault = { name: 'ring', seal: turned, open: turned }

test('a plaintext key is sealed at the first start with a vault, even across crashes', async () => {
  const secret = Buffer.from(fields.credential.secret).toString('base64')
  const text = (disk: WatchedDisk) => new TextDecoder().decode(disk.get(identityFile))
  const disk = new WatchedDisk()
  await createIdentity(disk, fileVault, fields)
  expect(text(disk)).toContain(secret)
  expect(await openIdentity(disk, ring)).toMatchObject({ ok: true, value: lasting })
  expect(text(disk)).not.toContain(secret)
  expect(await openIdentity(disk, ring)).toMatchObject({ ok: true, value: { bootCounter: 3 } })
})

test('the key is kept as the vault gives it, and only that vault opens it', async () => {
  const disk = new WatchedDisk()
  await createIdentity(disk, ring, fields)
  const secret = Buffer.from(fields.credential.secret).toString('base64')
  expect(new TextDecoder().decode(disk.get(identityFile))).not.toContain(secret)
  expect(await openIdentity(disk, ring)).toMatchObject({ ok: true, value: lasting })
  const before = disk.get(identityFile)
  const locked = { ok: false, error: { kind: 'locked', file: identityFile } }
  expect(await openIdentity(disk, fileVault)).toMatchObject(locked)
  expect(await openIdentity(disk, { ...ring, open: async () => null })).toMatchObject(locked)
  const other = await openIdentity(disk, { ...ring, open: async () => new Uint8Array(32) })
  expect(other).toMatchObject({ ok: false, error: { kind: 'damaged' } })
  expect(disk.get(identityFile)).toEqual(before)
})
