import type { ServerResponse } from 'node:http'
import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import {
  connectionsMax,
  limitConnections,
  pipelinedMax,
} from '../../../src-main/entry/serve/connections.ts'

function connection() {
  const connections = limitConnections()
  const socket = new PassThrough()
  connections.onOpened(socket)
  const responses: PassThrough[] = []
  const request = (): boolean => {
    responses.push(new PassThrough())
    return connections.admitRequest(socket, responses.at(-1) as unknown as ServerResponse)
  }
  const requestMany = (length: number) => Array.from({ length }, request)
  return { connections, socket, responses, ask: request, requestMany }
}

test('an unauthenticated client may pipeline `pipelinedMax` requests and is disconnected at the next', () => {
  const { socket, responses, ask, requestMany } = connection()
  expect(requestMany(pipelinedMax)).not.toContain(false)
  responses[0]?.emit('close')
  expect([ask(), socket.destroyed]).toEqual([true, false])
  expect([ask(), socket.destroyed]).toEqual([false, true])
})

test('an authenticated client may pipeline more requests', () => {
  const { connections, socket, requestMany } = connection()
  connections.proven(socket)
  expect(requestMany(2 * pipelinedMax)).not.toContain(false)
})

test('beyond `connectionsMax` the oldest connection that is not authenticated is told to retry', () => {
  const { connections, socket } = connection()
  connections.proven(socket)
  const others = Array.from({ length: connectionsMax }, () => new PassThrough())
  for (const other of others) connections.onOpened(other)
  expect(
    [socket, ...others].flatMap(({ writableEnded }, at) => (writableEnded ? [at] : [])),
  ).toEqual([1])
  expect(String(others[0].read())).toMatch(/^HTTP\/1.1 503 .*\r\nRetry-After: 1\r\n/)
})
