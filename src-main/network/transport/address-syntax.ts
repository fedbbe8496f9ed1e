/** Has no messages, because every `quire` command loads it, and messages bring their formatter along. */
import { isIPv4, isIPv6 } from 'node:net'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { addressLengthMax } from '../../../src-shared/members/member.ts'

export interface Address {
  /** A literal IPv4 or IPv6 address (with `%interface` where it is link-local), or a name. */
  readonly host: string
  readonly port: number
}

const addressPattern = /^(?:\[([^\]]+)\]|([^:[\]]+)):([0-9]{1,5})$/
/** Containers have names with underscores, and a VPN's tools print theirs with a final dot. */
const name = /^[A-Za-z0-9]([\w.-]{0,251}[A-Za-z0-9])?\.?$/
const scoped = /^(fe80:[0-9a-f:]+)%([A-Za-z0-9_.-]{1,64})$/i

export type AddressFault = 'malformed' | 'port' | 'ipv6' | 'host'

/** Splits "HOST:PORT", with IPv6 in brackets. */
export function splitAddress(text: string): Outcome<Address, AddressFault> {
  const parts = text.length <= addressLengthMax ? addressPattern.exec(text) : null
  if (parts === null) return fail('malformed')
  const [, six, other, digits] = parts
  const port = Number(digits)
  if (port < 1 || port > 65_535) return fail('port')
  if (six !== undefined) return isSix(six) ? ok({ host: six, port }) : fail('ipv6')
  const host = other ?? ''
  // Digits and dots that are not four bytes are a mistyped address, never a name.
  const isHost = isIPv4(host) || (name.test(host) && !/^[0-9.]+$/.test(host))
  return isHost ? ok({ host, port }) : fail('host')
}

function isSix(host: string): boolean {
  return scoped.test(host) ? isIPv6(host.replace(/%.*$/, '')) : isIPv6(host) && !host.includes('%')
}
