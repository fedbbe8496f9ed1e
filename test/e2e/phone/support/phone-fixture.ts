import { spawnSync } from 'node:child_process'
import { test as base, expect } from '@playwright/test'
import { namespacesSkipReason } from '../../../lan/namespaces.ts'
import { TestDevice } from '../../support/test-device.ts'
import { BrowserPhone } from './browser-phone.ts'
import { PhoneNetwork } from './phone-network.ts'

interface Fixtures {
  /** A new, empty device named Laptop. */
  readonly host: TestDevice
  /** It trusts the host. Fill the host, then call `phone.pair()`. */
  readonly phone: BrowserPhone
}

/** Null: phones can be tested here. */
function phoneSkipReason(): string | null {
  const lacksCertutil = spawnSync('certutil', ['-H']).error !== undefined
  return namespacesSkipReason() ?? (lacksCertutil ? 'certutil is not installed here' : null)
}

export const test = base.extend<Fixtures, { readonly network: PhoneNetwork | string }>({
  /** A string says why there is none. */
  network: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's needs from this pattern.
    async ({}, use) => {
      const network = phoneSkipReason() ?? new PhoneNetwork()
      await use(network)
      if (typeof network !== 'string') network.remove()
    },
    { scope: 'worker' },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: as above.
  host: async ({}, use) => {
    const host = await TestDevice.start()
    await use(host)
    await host.close()
  },
  phone: async ({ network, host }, use, info) => {
    if (typeof network === 'string') return info.skip(true, network)
    const phone = await BrowserPhone.start(network, host)
    await use(phone)
    await phone.close()
    expect(phone.errors, 'errors in the phone’s pages').toEqual([])
  },
})
