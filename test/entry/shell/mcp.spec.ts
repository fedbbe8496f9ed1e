import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { expect } from '@playwright/test'
import { openSettings } from '../../e2e/settings-states.ts'
import { test } from './support/fixture.ts'
import { chromiumFlags } from './support/machine.ts'
import { packagedApp } from './support/packaged.ts'
import { inEditor, type } from './support/page.ts'
import { root, runtime } from './support/runtime.ts'

test('the lines from Settings serve a client without a display, while the packaged app quits and starts', async ({
  machine,
}) => {
  const options = { command: [await packagedApp()], showsPages: true }
  const first = machine.start([], options)
  const page = await first.page()
  await type(page, 'Shopping')
  await first.until('the note', async () => (await first.texts())[0] === 'Shopping')
  await openSettings(page, 'assistants')
  await page.getByRole('switch', { name: 'Allow changes' }).check()
  const lines = await page.locator('.assistants pre', { hasText: '--write' }).innerText()

  const client = new Client({ name: 'Claude Desktop', version: '1' })
  // Each line of standard output that is not the protocol arrives here.
  const errors: Error[] = []
  client.onerror = (error) => errors.push(error)
  const { DISPLAY: _, ...env } = machine.env
  const server = { ...JSON.parse(lines).mcpServers.quire, env, cwd: machine.home, stderr: 'ignore' }
  await client.connect(new StdioClientTransport(server))
  const append = async (text: string): Promise<void> => {
    const result = await client.callTool({
      name: 'append_to_note',
      arguments: { note: 'Shopping', text },
    })
    expect(result.isError, JSON.stringify(result)).toBeFalsy()
  }
  await append('milk')
  await inEditor(page, 'milk')
  expect(await first.end()).toBe(0)
  await append('bread')
  const second = machine.start([], options)
  await second.api()
  await append('plums')
  expect(await second.texts()).toEqual([expect.stringMatching(/milk\s+bread\s+plums/)])
  await client.close()
  expect(errors).toEqual([])
})

test('from a checkout, the lines for VS Code work with its ELECTRON_RUN_AS_NODE and without a PATH', async ({
  machine,
}) => {
  const app = machine.start([], { showsPages: true })
  const page = await app.page()
  await type(page, 'Shopping')
  await app.until('the note', async () => (await app.texts())[0] === 'Shopping')
  await openSettings(page, 'assistants')
  await page.getByRole('combobox', { name: 'Assistant', exact: true }).selectOption('VS Code')
  const lines = await page.locator('.assistants pre', { hasText: '"servers"' }).innerText()
  const env = { ...machine.env, ELECTRON_RUN_AS_NODE: '1', PATH: '' }
  const client = new Client({ name: 'Visual Studio Code', version: '1' })
  await client.connect(new StdioClientTransport({ ...JSON.parse(lines).servers.quire, env }))
  const result = await client.callTool({ name: 'read_note', arguments: { note: 'Shopping' } })
  expect(result.isError, JSON.stringify(result)).toBeFalsy()
  await client.close()
})

test('from a checkout, mcp ends with its input, refuses a mistyped option, and makes no profile', async ({
  machine,
}) => {
  const run = async (input: string, ...args: string[]) => {
    const child = spawn(runtime ?? '', [root, ...chromiumFlags, 'mcp', ...args], {
      cwd: machine.home,
      env: { ...machine.env, DISPLAY: undefined },
      stdio: ['pipe', 'pipe', 'ignore'],
    })
    child.stdin.end(input)
    const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, 'exit')])
    return { stdout, code }
  }
  const { stdout, code } = await run('{"jsonrpc":"2.0","id":1,"method":"ping"}\n')
  expect(JSON.parse(stdout)).toEqual({ jsonrpc: '2.0', id: 1, result: {} })
  expect(code).toBe(0)
  expect(await run('', '--notebok=Work')).toEqual({ stdout: '', code: 2 })
  expect(existsSync(machine.profile)).toBe(false)
})
