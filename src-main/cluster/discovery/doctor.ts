/**
 * Builds the report that tells the user why a device cannot be reached. Only the wording is here; network-diagnosis.ts gathers
 * the facts.
 */
import { BlockList, isIPv4 } from 'node:net'
import type { DoctorReport, Finding } from '../../../src-shared/ipc/contract.ts'
import type { OwnNetwork } from '../../host/own-hosts.ts'
import { parseAddress } from '../../net/address.ts'
import type { MulticastFailure } from '../../net/multicast.ts'
import type { Probed } from '../../net/probe.ts'

/** A larger clock difference gets a warning. Correctness does not depend on clocks. */
export const clockApartMsMax = 60_000

export interface DoctorFacts {
  /** ISO 8601 UTC. */
  readonly at: string
  readonly platform: string
  readonly networks: readonly OwnNetwork[]
  /** Null: the peer port is closed. */
  readonly port: number | null
  /** This device's firewall; null if none was detected. */
  readonly firewall: FirewallFacts | null
  readonly multicast: MulticastFacts
  readonly members: readonly MemberFacts[]
  /** Why this device accepts no writes; null if it does. */
  readonly trouble: string | null
  /** Repairs made at startup. */
  readonly notices: readonly string[]
}

export interface FirewallFacts {
  readonly name: string
  /** The shell command that opens the peer port. */
  readonly command: string
}

export interface MulticastFacts {
  readonly isOn: boolean
  /** This device has received one of its own multicast packets. */
  readonly hearsItself: boolean
  readonly others: number
  /** Current socket errors, one per interface. */
  readonly failures: readonly MulticastFailure[]
}

export interface MemberFacts {
  readonly name: string
  readonly isOnline: boolean
  /** Discovery currently sees this member. */
  readonly isHeard: boolean
  readonly tried: readonly { readonly address: string; readonly result: Probed }[]
  /** How far the member's clock is ahead of ours; null if unknown. */
  readonly clockAheadMs: number | null
}

export function doctorReport(facts: DoctorFacts): DoctorReport {
  const findings = [
    addresses(facts),
    port(facts),
    multicast(facts),
    ...facts.members.map((member) => way(member, facts)),
    ...permission(facts),
    ...facts.members.flatMap(clock),
    disk(facts),
  ]
  return { at: facts.at, findings }
}

function addresses({ networks }: DoctorFacts): Finding {
  const what = 'Addresses of this device'
  const shown = networks
    .map(({ address, name, kind }) => `${address} (${name}${kind === 'tunnel' ? ', a VPN' : ''})`)
    .join(', ')
  if (shown !== '') return { what, state: 'good', detail: `${shown}.` }
  const detail =
    'It is in no network now, so no other device can reach it. Connect it by cable or Wi-Fi.'
  return { what, state: 'bad', detail }
}

function port({ port, members, firewall }: DoctorFacts): Finding {
  const what = 'Door for other devices'
  if (port !== null) {
    const { name, command } = firewall ?? {}
    const detail = `Open on port ${port}, which stays the same.`
    if (name === undefined) return { what, state: 'good', detail }
    const how = ` Where ${name} keeps others out, this lets them in: ${command}`
    return { what, state: 'good', detail: detail + how }
  }
  if (members.length === 0) {
    const detail = 'Closed, as it should be: nobody else is in the group, and no code is shown.'
    return { what, state: 'good', detail }
  }
  const detail = 'Closed: another program may use its port. It is tried again every few seconds.'
  return { what, state: 'bad', detail }
}

function multicast({ multicast, networks }: DoctorFacts): Finding {
  const what = 'Finding devices by itself'
  const { isOn, hearsItself, others, failures } = multicast
  if (!isOn) {
    const detail = 'Switched off on this device. Known and typed addresses are tried all the same.'
    return { what, state: 'warn', detail }
  }
  if (failures.some(({ code }) => code === 'EADDRINUSE')) {
    const detail =
      'Another program on this device keeps UDP port 5353 for itself, over which devices find one another. Quit it, or type the address instead.'
    return { what, state: 'bad', detail }
  }
  const why = failures.map(({ on, code }) => ` Calls do not get out on ${on} (${code}).`).join('')
  if (others > 0) {
    return { what, state: why === '' ? 'good' : 'warn', detail: `${counted(others)} heard.${why}` }
  }
  if (hearsItself) {
    const detail = `Calls leave this device, but no other one was heard. Guest networks and some routers keep devices apart; where that is so, type the address.${why}`
    return { what, state: 'warn', detail }
  }
  if (networks.length === 0) {
    return { what, state: 'bad', detail: `Not possible without a network.${why}` }
  }
  if (why !== '') return { what, state: 'bad', detail: `Nothing was heard.${why}` }
  const detail =
    'Nothing was heard, not even our own call: a firewall on this device may block multicast (UDP port 5353). Type the address instead.'
  return { what, state: 'warn', detail }
}

