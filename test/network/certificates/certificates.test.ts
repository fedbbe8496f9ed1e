import 'reflect-metadata'
import { spawnSync } from 'node:child_process'
import { webcrypto, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, createServer } from 'node:tls'
import * as x509 from '@peculiar/x509'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { readAuthority } from '../../../src-main/network/certificates/authority-file.ts'
import {
  ensureCertificates,
  loadCertificates,
  renewAfterMs,
} from '../../../src-main/network/certificates/certificates.ts'
import {
  backdatedMs,
  issueAuthority,
  issueLeaf,
  leafLifeMs,
  type TlsCredentials,
} from '../../../src-main/network/certificates/issue.ts'
import { isPrivateAddress } from '../../../src-main/network/certificates/private-address.ts'
import { fileVault, type Vault } from '../../../src-main/network/identity/vault.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { isInstalled } from '../../support/skipping.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'

const file = 'phones/certificates.json'
const dayMs = 24 * 60 * 60 * 1000
const { subtle } = webcrypto

afterEach(() => vi.restoreAllMocks())

function value<Value>(outcome: Outcome<Value, unknown>): Value {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.error))
  return outcome.value
}

function newPorts(vault = fileVault) {
  const clock = { ms: Date.now(), wall: () => new Date(clock.ms).toISOString() }
  return { disk: new WatchedDisk(), vault, random: seededRandom(1), clock }
}

function keyRing(password: number): Vault {
  const flip = (bytes: Uint8Array) => Uint8Array.from(bytes, (byte) => byte ^ password)
  return {
    name: 'ring',
    seal: async (secret) => Uint8Array.of(password, ...flip(secret)),
    open: async (sealed, by) =>
      by === 'ring' && sealed[0] === password ? flip(sealed.subarray(1)) : null,
  }
}

/** A real handshake on loopback, by a client that trusts only the root and expects `host`. */
async function handshake(tls: TlsCredentials, rootPem: string, host: string): Promise<string> {
  const server = createServer(tls, (socket) => socket.end()).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const servername = host === '127.0.0.1' ? undefined : host
  const socket = connect({ host: '127.0.0.1', port, servername, ca: rootPem })
  const result = await once(socket, 'secureConnect').then(
    () => 'trusted',
    (error: Error) => error.message,
  )
  socket.destroy()
  return result
}

