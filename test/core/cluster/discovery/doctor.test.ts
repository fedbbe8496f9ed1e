import { expect, test } from 'vitest'
import {
  clockSkewMsMax,
  type DoctorInput,
  doctorReport,
  type MemberInfo,
} from '../../../../src-main/core/cluster/discovery/doctor.ts'
import type { Probed } from '../../../../src-main/network/transport/probe.ts'

const well: DoctorInput = {
  at: '2026-05-01T10:00:00.000Z',
  platform: 'linux',
  networks: [{ name: 'wlan0', address: '192.168.1.7', prefix: 24, kind: 'lan', zone: 'wlan0' }],
  port: 4711,
  publicAddress: null,
  firewall: null,
  multicast: { isOn: true, receivesOwnPackets: true, others: 1, failures: [] },
  members: [],
  failure: null,
  notices: [],
}
const nas: MemberInfo = {
  name: 'NAS',
  needsUpdate: false,
  isOnline: true,
  isDiscovered: false,
  isUnmet: false,
  tried: [],
  clockAheadMs: 0,
}

function found(info: Partial<DoctorInput>, what: string) {
  const { findings } = doctorReport({ ...well, ...info })
  return findings.find((finding) => finding.what === what)
}

function connectionFinding(
  result: Probed,
  address = '192.168.1.9:4711',
  info: Partial<DoctorInput> = {},
) {
  const away = { ...nas, isOnline: false, tried: [{ address, result }] }
  return found({ ...info, members: [away] }, 'Connection to NAS')
}

test('a healthy network gives only good findings, without jargon', () => {
  const report = doctorReport({ ...well, members: [nas] })
  expect(report.findings.filter(({ state }) => state !== 'good')).toEqual([])
  expect(report.findings.map(({ what }) => what)).toEqual([
    'Addresses of this device',
    'Incoming connections',
    'Device discovery',
    'Connection to NAS',
    'Clock on NAS',
    'Storage on this device',
  ])
  expect(JSON.stringify(report.findings.map(({ what, detail }) => [what, detail]))).not.toMatch(
    /quorum|\bterm\b|learner|peer|socket|TLS/i,
  )
})

test('a missing network is reported as such, not as a firewall', () => {
  expect(found({ networks: [] }, 'Addresses of this device')?.state).toBe('bad')
  const multicast = {
    isOn: true,
    receivesOwnPackets: false,
    others: 0,
    failures: [{ on: 'eth0', code: 'ENETUNREACH' }],
  }
  const finding = found({ networks: [], multicast }, 'Device discovery')
  expect(finding).toMatchObject({ state: 'bad' })
  expect(finding?.detail).toContain('ENETUNREACH')
  expect(finding?.detail).not.toContain('firewall')
})

test('the peer port is expected closed on a lone device and open on one with members', () => {
  expect(found({ port: null }, 'Incoming connections')?.state).toBe('good')
  expect(found({ port: null, members: [nas] }, 'Incoming connections')?.state).toBe('bad')
})

test('the multicast finding distinguishes off, blocked, no other device, and devices found', () => {
  const state = (multicast: Partial<DoctorInput['multicast']>) => {
    const info = { multicast: { ...well.multicast, others: 0, ...multicast } }
    return found(info, 'Device discovery')
  }
  expect(state({ isOn: false })?.detail).toContain('Turned off')
  expect(state({ receivesOwnPackets: false })?.detail).toContain('firewall')
  expect(state({})?.detail).toContain('enter the address')
  expect(state({ others: 2 })).toMatchObject({
    state: 'good',
    detail: '2 other devices found.',
  })
})

test('a discovered but unreachable member is reported as firewalled, with the command for the local firewall', () => {
  const away = { ...nas, isOnline: false, isDiscovered: true }
  const info = (result: Probed, firewall: DoctorInput['firewall'] = null) => ({
    firewall,
    members: [{ ...away, tried: [{ address: '192.168.1.9:4711', result }] }],
  })
  for (const result of ['silent', 'refused', 'no-way'] as const) {
    expect(found(info(result), 'Connection to NAS')?.detail).toContain(
      'NAS is online, but its firewall',
    )
  }
  const ufw = { name: 'ufw', command: 'sudo ufw allow 4711/tcp' }
  const both = found(info('silent', ufw), 'Connection to NAS')?.detail
  expect(both).toContain('To allow it in ufw here')
  expect(both).toMatch(/sudo ufw allow 4711\/tcp$/)
  expect(found(info('somebody-else'), 'Connection to NAS')?.detail).toContain('Another device')
  expect(found({ firewall: ufw }, 'Incoming connections')?.detail).toContain(ufw.command)
  const windows = { name: 'Windows Firewall', command: 'netsh advfirewall' }
  for (const what of ['Incoming connections', 'Connection to NAS']) {
    expect(found(info('silent', windows), what)?.detail).toMatch(
      /as administrator: netsh advfirewall$/,
    )
  }
})

test('an interface that cannot send multicast is reported, even if peers were found on another', () => {
  const failures = [{ on: 'eth1', code: 'EPERM' }]
  const discovery = found({ multicast: { ...well.multicast, failures } }, 'Device discovery')
  expect(discovery).toMatchObject({ state: 'warn' })
  expect(discovery?.detail).toBe('1 other device found. Couldn’t send on eth1 (EPERM).')
})

test('another program holding the multicast port is reported first', () => {
  const failures = [{ on: 'eth0', code: 'EADDRINUSE' }]
  const multicast = { isOn: true, receivesOwnPackets: false, others: 0, failures }
  const finding = found({ multicast }, 'Device discovery')
  expect(finding?.detail).toMatch(/^Another program is using UDP port 5353/)
})

