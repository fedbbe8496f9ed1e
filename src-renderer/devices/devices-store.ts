import { createContext, useContext } from 'react'
import type { DeviceId } from '../../src-shared/base/ids.ts'
import type { Outcome } from '../../src-shared/base/outcome.ts'
import { errorText, fieldText, translateText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type {
  CallError,
  Consequences,
  DestructiveAction,
  DoctorReport,
  Nearby,
  PairingState,
  Status,
  Unsent,
} from '../../src-shared/ipc/contract.ts'
import type { MaxVoters } from '../../src-shared/members/member.ts'
import {
  type ErrorMessage,
  errorMessage,
  errorMessageOf,
  LostConnection,
  type WindowBridge,
} from '../bridge.ts'
import { createStore, type Readable } from '../ui/store.ts'
import type { Done } from './destructive-dialog.tsx'

export interface DevicesState {
  readonly status: Status | null
  readonly pairing: PairingState | null
  readonly nearby: readonly Nearby[]
}

export type Added =
  | { readonly kind: 'added'; readonly id: DeviceId }
  /** The new device has notes: ask the user whether to bring them along. The code stays valid. */
  | { readonly kind: 'has-notes'; readonly warning: string | null }
  | { readonly kind: 'refused'; readonly message: string }

export interface Devices extends Readable<DevicesState> {
  add(address: string, code: string, bring: boolean): Promise<Added>
  /** Tries to reach a member at this address. */
  reach(id: DeviceId, address: string): Promise<Done>
  rename(id: DeviceId, name: string): Promise<ErrorMessage>
  consequences(id: DeviceId): Promise<Consequences>
  /** `successor`: the learner that replaces the removed voter; null: chosen automatically. */
  remove(id: DeviceId, successor: DeviceId | null): Promise<ErrorMessage>
  lead(id: DeviceId): Promise<ErrorMessage>
  /** Promotes a learner to voter. At the voter limit, it replaces another voter. */
  letVote(id: DeviceId): Promise<ErrorMessage>
  setVoterLimit(maxVoters: MaxVoters): Promise<ErrorMessage>
  recovering(): Promise<DestructiveAction>
  recover(confirm: string): Promise<Done>
  erasing(): Promise<DestructiveAction>
  erase(confirm: string): Promise<Done>
  unsent(): Promise<readonly Unsent[]>
  /** A string is an error message. */
  doctor(): Promise<DoctorReport | string>
  openPairing(): Promise<ErrorMessage>
  closePairing(): Promise<void>
  /** Shows a code here, for a new device that cannot be reached. */
  hostPairing(): Promise<ErrorMessage>
  respondToPairing(welcome: boolean): Promise<void>
  /** Polls for nearby devices. Returns a function that stops polling. */
  pollNearby(): () => void
}

const pollMs = 2_500

export function createDevices(bridge: WindowBridge): Devices {
  const store = createStore<DevicesState>({ status: null, pairing: null, nearby: [] })
  bridge.subscribe('status', (status) => store.merge({ status }))
  bridge.subscribe('pairing', (pairing) => store.merge({ pairing }))
  const follow = (): void => {
    if (bridge.connection.get().kind !== 'open') return
    quietly(bridge.call('status/get', null).then((status) => store.merge({ status })))
    quietly(bridge.call('pairing/get', null).then((pairing) => store.merge({ pairing })))
  }
  bridge.connection.subscribe(follow)
  follow()

  const poll = (): void => {
    if (bridge.connection.get().kind !== 'open') return
    quietly(bridge.call('devices/nearby', null).then((nearby) => store.merge({ nearby })))
  }
  const opened = async (
    opening: Promise<Outcome<PairingState, CallError>>,
  ): Promise<ErrorMessage> => {
    try {
      const response = await opening
      if (response.ok) store.merge({ pairing: response.value })
      return response.ok ? null : errorText(response.error)
    } catch (error) {
      return errorMessage(error)
    }
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    add: async (address, code, bring) => {
      try {
        const added = await bridge.call('devices/add', { address, code, bring })
        if (added.ok) return { kind: 'added', id: added.value.id }
        if (added.error.kind === 'newcomer-has-notes')
          return { kind: 'has-notes', warning: fieldText(added.error, 'warning') ?? null }
        return { kind: 'refused', message: errorText(added.error) }
      } catch (error) {
        return { kind: 'refused', message: errorMessage(error) }
      }
    },
    reach: async (id, address) => {
      try {
        const reached = await bridge.call('devices/reach', { id, address })
        return reached.ok
          ? { kind: 'done', message: fieldText(reached.value, 'detail') }
          : { kind: 'refused', message: errorText(reached.error) }
      } catch (error) {
        return { kind: 'refused', message: errorMessage(error) }
      }
    },
    rename: (id, name) => errorMessageOf(bridge.call('devices/rename', { id, name })),
    consequences: async (id) => {
      try {
        return translated(await bridge.call('devices/consequences', { id }))
      } catch (error) {
        return { allowed: false, lines: [errorMessage(error)] }
      }
    },
    remove: (id, successor) => errorMessageOf(bridge.call('devices/remove', { id, successor })),
    lead: (id) => errorMessageOf(bridge.call('devices/lead', { id })),
    letVote: (id) => errorMessageOf(bridge.call('devices/vote', { id })),
    setVoterLimit: (maxVoters) =>
      errorMessageOf(bridge.call('devices/voters', { most: maxVoters })),
    recovering: () => would(bridge.call('devices/recovering', null)),
    recover: async (confirm) => {
      try {
        const recovered = await bridge.call('devices/recover', { confirm })
        if (!recovered.ok) return { kind: 'refused', message: errorText(recovered.error) }
        const { backup } = recovered.value
        return {
          kind: 'done',
          message: t(
            'This device is now in a new group with all its notes. The previous data is saved in {backup}.',
            { backup },
          ),
        }
      } catch (error) {
        return { kind: 'refused', message: errorMessage(error) }
      }
    },
    erasing: () => would(bridge.call('devices/erasing', null)),
    erase: async (confirm) => {
      const error = await errorMessageOf(bridge.call('devices/erase', { confirm }))
      return error === null
        ? { kind: 'done', message: t('All notes were deleted from this device.') }
        : { kind: 'refused', message: error }
    },
    unsent: async () => {
      try {
        return await bridge.call('devices/unsent', null)
      } catch (error) {
        if (error instanceof LostConnection) return []
        throw error
      }
    },
    doctor: async () => {
      try {
        return await bridge.call('devices/doctor', null)
      } catch (error) {
        return errorMessage(error)
      }
    },
    openPairing: () => opened(bridge.call('pairing/open', null)),
    hostPairing: () => opened(bridge.call('pairing/host', null)),
    respondToPairing: async (welcome) => {
      const response = bridge.call('pairing/answer', { welcome })
      quietly(response.then((pairing) => store.merge({ pairing })))
    },
    closePairing: async () => {
      quietly(bridge.call('pairing/close', null).then((pairing) => store.merge({ pairing })))
    },
    pollNearby: () => {
      poll()
      const timer = setInterval(poll, pollMs)
      return () => clearInterval(timer)
    },
  }
}

/** Why the group cannot be changed now, shown on disabled actions; null if it can. */
export function changesDisabledReason(status: Status | null): string | null {
  if (status === null) return t('Checking your devices…')
  if (status.device.role === 'removed') return t('This device was removed from its group.')
  if (status.cluster.leaderId === null) {
    return t('Not enough devices are online.')
  }
  return fieldText(status, 'trouble')
}

function translated<T extends Consequences>(response: T): T {
  return { ...response, lines: (response.linesI18n ?? response.lines).map(translateText) }
}

async function would(pending: Promise<DestructiveAction>): Promise<DestructiveAction> {
  try {
    return translated(await pending)
  } catch (error) {
    return { allowed: false, lines: [errorMessage(error)], confirm: '' }
  }
}

/** Ignores a lost connection: the next connection or poll fetches the state again. */
function quietly(pending: Promise<void>): void {
  pending.catch((error: unknown) => {
    if (!(error instanceof LostConnection)) throw error
  })
}

export const DevicesContext = createContext<Devices | null>(null)

export function useDevices(): Devices {
  const devices = useContext(DevicesContext)
  if (devices === null) throw new Error('there are no devices above this component')
  return devices
}
