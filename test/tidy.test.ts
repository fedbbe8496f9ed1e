import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, posix, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { projectFiles } from './support/project-files.ts'

const root = resolve(import.meta.dirname, '..')

interface Rule {
  /** Modules, or single files of a folder. */
  readonly modules: readonly string[]
  /** Packages by name; `node:*` is all of Node. */
  readonly packages: readonly string[]
}

const basics = ['src-shared/basics', 'src-shared/i18n']
const raftLayer = [...basics, 'src-main/consensus/raft']
const scheduling = 'src-main/logic/scheduling'
/** The note model, with what the main process adds to it. */
const noteModel = [
  'src-shared/notes',
  'src-shared/merging',
  'src-shared/rebasing',
  'src-main/logic/replicated',
  'src-main/logic/edits',
]
const stores = [...basics, scheduling, ...noteModel, 'src-main/storage/disk']
const windowPackages = [
  'react',
  'react-dom',
  'lucide-react',
  '@tanstack/react-query',
  '@tanstack/react-virtual',
  '@base-ui/react',
]

/** The groups of src-main, from the bottom up. */
const groups = ['logic', 'consensus', 'storage', 'network', 'core', 'features', 'app', 'entry']

/** The modules of src-main, from the bottom up. A module imports only from the layers below its own. */
const layers = [
  [
    'logic/scheduling',
    'logic/replicated',
    'logic/text',
    'logic/matching',
    'logic/periodic',
    'logic/evaluator',
  ],
  ['logic/edits'],
  ['consensus/raft'],
  ['consensus/replica'],
  ['storage/disk'],
  ['storage/framing'],
  ['storage/snapshot'],
  [
    'storage/wal',
    'storage/host',
    'storage/store',
    'storage/outbox',
    'storage/history-files',
    'storage/contents',
  ],
  ['storage/sealed'],
  ['network/identity'],
  ['network/transport', 'network/certificates'],
  ['network/mdns'],
  ['core/ports'],
  ['core/state', 'core/requests', 'core/derived', 'core/subprocess'],
  ['core/search', 'core/cluster', 'core/erasing'],
  ['core/notes', 'core/data-dir'],
  ['core/note-files'],
  ['core/attachments', 'core/link-index'],
  ['core/undoing', 'core/link-keeping'],
  readdirSync(join(root, 'src-main/features')).map((name) => `features/${name}`),
  ['app'],
  ['entry/operations', 'entry/collections'],
  ['entry/serve', 'entry/phone'],
  ['entry/mcp'],
  ['entry/shell', 'entry/cli'],
  ['entry/launch'],
].map((names) => names.map((name) => `src-main/${name}`))

/** A module of src-main by its last name. */
function named(name: string): string {
  const module = layers.flat().find((each) => each.endsWith(`/${name}`))
  if (module === undefined) throw new Error(`src-main has no module ${name}`)
  return module
}

function layerOf(file: string): number {
  const layer = layers.findIndex((modules) => modules.some((module) => lies(file, module)))
  if (layer < 0) throw new Error(`${file} is in no layer`)
  return layer
}

function below(name: string): readonly string[] {
  return ['src-shared', ...layers.slice(0, layerOf(named(name))).flat()]
}

function deviceModule(name: string, ...packages: string[]): Rule {
  return { modules: [...below(name), named(name)], packages: ['zod', 'node:*', ...packages] }
}

/** The layers of the window, from the bottom up. Each folder in `features` is a module of its own. */
const windowLayers = [
  'styles',
  'ui',
  'bridge',
  'markdown',
  'session',
  'editor',
  'notes',
  'commands',
  'workspace',
  'features',
  'app',
].map((name) => `src-renderer/${name}`)

/** A folder of the window, which may import from its own module and from the layers below. */
function windowRule(path: string, packages: readonly string[]): [string, Rule] {
  const folder = `src-renderer/${path}`
  const lower = windowLayers.slice(
    0,
    windowLayers.findIndex((layer) => lies(folder, layer)),
  )
  return [folder, { modules: ['src-shared', ...lower, moduleOf(folder)], packages }]
}

