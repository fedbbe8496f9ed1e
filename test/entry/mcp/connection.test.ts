/** A connection while Quire is stopped, starts, quits or lacks a majority; its end, and its undo. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { openOffline } from '../../../src-main/entry/cli/engine/offline.ts'
import { Calls } from '../../../src-main/entry/mcp/calls.ts'
import {
  attemptsMax,
  messageBytesMax,
  waitingCallsMax,
} from '../../../src-main/entry/mcp/limits.ts'
import { listTags } from '../../../src-main/entry/mcp/tools/finding.ts'
import { ApiClient, ApiError } from '../../../src-main/entry/serve/api-client.ts'
import { Household, value } from '../../app/support/devices.ts'
import { quire } from '../cli/support.ts'
import { connectAssistant } from './support.ts'
import { startApp } from './vault.ts'

const house = new Household()
afterAll(() => house.close())
afterEach(() => vi.restoreAllMocks())

async function connected() {
  const dir = await house.newDir()
  const assistant = await connectAssistant(dir, ['--write'])
  onTestFinished(assistant.close)
  const run = (...args: string[]) => quire(['--data-dir', dir, ...args])
  return { ...assistant, dir, run, log: async () => (await run('show', 'Log')).stdout }
}

/** Puts `handle` around each request to this route. */
function intercept(route: string, handle: (send: () => Promise<unknown>) => Promise<unknown>) {
  const { call } = ApiClient.prototype
  vi.spyOn(ApiClient.prototype, 'call').mockImplementation(function (this: ApiClient, ...args) {
    const send = () => call.apply(this, args)
    return args[0] === route ? handle(send) : send()
  })
}

test('parallel calls on a stopped folder run in their order, and leave it free', async () => {
  const { dir, call, refusal } = await connected()
  expect(await refusal('list_notes')).toContain('no notes')
  const answers = await Promise.all([
    call('create_note', { text: 'Log' }),
    refusal('edit_note', { note: 'Log', find: 'one', replace: '1' }),
    call('append_to_note', { note: 'Log', text: 'one' }),
    call('read_note', { note: 'Log' }),
  ])
  expect(answers.at(-1).text).toBe('Log\none')
  expect(existsSync(join(dir, 'lock'))).toBe(false)
})

test('Quire starts while a call has the folder', async () => {
  const dir = await house.newDir()
  const { close } = value(await openOffline(dir))
  expect(readFileSync(join(dir, 'lock'), 'utf8')).toContain('brief')
  const starting = house.start('Laptop', dir)
  // As long as the start's own first attempt takes.
  expect(await openOffline(dir)).toMatchObject({ error: { kind: 'in-use' } })
  await close()
  await house.stop(await starting)
})

test('a call goes on if Quire quits before it has written', async () => {
  const { dir, call, log } = await connected()
  const apps = [await startApp(house, dir)]
  await call('create_note', { text: 'Log' })
  intercept('GET /v1/lookup', async (send) => {
    await apps.pop()?.quit()
    return send()
  })
  await call('append_to_note', { note: 'Log', text: 'once' })
  expect(await log()).toBe('Log\nonce')
})

test('a write whose answer is lost is neither repeated nor called failed', async () => {
  const { call, refusal, log } = await connected()
  await call('create_note', { text: 'Log' })
  intercept('POST /v1/notes/{id}/append', async (send) => {
    await send()
    throw new ApiError('disconnected', 'Quire stopped responding.')
  })
  expect(await refusal('append_to_note', { note: 'Log', text: 'once' })).toContain('may or may not')
  expect(await log()).toBe('Log\nonce')
})

test('without a majority a write is saved on this device, and later calls build on it', async () => {
  const { dir, call } = await connected()
  const desktop = await house.start('Desktop')
  const { device, quit } = await startApp(house, dir)
  await house.pair(desktop, device)
  await house.settled([desktop, device])
  await house.stop(desktop)
  expect((await call('create_note', { text: 'Log\none' })).status).toContain(
    'when the other devices',
  )
  await quit()
  const edited = await call('edit_note', { note: 'Log', find: 'one', replace: 'two' })
  expect(edited.status).toBe('Saved on this device. It will sync the next time Quire runs.')
  expect((await call('read_note', { note: 'Log' })).text).toBe('Log\ntwo')
})

test('--undo takes back the latest connection that changed something, once', async () => {
  const { dir, call, run, log } = await connected()
  const { quit } = await startApp(house, dir)
  expect(await run('mcp', '--undo')).toMatchObject({ code: 1, stdout: '' })
  const { id } = await call('create_note', { text: 'Log\n\nRent 1100\n' })
  const later = await connectAssistant(dir, ['--write'], 'Büro')
  await later.call('edit_note', { note: id, find: '1100', replace: '1200' })
  await later.close()
  await call('list_notes')
  await run('append', 'Log', 'Paid')
  expect(await run('mcp', '--undo', '--notebook', 'Work')).toMatchObject({ code: 2 })
  expect(await run('mcp', '--undo')).toMatchObject({
    stdout: `${id}\tundone\tLog\n`,
    stderr: 'Took back the changes of Büro in 1 note.\n',
  })
  expect(await run('mcp', '--undo')).toMatchObject({ code: 0, stdout: '' })
  expect(await log()).toBe('Log\n\nRent 1100\nPaid\n')
  await quit()
})

