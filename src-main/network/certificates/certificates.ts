/** The certificates with which a device serves its phones. */
import { X509Certificate } from 'node:crypto'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import type { Vault } from '../identity/vault.ts'
import {
  type AuthorityError,
  readAuthority,
  readFormerName,
  writeAuthority,
} from './authority-file.ts'
import {
  type Authority,
  issueAuthority,
  issueLeaf,
  permittedRanges,
  type TlsCredentials,
} from './issue.ts'
import { isPrivateAddress } from './private-address.ts'

export interface CertificatePorts {
  readonly disk: Disk
  readonly vault: Vault
  readonly random: Random
  readonly clock: Pick<Clock, 'wall'>
}

export interface Certificates {
  /** `quire-….local` */
  readonly name: string
  readonly rootPem: string
  readonly rootDer: Uint8Array
  /** The root's SHA-256, as `AB:CD:…`. */
  readonly fingerprint: string
  /** Whether a leaf may name this address [V45]. */
  permits(address: string): boolean
  /** For the name and the permitted ones of `addresses`. Gives the same object until those change or a renewal is due. */
  tlsFor(addresses: readonly string[]): Promise<TlsCredentials>
}

export interface CertificatesError {
  readonly kind: AuthorityError
  readonly message: Message
}

export const renewAfterMs = 30 * 24 * 60 * 60 * 1000

const messages: Readonly<Record<AuthorityError, Message>> = {
  missing: message(
    'phone-certificates.missing',
    'The certificate for phones is missing. Adding a phone makes a new one, which every phone must then install.',
  ),
  damaged: message(
    'phone-certificates.damaged',
    'The certificate for phones is damaged. Adding a phone makes a new one, which every phone must then install.',
  ),
  locked: message(
    'phone-certificates.locked',
    'The system’s keyring didn’t release the key for phones. Unlock it and restart Quire. If the key is lost, adding a phone makes a new certificate, which every phone must then install.',
  ),
  newer: message(
    'phone-certificates.newer',
    'A newer version of Quire wrote phones/certificates.json. Update Quire on this device.',
  ),
}

/** For a start, which never replaces them [V44]. */
export async function loadCertificates({
  disk,
  vault,
  clock,
}: CertificatePorts): Promise<Outcome<Certificates, CertificatesError>> {
  const read = await readAuthority(disk, vault)
  if (!read.ok) return fail({ kind: read.error, message: messages[read.error] })
  return ok(certificatesOf(read.value, clock))
}

/** For adding a phone: makes new ones unless the stored ones can be used, or are a later release's. */
export async function ensureCertificates(
  ports: CertificatePorts,
): Promise<Outcome<Certificates, CertificatesError>> {
  const loaded = await loadCertificates(ports)
  if (loaded.ok || loaded.error.kind === 'newer') return loaded
  const { disk, random } = ports
  const name = (await readFormerName(disk)) ?? `quire-${random.bytes(5).toHex()}.local`
  return ok(await makeCertificates(ports, name))
}

/** Replaces the stored ones, so every phone must install the new root. */
export async function makeCertificates(
  { disk, vault, clock }: CertificatePorts,
  name: string,
): Promise<Certificates> {
  const authority = await issueAuthority(name)
  await writeAuthority(disk, vault, authority)
  return certificatesOf(authority, clock)
}

interface Leaf {
  readonly addresses: string
  readonly issuedMs: number
  readonly tls: TlsCredentials
}

function certificatesOf(authority: Authority, clock: Pick<Clock, 'wall'>): Certificates {
  const root = new X509Certificate(authority.rootPem)
  const ranges = permittedRanges(authority)
  const permits = (address: string): boolean => isPrivateAddress(address, ranges)
  let leaf: Leaf | null = null
  return {
    name: authority.name,
    rootPem: authority.rootPem,
    rootDer: new Uint8Array(root.raw),
    fingerprint: root.fingerprint256,
    permits,
    tlsFor: async (all) => {
      const usable = [...new Set(all.filter(permits))].sort()
      const addresses = usable.join(' ')
      const nowMs = Date.parse(clock.wall())
      if (leaf?.addresses !== addresses || isDue(leaf, nowMs)) {
        leaf = { addresses, issuedMs: nowMs, tls: await issueLeaf(authority, usable, nowMs) }
      }
      return leaf.tls
    },
  }
}

/** A leaf from the future was issued while the clock was wrong. */
function isDue({ issuedMs }: Leaf, nowMs: number): boolean {
  return nowMs < issuedMs || nowMs >= issuedMs + renewAfterMs
}