const editorPackages = [...windowPackages, '@codemirror/*', '@lezer/*']
const windowRules = Object.fromEntries([
  ...['session', 'editor', 'notes', 'commands', 'workspace', 'app'].map((layer) =>
    windowRule(layer, editorPackages),
  ),
  ...readdirSync(join(root, 'src-renderer/features')).map((name) =>
    windowRule(`features/${name}`, editorPackages),
  ),
  windowRule('bridge', ['react', '@tanstack/react-query']),
  windowRule('markdown', ['@codemirror/state', '@lezer/common', 'dompurify']),
  windowRule('editor/preview', ['@codemirror/*', '@lezer/*', 'lucide-react', 'katex', 'mermaid']),
  windowRule('editor/vim', ['@codemirror/*', '@replit/codemirror-vim']),
  windowRule('features/views/cells', [...editorPackages, 'virtual:icon-shapes']),
  windowRule('features/devices/phones', [...windowPackages, 'uqr']),
  windowRule('features/drawings', [...editorPackages, '@excalidraw/excalidraw']),
  windowRule('features/share', [...windowPackages, 'fflate']),
  windowRule('features/share/word', ['docx', 'docx/*']),
  windowRule('features/manual', [...windowPackages, 'virtual:manual']),
  windowRule('features/pdf', [...editorPackages, 'pdfjs-dist']),
  windowRule('features/canvas', [...editorPackages, '@xyflow/react']),
  windowRule('features/graph', [...windowPackages, 'd3-force']),
])

/** The ways in call the device's API, whose requests and responses these modules define. */
const apiModules = [
  'requests',
  'cluster',
  'notes',
  'attachments',
  'files',
  'note-files',
  'export',
  'data-dir',
].map(named)

/** What the WAL and the snapshots may use. Their limits follow from what a note may be; of notes they know nothing else. */
const journalLayer = [
  ...raftLayer,
  'src-main/storage/disk',
  'src-main/storage/framing',
  'src-main/consensus/replica/ports.ts',
  'src-shared/notes/replicated/limits.ts',
]

const networkLayer = [
  ...raftLayer,
  'src-shared/members',
  'src-main/consensus/replica/ports.ts',
  'src-main/consensus/replica/repeated-lines.ts',
  'src-main/network/identity',
  'src-main/storage/disk',
]