test('calls before the end of the input are answered, and a stray message is only reported', async () => {
  const params = { name: 'create_note', arguments: { text: 'Log' } }
  // The SDK skips a line that is no JSON.
  const stdin = `hello\n{"hello":1}\n${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params })}\n`
  const { code, lines, stderr } = await quire(
    ['--data-dir', await house.newDir(), 'mcp', '--write'],
    { stdin },
  )
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { id: 1, result: { content: [{ text: expect.stringContaining('Saved') }] } },
  ])
  expect([code, stderr]).toEqual([0, expect.stringContaining('Couldn’t handle a message')])
})

/** The answers to these requests, which are followed by a new note. Checks that its change bears the client's name. */
async function answersTo(requests: readonly object[], meta: object = {}) {
  const dir = await house.newDir()
  const params = { name: 'create_note', arguments: { text: 'Log' }, ...meta }
  const stdin = [...requests, { method: 'tools/call', params }]
    .map((request, id) => `${JSON.stringify({ jsonrpc: '2.0', id, ...request })}\n`)
    .join('')
  const { lines, stderr } = await quire(['--data-dir', dir, 'mcp', '--write'], { stdin })
  expect(stderr).toBe('')
  expect((await quire(['--data-dir', dir, 'mcp', '--undo'])).stderr).toContain('changes of Büro')
  return lines.map((line) => JSON.parse(line).result)
}

const clientInfo = { name: 'Büro', version: '1' }
const saved = { content: [{ text: expect.stringContaining('Saved') }] }

test('a client that speaks only 2026-07-28 discovers the server, and names itself in each request', async () => {
  const _meta = {
    'io.modelcontextprotocol/protocolVersion': '2026-07-28',
    'io.modelcontextprotocol/clientInfo': clientInfo,
    'io.modelcontextprotocol/clientCapabilities': {},
  }
  const requests = ['server/discover', 'tools/list'].map((method) => ({
    method,
    params: { _meta },
  }))
  expect(await answersTo(requests, { _meta })).toMatchObject([
    { supportedVersions: expect.arrayContaining(['2026-07-28']), instructions: expect.any(String) },
    { tools: expect.arrayContaining([expect.objectContaining({ name: 'create_note' })]) },
    saved,
  ])
})

test.each(['2024-11-05', '2025-03-26', '2025-06-18', '2025-11-25'])(
  'a client of %s gets its own version in the handshake',
  async (protocolVersion) => {
    const params = { protocolVersion, capabilities: {}, clientInfo }
    const answers = await answersTo([{ method: 'initialize', params }])
    expect(answers).toMatchObject([{ protocolVersion }, saved])
  },
)

test('a mistyped notebook is reported once on standard error, and calls are answered as usual', async () => {
  const dir = await house.newDir()
  await quire(['--data-dir', dir, 'add', 'Log', '--notebook', 'Work/Plans'])
  const request = { jsonrpc: '2.0', method: 'tools/call', params: { name: 'list_notes' } }
  const stdin = [1, 2].map((id) => `${JSON.stringify({ ...request, id })}\n`).join('')
  const run = (...flags: string[]) => quire(['--data-dir', dir, 'mcp', ...flags], { stdin })

  const correct = await run('--notebook', 'work')
  expect(correct).toMatchObject({ code: 0, stdout: expect.stringContaining('Log'), stderr: '' })
  expect(await run('--notebook', 'work', '--notebook', 'Hmoe')).toMatchObject({
    code: 0,
    stdout: correct.stdout,
    stderr: 'Check --notebook: there are no notes in “Hmoe”.\n',
  })
})

test('a message beyond the limit ends the command', async () => {
  const stdin = '{"jsonrpc":"2.0","id":1,"method":"ping"}\n'.padStart(messageBytesMax)
  expect(await quire(['mcp'], { stdin })).toMatchObject({ code: 0, lines: [expect.any(String)] })
  expect(await quire(['mcp'], { stdin: ` ${stdin}` })).toMatchObject({ code: 1, stdout: '' })
})

test('waiting calls and attempts are limited, and a canceled call is not run', async () => {
  const withDevice = vi.fn(() => Promise.reject(new ApiError('disconnected', 'Gone')))
  const calls = new Calls({ withDevice, warn: vi.fn() })
  const run = (signal: AbortSignal) =>
    calls.run({ tool: listTags, args: {}, client: '', signal }).catch(({ message }) => message)
  const canceled = Array.from({ length: waitingCallsMax - 1 }, () => run(AbortSignal.abort()))
  const { signal } = new AbortController()
  const [last, surplus] = await Promise.all([run(signal), run(signal), ...canceled])
  expect([last, surplus]).toEqual(['Gone', expect.stringContaining('calls are waiting')])
  expect(withDevice).toHaveBeenCalledTimes(attemptsMax)
})
