/**
 * To a page, a locked device is a lost connection: its calls get no answer, what was typed waits, and everything is requested again
 * after unlocking [LK9].
 */
import type { Bridge } from '../../src-shared/ipc/calls.ts'
import type { LockStatus } from '../../src-shared/ipc/encryption.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { type Connection, LostConnection, unlessLost } from './socket-bridge.ts'

interface Transport extends Bridge {
  readonly connection: Readable<Connection>
}

export interface LockableTransport extends Transport {
  /** Null until the device has said. */
  readonly lock: Readable<LockStatus | null>
}

export function followLock(transport: Transport): LockableTransport {
  const lock = createStore<LockStatus | null>(null)
  const connection = createStore(transport.connection.get())
  let latest: LockStatus | null = null
  const isLocked = (): boolean => latest?.isLocked === true
  let unlocks = 0

  const publish = (): void => {
    const now = transport.connection.get()
    const isWithDevice = now.kind !== 'locked' && now.kind !== 'elsewhere'
    if (isLocked() && isWithDevice) connection.set(deviceLocked)
    else connection.set(now.kind === 'open' ? { ...now, visit: now.visit + unlocks } : now)
  }
  const receive = (status: LockStatus): void => {
    const isChanged = status.isLocked !== isLocked()
    latest = status
    if (isChanged && !status.isLocked) unlocks += 1
    // First, so that whoever follows the status finds the connection that goes with it.
    if (isChanged) publish()
    lock.set(status)
  }
  const ask = (): void => {
    if (transport.connection.get().kind === 'open')
      transport.call('lock/status', null).then(receive, unlessLost)
  }
  transport.subscribe('lock', receive)
  transport.connection.subscribe(() => {
    ask()
    publish()
  })
  ask()

  /** A refusal may arrive before the status does. */
  const throwIfRefusal = (error: unknown): void => {
    if (Object(error).kind === 'locked') receive({ isEncrypted: true, isLocked: true })
    if (isLocked()) throw new LostConnection('Quire is locked')
  }
  return {
    lock,
    connection,
    subscribe: (name, listener) => transport.subscribe(name, listener),
    call: (name, request) => {
      if (name === 'lock/unlock') return transport.call(name, request)
      if (isLocked()) return Promise.reject(new LostConnection('Quire is locked'))
      return transport.call(name, request).then(
        (response) => {
          if (Object(response).ok === false) throwIfRefusal(Object(response).error)
          return response
        },
        (error: unknown) => {
          throwIfRefusal(error)
          // Electron's words for a call that the device dropped, as when it locked or closed meanwhile.
          if (String(error).includes('reply was never sent')) throw new LostConnection('No reply')
          throw error
        },
      )
    },
  }
}

const deviceLocked: Connection = { kind: 'device-locked' }
