import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished } from 'vitest'
import { invitePhone } from '../support/phones.ts'
import { testIf } from '../support/skipping.ts'
import { Machine } from './machine.ts'
import { makeLan, namespacesSkipReason } from './namespaces.ts'

const reason = namespacesSkipReason()
const test = testIf(reason === null, reason ?? '')

function outputOf(child: ChildProcess): Promise<string> {
  onTestFinished(() => void child.kill('SIGKILL'))
  return text(child.stdout)
}

test('another machine resolves the name for phones, while phone access and discovery are on', async () => {
  const lan = makeLan(2)
  const folder = mkdtempSync(join(tmpdir(), 'quire-name-'))
  const machine = await Machine.make(lan, 1, { folder, name: 'Laptop' })
  onTestFinished(async () => {
    await machine.end()
    lan.remove()
    rmSync(folder, { recursive: true })
  })
  const { device } = machine
  const sockets = (at = 1) => outputOf(lan.program(at, 'ss', ['-Hlun']))
  await device.start()
  expect(await sockets()).toBe('')

  const { appUrl, setupUrl, port } = await invitePhone(device)
  expect(setupUrl).toBe(`http://10.77.0.1:${port}/setup`)
  // Android asks from any port, iOS from that of multicast DNS.
  for (const from of ['0', '5353']) {
    const lookup = lan.run(2, 'test/lan/name-lookup.ts', [new URL(appUrl).hostname, from])
    expect(await outputOf(lookup)).toBe('10.77.0.1')
  }
  await device.call('DELETE', '/v1/phones')
  expect(await sockets()).toBe('')

  const quiet = await Machine.make(lan, 2, { folder, name: 'NAS', args: ['--no-discovery'] })
  onTestFinished(() => quiet.end())
  await invitePhone(await quiet.device.start())
  expect(await sockets(2)).toBe('')
}, 120_000)
