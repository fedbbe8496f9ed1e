import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  AddressHints,
  hintsFile,
  hintsPerMemberMax,
} from '../../../../src-main/core/cluster/discovery/address-hints.ts'
import {
  isMachineLocal,
  lastingAddressesFile,
  lastingMembersMax,
} from '../../../../src-main/core/cluster/discovery/lasting-addresses.ts'
import {
  MemberAddresses,
  withProven,
} from '../../../../src-main/core/cluster/discovery/member-addresses.ts'
import type { Probed } from '../../../../src-main/network/transport/probe.ts'
import { DiskFailed } from '../../../../src-main/storage/disk/disk.ts'
import { replaceFile } from '../../../../src-main/storage/disk/durable.ts'
import { readJsonFileOrNull } from '../../../../src-main/storage/disk/json-file.ts'
import { addressesMax } from '../../../../src-shared/members/member.ts'
import { errorOf, value } from '../../../app/support/devices.ts'
import { member } from '../../../network/transport/examples.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { quiet } from '../../../support/replica-world.ts'

const typed = 'nas.example.net:4711'
const named = 'home.example.net:4711'
const bridges = (network: number, count = hintsPerMemberMax) =>
  Array.from({ length: count }, (_, n) => `172.${network}.0.${n + 1}:4711`)

/** Device 1 in a group with the NAS, 2, and with device 3, which is online. */
async function opened(disk = new LyingDisk()) {
  await disk.makeDir('identity')
  const hints = await AddressHints.open({ disk, clock: new ManualClock(), log: quiet })
  const nas = { isOnline: false, found: 'silent' as Probed, linkedAt: [] as string[] }
  const passedOn: string[] = []
  const addresses = new MemberAddresses({
    selfId: '1',
    hints,
    addressBook: () =>
      ['1', '2', '3'].map((id) => member(id, { name: 'NAS', addresses: hints.of(id) })),
    network: {
      addressesOf: () => nas.linkedAt,
      hint: () => undefined,
      isOnline: () => nas.isOnline,
      membersChanged: () => undefined,
      probe: async () => nas.found,
    },
    peers: {
      on: () => undefined,
      online: () => ['3'],
      request: async (_to, _name, body) => passedOn.push(...body.addresses),
    } as never,
    conditions: { until: async (holds) => holds() } as never,
  })
  return { disk, hints, addresses, nas, passedOn }
}

test('[N17] typed and named addresses outlast any number of reported ones, and a kill', async () => {
  const { disk, hints, addresses } = await opened()
  addresses.onHello('2', { addresses: [named, '192.168.1.20:4711'], publicAddress: named })
  value(await addresses.at('2', typed))
  hints.recordReported([member('2', { addresses: bridges(17) })])
  addresses.onHello('2', { addresses: bridges(18), publicAddress: named })
  expect(addresses.of('2')).toEqual([typed, named, ...bridges(18)])
  expect(hints.of('2').slice(0, 3)).toEqual([bridges(18)[0], typed, named])
  expect((await opened(disk)).addresses.of('2')).toEqual([typed, named])
})

test('[N17] an address ends when the user replaces it, or the member is removed', async () => {
  const { disk, hints, addresses } = await opened()
  value(await addresses.at('2', 'mistyped.example.net:4711'))
  value(await addresses.at('2', typed))
  addresses.onHello('2', {
    addresses: ['former.example.net:1'],
    publicAddress: 'former.example.net:1',
  })
  addresses.onHello('2', { addresses: [named], publicAddress: named })
  expect(addresses.of('2')).toEqual([typed, named])
  addresses.onHello('2', { addresses: [], publicAddress: null })
  expect(addresses.of('2')).toEqual([typed])
  hints.recordReported([member('2', { removedAt: 9 })])
  await hints.close()
  expect((await opened(disk)).addresses.of('2')).toEqual([])
})

test('a long report that is repeated does not evict its own beginning', async () => {
  const { hints } = await opened()
  const report = [member('2', { addresses: [named, ...bridges(17, addressesMax - 1)] })]
  expect(hints.recordReported(report)).toBe(true)
  expect(hints.recordReported(report)).toBe(false)
  hints.record('2', bridges(18, hintsPerMemberMax - 1))
  hints.recordReported(report)
  expect(hints.of('2')).toContain(named)
})

test.each(['localhost:9000', '127.0.0.1:9000'])(
  '%s is dialed here, and not passed on',
  async (tunnel) => {
    const { hints, addresses, nas, passedOn } = await opened()
    value(await addresses.at('2', tunnel))
    await addresses.linkProven('2', tunnel, ['192.168.1.20:4711'])
    nas.linkedAt = [tunnel]
    addresses.onHello('2', { addresses: ['192.168.1.21:4711'], publicAddress: null })
    expect(hints.lasting.of('2')).toEqual([tunnel])
    expect(hints.of('2')).toEqual(['192.168.1.21:4711', '192.168.1.20:4711'])
    expect(passedOn).toEqual(['192.168.1.20:4711', '192.168.1.21:4711'])
    expect(withProven(tunnel, ['192.168.1.20:4711'])).toEqual(['192.168.1.20:4711'])
  },
)

