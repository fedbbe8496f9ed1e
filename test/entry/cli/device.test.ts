import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device, DeviceOptions } from '../../../src-main/app/device/open-device.ts'
import { exitCodes } from '../../../src-main/entry/cli/command.ts'
import { joiningLines } from '../../../src-main/entry/cli/device-lines.ts'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { removeApiFile, writeApiFile } from '../../../src-main/entry/serve/api-file.ts'
import { type ApiServer, startServer } from '../../../src-main/entry/serve/server.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { quire } from './support.ts'

const token = 'ab'.repeat(32)
let house = new Household()
let servers: ApiServer[] = []
afterEach(async () => {
  await Promise.all(servers.map((server) => server.close()))
  servers = []
  await house.close()
  house = new Household()
})

interface Served {
  readonly device: Device
  readonly dir: string
  stop(): Promise<void>
}

async function served(name: string, collection: string | null = null): Promise<Served> {
  return servedFrom(await house.newDir(), name, { collectionName: () => collection })
}

async function servedFrom(
  dir: string,
  name: string,
  options: Partial<DeviceOptions>,
): Promise<Served> {
  const device = await house.start(name, dir, options)
  const server = await startServer({
    device,
    port: 0,
    token,
    assets: dir,
    log: device.log,
    beforeResponse: () => device.checkOwner(),
  })
  servers.push(server)
  const { id: deviceId, peerAddress: peer } = device
  await writeApiFile(dir, { api: server.url, token, peer, deviceId, pid: process.pid })
  const stop = async (): Promise<void> => {
    await server.close()
    servers = servers.filter((each) => each !== server)
    await house.stop(device)
    await removeApiFile(dir)
  }
  return { device, dir, stop }
}

async function run(dir: string, ...args: string[]) {
  const result = await quire(['device', '--data-dir', dir, ...args])
  return { ...result, output: result.lines }
}

async function post({ dir }: Served, path: string, body: object) {
  return (await findRunningDevice(dir)).call(`POST /v1/${path}`, {}, body)
}

test('two devices from the command line: code, add, status, rename, lead, outbox, leave, erase', async () => {
  const a = await served('A')
  const b = await served('B')
  applied(await a.device.notes.create({ body: 'one' }, wait))
  const pairing = await run(b.dir, 'code')
  const [, code = '', address = ''] = /^Code (\d{6}), address (\S+),/.exec(pairing.text) ?? []
  const wrong = await run(a.dir, 'add', '--address', address, '--code', 'zzz')
  expect(wrong.code).toBe(exitCodes.failed)
  // Options may also stand before their verb.
  const added = await run(a.dir, '--address', address, 'add', '--code', code)
  expect(added).toMatchObject({ code: exitCodes.done })
  await house.settled([a.device, b.device])

  await until('B knows what A holds', async () => {
    return (await b.device.status()).members.every(({ holds }) => holds === 1)
  })
  const status = await run(b.dir, 'status')
  expect(status.output).toHaveLength(3)
  expect(status.text).toMatch(/^A \(\d+\): online, voter, .*1 note$/m)
  expect(status.text).toMatch(/^B \(\d+\): .*this device/m)
  expect((await run(a.dir, 'rename', 'B', 'Study')).code).toBe(exitCodes.done)
  await until('it is called so', async () => (await b.device.status()).device.name === 'Study')
  expect((await run(a.dir, 'lead', 'Study')).output).toEqual(['Done.'])
  expect((await a.device.status()).cluster.leaderId).toBe(b.device.id)
  expect((await run(a.dir, 'vote', 'Study')).output).toEqual(['Done.'])
  expect((await run(a.dir, 'voters', '4')).code).toBe(exitCodes.usage)
  expect((await run(a.dir, 'voters', '5')).output).toEqual(['Done.'])
  await until('both know it', async () => (await b.device.status()).voting.most === 5)
  expect((await run(b.dir, 'voters', 'all')).output).toEqual(['Done.'])
  expect((await run(a.dir, 'outbox')).output).toEqual(['All edits have synced.'])
  expect((await run(a.dir, 'nearby')).code).toBe(exitCodes.done)
  expect((await run(a.dir, 'doctor')).text).toMatch(/^\[(ok|warning|error)\] /)
  expect((await run(a.dir, 'remove', 'nobody')).text).toContain('There is no device “nobody”')

  expect((await run(b.dir, 'erase')).code).toBe(exitCodes.failed)
  expect((await run(b.dir, 'leave')).output).toEqual(['Done.'])
  const result = await run(b.dir, 'erase')
  expect(result.code).toBe(exitCodes.failed)
  expect(result.text).toContain('--confirm "Study"')
  expect((await run(b.dir, 'erase', '--confirm', 'Study')).code).toBe(exitCodes.done)
  expect(await b.device.notes.all()).toEqual([])
})

