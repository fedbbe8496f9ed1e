/** Three devices on this machine, paired with one another; three addresses to open. Ctrl-C ends them all. */

import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type ApiClient, findRunningDevice } from '../serve/api-client.ts'
import { type Headless, headlessProgram, startHeadless } from './headless.ts'
import { createPrinter } from './print.ts'

const program = join(import.meta.dirname, headlessProgram)
const names = ['Laptop', 'Desktop', 'NAS']

async function connect(name: string): Promise<ApiClient> {
  const api = await findRunningDevice(join(folder, name))
  if (api === null) throw new Error(`the device ${name} is not running`)
  return api
}

const folder = await mkdtemp(join(tmpdir(), 'quire-demo-'))
const devices: Headless[] = []
let ending = false

async function end(code: number): Promise<void> {
  if (ending) return
  ending = true
  const running = devices
    .map((device) => device.process)
    .filter((child) => child.exitCode === null && child.signalCode === null)
  for (const child of running) child.kill('SIGTERM')
  await Promise.all(running.map((child) => once(child, 'exit')))
  await rm(folder, { recursive: true, force: true })
  process.exit(code)
}

process.on('SIGINT', () => void end(0))
process.on('SIGTERM', () => void end(0))

/** The first device founds the group; the others join with their pairing codes. */
async function startAll(): Promise<void> {
  for (const name of names) {
    const named = ['--data-dir', join(folder, name), '--name', name]
    const args = [...named, '--peer-host', '127.0.0.1', '--no-discovery']
    devices.push(await startHeadless(program, args))
  }
  const [first = '', ...joiners] = names
  for (const name of joiners) {
    const { code, address } = await (await connect(name)).call('POST /v1/pairing')
    await (await connect(first)).call(
      'POST /v1/devices',
      {},
      { code: code ?? '', address: address ?? '' },
    )
  }
}

await startAll().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`)
  return end(1)
})
const print = createPrinter()
print(
  'Three devices in one group. Type in one and watch the others, or stop one by its process id.\n',
)
for (const [at, { ready, process: child }] of devices.entries()) {
  print(`${(names[at] ?? '').padEnd(8)} ${ready.open}   (process ${child.pid})`)
}
print('\nPress Ctrl+C to stop them and delete their data.')
