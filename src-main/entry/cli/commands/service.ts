import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { collectionKey } from '../../collections/device-options.ts'
import { isEncryptedFolder } from '../../collections/list.ts'
import type { ServeOptions } from '../../serve/options.ts'
import { type Command, CommandError, usageError } from '../command.ts'
import { dataDirOption } from '../connection.ts'
import { type DeviceFlags, deviceOptions, parseFlags } from './start.ts'

/** A service always hides its token from the journal, and a restore cannot be repeated at each start. */
const serviceOptions = Object.entries(deviceOptions).filter(
  ([flags]) => !/^--(quiet-token|restore|partial|passphrase-file)/.test(flags),
)

const install: Command<DeviceFlags & { print?: boolean; force?: boolean }> = {
  usage: 'install',
  summary: 'write a systemd user unit that keeps Quire running',
  details: 'Prints the commands that start it. Each collection gets a unit of its own.',
  examples: ['service install --name NAS --api-port 4810', 'service install --collection Work'],
  options: {
    ...Object.fromEntries(serviceOptions),
    '--print': 'print the unit instead of writing it',
    '--force': 'replace an existing unit',
  },
  async run(context, _args, flags) {
    const { env, out, dist } = context
    if (flags.print && flags.force) throw usageError('Use either --print or --force.')
    const command = [process.execPath, join(dist, 'quire.cjs'), 'serve']
    if (context.keyFile === undefined && isEncryptedFolder(context.dataDir))
      throw usageError('These notes are encrypted, so their service needs --key-file.')
    const isCollection = context.collection !== null
    const name = isCollection ? collectionKey(context.dataDir) : 'quire'
    const unit = unitText([...command, ...serveArgs(parseFlags(context, flags), isCollection)])
    if (flags.print) return out.result({ unit }, [unit.trimEnd()])
    if (context.platform !== 'linux') {
      throw new CommandError(
        'This needs Linux with systemd. Use “Start at login” in the desktop app.',
      )
    }
    const config = env.XDG_CONFIG_HOME || join(env.HOME || homedir(), '.config')
    const path = join(config, `systemd/user/${name}.service`)
    const existing = await readFile(path, 'utf8').catch(() => null)
    if (existing !== null && existing !== unit && !flags.force) {
      throw new CommandError(
        `${path} already exists with other settings. Add --force to replace it.`,
      )
    }
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, unit)
    const dataDir = dataDirOption(context)
    out.result({ path, unit }, [
      `Wrote ${path}`,
      '',
      'Start Quire now and at every boot:',
      '  systemctl --user daemon-reload',
      `  systemctl --user enable --now ${name}`,
      ...(existing === null ? [] : [`  systemctl --user restart ${name}`]),
      '  loginctl enable-linger',
      '',
      'Then add this device to your group:',
      `  quire device code --wait${dataDir}`,
      '',
      `Read its log with: journalctl --user -u ${name}`,
    ])
  },
}

export const service: Command = {
  usage: 'service',
  summary: 'run Quire in the background on a NAS or a Raspberry Pi',
  examples: install.examples,
  subcommands: [install],
}

/** A collection is named by its folder, which outlasts a rename. If its drive is missing, the service fails and tries again. */
function serveArgs(options: ServeOptions, isCollection: boolean): readonly string[] {
  const values = {
    [isCollection ? 'collection' : 'data-dir']: options.dataDir,
    name: options.name,
    'api-port': options.apiPort,
    'peer-port': options.peerPort,
    'peer-host': options.peerHost,
    'public-address': options.publicAddress,
    mirror: options.mirror,
    'key-file': options.keyFile,
  }
  return [
    ...Object.entries(values).flatMap(([name, value]) => (value ? [`--${name}=${value}`] : [])),
    ...(options.discovery ? [] : ['--no-discovery']),
    '--quiet-token',
  ]
}

function unitText(command: readonly string[]): string {
  return `[Unit]
Description=Quire notes
StartLimitIntervalSec=0

[Service]
ExecStart=${command.map(unitWord).join(' ')}
Restart=on-failure
RestartSec=10
RestartPreventExitStatus=2
UMask=0077
NoNewPrivileges=true

[Install]
WantedBy=default.target
`
}

/** Quotes an argument as systemd.service(5) says. Variables are not expanded in the first word. */
function unitWord(word: string, at: number): string {
  if (/\p{Cc}/u.test(word)) throw usageError('Names and paths can’t contain control characters.')
  if (/^[\w@+=:,./-]+$/.test(word)) return word
  return `"${word.replace(/["\\]/g, '\\$&').replace(at === 0 ? /%/g : /[%$]/g, '$&$&')}"`
}
