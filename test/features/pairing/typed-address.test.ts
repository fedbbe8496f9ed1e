import { afterEach, expect, test } from 'vitest'
import type { DeviceOptions } from '../../../src-main/app/device/open-device.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { Household, until, value } from '../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** No member record has this address, so only the device that typed it can know it. */
const tunnel = '127.0.0.1:9'

test.each(['joiner', 'member'])(
  '[N16] after the code of a %s, the typed address is the first that is dialed',
  async (shownOn) => {
    const dialed: string[] = []
    const nas = await house.start('NAS', undefined, {
      channel: (credential) => ({
        ...tlsChannel(systemClock, credential),
        connect: async () => ({ ok: false, error: 'EHOSTUNREACH' }),
      }),
    })
    const channel: DeviceOptions['channel'] = (credential) => {
      const real = tlsChannel(systemClock, credential)
      const connect: typeof real.connect = (host, port, ...rest) => {
        dialed.push(`${host}:${port}`)
        return real.connect('127.0.0.1', Number(nas.peerAddress.split(':')[1]), ...rest)
      }
      return { ...real, connect }
    }
    const work = await house.start('Work', undefined, { channel })
    const { code } = value(await (shownOn === 'joiner' ? nas.pairing.open() : nas.pairing.host()))
    const adding = work.pairing.add({ ref: null, address: tunnel, code: code ?? '', bring: false })
    if (shownOn === 'member') {
      await until('the question', async () => (await nas.pairing.state()).state === 'asking')
      await nas.pairing.respond(true)
    }
    value(await adding)
    expect(dialed.slice(0, 2)).toEqual([tunnel, tunnel])
  },
)
