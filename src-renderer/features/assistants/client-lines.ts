/** What the user pastes into an MCP client, in the form that the client's documentation gives. */
import { quoteForShell, quoteProgram } from '../../../src-shared/basics/shell-word.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { McpLaunch } from '../../../src-shared/ipc/assistants.ts'

export interface Access {
  readonly mayWrite: boolean
  /** Empty: all notes. */
  readonly notebooks: readonly string[]
}

interface Server {
  readonly command: string
  readonly args: readonly string[]
}

interface Entry {
  /** The server's name among the client's. Each collection has its own, so that one does not replace another. */
  readonly key: string
  readonly platform: string
}

interface Client {
  /** A product's name is not translated. */
  readonly name: string | (() => string)
  /** Where the lines go. */
  hint(platform: string): string
  lines(server: Server, entry: Entry): string
}

const json = (settings: object): string => JSON.stringify(settings, null, 2)

function quoteAll(words: readonly string[], platform: string): string {
  return words.map((word) => quoteForShell(word, platform)).join(' ')
}

export const clients = {
  'claude-desktop': {
    name: 'Claude Desktop',
    hint: () => t('In Claude’s settings, choose Developer → Edit Config, and add this.'),
    lines: (server, { key }) => json({ mcpServers: { [key]: server } }),
  },
  'claude-code': {
    name: 'Claude Code',
    hint: (platform) =>
      platform === 'win32' ? t('Run this in PowerShell.') : t('Run this in a terminal.'),
    lines({ command, args }, { key, platform }) {
      // PowerShell keeps a bare -- for itself.
      const separator = platform === 'win32' ? '"--"' : '--'
      return `claude mcp add --scope user ${key} ${separator} ${quoteAll([command, ...args], platform)}`
    },
  },
  codex: {
    name: 'Codex',
    hint: () => t('Add this to {file}.', { file: '~/.codex/config.toml' }),
    // TOML's strings have the escapes of JSON.
    lines: ({ command, args }, { key }) =>
      [`[mcp_servers.${key}]`, `command = ${JSON.stringify(command)}`, `args = ${json(args)}`].join(
        '\n',
      ),
  },
  cursor: {
    name: 'Cursor',
    hint: () => t('Add this to {file}.', { file: '~/.cursor/mcp.json' }),
    lines: (server, { key }) => json({ mcpServers: { [key]: { type: 'stdio', ...server } } }),
  },
  'vs-code': {
    name: 'VS Code',
    hint: () => t('In VS Code, run “MCP: Open User Configuration”, and add this.'),
    lines: (server, { key }) => json({ servers: { [key]: { type: 'stdio', ...server } } }),
  },
  json: {
    name: () => t('Other (JSON)'),
    hint: () => t('Add this to your assistant’s MCP settings.'),
    lines: (server, { key }) => json({ mcpServers: { [key]: server } }),
  },
  command: {
    name: () => t('Other (command line)'),
    hint: (platform) =>
      platform === 'win32'
        ? t('This line is for PowerShell. For an assistant’s settings, use the JSON.')
        : t('Add this to your assistant’s MCP settings.'),
    lines: ({ command, args }, { platform }) =>
      `${quoteProgram(command, platform)} ${quoteAll(args, platform)}`,
  },
} satisfies Record<string, Client>

export type ClientId = keyof typeof clients

export function clientLines(launch: McpLaunch, access: Access, client: ClientId): string {
  const [command = 'quire', ...before] = launch.program ?? []
  const args = [
    ...before,
    'mcp',
    // Always named: clients leave out the variables by which Quire finds its default folder.
    `${launch.collectionKey ? '--collection' : '--data-dir'}=${launch.dataDir}`,
    ...(access.mayWrite ? ['--write'] : []),
    // With "=", a name may begin with a dash.
    ...access.notebooks.map((name) => `--notebook=${name}`),
  ]
  const entry = { key: launch.collectionKey ?? 'quire', platform: launch.platform }
  return clients[client].lines({ command, args }, entry)
}
