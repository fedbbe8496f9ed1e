/**
 * A large file from device to device: real processes on loopback, hashed, written and synced. Beside it a TLS socket that
 * carries the same bytes to a receiver that does the same with them, in the same run.
 */
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { Worker } from 'node:worker_threads'
import { credentialFor } from '../network/transport/examples.ts'
import { type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'

const fileBytes = 1024 * 1024 * 1024
const chunkBytes = 256 * 1024
const memoryBytesMax = 32 * 1024 * 1024
const memoryPollMs = 50

export async function benchFiles(print: (line: object) => void): Promise<void> {
  const bareMs = await bare()
  const { ms, memoryBytes } = await ours()
  print({
    what: 'a file from device to device',
    bytes: fileBytes,
    ms,
    bareMs,
    ofBare: Math.round((bareMs / ms) * 100) / 100,
    goal: 0.7,
  })
  print({ what: 'memory that the receiver needs for it', bytes: memoryBytes, goal: memoryBytesMax })
}

/** No two pieces alike. */
async function* chunks(): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < fileBytes; at += chunkBytes) {
    const chunk = Buffer.alloc(chunkBytes, `${at} `)
    yield chunk
  }
}

async function ours(): Promise<{ readonly ms: number; readonly memoryBytes: number }> {
  const group = await startGroup(['From', 'To'])
  const [from, to] = group.devices as [HeadlessDevice, HeadlessDevice]
  try {
    const before = residentBytes(to)
    let peak = before
    const watching = setInterval(() => {
      peak = Math.max(peak, residentBytes(to))
    }, memoryPollMs)
    const { api, token } = from.apiFile()
    const put = await fetch(`${api}/v1/files/film.bin`, {
      method: 'PUT',
      headers: { authorization: `Bearer ${token}` },
      body: chunks(),
      duplex: 'half',
    } as unknown as RequestInit)
    if (put.status !== 201) throw new Error(`it was not taken: ${put.status}`)
    const begun = performance.now()
    await until('the file to be there', async () => {
      const { body } = await to.call<{ files: { here: boolean }[] }>('GET', '/v1/files')
      return body.files[0]?.here === true
    })
    const ms = Math.round(performance.now() - begun)
    clearInterval(watching)
    return { ms, memoryBytes: peak - before }
  } finally {
    await group.close()
  }
}

function residentBytes({ pid }: HeadlessDevice): number {
  const [, pages = '0'] = readFileSync(`/proc/${pid}/statm`, 'utf8').split(' ')
  return Number(pages) * 4096
}

/** Plain JavaScript, for a worker loads no TypeScript. */
const receiver = `
const { workerData, parentPort } = require('node:worker_threads')
const { createHash } = require('node:crypto')
const { createServer } = require('node:tls')
const { openSync, writeSync, fsyncSync, closeSync } = require('node:fs')
const { key, cert, file } = workerData
const server = createServer({ key, cert, minVersion: 'TLSv1.3' }, (socket) => {
  const hash = createHash('sha256')
  const fd = openSync(file, 'w')
  socket.on('data', (data) => { hash.update(data); writeSync(fd, data) })
  socket.on('end', () => {
    fsyncSync(fd)
    closeSync(fd)
    socket.end(hash.digest('hex'))
    server.close()
  })
})
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port))
`

async function bare(): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const { keyPem: key, certificatePem: cert } = credentialFor('1')
  const workerData = { key, cert, file: join(folder, 'film.bin') }
  const worker = new Worker(receiver, { eval: true, workerData })
  try {
    const [port] = (await once(worker, 'message')) as [number]
    const options = { port, host: '127.0.0.1', rejectUnauthorized: false, allowHalfOpen: true }
    const socket = connect(options)
    await once(socket, 'secureConnect')
    const begun = performance.now()
    for await (const chunk of chunks()) {
      if (!socket.write(chunk)) await once(socket, 'drain')
    }
    socket.end()
    await once(socket, 'data')
    return Math.round(performance.now() - begun)
  } finally {
    await worker.terminate()
    rmSync(folder, { recursive: true, force: true })
  }
}
