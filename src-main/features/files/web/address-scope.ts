import { BlockList } from 'node:net'
import { isLocalAddress } from '../../../storage/host/local-hosts.ts'

/** own: this machine or its link, whose services often trust any caller. private: a home or company network. */
export type AddressScope = 'own' | 'private' | 'public'

const localSubnets = subnets('127.0.0.0/8', '0.0.0.0/8', '169.254.0.0/16', '::/127', 'fe80::/10')
const privateNetworks = subnets(
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  'fc00::/7',
  'fec0::/10',
)

/** An IPv4 address written as IPv6 has the scope of the IPv4 address. */
export function scopeOf(
  address: string,
  isLocal: (ip: string) => boolean = isLocalAddress,
): AddressScope {
  const plain = address.replace(/^\[|\]$/g, '').replace(/%.*$/, '')
  if (localSubnets.check(plain, familyOf(plain)) || isLocal(plain)) return 'own'
  return privateNetworks.check(plain, familyOf(plain)) ? 'private' : 'public'
}

function subnets(...all: readonly string[]): BlockList {
  const list = new BlockList()
  for (const subnet of all) {
    const [address = '', bits] = subnet.split('/')
    list.addSubnet(address, Number(bits), familyOf(address))
  }
  return list
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return address.includes(':') ? 'ipv6' : 'ipv4'
}