function way(member: MemberFacts, { networks, firewall }: DoctorFacts): Finding {
  const what = `Way to ${member.name}`
  if (member.isOnline) return { what, state: 'good', detail: 'It answers.' }
  if (member.tried.length === 0) {
    return { what, state: 'bad', detail: 'No address of it is known. Open Quire on it.' }
  }
  if (member.isHeard && member.tried.every(({ result }) => walls.has(result))) {
    return { what, state: 'bad', detail: walled(member.name, firewall) }
  }
  const lines = member.tried.map(({ address, result }) => {
    return `${address}: ${words[result]}${elsewhere(address, result, networks)}`
  })
  const isNear = member.tried.some(({ result }) => result === 'answers')
  return { what, state: isNear ? 'warn' : 'bad', detail: `${lines.join('; ')}.` }
}

/** Probe results that a firewall can cause, by dropping or by rejecting. */
const walls: ReadonlySet<Probed> = new Set(['silent', 'refused', 'no-way'])

/** Both devices dial each other, so both directions are blocked: by a firewall on each device, or by one between them. */
function walled(name: string, firewall: FirewallFacts | null): string {
  const heard = `It is awake, for it was heard just now, but no call gets through.`
  if (firewall === null) {
    return `${heard} A firewall on ${name} keeps this device out, or the network keeps its devices apart. Check the connections on ${name} as well: it says how to open its own.`
  }
  return `${heard} The firewalls of both devices are in the way, and it is enough to open one. Here that is ${firewall.name}, and this opens it: ${firewall.command}`
}

const words: Readonly<Record<Probed, string>> = {
  answers: 'it is there and answers just now',
  'somebody-else': 'another device has this address now',
  'turns-away': 'a device is there and does not take this one in, perhaps because it was removed',
  refused: 'the machine is there, but Quire is not open on it',
  silent: 'no answer; it is asleep or off, or a firewall keeps us out',
  'no-way': 'no way leads there',
  'not-ours': 'something else than Quire answers there',
}

function elsewhere(text: string, result: Probed, networks: readonly OwnNetwork[]): string {
  if (result !== 'silent' && result !== 'no-way') return ''
  const address = parseAddress(text)
  if (!address.ok || !isIPv4(address.value.host) || networks.length === 0) return ''
  const { host } = address.value
  const isNear = networks.some((network) => holds(network, host))
  return isNear ? '' : ' (it lies in another network than this device)'
}

function holds({ address, prefix }: OwnNetwork, host: string): boolean {
  if (!isIPv4(address)) return false
  const list = new BlockList()
  list.addSubnet(address, prefix, 'ipv4')
  return list.check(host, 'ipv4')
}

/** macOS asks the user once for Local Network permission. If it is denied, the app gets no error. */
function permission({ platform, members, multicast }: DoctorFacts): readonly Finding[] {
  const isCutOff = members.length > 0 && members.every(({ isOnline }) => !isOnline)
  if (platform !== 'darwin' || multicast.others > 0 || !(isCutOff || members.length === 0))
    return []
  const detail =
    'macOS lets Quire see other devices only with permission. Look under System Settings, Privacy & Security, Local Network: Quire must be switched on there.'
  return [{ what: 'Permission for the local network', state: 'warn', detail }]
}

function clock({ name, clockAheadMs }: MemberFacts): readonly Finding[] {
  if (clockAheadMs === null) return []
  const what = `Clock of ${name}`
  const seconds = Math.round(Math.abs(clockAheadMs) / 1_000)
  if (seconds === 0) return [{ what, state: 'good', detail: 'The same as here.' }]
  const side = clockAheadMs > 0 ? 'ahead of' : 'behind'
  const detail = `${spoken(seconds)} ${side} the one here.`
  if (seconds * 1_000 <= clockApartMsMax) return [{ what, state: 'good', detail }]
  const harm = ' Times shown at notes may look odd; nothing else depends on it.'
  return [{ what, state: 'warn', detail: detail + harm }]
}

function disk({ trouble, notices }: DoctorFacts): Finding {
  const what = 'What is kept on this device'
  if (trouble !== null) return { what, state: 'bad', detail: trouble }
  if (notices.length > 0) return { what, state: 'warn', detail: notices.join(' ') }
  return { what, state: 'good', detail: 'Everything can be read and written.' }
}

function spoken(seconds: number): string {
  if (seconds < 120) return seconds === 1 ? '1 second' : `${seconds} seconds`
  const minutes = Math.round(seconds / 60)
  if (minutes < 120) return `${minutes} minutes`
  const hours = Math.round(minutes / 60)
  return hours < 48 ? `${hours} hours` : `${Math.round(hours / 24)} days`
}

function counted(devices: number): string {
  return devices === 1 ? '1 other device was' : `${devices} other devices were`
}
