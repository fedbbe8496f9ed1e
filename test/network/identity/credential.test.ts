import { createPrivateKey, createPublicKey, X509Certificate } from 'node:crypto'
import { expect, test } from 'vitest'
import {
  credentialOf,
  isSecret,
  newCredential,
  pinOf,
  secretBytes,
} from '../../../src-main/network/identity/credential.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const credential = newCredential(seededRandom(1))
const certificate = new X509Certificate(credential.certificatePem)

test('the certificate has a valid self-signature and the device’s key', () => {
  expect(certificate.verify(certificate.publicKey)).toBe(true)
  expect(certificate.checkPrivateKey(createPrivateKey(credential.keyPem))).toBe(true)
  expect(certificate.publicKey.asymmetricKeyDetails?.namedCurve).toBe('prime256v1')
})

test('the certificate contains only the key and never expires', () => {
  expect(certificate.subject).toBe('CN=Quire')
  expect(certificate.issuer).toBe('CN=Quire')
  expect(certificate.validFrom).toBe('Jan  1 00:00:00 2020 GMT')
  expect(certificate.validTo).toBe('Dec 31 23:59:59 9999 GMT')
  expect(certificate.subjectAltName).toBe(undefined)
  expect(certificate.ca).toBe(false)
})

test('the pin is the hash of the key in its standard encoding', () => {
  const info = createPublicKey(credential.keyPem).export({ type: 'spki', format: 'der' })
  expect(pinOf(info)).toBe(credential.pin)
  expect(credential.pin).toMatch(/^[0-9a-f]{64}$/)
})

test('the credential is derived from the secret, and only the signature varies', () => {
  const { certificatePem, ...again } = credentialOf(credential.secret)
  expect(credential).toMatchObject(again)
  expect(credential.secret).toHaveLength(secretBytes)
  const later = new X509Certificate(certificatePem)
  expect(later.serialNumber).toBe(certificate.serialNumber)
  expect(later.verify(certificate.publicKey)).toBe(true)
})

test('a fixed secret derives a fixed key', () => {
  // A device's pin stands in the tables of the others for years.
  const { pin, keyPem } = credentialOf(new Uint8Array(secretBytes).fill(7))
  expect(pin).toBe('ce97ec20d43661a19b215cb2e376a698d0b4aa2aa5b4c7854e916bd05082fcee')
  expect(createPrivateKey(keyPem).asymmetricKeyDetails?.namedCurve).toBe('prime256v1')
})

test('serial numbers are positive, of one length, and differ', () => {
  const serials = new Set<string>()
  for (let seed = 0; seed < 50; seed++) {
    const { certificatePem, keyPem } = newCredential(seededRandom(seed))
    const each = new X509Certificate(certificatePem)
    expect(each.serialNumber).toMatch(/^[4-7][0-9A-F]{31}$/)
    expect(each.checkPrivateKey(createPrivateKey(keyPem))).toBe(true)
    serials.add(each.serialNumber)
  }
  expect(serials.size).toBe(50)
})

test('a secret that is not a valid curve scalar is rejected', () => {
  expect(isSecret(new Uint8Array(secretBytes))).toBe(false)
  expect(isSecret(new Uint8Array(secretBytes).fill(0xff))).toBe(false)
  expect(isSecret(credential.secret.subarray(1))).toBe(false)
  expect(() => credentialOf(new Uint8Array(secretBytes))).toThrow('a secret is a scalar')
})
