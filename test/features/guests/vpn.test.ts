/** A host with the addresses that Tailscale gives. Every socket goes to loopback, and TLS verifies the address that was dialed. */
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { cpSync } from 'node:fs'
import { isIP } from 'node:net'
import { join } from 'node:path'
import { connect, type TLSSocket } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { WebSocket } from 'ws'
import { hostsOf } from '../../../src-main/entry/serve/phones/phone-site.ts'
import { hostsMax } from '../../../src-main/storage/host/local-hosts.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { TestPhone } from '../../app/guest/test-phone.ts'
import { Household, textOf, value } from '../../app/support/devices.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { confirmPhone, invitePhone, rootPemOf, servingPhones } from '../../support/phones.ts'

const lan = '192.168.1.7'
const vpn = '100.101.102.103'
const vpn6 = 'fd7a:115c:a1e0::7'
const released = new URL('../../network/certificates/fixtures/0.5.0.json', import.meta.url)

function dial(host: string, port: number, ca: string): TLSSocket {
  const checkServerIdentity = (_, { raw }) => {
    const leaf = new X509Certificate(raw)
    return (isIP(host) ? leaf.checkIP(host) : leaf.checkHost(host))
      ? undefined
      : new Error('not named')
  }
  return connect({ host: '127.0.0.1', port, ca, checkServerIdentity })
}

function verdictOf(socket: TLSSocket): Promise<string> {
  return once(socket, 'secureConnect')
    .then(
      () => 'trusted',
      (error: Error) => error.message,
    )
    .finally(() => socket.destroy())
}

test('[V45] a certificate of 0.5.0 stays valid beside a VPN, and with a new one the same phone syncs through that', async () => {
  const house = new Household()
  onTestFinished(() => house.close())
  const dir = await house.newDir()
  const serving = servingPhones({ hosts: () => [lan, vpn, vpn6] })
  const host = await house.start('Laptop', dir, serving)
  cpSync(released, join(dir, 'phones/certificates.json'))
  const { appUrl, port, code, addressUrls, uncoveredAddresses } = await invitePhone(host)
  const { hostname, origin } = new URL(appUrl)
  let root = await rootPemOf({ port })
  const verdicts = () =>
    Promise.all([hostname, lan, vpn6, vpn].map((each) => verdictOf(dial(each, port, root))))
  expect(await verdicts()).toEqual(['trusted', 'trusted', 'trusted', 'not named'])
  expect(addressUrls).toEqual([`https://${lan}:${port}/`, `https://[${vpn6}]:${port}/`])
  expect(uncoveredAddresses).toEqual([vpn])

  const openSocket = (url: string) => {
    const createConnection = () => dial(new URL(url).hostname, port, root)
    return new WebSocket(url, { origin, createConnection }).on('error', () => undefined)
  }
  const phone = new TestPhone(new LyingDisk(), { clock: systemClock, openSocket }, origin)
  onTestFinished(() => phone.engine.close())
  const pairing = phone.call('guest/pair', { code, name: 'Phone' })
  await confirmPhone(host)
  value(await pairing)
  await phone.shows('the first sync', ({ isFirstSync }) => !isFirstSync)

  const { listener } = value(await host.phones.replaceCertificate())
  expect(listener).toMatchObject({ appUrl, uncoveredAddresses: [] })
  expect(await verdicts()).not.toContain('trusted')
  await phone.shows('the lost connection', ({ connection }) => connection === 'offline')
  const { id } = value(await phone.call('notes/create', { body: 'Written meanwhile' }))
  await phone.shows('the unsent note', ({ badges }) => id in badges)

  root = await rootPemOf({ port })
  value(await phone.call('guest/reconnect', { address: vpn }))
  await phone.shows('the VPN', ({ addresses }) => addresses[1]?.state === 'connected')
  await phone.shows('the sent note', ({ badges }) => !(id in badges))
  expect(await textOf(host, id)).toBe('Written meanwhile')

  await house.stop(host)
  await (await house.start('Laptop', dir, serving)).phones.state()
  expect(await verdicts()).toEqual(['trusted', 'trusted', 'trusted', 'trusted'])
})

test('a VPN’s address is served on a machine with many container bridges', () => {
  const network = (address: string) => [{ address, mac: '02:42:ac:11:00:01', internal: false }]
  const bridges = Array.from({ length: hostsMax }, (_, at) => [
    `docker${at}`,
    network(`172.${17 + at}.0.1`),
  ])
  expect(hostsOf(null, { ...Object.fromEntries(bridges), tailscale0: network(vpn) })).toContain(vpn)
})
