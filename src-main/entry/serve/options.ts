import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { homedir, hostname } from 'node:os'
import { join, resolve } from 'node:path'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { DeviceOptions, RestoreOptions } from '../../app/device/open-device.ts'
import { splitAddress } from '../../network/transport/address-syntax.ts'
import { collectionOptions } from '../collections/device-options.ts'

/** Options of `quire serve` and the desktop app. Port 0 means any free port. */
export interface ServeOptions {
  readonly dataDir: string
  /** Null: the name that the device already has, or this machine's. */
  readonly name: string | null
  readonly apiPort: number
  readonly peerPort: number
  /** Null: every address of this machine. */
  readonly peerHost: string | null
  /** "HOST:PORT", or `none` to drop the one that the device remembers; absent: keep that. */
  readonly publicAddress?: string
  readonly discovery: boolean
  /** The printed address carries no token: what is printed may end up in a log that others read. */
  readonly quietToken: boolean
  /** A backup to start from; absent: none. */
  readonly restoreFrom?: string
  /** Accepts a damaged backup. */
  readonly partial?: boolean
  /** Holds the backup's passphrase. */
  readonly passphraseFile?: string
  /** The backup's passphrase, if it was read already. */
  readonly passphrase?: string | undefined
  /** Holds the passphrase or the recovery code of an encrypted folder. */
  readonly keyFile?: string
  /** A folder to mirror the notes to; absent: the one that the device remembers, if any. */
  readonly mirror?: string
}

/** The options as they were typed. */
export type ServeFlags = {
  readonly [Name in keyof typeof serveFlags]?: (typeof serveFlags)[Name]['type'] extends 'string'
    ? string
    : boolean
}

const positiveInteger = /^[1-9]\d*$/

/** Checks the options and fills in the defaults. `from`: where relative paths start. */
export function serveOptionsOf(
  values: ServeFlags,
  from: string,
  env: Readonly<Record<string, string | undefined>>,
): Outcome<ServeOptions, string> {
  const apiPort = port(values['api-port'])
  const peerPort = port(values['peer-port'])
  if (apiPort === null) return fail('--api-port needs a number from 0 to 65535.')
  if (peerPort === null) return fail('--peer-port needs a number from 0 to 65535.')
  const requestedHost = values['peer-host'] ?? null
  if (requestedHost !== null && isIP(requestedHost) === 0) {
    return fail('--peer-host needs an IP address of this machine.')
  }
  const publicAddress = values['public-address']
  if (publicAddress !== undefined && !isPublicAddress(publicAddress)) {
    return fail('--public-address needs HOST:PORT, such as home.example.net:4711, or none.')
  }
  const dataDir = values['data-dir']
  // An unset shell variable must not turn the working directory into a data directory.
  if (dataDir === '') return fail('--data-dir needs a folder.')
  if (values.mirror === '') return fail('--mirror needs a folder.')
  if (values['key-file'] === '') return fail('--key-file needs a file.')
  const keyFile = values['key-file'] ?? (env[keyFileVariable] || undefined)
  const passphraseFile = values['passphrase-file']
  if (values.restore === undefined && (values.partial || passphraseFile !== undefined))
    return fail('--partial and --passphrase-file need --restore.')
  if (env.QUIRE_IMPORT_BATCH_MIB && !positiveInteger.test(env.QUIRE_IMPORT_BATCH_MIB))
    return fail('QUIRE_IMPORT_BATCH_MIB needs a whole number of 1 or more.')
  return ok({
    dataDir:
      dataDir === undefined ? platformDataDir(process.platform, env) : resolve(from, dataDir),
    name: values.name ?? null,
    apiPort,
    peerPort,
    peerHost: requestedHost === null || everywhere.has(requestedHost) ? null : requestedHost,
    ...(publicAddress === undefined ? {} : { publicAddress }),
    discovery: !values['no-discovery'],
    quietToken: values['quiet-token'] ?? false,
    ...(values.restore === undefined ? {} : { restoreFrom: resolve(from, values.restore) }),
    ...(values.partial ? { partial: true } : {}),
    ...(passphraseFile === undefined ? {} : { passphraseFile: resolve(from, passphraseFile) }),
    ...(keyFile === undefined ? {} : { keyFile: resolve(from, keyFile) }),
    ...(values.mirror === undefined ? {} : { mirror: resolve(from, values.mirror) }),
  })
}