test.each(['on', 'off'])(
  'erase names the folder of a mirror that is %s, and leaves its files',
  async (state) => {
    const a = await served('Laptop')
    const b = await served('Study')
    await house.pair(a.device, b.device)
    await house.settled([a.device, b.device])
    const folder = await house.newDir()
    applied(await b.device.notes.create({ body: '# Plan\n\nMilk' }, wait))
    value(await b.device.mirror.choose(folder))
    await until('the file', async () => (await readdir(folder)).includes('Plan.md'))
    if (state === 'off') value(await b.device.mirror.choose(null))
    expect((await run(b.dir, 'leave')).output).toEqual(['Done.'])

    expect((await run(b.dir, 'erase')).text).toContain(`mirror folder ${folder} are not deleted`)
    expect((await run(b.dir, 'erase', '--confirm', 'Study')).output).toEqual([
      'Done.',
      `The notes in the mirror folder were not deleted: ${folder}`,
    ])
    await until('the mirror to stop', () => b.device.mirror.status === null)
    expect(await readFile(join(folder, 'Plan.md'), 'utf8')).toContain('Milk')
  },
)

test('a terminal is asked about collections with different names, and a script must confirm', async () => {
  const a = await served('A', 'Private')
  const typeCode = async (joiner: Served, typed?: string[]) => {
    const { address, code } = JSON.parse((await run(joiner.dir, 'code', '--json')).stdout)
    const args = ['device', 'add', '--data-dir', a.dir, '--address', address, '--code', code]
    return quire(args, { typed })
  }
  const b = await served('B', 'Work')
  const declined = await typeCode(b, ['\n'])
  expect(declined.code).toBe(exitCodes.failed)
  expect(declined.stderr).toMatch(/“Work” on B joins “Private” on A.*quire collections new/s)
  expect((await a.device.status()).members).toHaveLength(1)
  expect((await typeCode(b, ['y\n'])).code).toBe(exitCodes.done)
  await house.settled([a.device, b.device])
  const c = await served('C', 'Work')
  const { address, code } = JSON.parse((await run(c.dir, 'code', '--json')).stdout)
  const add = ['add', '--address', address, '--code', code]
  expect(await run(a.dir, ...add)).toMatchObject({
    code: exitCodes.failed,
    stderr: expect.stringMatching(/“Work” on C joins “Private” on A.*add --merge-collections/s),
  })
  for (const more of [{}, { checkCollections: true }, { checkCollections: false }]) {
    await expect(post(a, 'devices', { address, code, ...more })).rejects.toMatchObject({
      kind: 'to-confirm',
      message: expect.stringContaining('"mergeCollections": true'),
    })
  }
  expect((await a.device.status()).members).toHaveLength(2)
  expect(await run(a.dir, ...add, '--merge-collections')).toMatchObject({
    code: exitCodes.done,
    lines: [expect.stringMatching(/^Added the device “C”/)],
    stderr: 'The collection “Work” on C has joined “Private” on A.\n',
  })
})

