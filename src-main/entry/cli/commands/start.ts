/** `quire` and `quire serve`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { isUnused } from '../../collections/list.ts'
import { type ServeFlags, type ServeOptions, serveOptionsOf } from '../../serve/options.ts'
import { prepareRestore } from '../backup-choice.ts'
import {
  type Command,
  CommandError,
  type Context,
  exitCodes,
  orExit,
  usageError,
} from '../command.ts'
import { findRunning } from '../connection.ts'
import { findDesktopApp } from '../desktop-app.ts'
import { secretInputs } from '../folder-key.ts'
import { openBrowser } from '../open-browser.ts'
import { quoteTitle } from '../printable.ts'

export interface DeviceFlags {
  readonly name?: string
  readonly apiPort?: string
  readonly peerPort?: string
  readonly peerHost?: string
  readonly publicAddress?: string
  readonly discovery: boolean
  readonly quietToken?: boolean
  readonly mirror?: string
  readonly restore?: string
  readonly partial?: boolean
  readonly passphraseFile?: string
}

export const deviceOptions = {
  '--name <name>': 'the name that your other devices show (default: the host name)',
  '--api-port <port>': 'the local port for the browser and the API (default: the previous one)',
  '--peer-port <port>': 'the port for your other devices (default: the previous one)',
  '--peer-host <address>': 'the IP address for your other devices (default: all)',
  '--public-address <host:port>':
    'where devices on other networks reach this one, or none (default: the previous one)',
  '--no-discovery': 'don’t look for devices on the network, or announce this one',
  '--quiet-token': 'leave the access token out of the printed address',
  '--mirror <dir>': 'keep a Markdown copy of the notes in this folder',
  '--restore <backup>': 'fill an empty data directory from a backup',
  '--partial': 'with --restore: leave out what is damaged, and restore the rest',
  '--passphrase-file <file>':
    'with --restore: read the backup’s passphrase or recovery code from this file',
}

export const serve: Command<DeviceFlags> = {
  usage: 'serve',
  summary: 'run this device without a window',
  details: 'Prints one line of JSON with its address when it is ready.',
  examples: ['serve --name NAS --api-port 4810'],
  options: deviceOptions,
  mayOverride: true,
  run: (context, _args, flags) => runDevice(context, flags),
}

export const open: Command<DeviceFlags & Record<'browser' | 'quickNote' | 'background', boolean>> =
  {
    usage: 'open [link...]',
    summary: 'open Quire (the default command)',
    details: 'Opens the desktop app if it is installed. Otherwise runs Quire for your browser.',
    examples: ['', 'open --browser'],
    options: {
      '--browser': 'use the browser even if the desktop app is installed',
      '--quick-note': 'open the desktop app’s quick note window',
      '--background': 'start the desktop app without a window',
      ...deviceOptions,
    },
    mayOverride: true,
    async run(context, links, flags) {
      const { out, env } = context
      const unknown = links.find((link) => !link.startsWith('quire-note:'))
      if (unknown !== undefined) {
        throw usageError(
          `Unknown command ${quoteTitle(unknown)}. Run 'quire --help' to see all commands.`,
        )
      }
      const options = parseFlags(context, flags)
      // This command may come before the desktop app's on the PATH, so it passes that one's arguments on.
      const desktopArgs = [
        ...(flags.quickNote ? ['--quick-note'] : []),
        ...(flags.background ? ['--background'] : []),
        ...links,
      ]
      const running = await findRunning(context)
      if (running !== null && flags.restore !== undefined)
        throw new CommandError(
          `Quire is running on ${context.dataDir}. Restore into an empty folder.`,
        )
      const headless = running !== null && 'api' in running.address ? running.address : null
      const desktop =
        flags.browser || headless !== null ? null : findDesktopApp(context.platform, env)
      if (desktop !== null) return openDesktop(desktop, context, flags, desktopArgs)
      if (desktopArgs.length > 0) throw new CommandError(`${desktopArgs[0]} needs the desktop app.`)
      if (running !== null && headless === null) {
        throw new CommandError('The desktop app is already running. Open it from its icon.')
      }
      const announce = (url: string, ...more: string[]): void => {
        const open = options.quietToken ? url.replace(/#.*/, '') : url
        out.result({ open }, [`Quire is running at ${open}`, ...more])
      }
      if (headless !== null) {
        const url = `${headless.api}/#token=${headless.token}`
        announce(url)
        reportUnapplied(context, flags)
        return openBrowser(url, env)
      }
      return runDevice(context, flags, (url) => {
        announce(url, 'Press Ctrl+C to stop.')
        void openBrowser(url, env)
      })
    },
  }

function serveFlagsOf({ dataDir, keyFile }: Context, flags: DeviceFlags): ServeFlags {
  return {
    'data-dir': dataDir,
    name: flags.name,
    mirror: flags.mirror,
    restore: flags.restore,
    partial: flags.partial,
    'passphrase-file': flags.passphraseFile,
    'key-file': keyFile,
    'api-port': flags.apiPort,
    'peer-port': flags.peerPort,
    'peer-host': flags.peerHost,
    'public-address': flags.publicAddress,
    'no-discovery': !flags.discovery,
    'quiet-token': flags.quietToken,
  }
}

/** A launcher repeats its options at each start, so they are no error beside a running device. */
function reportUnapplied(context: Context, flags: DeviceFlags): void {
  const unapplied = Object.entries(serveFlagsOf(context, flags))
    .filter(([name, value]) => value && !['data-dir', 'key-file', 'quiet-token'].includes(name))
    .map(([name]) => `--${name}`)
  if (unapplied.length > 0)
    context.out.notice(`Not applied, because Quire was running already: ${unapplied.join(', ')}`)
}

export function parseFlags(context: Context, flags: DeviceFlags): ServeOptions {
  const given = serveFlagsOf(context, flags)
  return orExit(serveOptionsOf(given, context.cwd, context.env), exitCodes.usage)
}

/** Never resolves: the device ends the process. */
async function runDevice(
  context: Context,
  flags: DeviceFlags,
  onReady?: (url: string) => void,
): Promise<never> {
  const given = parseFlags(context, flags)
  const { restoreFrom } = given
  const isRestoring = restoreFrom !== undefined && isUnused(given.dataDir)
  const options = {
    ...given,
    ...(isRestoring && (await prepareRestore(context, restoreFrom, flags))),
  }
  const { serveMain } = await context.loadEngine()
  const assets = join(context.dist, 'renderer')
  await serveMain({ options, assets, onReady, askSecret: secretInputs(context).ask })
  return new Promise(() => undefined)
}

async function openDesktop(
  executable: string,
  context: Context,
  flags: DeviceFlags,
  desktopArgs: readonly string[],
): Promise<void> {
  const given = Object.entries(serveFlagsOf(context, flags)).flatMap(([name, value]) => {
    if (name === 'data-dir' && !context.isDataDirGiven) return []
    return typeof value === 'string' ? [`--${name}=${value}`] : value ? [`--${name}`] : []
  })
  if (context.collection !== null) given.push(`--collection=${context.dataDir}`)
  const { cwd } = context
  const env = { ...context.env, INIT_CWD: cwd }
  const child = spawn(executable, [...given, ...desktopArgs], {
    cwd,
    env,
    detached: true,
    stdio: 'ignore',
  })
  await once(child, 'spawn').catch((error: NodeJS.ErrnoException) => {
    throw new CommandError(`Couldn’t start ${executable} (${error.code}). Try: quire --browser`)
  })
  child.unref()
}