/** Everybody may import from the own folder. The most specific entry counts. */
const rules: Readonly<Record<string, Rule>> = {
  'src-shared/basics': { modules: [], packages: [] },
  'src-shared/i18n': { modules: [], packages: ['intl-messageformat'] },
  'src-shared/files': { modules: [...basics, 'src-shared/markdown'], packages: [] },
  'src-shared/markdown': {
    modules: [...basics, 'src-shared/drawings/layout.ts', 'src-shared/drawings/words.ts'],
    packages: ['@lezer/*', 'entities'],
  },
  'src-shared/drawings': { modules: basics, packages: ['lz-string'] },
  'src-shared/notes': {
    modules: [
      ...basics,
      'src-shared/members',
      'src-shared/files',
      'src-shared/markdown',
      'src-shared/drawings',
      'src-shared/canvas',
      'src-shared/tasks/line.ts',
    ],
    packages: ['@noble/hashes'],
  },
  // What runs on every member over the same log knows nothing of how one device edits and merges.
  'src-shared/notes/replicated': {
    modules: [
      ...basics,
      'src-shared/members',
      'src-shared/files',
      'src-shared/notes/evicted-text.ts',
    ],
    packages: ['@noble/hashes'],
  },
  'src-shared/notes/search-regex.ts': {
    modules: [...basics, 'src-shared/markdown', 'src-shared/notes'],
    packages: ['re2js'],
  },
  'src-shared/notes/preview-text.ts': {
    modules: ['src-shared/tasks/fields.ts'],
    packages: [],
  },
  'src-shared/notes/task-keys.ts': {
    modules: [...basics, 'src-shared/markdown', 'src-shared/notes', 'src-shared/tasks'],
    packages: [],
  },
  'src-shared/tasks': {
    modules: [...basics, 'src-shared/markdown', 'src-shared/time/local-time.ts'],
    packages: [],
  },
  'src-shared/tasks/recurrence.ts': {
    modules: ['src-shared/time/local-time.ts'],
    packages: ['rrule'],
  },
  'src-shared/merging': {
    modules: [
      ...basics,
      'src-shared/tasks',
      'src-shared/canvas',
      'src-shared/notes/replicated/sha256.ts',
      'src-shared/drawings',
      'src-shared/markdown',
      'src-shared/notes/replicated/splice.ts',
      'src-shared/notes/replicated/limits.ts',
    ],
    packages: [],
  },
  'src-shared/merging/view-specs/yaml-parts.ts': {
    modules: ['src-shared/markdown'],
    packages: ['yaml'],
  },
  'src-shared/rebasing': {
    modules: [
      ...basics,
      'src-shared/drawings',
      'src-shared/markdown',
      'src-shared/merging',
      'src-shared/notes/replicated/splice.ts',
      'src-shared/tasks/fields.ts',
    ],
    packages: [],
  },
  'src-shared/markdown/yaml': {
    modules: [...basics, 'src-shared/markdown/span.ts'],
    packages: ['yaml'],
  },
  'src-shared/links': {
    modules: [
      ...basics,
      'src-shared/tasks/line.ts',
      'src-shared/files',
      'src-shared/ipc',
      'src-shared/markdown',
      'src-shared/notes',
    ],
    packages: [],
  },
  'src-shared/daily': {
    modules: [
      ...basics,
      'src-shared/ipc',
      'src-shared/markdown',
      'src-shared/notes',
      'src-shared/time',
    ],
    packages: [],
  },
  'src-shared/views/editing': {
    modules: [...basics, 'src-shared/markdown', 'src-shared/ipc', 'src-shared/views'],
    packages: ['yaml'],
  },
  'src-shared/time/chrono.ts': { modules: ['src-shared/time'], packages: ['chrono-node/en'] },
  'src-shared/time': { modules: [], packages: [] },
  'src-shared/daily/substitute-values.ts': {
    modules: ['src-shared/markdown', 'src-shared/html', 'src-shared/views/editing'],
    packages: ['@lezer/common', 'yaml'],
  },
  'src-shared/properties': {
    modules: [...basics, 'src-shared/markdown', 'src-shared/notes'],
    packages: [],
  },
  'src-shared/views': {
    modules: [...basics, 'src-shared/ipc', 'src-shared/markdown'],
    packages: ['yaml'],
  },
  'src-shared/canvas': {
    modules: ['src-shared/basics', 'src-shared/files', 'src-shared/markdown', 'src-shared/notes'],
    packages: [],
  },
  'src-shared/members': { modules: basics, packages: [] },
  'src-shared/html': { modules: ['src-shared/basics'], packages: ['turndown'] },
  'src-shared/ipc': {
    modules: [
      ...basics,
      'src-shared/notes',
      'src-shared/members',
      'src-shared/files',
      'src-shared/time/local-time.ts',
    ],
    packages: ['zod'],
  },
  [scheduling]: { modules: basics, packages: [] },
  'src-main/logic/replicated': {
    modules: [
      ...basics,
      'src-shared/members',
      'src-shared/files',
      'src-shared/notes/replicated',
      'src-shared/notes/evicted-text.ts',
    ],
    packages: [],
  },
  'src-main/logic/edits': {
    modules: [
      ...basics,
      ...noteModel,
      'src-shared/canvas',
      'src-shared/drawings',
      'src-shared/files',
      'src-shared/markdown',
      'src-shared/members',
      'src-shared/ipc/steps.ts',
      'src-shared/tasks/fields.ts',
      'src-main/logic/evaluator/query-names.ts',
    ],
    packages: [],
  },
  'src-main/logic/edits/text.ts': {
    modules: [...basics, ...noteModel],
    packages: ['@codemirror/state'],
  },
  'src-main/logic/text': { modules: ['src-shared'], packages: [] },
  'src-main/logic/periodic': { modules: ['src-shared'], packages: ['zod'] },
  'src-main/logic/matching': { modules: ['src-shared'], packages: [] },
  'src-main/logic/evaluator': {
    modules: [
      ...basics,
      'src-shared/time',
      'src-shared/ipc',
      'src-shared/links',
      'src-shared/markdown',
      'src-shared/notes',
      'src-shared/properties',
      'src-shared/tasks',
      'src-shared/views',
    ],
    packages: ['jsep', '@jsep-plugin/regex', 're2js', 'yaml'],
  },
  'src-main/consensus/raft': { modules: basics, packages: [] },
  'src-main/consensus/raft/wire': { modules: raftLayer, packages: ['@bufbuild/protobuf'] },
  'src-main/consensus/replica': { modules: raftLayer, packages: [] },
  'src-main/storage/disk': { modules: basics, packages: [] },
  'src-main/storage/framing': { modules: journalLayer, packages: ['node:zlib'] },
  'src-main/storage/snapshot': { modules: journalLayer, packages: ['node:zlib'] },
  'src-main/storage/wal': {
    modules: [...journalLayer, 'src-main/storage/snapshot'],
    packages: ['node:zlib'],
  },
  'src-main/network/transport': {
    modules: networkLayer,
    packages: [
      'ws',
      'zod',
      'node:tls',
      'node:http',
      'node:https',
      'node:net',
      'node:dns/promises',
      'node:crypto',
      '@noble/hashes',
      'node:stream',
      'node:zlib',
    ],
  },
  'src-main/network/mdns': {
    modules: [...networkLayer, 'src-main/network/transport/address.ts'],
    packages: ['bonjour-service', 'dns-packet', 'zod', '@noble/hashes', 'node:dgram', 'node:net'],
  },
  'src-main/network/certificates': {
    modules: networkLayer,
    packages: ['@peculiar/*', 'reflect-metadata', 'zod', 'node:crypto', 'node:net'],
  },
  'src-main/network/identity': {
    modules: [
      ...raftLayer,
      'src-shared/members',
      'src-main/storage/disk',
      'src-main/consensus/replica/ports.ts',
    ],
    packages: ['@noble/curves', '@noble/hashes', 'zod', 'node:crypto', 'node:zlib'],
  },
  'src-main/storage/store': {
    modules: [...stores, ...raftLayer],
    packages: ['lowdb', 'node:zlib'],
  },
  'src-main/storage/history-files': { modules: stores, packages: ['zod', 'node:zlib'] },
  'src-main/storage/contents': {
    modules: [...basics, 'src-shared/files', 'src-main/storage/disk'],
    packages: ['node:crypto'],
  },
  'src-main/storage/sealed': {
    modules: [
      ...basics,
      'src-main/storage/disk',
      'src-main/storage/framing',
      'src-main/storage/wal',
    ],
    packages: ['zod', 'node:crypto', 'node:zlib'],
  },
  'src-main/storage/outbox': { modules: stores, packages: ['node:zlib'] },
  'src-main/features/upgrade': {
    modules: [
      ...stores,
      'src-shared/members',
      'src-shared/markdown/front-matter.ts',
      'src-main/core/state/change-context.ts',
      ...['raft', 'replica', 'wal', 'framing', 'snapshot', 'identity', 'outbox', 'data-dir'].map(
        named,
      ),
      'src-main/storage/history-files',
    ],
    packages: ['zod'],
  },
  'src-main/storage/host': {
    modules: [...basics, 'src-main/storage/disk', 'src-main/consensus/replica/ports.ts'],
    packages: ['node:*'],
  },
  'src-main/features/import': {
    modules: [
      'src-shared',
      'src-main/logic',
      'src-main/storage/disk',
      'src-main/core/note-files/reading',
    ],
    packages: [
      'entities',
      'mammoth',
      'csv-parse',
      'iconv-lite',
      'sax',
      'smol-toml',
      'tar-stream',
      'yaml',
      'yauzl',
      'node:*',
    ],
  },
  'src-main/core/ports': { modules: below('ports'), packages: [] },
  'src-main/core/requests': deviceModule('requests'),
  'src-main/core/derived': {
    modules: ['src-shared', 'src-main/logic', 'src-main/storage/disk'],
    packages: ['node:zlib'],
  },
  'src-main/core/search': {
    modules: ['src-shared', 'src-main/logic', 'src-main/core/derived', 'src-main/core/requests'],
    packages: ['@orama/stemmers'],
  },
  'src-main/core/state': deviceModule('state', 'lowdb'),
  'src-main/core/cluster': deviceModule('cluster'),
  'src-main/core/erasing': deviceModule('erasing'),
  'src-main/core/notes': deviceModule('notes'),
  'src-main/core/data-dir': deviceModule('data-dir'),
  'src-main/core/note-files': deviceModule('note-files'),
  'src-main/core/note-files/reading': deviceModule('note-files', 'iconv-lite', 'smol-toml'),
  'src-main/core/attachments': deviceModule('attachments'),
  'src-main/core/link-index': deviceModule('link-index'),
  'src-main/core/undoing': deviceModule('undoing'),
  'src-main/core/link-keeping': deviceModule('link-keeping'),
  'src-main/features/history': deviceModule('history'),
  'src-main/features/files': deviceModule('files'),
  'src-main/core/subprocess': { modules: [], packages: ['node:*'] },
  'src-main/features/attachment-text': deviceModule('attachment-text', 'pdfjs-dist', 'bmp-ts'),
  'src-main/features/export': deviceModule('export', 'yazl', 'fflate'),
  'src-main/features/replace': deviceModule('replace'),
  'src-main/features/tasks': deviceModule('tasks'),
  'src-main/features/activity': deviceModule('activity'),
  'src-main/features/assistants': deviceModule('assistants'),
  'src-main/features/drafts': deviceModule('drafts'),
  'src-main/features/links': deviceModule('links'),
  'src-main/features/import/apply': deviceModule('import'),
  'src-main/features/import/reader': deviceModule('import'),
  'src-main/features/import/clip': deviceModule('import', '@mozilla/readability'),
  'src-main/features/pairing': deviceModule('pairing'),
  'src-main/features/backup': deviceModule('backup', 'age-encryption', '@noble/ciphers'),
  // The command line loads this file too.
  'src-main/features/backup/candidates.ts': { modules: ['src-shared'], packages: [] },
  'src-main/features/mirror': deviceModule('mirror'),
  'src-main/features/moving': deviceModule('moving', '@lezer/common'),
  'src-main/features/daily': deviceModule('daily'),
  'src-main/features/guests': deviceModule('guests'),
  'src-main/features/views': deviceModule('views'),
  'src-main/app': deviceModule('app'),
  'src-main/app/membership': {
    ...deviceModule('app'),
    modules: [
      ...below('app'),
      'src-main/app/version.ts',
      'src-main/app/api',
      'src-main/app/doctor',
    ],
  },
  'src-main/app/api': {
    ...deviceModule('app'),
    modules: [...below('app'), 'src-main/app/version.ts'],
  },
  'src-main/app/doctor': {
    ...deviceModule('app'),
    modules: [...below('app'), 'src-main/app/membership/stores.ts'],
  },
  'src-main/app/threads': { ...deviceModule('app'), modules: below('app') },
  'src-main/entry/operations': deviceModule('operations', 'hono', '@hono/node-server'),
  'src-main/entry/collections': {
    modules: [
      ...basics,
      'src-shared/ipc',
      'src-main/storage/disk',
      'src-main/storage/host',
      'src-main/storage/sealed/top-names.ts',
    ],
    packages: ['node:*'],
  },
  'src-main/entry/serve': {
    modules: [
      'src-main/entry/collections',
      'src-main/entry/operations',
      'src-main/features/moving/move.ts',
      scheduling,
      ...basics,
      'src-shared/files',
      'src-shared/ipc',
      'src-main/app',
      ...apiModules,
      'src-main/storage/disk',
      'src-main/storage/host',
      'src-main/network/identity/releases.ts',
      'src-main/network/transport/address-syntax.ts',
      'src-main/consensus/replica/ports.ts',
    ],
    packages: ['hono', '@hono/node-server', 'ws', 'zod', 'node:*'],
  },
  // Phones reach neither the device nor the operations.
  'src-main/entry/serve/phones': {
    modules: [
      ...basics,
      'src-shared/ipc/phones.ts',
      'src-main/features/guests',
      'src-main/network',
      'src-main/storage/host/local-hosts.ts',
      ...['assets', 'gate', 'phone-setup', 'request-listener'].map(
        (name) => `src-main/entry/serve/${name}.ts`,
      ),
    ],
    packages: ['@hono/node-server', 'ws', 'node:*'],
  },
  'src-main/entry/phone': {
    modules: [
      ...basics,
      scheduling,
      'src-shared/ipc',
      'src-main/app/guest',
      'src-main/entry/operations',
      'src-main/storage/disk',
      'src-main/storage/host/intervals.ts',
    ],
    packages: ['buffer', '@noble/hashes'],
  },
  'src-main/entry/shell': {
    modules: [
      ...basics,
      'src-shared/files',
      'src-shared/ipc',
      'src-shared/notes/replicated/limits.ts',
      'src-main/app',
      ...apiModules,
      'src-shared/time/local-time.ts',
      'src-main/features/import/folder-listing.ts',
      'src-main/storage/disk/json-file.ts',
      'src-main/core/subprocess/parent.ts',
      'src-main/storage/host/busy-retry.ts',
      'src-main/storage/host/system-clock.ts',
      'src-main/storage/host/system-random.ts',
      'src-main/network/identity/vault.ts',
      'src-main/entry/collections',
      'src-main/entry/operations/desktop-calls.ts',
      'src-main/entry/operations/window-handlers.ts',
      // Only the shell can reach another collection.
      'src-main/entry/operations/tables/moves.ts',
      'src-main/entry/serve/move-target.ts',
      'src-main/features/moving/move.ts',
      // Both shells take the same options, serve the same page and take in what was left for them.
      'src-main/entry/serve/api-client.ts',
      'src-main/entry/serve/assets.ts',
      'src-main/entry/serve/file-response.ts',
      'src-main/entry/serve/inbox.ts',
      'src-main/entry/serve/options.ts',
      'src-main/entry/serve/private-channel.ts',
    ],
    packages: ['electron', 'zod', 'node:*'],
  },
  'src-main/entry/mcp': {
    modules: [
      'src-shared',
      'src-main/app/version.ts',
      'src-main/core/requests/notebook-limit.ts',
      'src-main/entry/serve/api-client.ts',
      // Pure functions, so that a tool reads a text as the device does.
      'src-main/core/notes/writes/passage.ts',
      'src-main/logic/evaluator/dataview/inline-fields.ts',
      'src-main/logic/evaluator/properties.ts',
      'src-main/logic/evaluator/values.ts',
    ],
    packages: ['@modelcontextprotocol/server', 'zod', 'node:crypto', 'node:stream', 'node:timers'],
  },
  // Every command loads these files, so they reach a device only through the API or `loadEngine`.
  'src-main/entry/cli': {
    modules: [
      'src-shared',
      'src-main/app/version.ts',
      'src-main/features/backup/candidates.ts',
      'src-main/features/import/archive-names.ts',
      'src-main/features/import/folder-listing.ts',
      'src-main/features/import/limits.ts',
      'src-main/features/import/open-choices.ts',
      'src-main/entry/collections',
      'src-main/entry/serve/api-client.ts',
      'src-main/entry/mcp/server.ts',
      'src-main/entry/operations/join-confirmations.ts',
      'src-main/entry/operations/note-lookup.ts',
      'src-main/entry/serve/options.ts',
    ],
    packages: ['commander', 'tar-stream', 'uqr', 'yauzl', 'node:*'],
  },
  'src-main/entry/cli/engine': {
    modules: [
      ...basics,
      'src-main/app',
      ...apiModules,
      'src-main/network/identity/vault.ts',
      ...['cli', 'serve', 'collections', 'contents', 'disk', 'wal', 'framing', 'host'].map(named),
    ],
    packages: ['node:*'],
  },
  'src-main/entry/launch': {
    modules: [
      'src-main/entry/cli',
      'src-main/entry/serve',
      'src-main/entry/shell/main.ts',
      'src-main/entry/shell/mcp-process.ts',
      'src-main/entry/shell/profile.ts',
      'src-main/features/attachment-text/pictures/tesseract-files.ts',
      'src-main/storage/disk',
      'src-main/storage/wal',
      'src-main/storage/host',
      'src-main/app',
      ...apiModules,
      ...basics,
    ],
    packages: ['vite', '@electron/get', '@resvg/resvg-js', '@shockpkg/icon-encoder', 'node:*'],
  },
  'src-renderer/main.tsx': { modules: ['src-renderer'], packages: [] },
  'src-renderer/lock-main.ts': { modules: ['src-renderer'], packages: ['@fontsource-variable/*'] },
  'src-renderer/phone-main.ts': { modules: ['src-renderer'], packages: [] },
  'src-renderer/start.tsx': {
    modules: ['src-renderer'],
    packages: ['react-dom', '@fontsource-variable/*'],
  },
  'src-renderer/phone': { modules: ['src-shared', 'src-renderer'], packages: windowPackages },
  'src-renderer/phone/service-worker': { modules: ['src-shared'], packages: [] },
  'src-renderer/ui': {
    modules: [...basics, 'src-shared/time/local-time.ts', 'src-shared/time/weeks.ts'],
    packages: windowPackages,
  },
  ...windowRules,
}

