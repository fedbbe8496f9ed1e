import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { renderUnicodeCompact } from 'uqr'
import { expect, onTestFinished, test } from 'vitest'
import { exitCodes } from '../../../src-main/entry/cli/command.ts'
import { writeApiFile } from '../../../src-main/entry/serve/api-file.ts'
import { startServer } from '../../../src-main/entry/serve/server.ts'
import { pairWithHost } from '../../../src-main/features/guests/pair-with-host.ts'
import { Household, until, value } from '../../app/support/devices.ts'
import { backupsOn } from '../../app/support/operations.ts'
import { dialPorts, pairPhone, rootPemOf, servingPhones } from '../../support/phones.ts'
import { quire, type RunOptions } from './support.ts'

const token = 'ab'.repeat(32)
const anyPort = ['--port', '0']

async function served() {
  const house = new Household()
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir, servingPhones())
  const server = await startServer({
    device,
    port: 0,
    token,
    assets: dir,
    log: device.log,
    beforeResponse: () => device.checkOwner(),
  })
  onTestFinished(() => server.close().then(() => house.close()))
  const { id: deviceId, peerAddress: peer } = device
  await writeApiFile(dir, { api: server.url, token, peer, deviceId, pid: process.pid })
  const run = (args: readonly string[], options?: RunOptions) =>
    quire(['device', '--data-dir', dir, ...args], options)
  const state = () => device.phones.state()
  const enter = async (code: string, name: string) => {
    const { port } = (await state()).listener
    const ports = dialPorts(await rootPemOf({ port }))
    return pairWithHost(ports, { origin: `https://127.0.0.1:${port}`, code, name })
  }
  /** `quire device phone` on a terminal, while a phone sends these codes. */
  const guided = async (typed: string[], codesOf: (shown: string) => string[], name = 'Pixel') => {
    let printed = ''
    const running = run(['phone', ...anyPort], { typed, onOutput: (text) => (printed += text) })
    const [, shown] = await until('a code', () => /Code: (\d+)/.exec(printed))
    const answers = []
    for (const code of codesOf(shown)) answers.push((await enter(code, name)).ok)
    return { ...(await running), answers }
  }
  return { house, device, dir, run, state, enter, guided }
}

test('a terminal is led from the QR code and the fingerprint to a paired phone', async () => {
  const { guided, state } = await served()
  const added = await guided(['y\n', 'yes\n'], (code) => [code], 'Ada’s \u001b[2Jphone\u202e')
  const { listener, phones } = await state()
  expect(added).toMatchObject({ code: exitCodes.done, answers: [true] })
  expect(added.stdout).toContain(renderUnicodeCompact(listener.setupUrl, { border: 4 }))
  expect(added.stdout.match(/\b[0-9A-F]{2}( [0-9A-F]{2}){7}$/gm).join(' ')).toBe(
    listener.fingerprint.replaceAll(':', ' '),
  )
  expect(added.text).toMatch(/same fingerprint\? .*Code: .*Let “Ada’s .*phone.*” in\?.* was added/s)
  expect(added.text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u)
  expect(phones).toHaveLength(1)
})

test('the certificate is replaced only with --replace, and only while one is in use', async () => {
  const { run, state } = await served()
  const replace = () => run(['phone-certificate', '--replace'])
  expect((await replace()).stderr).toContain('No certificate is in use')
  await run(['phone', ...anyPort])
  const { listener } = await state()
  expect((await run(['phone-certificate'])).code).toBe(exitCodes.failed)
  expect((await state()).listener).toEqual(listener)
  expect((await replace()).stdout).toContain(listener.setupUrl)
  expect((await state()).listener.fingerprint).not.toBe(listener.fingerprint)
  expect((await run(['phones'])).stderr).toContain(`Also at ${listener.addressUrls[0]}`)
})

test('no code exists unless the fingerprint is confirmed', async () => {
  const { run, state } = await served()
  const unseen = await run(['phone', '--compared', ...anyPort])
  const refused = await run(['phone'], { typed: ['\n'] })
  expect(unseen.stderr).toContain('run quire device phone --compared')
  expect(refused.code).toBe(exitCodes.failed)
  expect(unseen.text + refused.text).not.toContain('Code:')
  expect((await state()).invitation).toBe(null)
})

test('a phone that is declined, or sends wrong codes, is not added', async () => {
  const { guided, state } = await served()
  const declined = await guided(['y\n', '\n'], (code) => [code])
  expect(declined).toMatchObject({ code: exitCodes.failed, answers: [false] })
  const wrong = (code: string) => (code === '000000' ? '000001' : '000000')
  const burnt = await guided(['y\n'], (code) => [wrong(code), wrong(code), wrong(code)])
  expect(burnt.code).toBe(exitCodes.failed)
  expect(burnt.stderr).toContain('A wrong code was entered 3 times')
  expect((await state()).phones).toEqual([])
})