/** What `openssl verify` says of a chain, the leaf first. */
function verify(chain: string, rootPem: string, ...flags: string[]): string {
  const dir = mkdtempSync(join(tmpdir(), 'quire-certificates-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  writeFileSync(join(dir, 'root'), rootPem)
  writeFileSync(join(dir, 'chain'), chain)
  const args = ['verify', '-CAfile', 'root', '-untrusted', 'chain', ...flags, 'chain']
  const { stdout, stderr } = spawnSync('openssl', args, { cwd: dir, encoding: 'utf8' })
  return stdout + stderr
}

const hasOpenssl = isInstalled('openssl', 'version')

test('a client that trusts the root accepts the name and a private address, also after a restart', async () => {
  const ports = newPorts()
  const { name, rootPem, rootDer, fingerprint } = value(await ensureCertificates(ports))
  expect(name).toMatch(/^quire-[0-9a-f]{10}\.local$/)
  expect(new X509Certificate(rootDer).fingerprint256).toBe(fingerprint)
  const disk = ports.disk.afterPowerCut(() => false)
  const tls = await value(await loadCertificates({ ...ports, disk })).tlsFor(['127.0.0.1'])
  expect(await handshake(tls, rootPem, name)).toBe('trusted')
  expect(await handshake(tls, rootPem, '127.0.0.1')).toBe('trusted')
  expect(await handshake(tls, rootPem, 'example.com')).toMatch(/does not match/)
})

test('a leaf meets the requirements that Apple has published, and names no public address', async () => {
  const certificates = value(await ensureCertificates(newPorts()))
  const tls = await certificates.tlsFor(['203.0.113.9', 'fd12::7', '192.168.1.7', 'fe80::1'])
  const leaf = new X509Certificate(tls.cert)
  expect(leaf.subjectAltName).toBe(
    `DNS:${certificates.name}, IP Address:192.168.1.7, IP Address:FD12:0:0:0:0:0:0:7`,
  )
  expect(leaf.keyUsage).toEqual([x509.ExtendedKeyUsage.serverAuth])
  expect(Date.parse(leaf.validTo) - Date.parse(leaf.validFrom)).toBe(365 * dayMs)
  expect(leaf.publicKey.asymmetricKeyDetails).toEqual({ namedCurve: 'prime256v1' })
  const [parsed] = x509.PemConverter.decode(tls.cert)
  expect(new x509.X509Certificate(parsed).signatureAlgorithm.hash.name).toBe('SHA-256')
})

test.each([
  ['10.255.255.255', '11.0.0.0'],
  ['100.64.0.0', '100.63.255.255'],
  ['100.127.255.255', '100.128.0.0'],
  ['172.16.0.0', '172.15.255.255'],
  ['172.31.255.255', '172.32.0.0'],
  ['192.168.0.1', '::ffff:192.168.0.1'],
  ['127.0.0.1', 'localhost'],
  ['fdff::1', 'fe00::1'],
  ['fc00::1', 'fc00::1%eth0'],
  ['::1', '::2'],
])('%s is private, and %s is not', (inside, outside) => {
  expect(isPrivateAddress(inside)).toBe(true)
  expect(isPrivateAddress(outside)).toBe(false)
})

describe('OpenSSL', async () => {
  beforeEach(({ skip }) => skip(!hasOpenssl, 'it needs openssl'))
  const name = 'quire-0123456789.local'
  const authority = await issueAuthority(name)
  const { rootPem, intermediatePem } = authority
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const signingKey = await subtle.importKey('pkcs8', authority.key, algorithm, false, ['sign'])
  const keys = await subtle.generateKey(algorithm, false, ['sign', 'verify'])
  const ours = `O=${name}, CN=${name}`

  /** A chain that the intermediate's key has signed. */
  async function signed(subject: string, ...extensions: x509.Extension[]): Promise<string> {
    const leaf = await x509.X509CertificateGenerator.create({
      subject,
      issuer: new x509.X509Certificate(intermediatePem).subjectName,
      publicKey: keys.publicKey,
      signingKey,
      signingAlgorithm: algorithm,
      extensions,
    })
    return `${leaf.toString()}\n${intermediatePem}`
  }

  test('accepts the chain strictly, for a server only', async () => {
    const addresses = ['10.0.0.1', '100.64.0.1', '172.31.0.1', '192.168.1.7', 'fd12::7', '::1']
    const { cert } = await issueLeaf(authority, addresses, Date.now())
    expect(verify(cert, rootPem, '-x509_strict', '-purpose', 'sslserver')).toBe('chain: OK\n')
    const anyPurpose = await signed(ours)
    expect(verify(anyPurpose, rootPem)).toBe('chain: OK\n')
    for (const purpose of ['sslclient', 'smimesign'])
      expect(verify(anyPurpose, rootPem, '-purpose', purpose)).toMatch(/certificate purpose/)
  })

  test.each([
    ['dns', 'example.com'],
    ['dns', 'printer.local'],
    ['dns', `not${name}`],
    ['dns', '*.local'],
    ['ip', '203.0.113.9'],
    ['ip', '100.128.0.0'],
    ['ip', '172.32.0.1'],
    ['ip', '2001:db8::1'],
    ['email', 'ada@example.com'],
    ['url', 'https://example.com/'],
  ] as const)('refuses the %s name %s', async (type, value) => {
    const chain = await signed(ours, new x509.SubjectAlternativeNameExtension([{ type, value }]))
    expect(verify(chain, rootPem)).toMatch(/permitted subtree violation/)
  })

  test('refuses a foreign name that stands only in the subject', async () => {
    expect(verify(await signed('CN=example.com'), rootPem)).toMatch(/permitted subtree violation/)
  })

  test('refuses a further authority', async () => {
    const subject = `O=${name}, CN=Another signer`
    const signer = await signed(subject, new x509.BasicConstraintsExtension(true, undefined, true))
    const leaf = await x509.X509CertificateGenerator.create({
      subject: ours,
      issuer: subject,
      publicKey: keys.publicKey,
      signingKey: keys.privateKey,
      signingAlgorithm: algorithm,
    })
    expect(verify(`${leaf.toString()}\n${signer}`, rootPem)).toMatch(/path length constraint/)
  })

  test('accepts a new leaf on a clock that is up to two days behind, or most of a year ahead', async () => {
    const nowMs = Date.parse('2027-03-01T12:00:00Z')
    const { cert } = await issueLeaf(authority, [], nowMs)
    const at = (ms: number) => verify(cert, rootPem, '-attime', String((nowMs + ms) / 1000))
    expect(at(-backdatedMs - 1000)).toMatch(/not yet valid/)
    expect(at(-backdatedMs)).toBe('chain: OK\n')
    expect(at(leafLifeMs - backdatedMs - 1000)).toBe('chain: OK\n')
    expect(at(leafLifeMs - backdatedMs + 1000)).toMatch(/expired/)
  })
})

test('the leaf is renewed when it is due, when the addresses change and when the clock is set back', async () => {
  const ports = newPorts()
  const { tlsFor } = value(await ensureCertificates(ports))
  const first = await tlsFor(['10.0.0.1', '10.0.0.2'])
  ports.clock.ms += renewAfterMs - 1
  expect(await tlsFor(['10.0.0.2', '203.0.113.9', '10.0.0.1'])).toBe(first)
  ports.clock.ms += 1
  const renewed = await tlsFor(['10.0.0.1', '10.0.0.2'])
  expect(renewed.cert).not.toBe(first.cert)
  const moved = await tlsFor(['10.0.0.3'])
  expect(new X509Certificate(moved.cert).checkIP('10.0.0.3')).toBe('10.0.0.3')
  ports.clock.ms -= 10 * dayMs
  const corrected = new X509Certificate((await tlsFor(['10.0.0.3'])).cert)
  expect(Date.parse(corrected.validFrom)).toBeLessThan(ports.clock.ms)
})

test('certificates that were made while the clock was wrong work once it is right', async () => {
  const ports = newPorts()
  ports.clock.ms = 0
  const { name, rootPem, tlsFor } = value(await ensureCertificates(ports))
  await tlsFor([])
  ports.clock.ms = Date.now()
  expect(await handshake(await tlsFor([]), rootPem, name)).toBe('trusted')
})

test.each([
  { vault: fileVault, stored: ['intermediate'] },
  { vault: keyRing(0x5a), stored: [] },
])(
  'of all keys, the vault “$vault.name” lets $stored reach the disk',
  async ({ vault, stored }) => {
    const generate = subtle.generateKey.bind(subtle)
    const secrets: Buffer[] = []
    // Made extractable here, so that the test knows what to look for.
    const generated = vi
      .spyOn(subtle, 'generateKey')
      .mockImplementation(async (kind, _, usages) => {
        const keys = await generate(kind, true, usages)
        secrets.push(Buffer.from((await subtle.exportKey('jwk', keys.privateKey)).d, 'base64url'))
        return keys
      })
    const ports = newPorts(vault)
    const writes = vi.spyOn(ports.disk, 'write')
    await value(await ensureCertificates(ports)).tlsFor(['10.0.0.1'])
    const written = Buffer.concat(writes.mock.calls.map(([, , bytes]) => bytes))
    const texts = written
      .toString('latin1')
      .replaceAll('\\n', '')
      .match(/[\w+/-]{40,}/g)
    const decoded = texts.flatMap((text) => [Buffer.from(text, 'base64'), Buffer.from(text, 'hex')])
    const isWritten = (secret: Buffer) =>
      [written, ...decoded].some((each) => each.includes(secret))
    const keys = ['root', 'intermediate', 'leaf']
    expect(secrets).toHaveLength(keys.length)
    expect(keys.filter((_, index) => isWritten(secrets[index]))).toEqual(stored)
    expect(generated.mock.calls[0][1]).toBe(false)
  },
)

test('a start makes no certificates, and adding a second phone keeps them', async () => {
  const ports = newPorts()
  expect(await loadCertificates(ports)).toMatchObject({ error: { kind: 'missing' } })
  expect(ports.disk.fileNames()).toEqual([])
  const { fingerprint } = value(await ensureCertificates(ports))
  expect(value(await ensureCertificates(ports)).fingerprint).toBe(fingerprint)
})

test('the key moves into a keyring that appears, unless the disk is full', async () => {
  const ports = newPorts()
  const { fingerprint } = value(await ensureCertificates(ports))
  const withRing = { ...ports, vault: keyRing(1) }
  ports.disk.fails = (verb) => (verb === 'write' ? 'full' : null)
  expect(value(await loadCertificates(withRing)).fingerprint).toBe(fingerprint)
  ports.disk.fails = () => null
  expect(value(await loadCertificates(withRing)).fingerprint).toBe(fingerprint)
  expect(await loadCertificates(ports)).toMatchObject({ error: { kind: 'locked' } })
  expect(value(await loadCertificates(withRing)).fingerprint).toBe(fingerprint)
})

test('after the keyring is lost, adding a phone makes a new root under the same name', async () => {
  const ports = newPorts(keyRing(1))
  const before = value(await ensureCertificates(ports))
  const changed = { ...ports, vault: keyRing(2) }
  expect(await loadCertificates(changed)).toMatchObject({ error: { kind: 'locked' } })
  const after = value(await ensureCertificates(changed))
  expect(after.name).toBe(before.name)
  expect(after.fingerprint).not.toBe(before.fingerprint)
  expect(value(await loadCertificates(changed)).fingerprint).toBe(after.fingerprint)
})

test('damage to any part of the file is noticed, and a cut file keeps its name', async () => {
  const ports = newPorts()
  const { name } = value(await ensureCertificates(ports))
  const text = Buffer.from(ports.disk.get(file)).toString()
  const places = [
    text.indexOf(name) + 8,
    text.indexOf('-----END') - 12,
    text.lastIndexOf('-----END') - 12,
    text.length - 12,
  ]
  const damaged = places.map((at) => `${text.slice(0, at)}AAAA${text.slice(at + 4)}`)
  for (const each of [...damaged, text.slice(0, 100)]) {
    ports.disk.put(file, Buffer.from(each))
    expect(await readAuthority(ports.disk, fileVault)).toEqual({ ok: false, error: 'damaged' })
  }
  expect(value(await ensureCertificates(ports)).name).toBe(name)
})
