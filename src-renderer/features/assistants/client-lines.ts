/** What the user pastes into an MCP client. */
import { quoteForShell } from '../../../src-shared/base/shell-word.ts'
import type { McpLaunch } from '../../../src-shared/ipc/assistants.ts'

export interface Access {
  readonly mayWrite: boolean
  /** Empty: all notes. */
  readonly notebooks: readonly string[]
}

export type LinesFormat = 'json' | 'command'

export function clientLines(launch: McpLaunch, access: Access, format: LinesFormat): string {
  const words = [
    ...(launch.program ?? ['quire']),
    'mcp',
    // Always named: clients leave out the variables by which Quire finds its default folder.
    `--data-dir=${launch.dataDir}`,
    ...(access.mayWrite ? ['--write'] : []),
    // With "=", a name may begin with a dash.
    ...access.notebooks.map((name) => `--notebook=${name}`),
  ]
  if (format === 'command')
    return words.map((word) => quoteForShell(word, launch.platform)).join(' ')
  const [command, ...args] = words
  return JSON.stringify({ mcpServers: { quire: { command, args } } }, null, 2)
}
