import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { expect, test } from 'vitest'
import {
  deviceOptionsOf,
  platformDataDir,
  serveFlags,
  serveOptionsOf,
} from '../../../src-main/entry/serve/options.ts'
import { quire } from '../cli/support.ts'

function parseServeOptions(args: readonly string[], from: string, env: Record<string, string>) {
  return serveOptionsOf(parseArgs({ args: [...args], options: serveFlags }).values, from, env)
}

test('every option is parsed, and relative folders resolve from the caller’s directory', () => {
  const args =
    '--data-dir d --name NAS --api-port 81 --peer-port 82 --peer-host 127.0.0.2 --no-discovery --quiet-token'
  expect(parseServeOptions(args.split(' '), '/home/ann', {})).toEqual({
    ok: true,
    value: {
      dataDir: resolve('/home/ann/d'),
      name: 'NAS',
      apiPort: 81,
      peerPort: 82,
      peerHost: '127.0.0.2',
      discovery: false,
      quietToken: true,
    },
  })
})

test.each([
  [[], undefined],
  [['--public-address', 'home.example.net:4711'], 'home.example.net:4711'],
  [['--public-address', '[2001:db8::7]:4711'], '[2001:db8::7]:4711'],
  [['--public-address', 'none'], null],
])('%j keeps, sets or removes the public address, also in a service', async (args, expected) => {
  const parsed = parseServeOptions(args, '/', {})
  expect(parsed.ok && deviceOptionsOf(parsed.value, '/assets').publicAddress).toBe(expected)
  const { stdout } = await quire(['service', 'install', '--print', ...args])
  expect(/--public-address=([^\s"]+)/.exec(stdout)?.[1]).toBe(args[1])
})

test('without options: the platform’s folder, free ports, every address of the machine', () => {
  const parsed = parseServeOptions([], '/', { XDG_CONFIG_HOME: '/cfg' })
  expect(parsed).toMatchObject({
    ok: true,
    value: { apiPort: 0, peerPort: 0, peerHost: null, name: null },
  })
})

test('invalid options are rejected with a reason and exit code 2', async () => {
  for (const [args, reason] of [
    [['--api-port', '65536'], '--api-port'],
    [['--api-port', 'x'], '--api-port'],
    [['--peer-port', '-1'], '--peer-port'],
    [['--data-dir', ''], '--data-dir'],
    [['--wrong'], '--wrong'],
    [['stray'], 'too many arguments'],
    [['--data-dir', '--no-discovery'], '--data-dir'],
    [['--peer-host', 'nas.local'], '--peer-host'],
    [['--peer-host', '192.0.2'], '--peer-host'],
    [['--public-address', 'home.example.net'], '--public-address'],
    [['--public-address', 'https://home.example.net:4711'], '--public-address'],
    [['--public-address', '0.0.0.0:4711'], '--public-address'],
    [['--public-address', ''], '--public-address'],
  ] as const) {
    const rejected = await quire(['serve', ...args])
    expect(rejected).toMatchObject({ code: 2, stderr: expect.stringContaining(reason) })
  }
  for (const host of ['192.0.2.1', '::1', '2001:db8::1']) {
    const parsed = parseServeOptions(['--peer-host', host], '/', {})
    expect(parsed).toMatchObject({ ok: true, value: { peerHost: host } })
  }
  for (const host of ['0.0.0.0', '::']) {
    const parsed = parseServeOptions(['--peer-host', host], '/', {})
    expect(parsed).toMatchObject({ ok: true, value: { peerHost: null } })
  }
  expect(parseServeOptions(['--api-port', '65535'], '/', {})).toMatchObject({ ok: true })
})

test('each platform has its own folder for an application’s data', () => {
  expect(platformDataDir('linux', {})).toBe(join(homedir(), '.config', 'Quire'))
  expect(platformDataDir('linux', { XDG_CONFIG_HOME: '' })).toBe(
    join(homedir(), '.config', 'Quire'),
  )
  expect(platformDataDir('linux', { XDG_CONFIG_HOME: '/c' })).toBe(join('/c', 'Quire'))
  const library = join('Library', 'Application Support', 'Quire')
  expect(platformDataDir('darwin', {})).toBe(join(homedir(), library))
  expect(platformDataDir('darwin', { HOME: '/h' })).toBe(join('/h', library))
  expect(platformDataDir('win32', { APPDATA: '/a' })).toBe(join('/a', 'Quire'))
})

test.each(['0', '1.5', '16M'])('the batch size %j is refused by name', (size) => {
  const parse = (QUIRE_IMPORT_BATCH_MIB) => serveOptionsOf({}, '/', { QUIRE_IMPORT_BATCH_MIB })
  expect(parse(size)).toEqual({ ok: false, error: expect.stringContaining('BATCH_MIB') })
  expect(parse('1').ok).toBe(true)
})
