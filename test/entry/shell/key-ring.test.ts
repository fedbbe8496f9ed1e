import type { SafeStorage } from 'electron'
import { expect, test } from 'vitest'
import { keyRing, needsSecretService } from '../../../src-main/entry/shell/key-ring.ts'
import {
  createIdentity,
  identityFile,
  openIdentity,
  soloIdentity,
} from '../../../src-main/network/identity/identity.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'

type Storage = Pick<
  SafeStorage,
  'isAsyncEncryptionAvailable' | 'encryptStringAsync' | 'decryptStringAsync'
>

/** As Chromium seals on Linux: with the secret service's key (v11), or with one that everybody knows (v10). */
class FakeKeyRing implements Storage {
  hasService: boolean
  isDenied = false

  constructor(hasService: boolean) {
    this.hasService = hasService
  }

  async isAsyncEncryptionAvailable(): Promise<boolean> {
    return true // as in Electron, whether or not the system gives out a key
  }

  async encryptStringAsync(plain: string): Promise<Buffer> {
    if (this.isDenied) throw new Error('refused')
    return Buffer.from(`${this.hasService ? 'v11' : 'v10'}${[...plain].reverse().join('')}`)
  }

  async decryptStringAsync(sealed: Buffer) {
    const text = sealed.toString()
    const isOpen = text.startsWith('v10') || (this.hasService && !this.isDenied)
    if (!isOpen) throw new Error('Error while decrypting')
    return { shouldReEncrypt: false, result: [...text.slice(3)].reverse().join('') }
  }
}

const ringOf = (ring: FakeKeyRing, platform = 'linux') =>
  keyRing(ring as Storage as SafeStorage, platform)

test('a key ring seals a secret and unseals it', async () => {
  const { vault, caution } = await ringOf(new FakeKeyRing(true))
  const secret = Uint8Array.from({ length: 32 }, (_, at) => 255 - at)
  const sealed = await vault.seal(secret)
  expect(caution).toBe(null)
  expect(Buffer.from(sealed).includes(Buffer.from(secret))).toBe(false)
  expect(await vault.open(sealed, vault.name)).toEqual(secret)
})

test('a backend with a well-known password is reported as no key ring', async () => {
  const { vault, caution } = await ringOf(new FakeKeyRing(false))
  expect(vault.name).toBe(fileVault.name)
  expect(caution?.text).toContain('only your account can read')
})

test('outside Linux there is a single key ring, whatever its backend', async () => {
  for (const platform of ['darwin', 'win32']) {
    expect((await ringOf(new FakeKeyRing(false), platform)).caution).toBe(null)
  }
  const denyingRing = new FakeKeyRing(true)
  denyingRing.isDenied = true
  expect((await ringOf(denyingRing, 'darwin')).vault.name).toBe(fileVault.name)
})

/** One identity through starts on a machine whose key ring changes. */
async function starts(...rings: readonly FakeKeyRing[]) {
  const disk = new WatchedDisk()
  const [first, ...later] = rings
  if (first === undefined) throw new Error('it starts at least once')
  await createIdentity(disk, (await ringOf(first)).vault, soloIdentity(seededRandom(5), 'Laptop'))
  const opened = []
  for (const ring of later) {
    const before = disk.get(identityFile)
    const identity = await openIdentity(disk, (await ringOf(ring)).vault)
    opened.push(identity.ok ? 'opens' : identity.error.kind)
    if (!identity.ok) expect(disk.get(identityFile)).toEqual(before)
  }
  const { key } = JSON.parse(Buffer.from(disk.get(identityFile) ?? []).toString()).identity
  return { opened, by: key.vault }
}

test('the key moves into a new key ring, and is available again when a missing or locked ring returns', async () => {
  const service = new FakeKeyRing(true)
  const none = new FakeKeyRing(false)
  expect(await starts(none, service)).toEqual({ opened: ['opens'], by: 'system-key-ring' })
  expect(await starts(service, none, service)).toEqual({
    opened: ['locked', 'opens'],
    by: 'system-key-ring',
  })
})

test('a key that an earlier version sealed with a well-known password is opened and kept in the file', async () => {
  const none = new FakeKeyRing(false)
  const disk = new WatchedDisk()
  const early = {
    name: 'system-key-ring',
    seal: async (secret: Uint8Array) =>
      new Uint8Array(await none.encryptStringAsync(Buffer.from(secret).toString('base64'))),
    open: async () => null,
  }
  await createIdentity(disk, early, soloIdentity(seededRandom(6), 'Laptop'))
  expect(await openIdentity(disk, (await ringOf(none)).vault)).toMatchObject({ ok: true })
  expect(Buffer.from(disk.get(identityFile) ?? []).toString()).toContain('"vault":"file"')
})

/** The calls of Electron 41, with the same key and format as `FakeKeyRing`. */
function synchronousCalls(hasService: boolean) {
  const reversed = (text: string) => [...text].reverse().join('')
  const check = (): void => {
    if (!hasService) throw new Error('Encryption is not available.')
  }
  return {
    isEncryptionAvailable: () => hasService,
    encryptString: (plain: string) => {
      check()
      return Buffer.from(`v11${reversed(plain)}`)
    },
    decryptString: (sealed: Buffer) => {
      check()
      return reversed(sealed.toString().slice(3))
    },
  }
}

test('a key that one kind of calls sealed opens with the other', async () => {
  const secret = Uint8Array.from({ length: 32 }, (_, at) => 255 - at)
  const kinds = [synchronousCalls(true), new FakeKeyRing(true)]
  const vaults = await Promise.all(kinds.map(async (kind) => (await keyRing(kind, 'linux')).vault))
  for (const sealing of vaults) {
    expect(sealing.name).toBe('system-key-ring')
    const sealed = await sealing.seal(secret)
    for (const opening of vaults) expect(await opening.open(sealed, sealing.name)).toEqual(secret)
  }
})

test('with both kinds of calls, the synchronous ones open a key that the others cannot', async () => {
  const secret = new Uint8Array(32).fill(7)
  const { vault: earlier } = await keyRing(synchronousCalls(true), 'linux')
  const both = Object.assign(new FakeKeyRing(false), synchronousCalls(true))
  const { vault } = await keyRing(both, 'linux')
  expect(await vault.open(await earlier.seal(secret), earlier.name)).toEqual(secret)
})

test('the reason is reported when the key ring does not seal or does not open', async () => {
  const reasons: string[] = []
  const report = (reason: string) => void reasons.push(reason)
  const denying = new FakeKeyRing(true)
  denying.isDenied = true
  await keyRing(denying, 'darwin', report)
  const { vault } = await keyRing(synchronousCalls(false), 'linux', report)
  expect(await vault.open(Buffer.from('v11key'), 'system-key-ring')).toBe(null)
  expect(reasons).toEqual([
    'Error: refused',
    'it is missing or locked',
    'Error: Encryption is not available.',
  ])
})

test('only the synchronous calls are pointed to the secret service, and never under KDE', () => {
  const desktops = [
    {},
    { XDG_CURRENT_DESKTOP: 'sway' },
    { XDG_CURRENT_DESKTOP: 'KDE' },
    { DESKTOP_SESSION: 'kde-plasma' },
    { KDE_FULL_SESSION: 'true' },
  ]
  const needs = desktops.map((env) => needsSecretService(synchronousCalls(true), env))
  expect(needs).toEqual([true, true, false, false, false])
  expect(needsSecretService(new FakeKeyRing(true), {})).toBe(false)
})