const tracked = projectFiles().filter((file) => /^(src-|test\/).*\.tsx?$/.test(file))
const sources = tracked.filter((file) => file.startsWith('src-') && !file.endsWith('.config.ts'))

function read(file: string): string {
  return readFileSync(join(root, file), 'utf8')
}

/** Specifiers of every import and re-export, static and dynamic. */
function importsOf(file: string): string[] {
  const found = read(file).matchAll(
    /(?:^|\n)\s*(?:import|export)\s[^'"`;]*?from\s*['"]([^'"]+)['"]|(?:^|\n)\s*import\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]/g,
  )
  return [...found].map((match) => match[1] ?? match[2] ?? match[3] ?? '')
}

function lies(file: string, folder: string): boolean {
  return file === folder || file.startsWith(`${folder}/`)
}

function ruleFor(file: string): [string, Rule] {
  const modules = Object.keys(rules).filter((folder) => lies(file, folder))
  const folder = modules.sort((a, b) => b.length - a.length)[0]
  if (folder === undefined) throw new Error(`${file} is in no folder of the house`)
  return [folder, rules[folder] as Rule]
}

function allowsPackage(rule: Rule, name: string): boolean {
  return rule.packages.some((allowed) =>
    allowed.endsWith('*')
      ? name.startsWith(allowed.slice(0, -1))
      : name === allowed || name.startsWith(`${allowed}/`),
  )
}

