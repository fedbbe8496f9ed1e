import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { parse as parseToml } from 'smol-toml'
import { expect, test } from 'vitest'
import { deviceOptionsOf, type ServeOptions } from '../../../src-main/entry/serve/options.ts'
import { clientLines, clients } from '../../../src-renderer/features/assistants/client-lines.ts'
import {
  fieldChanges,
  stateLabel,
} from '../../../src-renderer/features/history/assistant/wording.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { testOnLinux } from '../../support/skipping.ts'

const reading = { mayWrite: false, notebooks: [] }

testOnLinux('a shell reads the command line as the same words that the JSON has', () => {
  const launch = { program: ['/My Apps/quire'], dataDir: "/Ann's notes", platform: 'linux' }
  const notebooks = ['-Inbox', 'R&D/"Big" ideas', "$5 o'clock!", '日记 *', 'a\\b `c`']
  const access = { mayWrite: true, notebooks }
  const { command, args } = JSON.parse(clientLines(launch, access, 'json')).mcpServers.quire
  const limits = notebooks.map((name) => `--notebook=${name}`)
  expect(args).toEqual(['mcp', "--data-dir=/Ann's notes", '--write', ...limits])
  const script = `printf '%s\\n' ${clientLines(launch, access, 'command')}`
  const printed = execFileSync('sh', ['-c', script], { encoding: 'utf8' })
  expect(printed.trimEnd().split('\n')).toEqual([command, ...args])
})

test('an install that cannot run mcp names the command of the npm package', () => {
  const launch = { program: null, dataDir: 'C:\\Ann Lee\\Quire', platform: 'win32' }
  expect(clientLines(launch, reading, 'command')).toBe('quire mcp "--data-dir=C:\\Ann Lee\\Quire"')
})

test.for([
  ['linux', '/home/ann/.nvm/versions/node/v22.12.0/bin/node', '/home/ann/my code/quire.cjs'],
  ['darwin', '/opt/homebrew/bin/node', '/Users/Zoë/quire.cjs'],
  ['win32', 'C:\\Program Files\\nodejs\\node.exe', 'C:\\Users\\ann\\quire.cjs'],
])('on %s, each client gets its own form of the same command', ([platform, command, script]) => {
  const launch = { program: [command, script], dataDir: 'notes', platform }
  const access = { mayWrite: false, notebooks: ['"Big" 日记'] }
  const lines = (client) => clientLines(launch, access, client)
  const quire = { command, args: [script, 'mcp', '--data-dir=notes', '--notebook="Big" 日记'] }
  const stdio = { quire: { type: 'stdio', ...quire } }
  expect(JSON.parse(lines('claude-desktop'))).toEqual({ mcpServers: { quire } })
  expect(JSON.parse(lines('cursor'))).toEqual({ mcpServers: stdio })
  expect(JSON.parse(lines('vs-code'))).toEqual({ servers: stdio })
  expect(parseToml(lines('codex'))).toEqual({ mcp_servers: { quire } })
  const separator = platform === 'win32' ? '"--"' : '--'
  expect(lines('command').startsWith('& ')).toBe(platform === 'win32')
  expect(lines('claude-code')).toBe(
    `claude mcp add --scope user quire ${separator} ${lines('command').replace(/^& /, '')}`,
  )
})

test('on Windows the lines for a terminal name PowerShell', () => {
  for (const { hint } of [clients['claude-code'], clients.command]) {
    expect(hint('win32')).toContain('PowerShell')
    expect(hint('linux')).not.toContain('PowerShell')
  }
})

test('another collection gets an entry of its own, which never makes its folder', () => {
  const collectionKey = 'quire-work-1-3fa2c4'
  const launch = { program: null, dataDir: '/work-1', platform: 'linux', collectionKey }
  const servers = { [collectionKey]: { command: 'quire', args: ['mcp', '--collection=/work-1'] } }
  expect(JSON.parse(clientLines(launch, reading, 'json'))).toEqual({ mcpServers: servers })
  expect(parseToml(clientLines(launch, reading, 'codex'))).toEqual({ mcp_servers: servers })
  for (const client of ['claude-desktop', 'claude-code', 'cursor', 'vs-code'] as const)
    expect(clientLines(launch, reading, client), client).toContain(collectionKey)
})

test('a headless device names its Node and its own script', () => {
  const { mcpProgram } = deviceOptionsOf({} as ServeOptions, '/lib/quire/dist/renderer')
  expect(mcpProgram()).toEqual([process.execPath, join('/lib/quire/dist/quire.cjs')])
})

test('the review names each change besides the text', () => {
  const before = {
    ...fieldsWithDefaults({ notebook: 'Inbox' }),
    title: 'A',
    text: '',
    tags: ['old', 'both'],
    trashed: false,
  }
  const fields = { notebook: 'Work', icon: '★', pinned: true, archived: true }
  const after = { ...before, ...fields, title: 'B', tags: ['both', 'new'], trashed: true }
  expect(fieldChanges({ before, after: before })).toEqual([])
  expect(fieldChanges({ before, after })).toEqual([
    'Renamed from “A” to “B”',
    'Moved from “Inbox” to “Work”',
    'Tags added: new',
    'Tags removed: old',
    'Icon changed',
    'Pinned',
    'Archived',
    'Moved to Trash',
  ])
  expect(fieldChanges({ before: null, after: before })).toEqual([
    'Put into the notebook “Inbox”',
    'Tags added: old and both',
  ])
})

test('the review does not say that the assistant moved a note which is in Trash', () => {
  const note = { id: 'a', title: 'A', isCreated: false, undo: null }
  expect([stateLabel(note, false), stateLabel(note, true)]).toEqual(['Changed', 'In Trash'])
})
