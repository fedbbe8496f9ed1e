/** A command beside a running Quire of another release, which a small server stands for. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { appVersion, versionHeader } from '../../../src-main/app/version.ts'
import { writeApiFile } from '../../../src-main/entry/serve/api-file.ts'
import { Household } from '../../app/support/devices.ts'
import { connectAssistant } from '../mcp/support.ts'
import { quire } from './support.ts'

const house = new Household()
afterAll(() => house.close())

/** Null: a release before 0.9.0, which names no version. */
async function running(version: string | null, isLocked = false) {
  const requests: string[] = []
  const server = createServer(({ method, url }, response) => {
    requests.push(`${method} ${url}`)
    response.writeHead(isLocked ? 423 : 200, version === null ? {} : { [versionHeader]: version })
    const body = isLocked ? { type: 'urn:quire:problem:locked' } : { state: 'closed', notes: [] }
    response.end(JSON.stringify(body))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const dir = await house.newDir()
  const api = `http://127.0.0.1:${server.address().port}`
  await writeApiFile(dir, { api, token: 'secret', peer: '', deviceId: '1', pid: process.pid })
  return { dir, requests, run: (line: string) => quire(['--data-dir', dir, ...line.split(' ')]) }
}

test.for([
  [null, false],
  [null, true],
  ['0.8.10', false],
] as const)('version %s (locked: %s) gets no request of a command', async ([version, isLocked]) => {
  const { requests, run } = await running(version, isLocked)
  const lines = ['add milk', 'list', 'status', 'unlock', 'device recover', 'device welcome']
  for (const line of lines) {
    expect(await run(line), line).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(/older than this command.*restart it/),
    })
  }
  expect(requests).toEqual(lines.map(() => 'GET /v1/pairing'))
})

test('an older release, which may ignore the notebooks, gets no call of an assistant', async () => {
  const { dir, requests } = await running(null)
  const { refusal, close } = await connectAssistant(dir, ['--write', '--notebook', 'Work'])
  onTestFinished(close)
  expect(await refusal('create_note', { text: 'Log' })).toContain('older than this command')
  expect(requests).toEqual(['GET /v1/pairing'])
})

test.for([appVersion, '0.100.0', '10.0.0'])(
  'version %s is used, and the check costs no request',
  async (version) => {
    const { requests, run } = await running(version)
    expect((await run('device outbox')).code).toBe(0)
    expect(requests).toEqual(['GET /v1/pairing', 'GET /v1/outbox'])
  },
)