test('every file of the source imports only what its folder may import', () => {
  const broken: string[] = []
  for (const file of sources) {
    const [folder, rule] = ruleFor(file)
    for (const specifier of importsOf(file)) {
      if (specifier.startsWith('.')) {
        const target = posix.join(posix.dirname(file), specifier)
        const allowed = [folder, ...rule.modules].some((other) => lies(target, other))
        if (!allowed) broken.push(`${file} imports ${target}`)
      } else if (!allowsPackage(rule, specifier)) {
        broken.push(`${file} imports the package ${specifier}`)
      }
    }
  }
  expect(broken).toEqual([])
})

/** The source files that each source file imports, for types or for values. */
const dependencies = new Map(
  sources.map((file) => [
    file,
    importsOf(file)
      .filter((specifier) => /^\..*\.tsx?$/.test(specifier))
      .map((specifier) => posix.join(posix.dirname(file), specifier)),
  ]),
)

/** A module of src-main, a feature of the window, or a folder or file directly under src-shared or src-renderer. */
function moduleOf(file: string): string {
  const module = layers.flat().find((each) => lies(file, each))
  const depth = lies(file, 'src-renderer/features') ? 3 : 2
  return module ?? file.split('/').slice(0, depth).join('/')
}

/** One path for each edge that closes a cycle. */
function cyclesIn(graph: ReadonlyMap<string, Iterable<string>>): string[] {
  const cycles: string[] = []
  const done = new Set<string>()
  const visit = (node: string, path: readonly string[]): void => {
    if (path.includes(node)) cycles.push([...path.slice(path.indexOf(node)), node].join(' > '))
    else if (!done.has(node)) {
      for (const next of graph.get(node) ?? []) visit(next, [...path, node])
      done.add(node)
    }
  }
  for (const node of graph.keys()) visit(node, [])
  return cycles
}

