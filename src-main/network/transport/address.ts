import { isIP, isIPv4, isIPv6 } from 'node:net'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { type Address, type AddressFault, splitAddress } from './address-syntax.ts'

const faultMessages: Readonly<Record<AddressFault, Message>> = {
  malformed: message(
    'address.malformed',
    'Enter an address with its port, like 192.168.1.7:4711, nas.lan:4711 or [fe80::1%eth0]:4711.',
  ),
  port: message('address.port', 'The port must be a number from 1 to 65535.'),
  ipv6: message('address.ipv6', 'The part in brackets isn’t a valid IPv6 address.'),
  host: message('address.host', 'This isn’t a valid IP address or host name.'),
}

/** Parses "HOST:PORT", with IPv6 in brackets. The error is shown to the user. */
export function parseAddress(text: string): Outcome<Address, Message> {
  const split = splitAddress(text)
  return split.ok ? split : fail(faultMessages[split.error])
}

export function formatAddress(address: Address): string {
  const host = address.host.includes(':') ? `[${address.host}]` : address.host
  return `${host}:${address.port}`
}

/** As an HTTP Host header: the scope is our own interface's name and means nothing to the other side. */
export function hostHeader(address: Address): string {
  return formatAddress({ ...address, host: address.host.replace(/%.*$/, '') })
}

/** Whether the Host header is an IP address. An attacker could point a DNS name at us (DNS rebinding). */
export function isLiteralHost(header: string | undefined): boolean {
  if (header === undefined) return false
  const parsed = parseAddress(header)
  return parsed.ok && isIP(parsed.value.host) !== 0
}

/**
 * The zone of a link-local IPv6 address names an interface, so another machine's zone means nothing here. Returns the address
 * once for each of our zones.
 */
export function onOurLinks(text: string, zones: readonly string[]): readonly string[] {
  const parsed = parseAddress(text)
  if (!parsed.ok || !isLinkLocal(parsed.value.host) || zones.length === 0) return [text]
  const { host, port } = parsed.value
  const bare = host.replace(/%.*$/, '')
  return zones.map((zone) => formatAddress({ host: `${bare}%${zone}`, port }))
}

/** fe80::/10. */
export function isLinkLocal(host: string): boolean {
  return /^fe[89ab][0-9a-f]:/i.test(host)
}

/** 127.0.0.0/8, ::1, and `localhost`. */
export function isLoopback(host: string): boolean {
  if (host === 'localhost') return true
  if (isIPv4(host)) return host.startsWith('127.')
  return isIPv6(host) && /^(0{0,4}:){2,7}0{0,3}1$/.test(host)
}

/** For the log, which carries no full addresses: the last part of the host, and the port. */
export function maskAddress(text: string): string {
  const parsed = parseAddress(text)
  if (!parsed.ok) return '…'
  const last = parsed.value.host.split(/[.:]/).at(-1) ?? ''
  return `…${last}:${parsed.value.port}`
}