test('each probe result has its own message', () => {
  expect(connectionFinding('refused')?.detail).toContain('Quire isn’t running')
  expect(connectionFinding('silent')?.detail).toContain('offline')
  expect(connectionFinding('somebody-else')?.detail).toContain('Another device')
  expect(connectionFinding('turns-away')?.detail).toContain('removed')
  expect(connectionFinding('not-ours')?.detail).toContain('other than Quire')
  expect(connectionFinding('no-way')?.detail).toContain('unreachable')
  expect(connectionFinding('answers')?.state).toBe('warn')
  expect(connectionFinding('silent')?.state).toBe('bad')
})

test('an unresponsive address in another subnet is reported as being in another network', () => {
  const hint = 'a different network'
  expect(connectionFinding('silent')?.detail).not.toContain(hint)
  expect(connectionFinding('silent', '192.168.2.9:4711')?.detail).toContain(hint)
  expect(connectionFinding('refused', '192.168.2.9:4711')?.detail).not.toContain(hint)
  const wide = {
    networks: [
      { name: 'eth0', address: '192.168.1.7', prefix: 16, kind: 'lan' as const, zone: 'eth0' },
    ],
  }
  expect(connectionFinding('silent', '192.168.2.9:4711', wide)?.detail).not.toContain(hint)
  const six = {
    networks: [
      { name: 'eth0', address: 'fe80::1', prefix: 64, kind: 'lan' as const, zone: 'eth0' },
    ],
  }
  expect(connectionFinding('silent', '[fe80::2%eth0]:4711', six)?.detail).not.toContain(hint)
})

test('for a member without a known address the advice is to open it first', () => {
  const away = { ...nas, isOnline: false, tried: [] }
  expect(found({ members: [away] }, 'Connection to NAS')?.detail).toContain(
    'Open Quire on that device',
  )
})

test('the macOS permission is mentioned only on a Mac that discovers no peer', () => {
  const what = 'Local network permission'
  const multicast = { ...well.multicast, others: 0 }
  const mac = { platform: 'darwin', multicast }
  expect(found(mac, what)?.state).toBe('warn')
  expect(found({ ...mac, members: [{ ...nas, isOnline: false }] }, what)?.state).toBe('warn')
  expect(found({ ...mac, members: [nas] }, what)).toBe(undefined)
  expect(found({ platform: 'darwin' }, what)).toBe(undefined)
  expect(found({ multicast }, what)).toBe(undefined)
})

test('clock differences are shown, with a warning only above a minute', () => {
  const clock = (clockAheadMs: number | null) =>
    found({ members: [{ ...nas, clockAheadMs }] }, 'Clock on NAS')
  expect(clock(null)).toBe(undefined)
  expect(clock(1_000)?.detail).toBe('1 second ahead of this device.')
  expect(clock(-clockSkewMsMax)).toMatchObject({
    state: 'good',
    detail: '60 seconds behind this device.',
  })
  expect(clock(clockSkewMsMax + 1_000)?.state).toBe('warn')
  expect(clock(3 * 86_400_000)?.detail).toContain('3 days ahead')
})

test('an unwritable disk is an error, and a repair at startup is a warning', () => {
  const what = 'Storage on this device'
  expect(found({ failure: 'The disk is full.' }, what)).toMatchObject({
    state: 'bad',
    detail: 'The disk is full.',
  })
  expect(found({ notices: ['A torn end was cut.'] }, what)?.state).toBe('warn')
})

test('an unknown name, a closed port and another device are told apart', () => {
  const detailOf = (result: Probed) => connectionFinding(result, 'home.example.net:4711')?.detail
  expect(detailOf('no-name')).toMatch(/^home.example.net:4711: The name couldn’t be found/)
  expect(detailOf('refused')).toMatch(/^home.example.net:4711: The port is closed/)
  expect(detailOf('somebody-else')).toMatch(/^home.example.net:4711: Another device/)
})

test('[N19] a device or a phone that is refused needs an update, whatever its addresses answer', () => {
  const tried = [{ address: '192.168.1.20:4711', result: 'answers' }]
  const members = [{ ...nas, isOnline: false, needsUpdate: true, isUnmet: true, tried }]
  for (const name of ['NAS', 'Pixel']) {
    const input = { members, phonesToUpdate: [{ name: 'Pixel' }] }
    expect(found(input, `Connection to ${name}`)).toMatchObject({
      state: 'bad',
      detail: expect.stringContaining(`Update Quire on ${name}.`),
    })
  }
})

test('a device with a public name says where it must lead', () => {
  expect(
    found({ publicAddress: 'home.example.net:4711' }, 'Incoming connections')?.detail,
  ).toContain('home.example.net:4711')
})

test('[E35] a rejection by a member that has not met this device is explained, with the remedy', () => {
  const detailOf = (result: Probed, isUnmet: boolean) => {
    const tried = [{ address: '192.168.1.9:4711', result }]
    const members = [{ ...nas, isOnline: false, isUnmet, tried }]
    return found({ members }, 'Connection to NAS')?.detail
  }
  expect(detailOf('turns-away', true)).toBe(
    'NAS hasn’t met this device yet, so it rejects it. On NAS, show a code under Devices, Advanced. Enter it here under Add a device.',
  )
  expect(detailOf('turns-away', false)).toContain('may have been removed')
  expect(detailOf('refused', true)).toContain('The port is closed')
})