test('a script takes one step with each call', async () => {
  const { run, enter, state } = await served()
  const json = async (...args: string[]) => JSON.parse((await run([...args, '--json'])).stdout)
  expect(await json('phone', ...anyPort)).toMatchObject({ invitation: null, listener: {} })
  expect(await run(['phone-welcome'])).toMatchObject({ code: exitCodes.failed })
  for (const verb of ['phone-turn-away', 'phone-welcome']) {
    const entered = enter((await json('phone', '--compared')).invitation.code, 'Pixel')
    await until('the phone asks', async () => (await state()).asking)
    expect((await run(['phones'])).stderr).toContain('“Pixel” is waiting')
    expect(await run([verb])).toMatchObject({ code: exitCodes.done })
    expect((await entered).ok).toBe(verb === 'phone-welcome')
  }
  expect((await json('phones')).phones).toMatchObject([{ name: 'Pixel', lastContact: null }])
})

test('phones are listed, revoked by name or id, and turned off', async () => {
  const { device, run, state } = await served()
  const first = await pairPhone(device, 'Pixel')
  const second = await pairPhone(device, 'Pixel')
  onTestFinished(() => first.close().then(second.close))
  const ids = [first.pairing.id, second.pairing.id]
  expect((await run(['phones'])).lines).toEqual([
    `${ids[0]}\tconnected\tPixel`,
    `${ids[1]}\tconnected\tPixel 2`,
  ])
  expect((await run(['phone-revoke', 'Nokia'])).stderr).toContain('There is no phone “Nokia”')
  // An earlier release let two phones have one name.
  const namesake = '9000010000000003'
  await device.guests.admit(namesake, 'Pixel')
  expect((await run(['phone-revoke', 'Pixel'])).stderr).toContain(`id: ${ids[0]}, ${namesake}`)
  await run(['phone-revoke', namesake])
  expect((await run(['phone-revoke', ids[0]])).stdout).toContain('keeps the notes that it has')
  await run(['phone-off'])
  const off = await run(['phones'])
  expect(off.stdout).toMatch(new RegExp(`^${ids[1]}\t\\d{4}(-\\d\\d){2} \\d\\d:\\d\\d\tPixel 2\n$`))
  expect(off.stderr).toBe('Phone access is off.\n')
  await run(['phone-revoke', 'Pixel 2'])
  expect((await state()).phones).toEqual([])
})

test('behind a proxy there is no fingerprint, and bad options change nothing', async () => {
  const { run, state, dir } = await served()
  for (const port of ['65536', 'x', '1.5'])
    expect((await run(['phone', '--port', port])).code).toBe(exitCodes.usage)
  expect((await run(['phone', '--proxy', 'http://notes.test'])).stderr).toContain('https://')
  expect((await state()).listener).toBe(null)
  const proxied = await run(['phone', '--proxy', 'https://notes.test', ...anyPort])
  expect(proxied.stdout).toContain(`forward to port ${(await state()).listener.port}`)
  expect(proxied.stdout).toMatch(/Code: \d+/)
  expect(readdirSync(join(dir, 'phones'))).not.toContain('certificates.json')
  expect((await run(['phone', '--proxy', 'none'])).stdout).toContain('SHA-256')
})

const losses = {
  missing: (file: string) => rmSync(file),
  damaged: (file: string) => writeFileSync(file, readFileSync(file).subarray(0, 200)),
  keyring: (file: string) => {
    const stored = JSON.parse(readFileSync(file, 'utf8'))
    writeFileSync(file, JSON.stringify({ ...stored, key: { ...stored.key, vault: 'gone' } }))
  },
}

test.each(Object.entries(losses))(
  'a key that was lost while phone access was off is reported before it is replaced: %s [V44]',
  async (cause, lose) => {
    const { run, device, dir, state } = await served()
    await (await pairPhone(device, 'Pixel')).close()
    const { fingerprint, port } = (await state()).listener
    await run(['phone-off'])
    lose(join(dir, 'phones/certificates.json'))

    const refused = await run(['phone'])
    expect(refused.code).toBe(exitCodes.failed)
    expect(refused.stderr).toContain('every phone must then install')
    expect(refused.stderr).toContain('run quire device phone again')
    expect(await state()).toMatchObject({ listener: null, problem: expect.stringContaining(cause) })

    expect((await run(['phone'])).stderr).toContain('every phone must then install')
    const after = await state()
    expect(after).toMatchObject({ listener: { port }, problem: null, phones: [{ name: 'Pixel' }] })
    expect(after.listener.fingerprint).not.toBe(fingerprint)
  },
)

test('a lost key that no phone relies on is replaced at once', async () => {
  const { run, dir } = await served()
  await run(['phone', ...anyPort])
  await run(['phone-off'])
  rmSync(join(dir, 'phones/certificates.json'))
  expect((await run(['phone'])).stdout).toContain('SHA-256')
})

test('a backup holds neither the key for phones nor its file [V43]', async () => {
  const { run, device, dir, house } = await served()
  await run(['phone', ...anyPort])
  const { key } = JSON.parse(readFileSync(join(dir, 'phones/certificates.json'), 'utf8'))
  const folder = await house.newDir()
  value(await backupsOn(device).create(folder))
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
  const bytes = Buffer.concat(files.map((file) => readFileSync(file)))
  expect(bytes.length).toBeGreaterThan(0)
  expect(files.filter((file) => /phones|certificates/.test(file))).toEqual([])
  expect(bytes.includes(key.sealed) || bytes.includes(key.sealed, 0, 'base64')).toBe(false)
})
