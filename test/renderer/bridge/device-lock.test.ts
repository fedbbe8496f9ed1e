import { expect, test, vi } from 'vitest'
import { followLock } from '../../../src-renderer/bridge/device-lock.ts'
import { LostConnection } from '../../../src-renderer/bridge/socket-bridge.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'

const refusal = { ok: false, error: { kind: 'locked', message: 'Quire is locked.' } }

async function connect() {
  const device = { isLocked: false, answer: vi.fn(), emit: (_status: object) => {} }
  const connection = createStore({ kind: 'open', visit: 1 })
  const bridge = followLock({
    connection,
    call: async (name) =>
      name === 'lock/status'
        ? { isEncrypted: true, isLocked: device.isLocked }
        : device.answer(name),
    subscribe: (_name, listener) => {
      device.emit = listener
    },
  })
  await vi.waitFor(() => expect(bridge.lock.get()).not.toBeNull())
  return { device, connection, bridge }
}

test('a locked device gets no call but the unlock, which is a new visit', async () => {
  const { device, bridge } = await connect()
  device.emit({ isEncrypted: true, isLocked: true })
  expect(bridge.connection.get()).toEqual({ kind: 'device-locked' })
  await expect(bridge.call('notes/push', {})).rejects.toThrow(LostConnection)
  await bridge.call('lock/unlock', { secret: 'pear' })
  expect(device.answer.mock.calls).toEqual([['lock/unlock']])
  device.emit({ isEncrypted: true, isLocked: false })
  expect(bridge.connection.get()).toEqual({ kind: 'open', visit: 2 })
})

test('a refusal that comes before the event locks the page, and other answers pass', async () => {
  const { device, bridge } = await connect()
  const missing = { ok: false, error: { kind: 'not-found' } }
  device.answer.mockResolvedValueOnce(missing).mockResolvedValueOnce(refusal)
  expect(await bridge.call('notes/open', {})).toBe(missing)
  await expect(bridge.call('notes/push', {})).rejects.toThrow(LostConnection)
  expect(bridge.lock.get()?.isLocked).toBe(true)
})

test('a call that the device dropped counts as lost, also before the page knows of the lock', async () => {
  const { device, bridge } = await connect()
  // As ReplyChannel in Electron's shell/common/gin_helper/reply_channel.cc words it.
  const dropped = new Error("Error invoking remote method 'call': reply was never sent")
  const other = new Error("Error invoking remote method 'call': no such call")
  device.answer.mockRejectedValueOnce(dropped).mockRejectedValueOnce(other)
  await expect(bridge.call('notes/open', {})).rejects.toThrow(LostConnection)
  await expect(bridge.call('notes/open', {})).rejects.toBe(other)
})

test('the lock outlasts a lost connection, and is asked for again with the next one', async () => {
  const { device, connection, bridge } = await connect()
  connection.set({ kind: 'lost', attempt: 1 })
  device.isLocked = true
  connection.set({ kind: 'open', visit: 2 })
  await vi.waitFor(() => expect(bridge.connection.get().kind).toBe('device-locked'))
  connection.set({ kind: 'lost', attempt: 1 })
  expect(bridge.connection.get().kind).toBe('device-locked')
  device.isLocked = false
  connection.set({ kind: 'open', visit: 3 })
  await vi.waitFor(() => expect(bridge.connection.get().kind).toBe('open'))
})
