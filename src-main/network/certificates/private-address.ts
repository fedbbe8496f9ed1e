import { BlockList, isIP } from 'node:net'

/**
 * What a new intermediate permits: RFC 1918, the shared addresses that Tailscale uses (RFC 6598), unique local addresses (RFC 4193) and
 * loopback. A stored one may permit less [V45].
 */
export const privateRanges = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  '127.0.0.0/8',
  'fc00::/7',
  '::1/128',
] as const

/** Whether a certificate can be issued for this address. An IPv4 address in IPv6 form, or one with a zone, has none. */
export function isPrivateAddress(
  host: string,
  permitted: readonly string[] = privateRanges,
): boolean {
  const version = isIP(host)
  if (version === 0 || host.includes('%')) return false
  const family = version === 4 ? 'ipv4' : 'ipv6'
  const ranges = new BlockList()
  for (const range of permitted) {
    const [start = '', bits] = range.split('/')
    if (isIP(start) === version) ranges.addSubnet(start, Number(bits), family)
  }
  return ranges.check(host, family)
}
