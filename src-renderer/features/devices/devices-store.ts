import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Nearby, PairingState } from '../../../src-shared/ipc/devices.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import {
  attempt,
  type ErrorMessage,
  unlessLost,
  type WindowBridge,
  whenConnected,
} from '../../bridge/bridge.ts'
import { isJoining } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'
import { createService } from '../../ui/service.ts'
import { createStore, type Readable } from '../../ui/store.ts'

export interface Pairing extends Readable<PairingState | null> {
  /** Shows a code here: `open` for joining a group, `host` for adding a new device that cannot be reached. */
  showCode(how: 'open' | 'host'): Promise<ErrorMessage>
  closePairing(): void
  respondToPairing(welcome: boolean): void
}

const pollMs = 2_500

export function createPairing(bridge: WindowBridge): Pairing {
  const store = createStore<PairingState | null>(null)
  bridge.subscribe('pairing', store.set)
  if (bridge.shell !== 'phone')
    whenConnected(bridge, () => bridge.call('pairing/get', null).then(store.set))
  return {
    get: store.get,
    subscribe: store.subscribe,
    showCode: async (how) => {
      const opened = await attempt(
        how === 'open'
          ? bridge.call('pairing/open', null)
          : bridge.call('pairing/host', { queue: true }),
      )
      if (opened.ok) store.set(opened.value)
      return opened.ok ? null : opened.error
    },
    closePairing: () => void bridge.call('pairing/close', null).then(store.set, unlessLost),
    // The response still holds the question, and may arrive after the event that ends it.
    respondToPairing: (welcome) =>
      void bridge.call('pairing/answer', { welcome }).catch(unlessLost),
  }
}

/** Polls while the component is shown. */
export function useNearby(): readonly Nearby[] {
  return useCall('devices/nearby', null, { refetchInterval: pollMs }).data ?? []
}

/** Why no device can be added now, shown on disabled actions; null if one can. Without a majority, the addition waits. */
export function addingDisabledReason(status: Status | null): string | null {
  if (status === null) return t('Checking your devices…')
  if (isJoining(status)) return t('Joining…')
  if (status.device.role === 'removed') return t('This device was removed from its group.')
  return fieldText(status, 'trouble')
}

/** The same for the other changes of the group. */
export function changesDisabledReason(status: Status | null): string | null {
  const isLeaderless =
    status?.cluster.leaderId === null && !isJoining(status) && status.device.role !== 'removed'
  return isLeaderless ? t('Not enough devices are online.') : addingDisabledReason(status)
}

/** Every other device has come back as a copy, so that adding one needs a recovery. */
export function isDeadlocked(status: Status | null): boolean {
  const others = status?.members.filter(({ removed, isSelf }) => !removed && !isSelf) ?? []
  return (
    status?.cluster.leaderId === null &&
    others.length > 0 &&
    others.every(({ isCopied }) => isCopied)
  )
}

export const [usePairing, providePairing] = createService<Pairing>()