test('the search for cycles finds a cycle, and does not mistake a diamond for one', () => {
  const graph = (d: string[]) => new Map(Object.entries({ a: ['b', 'c'], b: ['d'], c: ['d'], d }))
  expect(cyclesIn(graph([]))).toEqual([])
  expect(cyclesIn(graph(['b']))).toEqual(['b > d > b'])
})

test('no source files import each other in a cycle, not even for types', () => {
  expect(cyclesIn(dependencies)).toEqual([])
})

test('no modules import each other in a cycle', () => {
  const graph = new Map<string, Set<string>>()
  for (const [file, targets] of dependencies) {
    const fileModule = moduleOf(file)
    const others = targets.map(moduleOf).filter((other) => other !== fileModule)
    graph.set(fileModule, new Set([...(graph.get(fileModule) ?? []), ...others]))
  }
  expect(cyclesIn(graph)).toEqual([])
})

test('a module of src-main imports only from lower layers', () => {
  const upward: string[] = []
  for (const [file, targets] of dependencies) {
    if (!lies(file, 'src-main')) continue
    for (const target of targets) {
      if (!lies(target, 'src-main') || moduleOf(target) === moduleOf(file)) continue
      if (layerOf(target) >= layerOf(file)) upward.push(`${file} imports ${target}`)
    }
  }
  expect(upward).toEqual([])
})

