/** A code is shown at once, and its port opens a moment later. The user may act in between. */
import { afterEach, expect, test } from 'vitest'
import { Household, until, value } from '../../app/support/devices.ts'

const house = new Household()
afterEach(() => house.close())

test.each(['open', 'host'] as const)(
  'a code (%s) that is hidden while its port opens stays hidden, without an error',
  async (how) => {
    const device = await house.start('Laptop')
    const { pairing, peerAddress } = device
    await until('it has a leader', async () => (await device.status()).cluster.leaderId !== null)
    const opening = pairing[how]()
    // No timer or socket gets a turn in this loop, so the test's timeout could not end it.
    for (let turn = 0; (await pairing.state()).state !== 'waiting'; turn++)
      expect(turn, 'the code is shown at once').toBeLessThan(1_000)
    await pairing.close()
    expect(await opening).toMatchObject({ ok: true, value: { state: 'closed' } })
    expect(value(await pairing[how]()).address).toBe(peerAddress)
  },
)