/** The options as `openDevice` takes them. `assets`: the built window's folder. */
export function deviceOptionsOf(options: ServeOptions, assets: string): DeviceOptions {
  const { dataDir, name, peerHost, peerPort, discovery, restoreFrom, mirror } = options
  const listen = { host: peerHost, port: peerPort }
  const names = { name: name ?? undefined, defaultName: hostname() }
  const restore: RestoreOptions = {
    passphrase: () => options.passphrase ?? givenPassphrase(options.passphraseFile, process.env),
    onMissing: options.partial
      ? (part) => void import('./print-missing.ts').then(({ printMissing }) => printMissing(part))
      : undefined,
  }
  const startPhoneListener: DeviceOptions['startPhoneListener'] = async (request) =>
    (await import('./phones/phone-listener.ts')).startPhoneListener({ assets }, request)
  const importing = importOptionsOf(process.env.QUIRE_IMPORT_BATCH_MIB)
  return {
    dataDir,
    ...names,
    listen,
    publicAddress: options.publicAddress === noAddress ? null : options.publicAddress,
    discovery,
    restoreFrom,
    restore,
    mirror,
    importing,
    startPhoneListener,
    isOnBattery: process.platform === 'linux' ? isOnLinuxBattery : undefined,
    ...collectionOptions(platformDataDir(process.platform, process.env), dataDir),
    // With whole paths: a client that a desktop starts lacks the PATH of the user's terminal.
    mcpProgram: () => [process.execPath, join(assets, '../quire.cjs')],
  }
}

async function isOnLinuxBattery(): Promise<boolean> {
  const { isOnBattery, powerSupplyDir } = await import('../../storage/host/power-supply.ts')
  return isOnBattery(process.env.QUIRE_POWER_SUPPLY_DIR || powerSupplyDir)
}

/** A machine with little memory can ask for smaller batches. */
function importOptionsOf(batchMiB = ''): NonNullable<DeviceOptions['importing']> {
  return positiveInteger.test(batchMiB) ? { batchBytes: Number(batchMiB) * 1024 * 1024 } : {}
}

export const keyFileVariable = 'QUIRE_KEY_FILE'
export const passphraseVariable = 'QUIRE_BACKUP_PASSPHRASE'

/** The first line of the file, else the variable. An argument would be visible to every user of the machine. */
export function givenPassphrase(
  file: string | undefined,
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  if (file === undefined) return env[passphraseVariable] || undefined
  return /^\ufeff?([^\r\n]*)/.exec(readFileSync(file, 'utf8'))?.[1]
}

/** Where this platform keeps an application's data. */
export function platformDataDir(
  platform: string,
  env: Readonly<Record<string, string | undefined>>,
): string {
  if (platform === 'darwin') {
    return join(env.HOME || homedir(), 'Library', 'Application Support', 'Quire')
  }
  if (platform === 'win32') {
    return join(env.APPDATA || join(homedir(), 'AppData', 'Roaming'), 'Quire')
  }
  return join(env.XDG_CONFIG_HOME || join(homedir(), '.config'), 'Quire')
}

/** On Linux, the locale for dates, in the order of POSIX. ICU never looks at LC_TIME. Null: the system has another place for it. */
export function timeLocaleOf(
  platform: string,
  env: Readonly<Record<string, string | undefined>>,
): string | null {
  return platform === 'linux' ? env.LC_ALL || env.LC_TIME || env.LANG || '' : null
}

export const serveFlags = {
  'data-dir': { type: 'string' },
  name: { type: 'string' },
  mirror: { type: 'string' },
  restore: { type: 'string' },
  partial: { type: 'boolean' },
  'passphrase-file': { type: 'string' },
  'key-file': { type: 'string' },
  'api-port': { type: 'string' },
  'peer-port': { type: 'string' },
  'peer-host': { type: 'string' },
  'public-address': { type: 'string' },
  'no-discovery': { type: 'boolean', default: false },
  'quiet-token': { type: 'boolean', default: false },
} as const

function port(text: string | undefined): number | null {
  if (text === undefined) return 0
  const number = Number(text)
  return /^[0-9]{1,5}$/.test(text) && number <= 65_535 ? number : null
}

const noAddress = 'none'

function isPublicAddress(text: string): boolean {
  const parsed = splitAddress(text)
  return parsed.ok ? !everywhere.has(parsed.value.host) : text === noAddress
}

/** Wildcard addresses. */
const everywhere: ReadonlySet<string> = new Set(['0.0.0.0', '::'])
