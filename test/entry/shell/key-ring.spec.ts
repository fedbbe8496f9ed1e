/** The device key with a real GNOME Keyring, on a session bus and in a home folder of the test's own. */
import { execFileSync } from 'node:child_process'
import { createCipheriv, createDecipheriv, pbkdf2Sync } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { keyRing, type Storage } from '../../../src-main/entry/shell/key-ring.ts'
import { identityFile, openIdentity } from '../../../src-main/network/identity/identity.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { test } from './support/fixture.ts'
import { lockPage, unlock, windowTitles, withEncryptedNotes } from './support/locked.ts'
import type { Machine } from './support/machine.ts'
import { inEditor, type } from './support/page.ts'
import { isOnPath } from './support/runtime.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

const missing = ['dbus-run-session', 'gnome-keyring-daemon', 'secret-tool', 'gdbus'].find(
  (program) => !isOnPath(program),
)
test.beforeEach(() => test.info().skip(missing !== undefined, `${missing} is not installed`))

const password = 'correct horse'
const service = 'org.freedesktop.secrets'

interface Session {
  /** For a program that is to use this session's keyring. */
  readonly env: NodeJS.ProcessEnv
  lock(): void
  /** What Chromium has stored for Quire. */
  secret(): string
}

/** Logs in as a desktop does: the keyring is created and unlocked with the user's password. */
async function logIn(machine: Machine): Promise<Session> {
  const script =
    'echo "$DBUS_SESSION_BUS_ADDRESS"; printf %s "$0" | gnome-keyring-daemon --foreground --unlock --components=secrets'
  const session = machine.spawn(['dbus-run-session', '--', 'sh', '-c', script, password])
  const [printed] = await once(session.stdout, 'data')
  const env = { DBUS_SESSION_BUS_ADDRESS: String(printed).split('\n')[0] }
  const run = (program: string, args: readonly string[]): string =>
    execFileSync(program, args, { env: { ...machine.env, ...env }, encoding: 'utf8' })
  const call = (method: string, argument: string): string =>
    run('gdbus', [
      'call',
      '--session',
      '--dest',
      service,
      '--object-path',
      '/org/freedesktop/secrets',
      '--method',
      `org.freedesktop.Secret.Service.${method}`,
      argument,
    ])
  run('gdbus', ['wait', '--session', service])
  await until('the keyring', () => call('ReadAlias', 'default').includes('login'))
  return {
    env,
    lock: () => void call('Lock', "['/org/freedesktop/secrets/collection/login']"),
    secret: () => run('secret-tool', ['lookup', 'application', 'Quire']),
  }
}

function storedIdentity({ notes }: Machine) {
  return JSON.parse(readFileSync(join(notes, identityFile), 'utf8')).identity
}

/** Starts the app, waits for its window, and quits. No question may come first. */
async function visit(machine: Machine, env: NodeJS.ProcessEnv = {}): Promise<void> {
  const app = machine.start([], { env, asksForKey: true })
  const window = await machine.display.window('Quire')
  expect(await machine.display.property(window, '_NET_WM_WINDOW_TYPE')).toContain('NORMAL')
  await app.api()
  expect(await app.end()).toBe(0)
}

test('the key is sealed without a question, stays sealed while the keyring is locked, and opens once it is unlocked', async ({
  machine,
}) => {
  const { display } = machine
  const session = await logIn(machine)
  await visit(machine, { ...session.env, XDG_CURRENT_DESKTOP: 'GNOME' })
  const sealed = storedIdentity(machine)
  expect(sealed.key.vault).toBe('system-key-ring')
  expect(Buffer.from(sealed.key.sealed, 'base64').toString('latin1')).toMatch(/^v11/)

  session.lock()
  const locked = machine.start([], { env: session.env, asksForKey: true })
  // Chromium asks more than once before it gives up.
  for (;;) {
    const next = await display.window(/^Unlock|^Quire$/)
    if (next.title === 'Quire') break
    await display.focus(next)
    await display.keys('Escape')
    await display.closed(next)
  }
  expect(storedIdentity(machine)).toEqual(sealed)
  expect(locked.stderr).toContain('Quire’s keyring: Error')

  await display.clickButton(0, 3) // "Try again", in a new process
  await locked.ended
  await display.focus(await display.window(/^Unlock/))
  await display.type(password)
  await display.keys('Return')
  await display.focus(await display.window('Quire'))
  await display.type('Unlocked')
  await display.window('Unlocked · Quire')
  expect(storedIdentity(machine)).toEqual({ ...sealed, bootCounter: sealed.bootCounter + 1 })
})

