/** Issues the three certificates of the chain. */
import 'reflect-metadata'
import { AsnConvert } from '@peculiar/asn1-schema'
import {
  GeneralName,
  GeneralSubtree,
  GeneralSubtrees,
  id_ce_nameConstraints,
  NameConstraints,
} from '@peculiar/asn1-x509'
import * as x509 from '@peculiar/x509'
import { pem } from '../identity/der.ts'
import { privateRanges } from './private-address.ts'

/** What is left after the root has signed once. */
export interface Authority {
  readonly name: string
  readonly rootPem: string
  readonly intermediatePem: string
  /** The intermediate's key, as PKCS #8. */
  readonly key: Uint8Array
}

/** In PEM, as TLS takes them. `cert` is the leaf, followed by the intermediate. */
export interface TlsCredentials {
  readonly key: string
  readonly cert: string
}

const dayMs = 24 * 60 * 60 * 1000
/** A phone whose clock is behind by less accepts a new leaf. */
export const backdatedMs = 2 * dayMs
/** Apple allows 825 days under a root that the user added, and 398 under its own. */
export const leafLifeMs = 365 * dayMs
/** Fixed, because the key that could correct the dates is gone: a wrong clock must not spoil the root for good. */
const authorityValidity = {
  notBefore: new Date('2020-01-01T00:00:00Z'),
  notAfter: new Date('2099-12-31T23:59:59Z'),
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const { subtle } = crypto
const signsCertificates = new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true)
const serversOnly = new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth])

export async function issueAuthority(name: string): Promise<Authority> {
  // Not extractable, so nothing can store it [V41].
  const rootKeys = await subtle.generateKey(algorithm, false, ['sign', 'verify'])
  const root = await x509.X509CertificateGenerator.createSelfSigned({
    // Phones list a root under one or the other.
    name: `O=Quire ${name}, CN=Quire ${name}`,
    keys: rootKeys,
    signingAlgorithm: algorithm,
    ...authorityValidity,
    extensions: [
      new x509.BasicConstraintsExtension(true, 1, true),
      signsCertificates,
      await x509.SubjectKeyIdentifierExtension.create(rootKeys.publicKey),
    ],
  })
  const keys = await subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const intermediate = await x509.X509CertificateGenerator.create({
    subject: `O=${name}, CN=Quire signer`,
    issuer: root.subjectName,
    publicKey: keys.publicKey,
    signingKey: rootKeys.privateKey,
    signingAlgorithm: algorithm,
    ...authorityValidity,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      signsCertificates,
      serversOnly,
      nameConstraints(name),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(rootKeys.publicKey),
    ],
  })
  return {
    name,
    rootPem: pemOf(root),
    intermediatePem: pemOf(intermediate),
    key: new Uint8Array(await subtle.exportKey('pkcs8', keys.privateKey)),
  }
}

/**
 * A form of name that is not listed stays unconstrained (RFC 5280 §4.2.1.10). So mail addresses and URIs are confined to a domain
 * that cannot exist. The remaining forms do not name a web server, and a constraint on them would do harm: some verifiers
 * refuse every chain that has one on directory names.
 */
function nameConstraints(name: string): x509.Extension {
  const permitted: readonly Partial<GeneralName>[] = [
    { dNSName: name },
    ...privateRanges.map((iPAddress) => ({ iPAddress })),
    { rfc822Name: 'quire.invalid' },
    { uniformResourceIdentifier: 'quire.invalid' },
  ]
  const permittedSubtrees = new GeneralSubtrees(
    permitted.map((each) => new GeneralSubtree({ base: new GeneralName(each) })),
  )
  const value = AsnConvert.serialize(new NameConstraints({ permittedSubtrees }))
  return new x509.Extension(id_ce_nameConstraints, true, value)
}

/** The ranges of addresses in the intermediate's constraints. */
export function permittedRanges({ intermediatePem }: Authority): readonly string[] {
  const extension = new x509.X509Certificate(intermediatePem).getExtension(id_ce_nameConstraints)
  const subtrees = extension && AsnConvert.parse(extension.value, NameConstraints).permittedSubtrees
  return [...(subtrees ?? [])].flatMap(({ base }) => base.iPAddress ?? [])
}

/** With a new key, which is only ever in memory. */
export async function issueLeaf(
  authority: Authority,
  addresses: readonly string[],
  nowMs: number,
): Promise<TlsCredentials> {
  const { name, intermediatePem } = authority
  const intermediate = new x509.X509Certificate(intermediatePem)
  const keys = await subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const leaf = await x509.X509CertificateGenerator.create({
    subject: `O=${name}, CN=${name}`,
    issuer: intermediate.subjectName,
    publicKey: keys.publicKey,
    signingKey: await subtle.importKey('pkcs8', new Uint8Array(authority.key), algorithm, false, [
      'sign',
    ]),
    signingAlgorithm: algorithm,
    notBefore: new Date(nowMs - backdatedMs),
    notAfter: new Date(nowMs - backdatedMs + leafLifeMs),
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      serversOnly,
      new x509.SubjectAlternativeNameExtension([
        { type: 'dns', value: name },
        ...addresses.map((value) => ({ type: 'ip' as const, value })),
      ]),
      await x509.AuthorityKeyIdentifierExtension.create(intermediate.publicKey),
    ],
  })
  return {
    key: pem('PRIVATE KEY', new Uint8Array(await subtle.exportKey('pkcs8', keys.privateKey))),
    cert: pemOf(leaf) + intermediatePem,
  }
}

function pemOf(certificate: x509.X509Certificate): string {
  return pem('CERTIFICATE', new Uint8Array(certificate.rawData))
}