test('with a member’s code, a script must confirm leaving its group, and different names on both sides', async () => {
  const home = await served('Home', 'Private')
  const office = await served('Office', 'Work')
  const colleague = await served('Colleague')
  await house.pair(office.device, colleague.device)
  await house.settled([office.device, colleague.device])
  await colleague.stop()
  await until('no leader', async () => (await office.device.status()).cluster.leaderId === null)
  const { address, code } = JSON.parse((await run(home.dir, 'invite', '--json')).stdout)
  const add = ['add', '--address', address, '--code', code, '--bring']
  expect((await run(office.dir, ...add)).stderr).toContain('add --merge-collections')
  expect(await run(office.dir, ...add, '--merge-collections')).toMatchObject({
    code: exitCodes.failed,
    stderr: expect.stringMatching(/Colleague.*add --leave-group/s),
  })
  const adding = run(office.dir, ...add, '--merge-collections', '--leave-group')
  await until('the question', async () => (await home.device.pairing.state()).state === 'asking')
  await expect(post(home, 'pairing/answer', { welcome: true })).rejects.toMatchObject({
    kind: 'to-confirm',
    message: expect.stringMatching(/“Work” on Office joins “Private”.*"mergeCollections": true/),
  })
  expect(await run(home.dir, 'welcome')).toMatchObject({
    code: exitCodes.failed,
    stderr: expect.stringContaining('add --merge-collections'),
  })
  expect((await home.device.status()).members).toHaveLength(1)
  expect((await run(home.dir, 'welcome', '--merge-collections')).code).toBe(exitCodes.done)
  expect((await adding).code).toBe(exitCodes.done)
  await house.settled([home.device, office.device])
})

test('a code between two members says that they are connected, and not that one was added', async () => {
  const a = await served('A')
  const b = await served('B')
  await house.pair(a.device, b.device)
  await house.settled([a.device, b.device])
  // Each returns at an address that the other does not know.
  await Promise.all([a.stop(), b.stop()])
  await servedFrom(a.dir, 'A', { listen: { host: '127.0.0.2', port: 0 } })
  await servedFrom(b.dir, 'B', { listen: { host: '127.0.0.3', port: 0 } })
  const { address, code } = JSON.parse((await run(b.dir, 'code', '--json')).stdout)
  expect(await run(a.dir, 'add', '--address', address, '--code', code)).toMatchObject({
    code: exitCodes.done,
    output: ['Both devices were in this group already, and are connected again.'],
  })
})

test('a waiting device prints its code, the device adding it, and when it has joined', async () => {
  const a = await served('A')
  const b = await served('B')
  const printed: string[] = []
  const args = ['device', '--data-dir', b.dir, 'code', '--wait']
  const waiting = quire(args, { onOutput: (text) => printed.push(text.trimEnd()) })
  const pairing = await until('a code', () =>
    /^Code (\d{6}), address (\S+),/.exec(printed[0] ?? ''),
  )
  const [, code = '', address = ''] = pairing
  const added = await run(a.dir, 'add', '--address', address, '--code', code)
  expect(added.code).toBe(exitCodes.done)
  expect(added.text).toMatch(/^Added the device .B. as \d+\.$/m)
  expect((await waiting).code).toBe(exitCodes.done)
  expect(printed.at(-1)).toBe('This device is now in a group with A.')
})

test('waiting ends when the unused pairing code is withdrawn', async () => {
  const { device, dir } = await served('A')
  const waiting = run(dir, 'code', '--wait')
  await until('a code', async () => (await device.pairing.state()).code)
  await device.pairing.close()
  expect(await waiting).toMatchObject({ code: exitCodes.failed })
})

test('status shows the progress of a device that is joining', () => {
  const pairing = { code: null, expiresAt: null, address: null, detail: 'A is adding this device.' }
  const progress = { unit: 'bytes', done: 12_300_000, total: 23_000_000 } as const
  expect(joiningLines({ ...pairing, state: 'joining', progress })).toEqual([
    'A is adding this device. 12.3 MB of 23.0 MB.',
  ])
  expect(joiningLines({ ...pairing, state: 'joining', progress: null })).toEqual([pairing.detail])
  expect(joiningLines({ ...pairing, state: 'joined', progress: null })).toEqual([])
})