/** Only the asynchronous calls, in the format that Chromium uses with a secret service: a runtime may lack them. */
function asynchronousCalls(secret: string): Storage {
  const key = pbkdf2Sync(secret, 'saltysalt', 1, 16, 'sha1')
  const vector = Buffer.alloc(16, ' ')
  return {
    isAsyncEncryptionAvailable: async () => true,
    encryptStringAsync: async (text) => {
      const cipher = createCipheriv('aes-128-cbc', key, vector)
      return Buffer.concat([Buffer.from('v11'), cipher.update(text), cipher.final()])
    },
    decryptStringAsync: async (sealed) => {
      const cipher = createDecipheriv('aes-128-cbc', key, vector)
      const result = Buffer.concat([cipher.update(sealed.subarray(3)), cipher.final()]).toString()
      return { result, shouldReEncrypt: false }
    },
  }
}

test('a key in a file moves into the keyring on any desktop, and passes between the two kinds of calls', async ({
  machine,
}) => {
  machine.configure({ isOpenKeyAgreed: true })
  await visit(machine)
  const { key, nodeId } = storedIdentity(machine)
  expect(key.vault).toBe('file')

  const session = await logIn(machine)
  await visit(machine, { ...session.env, XDG_CURRENT_DESKTOP: 'i3' })
  expect(storedIdentity(machine).key.vault).toBe('system-key-ring')

  // Opening seals the key anew.
  const { vault } = await keyRing(asynchronousCalls(session.secret()), 'linux')
  const disk = new NodeDisk(machine.notes)
  const opened = await openIdentity(disk, vault)
  await disk.close()
  const secret = new Uint8Array(Buffer.from(key.sealed, 'base64'))
  expect(opened).toMatchObject({ ok: true, value: { credential: { secret } } })

  await visit(machine, session.env)
  expect(storedIdentity(machine)).toMatchObject({
    nodeId,
    bootCounter: 4,
    key: { vault: 'system-key-ring' },
  })
})

test('a key whose keyring is gone can be replaced, and the notes stay', async ({ machine }) => {
  const { env } = await logIn(machine)
  const first = Shell.start(machine, [], { env, asksForKey: true })
  await type(await first.opened(), 'kept through it all')
  expect(await first.quit()).toBe(0)

  const without = Shell.start(machine, [], { asksForKey: true })
  expect(await without.answer('Create a new key')).toBe('This device’s key is locked')
  expect(await without.answer('Store in a file')).toBe('Store this device’s key in a file?')
  await inEditor(await without.opened(), 'kept through it all')
  expect(storedIdentity(machine).key.vault).toBe('file')
})

test('the keyring starts an encrypted collection with locked windows, and is not the only way in', async ({
  machine,
}) => {
  const { env } = await logIn(machine)
  await withEncryptedNotes(machine, 'Diary')
  const first = machine.start([], { env, showsPages: true })
  await unlock(machine, first)
  await expect.poll(() => windowTitles(machine)).toEqual(['Diary · Quire'])
  const used = await (await first.page()).evaluate(() =>
    globalThis.quire.call('encryption/use-keyring', { isUsed: true }),
  )
  expect(used.ok).toBe(true)
  expect(await first.end()).toBe(0)

  const second = machine.start([], { env })
  expect(await (await second.api()).call('GET /v1/lock')).toMatchObject({ isLocked: true })
  await unlock(machine, second)
  await expect.poll(() => windowTitles(machine)).toEqual(['Diary · Quire'])
  expect(await second.end()).toBe(0)

  const without = machine.start([], { showsPages: true })
  await expect((await lockPage(without)).getByText('when you unlock them')).toBeVisible()
})