test('no feature of src-main imports another', () => {
  const features = sources.filter((file) => lies(file, 'src-main/features'))
  const imports = features.flatMap((file) =>
    (dependencies.get(file) ?? [])
      .filter((target) => lies(target, 'src-main/features') && moduleOf(target) !== moduleOf(file))
      .map((target) => `${file} imports ${target}`),
  )
  expect(features.length).toBeGreaterThan(0)
  expect(imports).toEqual([])
})

test('the window reaches every file of src-shared: what only the main process uses lies in src-main', () => {
  const reached = new Set(sources.filter((file) => lies(file, 'src-renderer')))
  for (const file of reached) for (const target of dependencies.get(file) ?? []) reached.add(target)
  expect(sources.filter((file) => lies(file, 'src-shared') && !reached.has(file))).toEqual([])
})

test('the layers of src-main lie group upon group, so no group imports from a higher one', () => {
  const order = layers.flat().map((module) => module.split('/')[1])
  expect(order.filter((group, index) => group !== order[index - 1])).toEqual(groups)
})

test('the architecture page lists every module', () => {
  const page = read('docs/architecture.md')
  const modules = new Set(sources.filter((file) => !lies(file, 'src-renderer')).map(moduleOf))
  const links = (module: string) => new RegExp(`\\]\\(\\.\\./${module}(/README\\.md)?\\)`)
  expect([...modules].filter((module) => !links(module).test(page))).toEqual([])
})