test('recover works on a running device and on a stopped one; anything else needs it to run', async () => {
  const a = await served('A')
  const b = await served('B')
  await house.pair(a.device, b.device)
  await house.settled([a.device, b.device])
  applied(await a.device.notes.create({ body: 'kept' }, wait))
  await until('B has it', async () => (await b.device.notes.all()).length === 1)
  expect((await run(a.dir, 'recover')).text).toContain('Remove a lost device instead')
  await b.stop()
  await until('nobody leads', async () => (await a.device.status()).cluster.leaderId === null)
  const result = await run(a.dir, 'recover')
  expect(result.code).toBe(exitCodes.failed)
  expect(result.text).toContain('starts a new group with all its notes')
  expect((await run(a.dir, 'recover', '--confirm', 'x')).code).toBe(exitCodes.failed)
  const recovered = await run(a.dir, 'recover', '--confirm', 'A')
  expect(recovered.code).toBe(exitCodes.done)
  expect(recovered.output[1]).toContain(join(a.dir, 'old'))

  expect((await run(b.dir, 'status')).code).toBe(exitCodes.notRunning)
  expect((await run(b.dir, 'recover')).text).toContain('--confirm "B"')
  expect((await run(b.dir, 'recover', '--confirm', 'B')).code).toBe(exitCodes.done)
  const again = await house.start('B', b.dir)
  await until('it goes on alone', async () => (await again.status()).cluster.leaderId === again.id)
  expect(await again.notes.all()).toHaveLength(1)
})

test('an invalid command prints usage help and leaves an empty folder empty', async () => {
  for (const args of [['fly'], ['rename', 'A'], ['add', '--code', '123456'], ['--no-such']]) {
    const { device, dir } = await served('A')
    expect(await run(dir, ...args)).toMatchObject({
      code: exitCodes.usage,
      stdout: '',
      stderr: expect.stringMatching(/--help|--address/),
    })
    await house.stop(device)
  }
  expect((await run('/', '--data-dir')).code).toBe(exitCodes.usage)
  const empty = await mkdtemp(join(tmpdir(), 'quire-none-'))
  expect((await run(empty, 'recover', '--confirm', 'x')).code).toBe(exitCodes.failed)
  expect((await run(empty, 'status')).code).toBe(exitCodes.notRunning)
  await rm(empty, { recursive: true })
})

test('without a majority, add --queue lets the addition wait, and cancel ends it', async () => {
  const laptop = await served('Laptop')
  const work = await served('Work')
  const home = await served('Home')
  await house.pair(laptop.device, work.device)
  await house.settled([laptop.device, work.device])
  await work.stop()
  const waiting = run(home.dir, 'code', '--wait')
  const { code, address } = await until('the code', async () => {
    const pairing = await home.device.pairing.state()
    return pairing.state === 'waiting' && home.device.pairing.port !== null && pairing
  })
  const added = await run(laptop.dir, 'add', '--address', address, '--code', code, '--queue')
  const line =
    'Home will be added when Laptop and Work are online together. A device that is only switched off needs no recovery. Only if one is gone for good, choose “This device is lost” on its card.'
  expect(added).toMatchObject({ code: exitCodes.done, output: [line] })
  expect((await waiting).text).toContain('Laptop will add this device')
  expect((await run(laptop.dir, 'status')).output).toContain(line)
  expect((await run(home.dir, 'cancel', 'Laptop')).output).toEqual(['Done.'])
  await until('the laptop knows', async () => {
    return (await run(laptop.dir, 'status')).text.includes('Home canceled the pairing.')
  })
  expect((await run(laptop.dir, 'invite', '--queue')).text).toMatch(/^Code \d{6}/)
})
