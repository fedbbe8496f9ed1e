import { createServer } from 'node:http'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { SecureChannel } from './channel.ts'

const offline = 'this device is offline'

/** Connects to nobody, and drops whoever connects. */
export function offlineChannel(): SecureChannel {
  return {
    createServer: (options) => createServer(options).on('connection', (socket) => socket.destroy()),
    accepted: () => fail(offline),
    resolve: async () => fail(offline),
    connect: async () => fail(offline),
  }
}
