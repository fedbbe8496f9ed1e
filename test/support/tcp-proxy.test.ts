import { once } from 'node:events'
import {
  type AddressInfo,
  createConnection,
  createServer,
  type Server,
  type Socket,
} from 'node:net'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { TcpProxy } from './tcp-proxy.ts'

let echo: Server
let proxy: TcpProxy
const received: Socket[] = []

beforeEach(async () => {
  echo = createServer((socket) => {
    received.push(socket)
    socket.on('error', () => undefined).on('data', (bytes) => socket.write(`<${bytes}>`))
  }).listen(0, '127.0.0.1')
  await once(echo, 'listening')
  proxy = await TcpProxy.to((echo.address() as AddressInfo).port)
})

afterEach(async () => {
  await proxy.close()
  for (const socket of received.splice(0)) socket.destroy()
  await once(echo.close(), 'close')
})

async function dial(): Promise<Socket> {
  const socket = createConnection({ host: '127.0.0.1', port: proxy.port })
  await once(socket, 'connect')
  return socket.setEncoding('utf8').on('error', () => undefined)
}

async function roundTrip(socket: Socket, text: string): Promise<string> {
  socket.write(text)
  const [response] = await once(socket, 'data')
  return String(response)
}

test('carries bytes both ways', async () => {
  const socket = await dial()
  expect(await roundTrip(socket, 'one')).toBe('<one>')
  expect(await roundTrip(socket, 'two')).toBe('<two>')
  socket.destroy()
})

/** `once` would take the reset for a failure. */
function closed(socket: Socket): Promise<void> {
  return new Promise((settle) => socket.on('error', () => undefined).once('close', () => settle()))
}

test('a cut resets open and new connections until it is healed', async () => {
  const socket = await dial()
  expect(await roundTrip(socket, 'one')).toBe('<one>')
  const ended = closed(socket)
  proxy.cut()
  await ended
  await closed(createConnection({ host: '127.0.0.1', port: proxy.port }))
  proxy.heal()
  expect(await roundTrip(await dial(), 'again')).toBe('<again>')
})

test.each([
  { there: true, back: false },
  { there: false, back: true },
])('bytes that are held back ($there, $back) come late, all of them', async (stall) => {
  const socket = await dial()
  expect(await roundTrip(socket, 'one')).toBe('<one>')
  proxy.stall(stall)
  const early: string[] = []
  socket.on('data', (bytes) => early.push(String(bytes)))
  socket.write('two')
  // A second connection that flows proves that there was time enough.
  const other = await TcpProxy.to((echo.address() as AddressInfo).port)
  const witness = createConnection({ host: '127.0.0.1', port: other.port })
  const ended = closed(witness)
  for (let n = 0; n < 20; n++) expect(await roundTrip(witness, `${n}`)).toBe(`<${n}>`)
  expect(early).toEqual([])
  const late = once(socket, 'data')
  proxy.heal()
  expect(String((await late)[0])).toBe('<two>')
  socket.destroy()
  await Promise.all([other.close(), ended])
})
