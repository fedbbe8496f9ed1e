import { isIPv4, isIPv6 } from 'node:net'
import { createSecureContext, type SecureContext } from 'node:tls'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { PhoneListenerState } from '../../../../src-shared/ipc/phones.ts'
import type {
  ListenerError,
  ListenerRequest,
} from '../../../features/guests/phones/listener-port.ts'
import {
  type Certificates,
  ensureCertificates,
  loadCertificates,
  makeCertificates,
} from '../../../network/certificates/certificates.ts'
import { isPrivateAddress } from '../../../network/certificates/private-address.ts'
import { answerHostName } from '../../../network/mdns/host-name.ts'
import { type Interfaces, localHosts, localNetworks } from '../../../storage/host/local-hosts.ts'
import { setupResponse } from '../phone-setup.ts'

/** The device's own HTTPS: its name, its addresses, and a certificate for them. */
export class PhoneSite {
  readonly #request: ListenerRequest
  #certificates: Certificates
  readonly #hosts: () => readonly string[]
  #addresses: readonly string[] = []
  #leaf: unknown = null
  #context: SecureContext | undefined
  #name: { close(): Promise<void> } | null = null

  private constructor(
    request: ListenerRequest,
    certificates: Certificates,
    hosts: () => readonly string[],
  ) {
    this.#request = request
    this.#certificates = certificates
    this.#hosts = hosts
  }

  /** `hosts`: the addresses under which the listener can be reached now, best first. */
  static async open(
    request: ListenerRequest,
    hosts = () => hostsOf(request.host),
  ): Promise<Outcome<PhoneSite, ListenerError>> {
    const found = await (request.mayMakeRoot ? ensureCertificates : loadCertificates)(request)
    if (!found.ok) return fail({ kind: 'certificates', message: found.error.message })
    const site = new PhoneSite(request, found.value, hosts)
    await site.refresh()
    return ok(site)
  }

  /** Answers for the name by multicast DNS until `close`, if discovery is on. */
  announce(): void {
    const { discovery, host, clock, log } = this.#request
    const networks = () =>
      localNetworks().filter(({ kind, address }) => kind !== 'tunnel' && covers(host, address))
    const { name } = this.#certificates
    if (discovery) this.#name = answerHostName({ name, networks, clock, log })
  }

  async close(): Promise<void> {
    await this.#name?.close()
  }

  /** The setup page or the root certificate. Null: the request is for neither. */
  setup(request: Request, port: number): Promise<Response | null> {
    const { rootDer, name } = this.#certificates
    return setupResponse(request, { ...this.stateAt(port), rootDer, name })
  }

  /** For the next connection. */
  get context(): SecureContext | undefined {
    return this.#context
  }

  async replaceRoot(): Promise<void> {
    this.#certificates = await makeCertificates(this.#request, this.#certificates.name)
    await this.refresh()
  }

  /** True: the addresses have changed. */
  async refresh(): Promise<boolean> {
    // A URL cannot hold the zone of a link-local address.
    const addresses = this.#hosts().filter((host) => !host.includes('%') && isPrivateAddress(host))
    const leaf = await this.#certificates.tlsFor(addresses)
    // Without `ca`, Node parses all its root certificates.
    if (leaf !== this.#leaf) this.#context = createSecureContext({ ...leaf, ca: [] })
    const hasMoved = addresses.join() !== this.#addresses.join()
    this.#leaf = leaf
    this.#addresses = addresses
    return hasMoved
  }

  stateAt(port: number): PhoneListenerState {
    const { name, fingerprint, permits } = this.#certificates
    const hosts = this.#addresses
      .filter(permits)
      .map((address) => (isIPv6(address) ? `[${address}]` : address))
    return {
      appUrl: `https://${name}:${port}/`,
      addressUrls: hosts.map((host) => `https://${host}:${port}/`),
      uncoveredAddresses: this.#addresses.filter((address) => !permits(address)),
      // The name may not resolve on the phone.
      setupUrl: `http://${hosts[0] ?? name}:${port}/setup`,
      fingerprint,
      proxy: null,
      port,
    }
  }
}

/** Whether a listener on `host` takes connections to `address`. */
function covers(host: string | null, address: string): boolean {
  return (
    host === null || host === '::' || host === address || (host === '0.0.0.0' && isIPv4(address))
  )
}

/** All of them: a VPN's come last, and a few container bridges would push them beyond the limit for peers. */
export function hostsOf(host: string | null, interfaces?: Interfaces): readonly string[] {
  const isWildcard = host === null || host === '::' || host === '0.0.0.0'
  return isWildcard
    ? localHosts(interfaces, Infinity).filter((address) => covers(host, address))
    : [host]
}