test('any other typed address is passed on, and comes first in a member record of at most 16', async () => {
  const { addresses, passedOn } = await opened()
  value(await addresses.at('2', typed))
  expect(passedOn).toEqual([typed])
  expect(withProven(typed, bridges(17, addressesMax))).toEqual([
    typed,
    ...bridges(17, addressesMax - 1),
  ])
})

test('a typed address that works is the first of the stored ones', async () => {
  const { disk, hints, addresses, nas } = await opened()
  value(await addresses.keep('2', typed))
  nas.linkedAt = [typed]
  addresses.onHello('2', { addresses: bridges(17), publicAddress: null })
  await hints.close()
  expect((await readJsonFileOrNull(disk, hintsFile))?.addresses['2'][0]).toBe(typed)
})

test('relinking with a device from nearby keeps the address that was typed for it', async () => {
  const { hints, addresses } = await opened()
  value(await addresses.keep('2', typed))
  await addresses.linkProven('2', '192.168.1.20:4711', ['192.168.1.20:4711'])
  expect(hints.lasting.of('2')).toEqual([typed])
  await addresses.linkProven('2', named, ['192.168.1.20:4711'])
  expect(hints.lasting.of('2')).toEqual([named])
})

test.each<[Probed, RegExp]>([
  ['answers', /responds at nas.example.net:4711 too/],
  ['silent', /doesn’t respond at nas.example.net:4711 from this network/],
  ['no-name', /^Couldn’t find the name/],
  ['not-ours', /The address is saved/],
  ['somebody-else', /The address is saved/],
])('the address of a connected member is stored if the probe gives "%s"', async (found, detail) => {
  const { disk, addresses, nas } = await opened()
  Object.assign(nas, { isOnline: true, found })
  expect(value(await addresses.at('2', typed)).detail).toMatch(detail)
  expect((await opened(disk)).addresses.of('2')).toEqual([typed])
})

test('for an offline member, an unknown name is kept and another device’s address is not', async () => {
  const { addresses, nas } = await opened()
  nas.found = 'no-name'
  expect(value(await addresses.at('2', typed)).detail).toMatch(/^Couldn’t find the name/)
  nas.found = 'somebody-else'
  expect(errorOf(await addresses.at('2', '192.168.1.20:4711')).kind).toBe('unreachable')
  expect(addresses.of('2')).toEqual([typed])
})

test('an address that the disk refuses is not reported as saved, and is written at the next try', async () => {
  const { disk, addresses } = await opened()
  const { rename } = disk
  disk.rename = () => Promise.reject(new DiskFailed('full', 'identity', 'no space left'))
  expect(errorOf(await addresses.at('2', typed)).message).toMatch(/^Couldn’t save the address/)
  disk.rename = rename
  value(await addresses.at('2', typed))
  expect((await opened(disk)).addresses.of('2')).toEqual([typed])
})

test('at the limit, a joiner that never came gives way, and a member does not', async () => {
  const { hints, addresses } = await opened()
  value(await addresses.keep('2', typed))
  for (let n = 1; n < lastingMembersMax; n++) value(await addresses.keep(`${100 + n}`, 'a:1'))
  expect(hints.lasting.of('101')).toEqual(['a:1'])
  value(await addresses.keep('99', 'a:1'))
  expect(['2', '101', '102', '99'].map((id) => hints.lasting.of(id))).toEqual([
    [typed],
    [],
    ['a:1'],
    ['a:1'],
  ])
})

test('nothing is written after the close', async () => {
  const { disk, hints, addresses } = await opened()
  await hints.close()
  expect(errorOf(await addresses.keep('2', typed)).kind).toBe('not-now')
  expect(await disk.names('identity')).toEqual([])
})

test('version 1 of the file is read, and a damaged one is set aside', async () => {
  const { disk } = await opened()
  const stored = readFileSync(new URL('./lasting-addresses-1.fixture', import.meta.url))
  await replaceFile(disk, lastingAddressesFile.path, stored)
  expect((await opened(disk)).addresses.of('3')).toEqual(['nas:4711', named])
  await replaceFile(disk, lastingAddressesFile.path, stored.subarray(0, 40))
  expect((await opened(disk)).addresses.of('3')).toEqual([])
  expect(await disk.names('identity')).toEqual(['lasting-addresses.json.unreadable'])
})

test('an address that means this machine wherever it is dialed is recognized', () => {
  for (const host of [
    'localhost',
    'LocalHost.',
    'nas.localhost',
    '127.0.0.2',
    '[::1]',
    '0.0.0.0',
    '[::]',
  ])
    expect(isMachineLocal(`${host}:9000`), host).toBe(true)
  for (const host of [
    'nas',
    'notlocalhost',
    'localhost.example.net',
    '192.168.1.20',
    '[fd00::1]',
    '[::10]',
    '127.0.0.1.nip.io',
  ])
    expect(isMachineLocal(`${host}:9000`), host).toBe(false)
})
