/**
 * Builds the report that tells the user why a device cannot be reached. Only the wording is here; network-diagnosis.ts gathers
 * the facts.
 */

import { BlockList, isIPv4 } from 'node:net'
import { sentences, type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { DoctorReport, Finding } from '../../../../src-shared/ipc/devices.ts'
import { needsAdministrator } from '../../../../src-shared/ipc/firewall.ts'
import type { MulticastFailure } from '../../../network/mdns/multicast.ts'
import { parseAddress } from '../../../network/transport/address.ts'
import type { Probed } from '../../../network/transport/probe.ts'
import type { LocalNetwork } from '../../../storage/host/local-hosts.ts'

/** A larger clock difference gets a warning. Correctness does not depend on clocks. */
export const clockSkewMsMax = 60_000

export interface DoctorInput {
  /** ISO 8601 UTC. */
  readonly at: string
  readonly platform: string
  readonly networks: readonly LocalNetwork[]
  /** Null: the peer port is closed. */
  readonly port: number | null
  /** The address that the user has named for this device, if any. */
  readonly publicAddress: string | null
  /** This device's firewall; null if none was detected. */
  readonly firewall: FirewallInfo | null
  readonly multicast: MulticastInfo
  readonly members: readonly MemberInfo[]
  /** This device's phones that are refused until they are updated. */
  readonly phonesToUpdate?: readonly { readonly name: string }[]
  /** Why this device accepts no writes; null if it does. */
  readonly failure: Text | null
  /** Repairs made at startup. */
  readonly notices: readonly string[]
}

export interface FirewallInfo {
  readonly name: Text
  /** The shell command that opens the peer port. */
  readonly command: string
}

interface MulticastInfo {
  readonly isOn: boolean
  /** This device has received one of its own multicast packets. */
  readonly receivesOwnPackets: boolean
  readonly others: number
  /** Current socket errors, one per interface. */
  readonly failures: readonly MulticastFailure[]
}

export interface MemberInfo {
  readonly name: string
  /** Its release is refused [N19]. */
  readonly needsUpdate: boolean
  readonly isOnline: boolean
  /** Discovery currently sees this member. */
  readonly isDiscovered: boolean
  /** It has been away since before this device was added [E35]. */
  readonly isUnmet: boolean
  readonly tried: readonly { readonly address: string; readonly result: Probed }[]
  /** How far the member's clock is ahead of ours; null if unknown. */
  readonly clockAheadMs: number | null
}

export function doctorReport(info: DoctorInput): DoctorReport {
  const findings = [
    finding(message('doctor.addresses', 'Addresses of this device'), addresses(info)),
    finding(message('doctor.port', 'Incoming connections'), port(info)),
    finding(message('doctor.discovery', 'Device discovery'), multicast(info)),
    ...info.members.map((member) => finding(connectionTo(member.name), connection(member, info))),
    ...(info.phonesToUpdate ?? []).map(({ name }) =>
      finding(connectionTo(name), bad(updateAdvice(name))),
    ),
    ...permission(info),
    ...info.members.flatMap(({ name, clockAheadMs }) =>
      clockAheadMs === null
        ? []
        : finding(message('doctor.clock', 'Clock on {name}', { name }), clock(clockAheadMs)),
    ),
    finding(message('doctor.storage', 'Storage on this device'), disk(info)),
  ]
  return { at: info.at, findings }
}

/** The result of one check. */
type Result = { readonly state: Finding['state']; readonly detail: Text }

const good = (detail: Text): Result => ({ state: 'good', detail })
const warn = (detail: Text): Result => ({ state: 'warn', detail })
const bad = (detail: Text): Result => ({ state: 'bad', detail })

function finding(what: Message, { state, detail }: Result): Finding {
  return { ...textField('what', what), state, ...textField('detail', detail) }
}

function addresses({ networks }: DoctorInput): Result {
  const formatted = networks
    .map(({ address, name, kind }) => `${address} (${name}${kind === 'tunnel' ? ', VPN' : ''})`)
    .join(', ')
  if (formatted !== '') return good(`${formatted}.`)
  return bad(
    message(
      'doctor.no-network',
      'This device isn’t connected to a network. Connect it by cable or Wi-Fi.',
    ),
  )
}

function port({ port, publicAddress, members, firewall }: DoctorInput): Result {
  if (port !== null) {
    const open = message('doctor.port-open', 'Listening on port {port}.', { port })
    const how = firewall === null ? null : firewallAdvice(firewall)
    const outside =
      publicAddress === null
        ? null
        : message(
            'doctor.port-public',
            'Devices on other networks connect to {address}, which must lead to this port.',
            { address: publicAddress },
          )
    return good(sentences(open, outside, how))
  }
  return members.length === 0
    ? good(message('doctor.port-unneeded', 'Not needed until you add a device.'))
    : bad(
        message(
          'doctor.port-closed',
          'Another program may be using Quire’s port. Quire tries again every few seconds.',
        ),
      )
}

function multicast({ multicast, networks }: DoctorInput): Result {
  const { isOn, receivesOwnPackets, others, failures } = multicast
  if (!isOn) {
    return warn(
      message(
        'doctor.discovery-off',
        'Turned off on this device. Quire still tries saved addresses and those you enter.',
      ),
    )
  }
  if (failures.some(({ code }) => code === 'EADDRINUSE')) {
    return bad(
      message(
        'doctor.discovery-port',
        'Another program is using UDP port 5353, which discovery needs. Quit it, or enter the address instead.',
      ),
    )
  }
  const sendErrors = failures.map(({ on, code }) =>
    message('doctor.discovery-send', 'Couldn’t send on {on} ({code}).', { on, code }),
  )
  if (others > 0) {
    const found = message(
      'doctor.discovery-found',
      '{others, plural, one {# other device} other {# other devices}} found.',
      { others },
    )
    return sendErrors.length === 0 ? good(found) : warn(sentences(found, ...sendErrors))
  }
  if (receivesOwnPackets) {
    const isolated = message(
      'doctor.discovery-isolated',
      'No other devices found. Guest networks and some routers block discovery; enter the address instead.',
    )
    return warn(sentences(isolated, ...sendErrors))
  }
  if (networks.length === 0) {
    const advice = message('doctor.discovery-no-network', 'Connect to a network to find devices.')
    return bad(sentences(advice, ...sendErrors))
  }
  if (sendErrors.length > 0)
    return bad(sentences(message('doctor.discovery-none', 'No devices found.'), ...sendErrors))
  return warn(
    message(
      'doctor.discovery-blocked',
      'A firewall on this device may be blocking multicast (UDP port 5353). Enter the address instead.',
    ),
  )
}

function connection(
  { name, needsUpdate, isOnline, isDiscovered, isUnmet, tried }: MemberInfo,
  { networks, firewall }: DoctorInput,
): Result {
  if (isOnline) return good(message('doctor.connected', 'Connected.'))
  if (needsUpdate) return bad(updateAdvice(name))
  if (isUnmet && tried.some(({ result }) => result === 'turns-away')) return bad(unmetAdvice(name))
  const [first, ...others] = tried.map(({ address, result }) =>
    sentences(
      message('doctor.address-result', '{address}: {result}', { address, result: results[result] }),
      elsewhere(address, result, networks),
    ),
  )
  if (first === undefined)
    return bad(message('doctor.no-address', 'Its address is unknown. Open Quire on that device.'))
  if (isDiscovered && tried.every(({ result }) => blockedResults.has(result))) {
    return bad(blockedAdvice(name, firewall))
  }
  const isNear = tried.some(({ result }) => result === 'answers')
  return { state: isNear ? 'warn' : 'bad', detail: sentences(first, ...others) }
}

function connectionTo(name: string): Message {
  return message('doctor.connection', 'Connection to {name}', { name })
}

function updateAdvice(name: string): Message {
  return message(
    'doctor.update',
    'Update Quire on {name}. Its version is too old to sync with this one. Its edits stay saved there, and it needs no new code.',
    { name },
  )
}

function unmetAdvice(name: string): Message {
  return message(
    'doctor.unmet',
    '{name} hasn’t met this device yet, so it rejects it. On {name}, show a code under Devices, Advanced. Enter it here under Add a device.',
    { name },
  )
}

const blockedResults: ReadonlySet<Probed> = new Set(['silent', 'refused', 'no-way', 'no-name'])

function firewallAdvice({ name, command }: FirewallInfo): Message {
  return needsAdministrator(command)
    ? message(
        'doctor.port-firewall-administrator',
        'If {name} blocks other devices, run this in Command Prompt as administrator: {command}',
        { name, command },
      )
    : message(
        'doctor.port-firewall',
        'If {name} blocks other devices, allow them with: {command}',
        { name, command },
      )
}

/** Both devices dial each other, so both directions are blocked: by a firewall on each device, or by one between them. */
function blockedAdvice(name: string, firewall: FirewallInfo | null): Message {
  if (firewall === null) {
    return message(
      'doctor.blocked-there',
      '{name} is online, but its firewall or the network is blocking the connection. Choose “Troubleshoot connection” on {name} to see how to allow it.',
      { name },
    )
  }
  if (needsAdministrator(firewall.command)) {
    return message(
      'doctor.blocked-both-administrator',
      '{name} is online, but firewalls on both devices are blocking the connection. To allow it here, run this in Command Prompt as administrator: {command}',
      { name, command: firewall.command },
    )
  }
  return message(
    'doctor.blocked-both',
    '{name} is online, but firewalls on both devices are blocking the connection. To allow it in {firewall} here, run: {command}',
    { name, firewall: firewall.name, command: firewall.command },
  )
}

const results: Readonly<Record<Probed, Message>> = {
  answers: message('doctor.probe-answers', 'It is responding now.'),
  'somebody-else': message('doctor.probe-other', 'Another device has this address now.'),
  'turns-away': message(
    'doctor.probe-rejected',
    'It rejected this device, which may have been removed.',
  ),
  refused: message(
    'doctor.probe-refused',
    'The port is closed: Quire isn’t running there, or the router doesn’t forward it.',
  ),
  silent: message('doctor.probe-silent', 'No response. It is offline or behind a firewall.'),
  'no-way': message('doctor.probe-unreachable', 'The address is unreachable.'),
  'no-name': message(
    'doctor.probe-no-name',
    'The name couldn’t be found. Check its spelling, and your VPN or dynamic DNS.',
  ),
  'not-ours': message('doctor.probe-not-quire', 'A program other than Quire answered.'),
}

function elsewhere(
  text: string,
  result: Probed,
  networks: readonly LocalNetwork[],
): Message | null {
  if (result !== 'silent' && result !== 'no-way') return null
  const address = parseAddress(text)
  if (!address.ok || !isIPv4(address.value.host) || networks.length === 0) return null
  const { host } = address.value
  const isNear = networks.some((network) => contains(network, host))
  return isNear ? null : message('doctor.other-network', 'This address is on a different network.')
}

function contains({ address, prefix }: LocalNetwork, host: string): boolean {
  if (!isIPv4(address)) return false
  const list = new BlockList()
  list.addSubnet(address, prefix, 'ipv4')
  return list.check(host, 'ipv4')
}

/** macOS asks the user once for Local Network permission. If it is denied, the app gets no error. */
function permission({ platform, members, multicast }: DoctorInput): readonly Finding[] {
  const isCutOff = members.length > 0 && members.every(({ isOnline }) => !isOnline)
  if (platform !== 'darwin' || multicast.others > 0 || !(isCutOff || members.length === 0))
    return []
  const advice = message(
    'doctor.permission-macos',
    'Quire needs permission to find other devices. Turn it on in System Settings, Privacy & Security, Local Network.',
  )
  return [finding(message('doctor.permission', 'Local network permission'), warn(advice))]
}

function clock(aheadMs: number): Result {
  const seconds = Math.round(Math.abs(aheadMs) / 1_000)
  if (seconds === 0) return good(message('doctor.clock-same', 'Matches this device.'))
  const time = duration(seconds)
  const detail =
    aheadMs > 0
      ? message('doctor.clock-ahead', '{time} ahead of this device.', { time })
      : message('doctor.clock-behind', '{time} behind this device.', { time })
  if (seconds * 1_000 <= clockSkewMsMax) return good(detail)
  const effect = message(
    'doctor.clock-effect',
    'Note times may look wrong, but syncing isn’t affected.',
  )
  return warn(sentences(detail, effect))
}

function disk({ failure, notices }: DoctorInput): Result {
  if (failure !== null) return bad(failure)
  if (notices.length > 0) return warn(notices.join(' '))
  return good(message('doctor.storage-good', 'No problems found.'))
}

function duration(seconds: number): Message {
  if (seconds < 120)
    return message('time.seconds', '{count, plural, one {# second} other {# seconds}}', {
      count: seconds,
    })
  const minutes = Math.round(seconds / 60)
  if (minutes < 120)
    return message('time.minutes', '{count, plural, one {# minute} other {# minutes}}', {
      count: minutes,
    })
  const hours = Math.round(minutes / 60)
  if (hours < 48)
    return message('time.hours', '{count, plural, one {# hour} other {# hours}}', { count: hours })
  return message('time.days', '{count, plural, one {# day} other {# days}}', {
    count: Math.round(hours / 24),
  })
}
