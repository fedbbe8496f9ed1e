import { expect, test } from 'vitest'
import { pairingState } from '../../../src-main/features/pairing/code-ports.ts'
import type { WindowBridge } from '../../../src-renderer/bridge/bridge.ts'
import { createPairing } from '../../../src-renderer/features/devices/devices-store.ts'

test('a declined device is not asked about again when the response follows the event', async () => {
  let emit = (_state: unknown): void => undefined
  const bridge = {
    // Asks for no first state.
    shell: 'phone',
    subscribe: (_name: string, listener: typeof emit) => {
      emit = listener
    },
    call: async () => {
      emit(pairingState('closed'))
      return pairingState('asking')
    },
  }
  const pairing = createPairing(bridge as unknown as WindowBridge)
  pairing.respondToPairing(false)
  await new Promise(setImmediate)
  expect(pairing.get()?.state).toBe('closed')
})