test('every import of a file of ours names its ending and exists', () => {
  const broken: string[] = []
  for (const file of tracked) {
    for (const specifier of importsOf(file)) {
      if (!specifier.startsWith('.')) continue
      const target = resolve(root, dirname(file), specifier.replace(/\?.*$/, ''))
      if (!existsSync(target) || !/\.\w+$/.test(target)) broken.push(`${file}: ${specifier}`)
    }
  }
  expect(broken).toEqual([])
})

test('only the shell imports electron', () => {
  const others = tracked.filter((file) => !file.startsWith('src-main/entry/shell/'))
  const importing = others.filter(
    (file) =>
      importsOf(file).some((name) => name === 'electron') &&
      !/import type [^\n]*'electron'/.test(read(file)),
  )
  expect(importing).toEqual([])
})

test('code that a phone may run has no `using`, which Safari lacks and Node’s types declare', () => {
  const isOnPhone = (file: string) => /^src-(?!main\/entry\/(?!phone|operations))/.test(file)
  const disposing = /^\s*(await )?using \w+ =|DisposableStack/m
  expect(tracked.filter((file) => isOnPhone(file) && disposing.test(read(file)))).toEqual([])
})

test('no code is packed into a tuple or a spread to save lines', () => {
  const packed = /\.\.\.\{\s|\b(const|let) \[\w+(, \w+)+\] = \[(?!\.\.\.|.*\]\.).*\]$/m
  expect(tracked.filter((file) => packed.test(read(file)))).toEqual([])
})

test('files are named in kebab-case and for the one thing inside', () => {
  const vague = /(^|\/)(utils?|helpers?|types?|common|misc|manager)\.tsx?$/
  const odd = tracked.filter((file) => {
    const name = file.split('/').at(-1) ?? ''
    return vague.test(file) || !/^[a-z0-9]+(-[a-z0-9]+)*(\.[a-z]+)*\.tsx?$/.test(name)
  })
  expect(odd).toEqual([])
})

test('no file has to-do markers, skipped or focused tests, or suppressed type checks', () => {
  const broken: string[] = []
  // Written in halves, so that this file does not find itself.
  const words = [
    ['TO', 'DO'],
    ['FIX', 'ME'],
    ['@ts-', 'ignore'],
    ['@ts-', 'nocheck'],
    ['test.', 'skip('],
    ['test.', 'only('],
  ]
  for (const file of tracked) {
    const text = read(file)
    for (const halves of words)
      if (text.includes(halves.join(''))) broken.push(`${file}: ${halves.join('')}`)
  }
  expect(broken).toEqual([])
})

test('files are written only through the durable operations', () => {
  // Each with its reason beside the call: one write must not be continued, and a read-only disk holds what it has.
  const journalFiles = ['src-main/storage/wal/journal-writer.ts', 'src-main/storage/wal/repair.ts']
  // These implement a `Disk`.
  const disks = /^src-main\/storage\/(disk\/|host\/|sealed\/sealed-(disk|file)\.ts)/
  const others = sources.filter((file) => !disks.test(file) && !journalFiles.includes(file))
  expect(others.filter((file) => /[dD]isk\.(sync|syncDir|write)\(/.test(read(file)))).toEqual([])
})

test('clock, randomness and disk are accessed only in the host folder and the shells', () => {
  const pure = sources.filter((file) =>
    /^src-(shared|main\/(logic|consensus|network|storage\/(?!host\/)[\w-]+))\//.test(file),
  )
  const impure =
    /\bDate\.now\(|\bnew Date\(\)|\bMath\.random\(|\bset(Timeout|Interval|Immediate)\(|\bprocess\.hrtime/
  const broken = pure.filter((file) =>
    impure.test(read(file).replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '')),
  )
  expect(broken).toEqual([])
})

test('every source file that a script or a document names exists', () => {
  const pattern = /src-(main|shared|renderer)\/[\w/.-]+\.(tsx?|css|md)/g
  const named = projectFiles().flatMap((file) => read(file).match(pattern) ?? [])
  expect(named.length).toBeGreaterThan(0)
  expect(named.filter((path) => !existsSync(join(root, path)))).toEqual([])
})

test('every property is awaited, because one that is not cannot fail its test', () => {
  const unawaited = /(?<!(await|return|=>)\s+)\bfc\.(assert|sample)\(/
  const tests = projectFiles().filter((file) => /^test\/.*\.ts$/.test(file))
  expect(tests.filter((file) => unawaited.test(read(file)))).toEqual([])
})
