import { hostname } from 'node:os'
import { join } from 'node:path'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { newEpoch } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type Text, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { BackupInfo } from '../../../src-shared/ipc/backups.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import {
  type DeviceSettings,
  readSettings,
  writeSettings,
} from '../../core/data-dir/device-settings.ts'
import { archiveMembership, logsDir, settleLayout } from '../../core/data-dir/layout.ts'
import { newerFile } from '../../core/data-dir/recover-errors.ts'
import { removeStaleFiles } from '../../core/data-dir/stale-files.ts'
import { type StartProcess, startNodeProcess } from '../../core/subprocess/parent.ts'
import type { RestoreOptions } from '../../features/backup/restore.ts'
import { StoredPhones } from '../../features/guests/phones/phones-file.ts'
import { noOffload, type Offload } from '../../logic/scheduling/offload.ts'
import {
  createIdentity,
  type Identity,
  identityFile,
  identityWithoutKey,
  isFirstRelease,
  openIdentity,
  readIdentity,
  soloIdentity,
} from '../../network/identity/identity.ts'
import { cleanName } from '../../network/identity/name.ts'
import { fileVault, type Vault } from '../../network/identity/vault.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import { offlineChannel } from '../../network/transport/offline-channel.ts'
import { tlsChannel } from '../../network/transport/tls-channel.ts'
import { DiskFailed, type HostDisk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import type { MeasureSpace } from '../../storage/disk/room.ts'
import { lockAfterCommands, lockDirectory } from '../../storage/host/directory-lock.ts'
import { measureSpace } from '../../storage/host/disk-space.ts'
import { type FileLog, openDiskLog, openFileLog } from '../../storage/host/file-log.ts'
import { NodeDisk, slowSyncMs } from '../../storage/host/node-disk.ts'
import type { DirectoryLock } from '../../storage/host/ownership.ts'
import { systemClock } from '../../storage/host/system-clock.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import { withRoom } from '../../storage/wal/reserve.ts'
import { newerFiles } from '../doctor/newer-files.ts'
import { type DataDiskOptions, openDataDisk, sealedPartOf } from '../encryption/data-disk.ts'
import type { DataDisk } from '../encryption/encrypted-folder.ts'
import type { EncryptionPorts } from '../encryption/encryption.ts'
import type { FolderKey } from '../encryption/folder-key.ts'
import type { MemberLimits } from '../membership/membership-options.ts'
import { threads } from '../threads/threads.ts'
import { Device } from './device.ts'
import type { OptionalPorts } from './device-ports.ts'
import {
  type DeviceOpenError,
  fromIdentityError,
  inUse,
  partMissing,
  unusable,
} from './open-errors.ts'
import { choosePort, createListener, type ListenAddress } from './peer-port.ts'

export type { Device, RestoreOptions }

const loadRestore = () => import('../../features/backup/restore.ts')

export async function backupsMeantBy(path: string): Promise<readonly BackupInfo[]> {
  return (await loadRestore()).backupsMeantBy(path)
}

export interface DeviceOptions extends OptionalPorts {
  readonly dataDir: string
  /** A name that the user has just chosen. Absent: the stored name, else `defaultName`. */
  readonly name?: string | undefined
  readonly defaultName?: string | undefined
  /** The peer listener's address. */
  readonly listen: ListenAddress
  /** "HOST:PORT" at which other networks reach this device. Absent: the stored one, if any. Null: none any more. */
  readonly publicAddress?: string | null | undefined
  /** Multicast may be used to find others and be found. */
  readonly discovery: boolean
  /** Protects the device's private key. Default: a file that only its owner can read. */
  readonly vault?: Vault
  /** Opens an encrypted folder. */
  readonly key?: FolderKey | undefined
  /** Follows a conversion that an earlier run has begun. */
  readonly onConverting?: DataDiskOptions['onConverting']
  readonly onEncryptionTurned?: EncryptionPorts['onTurned']
  /** The private key is lost: the device keeps its notes and founds a group of one with a new key. */
  readonly isKeyLost?: boolean
  /** The device talks to no other. It then needs no key, so it also opens if the vault keeps that locked. */
  readonly isOffline?: boolean
  /** A backup, or a folder of backups, from which an empty directory starts a new group. */
  readonly restoreFrom?: string | null
  readonly restore?: RestoreOptions | undefined
  /** A folder to mirror the notes to from now on. */
  readonly mirror?: string
  /** The shell's warning about this machine. Shown until the user dismisses it, and always in the diagnostics. */
  readonly caution?: Text | null
  /**
   * Called before the notes are opened, so that a window can open meanwhile. Its calls wait, and opening the device may still
   * fail. Not called at the first start in a directory or with a lost key.
   */
  readonly early?: (device: Device) => void
  /** What an assistant's client puts before `mcp` to run this install. */
  readonly mcpProgram?: () => readonly string[] | null
  /** Null: the collection has no name. It may change while the device runs. */
  readonly collectionName?: () => string | null
  /** Tells the collection from the others in an assistant's settings. Null: the default one, or a folder that is not listed. */
  readonly collectionKey?: () => string | null
  /** The data folders of this user's other collections. */
  readonly otherCollections?: () => readonly string[]
  /** Replacements for the real host ports. The directory is still locked. */
  readonly disk?: HostDisk
  readonly measureSpace?: MeasureSpace
  readonly clock?: Clock
  readonly random?: Random
  readonly offload?: Offload
  readonly channel?: ChannelOf
  /** Starts the processes that read imports and PDFs. */
  readonly startProcess?: StartProcess
  /** A shorter Raft tick. */
  readonly tickMs?: number | undefined
  /** Lower thresholds for snapshots and cleanup. */
  readonly limits?: MemberLimits | undefined
}

/** Opens the data directory, or makes one, and takes part in its group. One at a time for each directory. */
export async function openDevice(
  options: DeviceOptions,
): Promise<Outcome<Device, DeviceOpenError>> {
  const { dataDir } = options
  const locking = options.isOffline
    ? lockDirectory(dataDir, { isBrief: true })
    : lockAfterCommands(dataDir)
  const locked = await locking.catch((thrown: unknown) => ({ thrown }))
  if ('thrown' in locked) return fail(unusable(dataDir, locked.thrown))
  if (!locked.ok) return fail(inUse(dataDir, locked.error.pid))
  const lock = locked.value
  const clock = checkedClock(options.clock ?? systemClock, lock)
  let log: FileLog | null = null
  const slow = (name: string, ms: number): void => log?.warn(`disk: ${ms} ms to sync ${name}`)
  const stored = options.disk ?? new NodeDisk(dataDir, slow, slowSyncMs, lock.check)
  const release = async (): Promise<void> => {
    await log?.close()
    await stored.close()
    await lock.release()
  }
  try {
    const data = await openDataDisk(stored, { ...options, random: options.random ?? systemRandom })
    if (!data.ok) {
      await release()
      return data
    }
    log =
      data.value.keys === null
        ? await openFileLog(join(dataDir, logsDir))
        : openDiskLog(diskUnder(data.value.disk, logsDir))
    const real = {
      ...options,
      clock,
      offload: options.offload ?? threads(clock, log),
      measureSpace: options.measureSpace ?? (() => measureSpace(dataDir)),
    }
    const opened = await openLocked({ options: real, data: data.value, log, release })
    if (!opened.ok) {
      await release()
      return opened
    }
    await Promise.all([
      opened.value.backup.backups.start(options.key?.takePassphrase?.()),
      opened.value.mirror.start(options.mirror),
    ])
    return opened
  } catch (error) {
    await release()
    return fail(unusable(dataDir, error))
  }
}

/** The rest of `openDevice`. The caller must have exclusive access to the directory. */
export async function openLocked(parts: {
  readonly options: DeviceOptions
  readonly data: DataDisk
  readonly log: Log
  readonly release: () => Promise<void>
}): Promise<Outcome<Device, DeviceOpenError>> {
  const { options, data, log, release } = parts
  const { disk } = data
  const { clock = systemClock, random = systemRandom, dataDir, discovery } = options
  const [newer] = await newerFiles(disk)
  if (newer !== undefined) return fail(newerFile(newer.file))
  await settleLayout(disk)
  await removeStaleFiles(disk)
  const isRestart = await hasFiles(disk, 'wal')
  const settings = await settingsOf(disk, options)
  if (!settings.ok) return settings
  const vault = options.vault ?? fileVault
  const { isKeyLost = false, isOffline = false } = options
  const ports = { clock, random, vault, name: settings.value.name }
  if (typeof options.restoreFrom === 'string') {
    const { restoreInto } = await loadRestore()
    const restored = await restoreInto(disk, options.restoreFrom, ports, options.restore)
    if (!restored.ok) return fail(userError('damaged', restored.error))
  }
  if (await isFirstRelease(disk)) {
    const { convertDirectory } = await import('../../features/upgrade/convert.ts')
    const converted = await convertDirectory(disk, ports)
    if (!converted.ok) return converted
    log.info('app: converted the directory of an earlier release; this device is a group of one')
  }
  const identity = await identityOf(
    { disk, vault, random, isKeyLost, isOffline },
    settings.value.name,
  )
  if (!identity.ok) return identity
  const channel: ChannelOf = isOffline
    ? offlineChannel
    : (options.channel ?? ((credential) => tlsChannel(clock, credential)))
  // Testing the port needs no TLS.
  const probing = {
    channel: (options.channel ?? offlineChannel)(identity.value.credential),
    clock,
    log,
  }
  const findFreePort = (lastPort: number) => choosePort(options.listen, lastPort, probing)
  const port = await findFreePort(settings.value.peerPort)
  if (!port.ok) return port
  // Electron cannot fork itself as Node. Its shell passes in another way, and its `mcp` needs neither imports nor PDFs.
  const { startProcess = 'electron' in process.versions ? undefined : startNodeProcess } = options
  const device = new Device({
    id: identity.value.nodeId,
    dataDir,
    disk,
    clock,
    random,
    log,
    offload: options.offload ?? noOffload,
    listener: createListener(
      { ...options.listen, port: port.value },
      { clock, log, publicAddress: settings.value.publicAddress },
    ),
    findFreePort,
    isPortAutomatic: options.listen.port === 0,
    channel,
    settings: { ...settings.value, peerPort: port.value },
    discovery,
    requestedName: options.name ?? null,
    vault,
    caution: options.caution ?? null,
    folder: {
      ...data,
      onTurned: options.onEncryptionTurned,
      isRecovered: options.key?.isRecovered === true,
    },
    startsLocked: data.keys !== null && options.key?.startsLocked === true,
    workFactor: options.workFactor,
    startProcess,
    importing: { start: startProcess, ...options.importing },
    web: options.web,
    tickMs: options.tickMs,
    limits: options.limits,
    measureSpace: options.measureSpace,
    isOnBattery: options.isOnBattery,
    guestTable: options.guestTable,
    storedPhones: await StoredPhones.open({ disk, clock, log }),
    startPhoneListener: options.startPhoneListener,
    mcpLaunch: () => ({
      program: options.mcpProgram?.() ?? null,
      dataDir,
      platform: process.platform,
      collectionName: options.collectionName?.() ?? null,
      collectionKey: options.collectionKey?.() ?? null,
    }),
    collectionName: () => options.collectionName?.() ?? null,
    otherCollections: () => options.otherCollections?.() ?? [],
    createCollection: options.createCollection,
    peerHost: options.listen.host,
    release,
  })
  if (isRestart && !isKeyLost) options.early?.(device)
  const opened = await device.open(identity.value, isKeyLost)
  if (opened.ok && typeof options.restoreFrom === 'string')
    device.activity.record({ kind: 'restored' })
  return opened.ok ? ok(device) : opened
}

/** Checks the directory lock at every timer and clock read: one of the two comes before every send. */
export function checkedClock(clock: Clock, { check }: Pick<DirectoryLock, 'check'>): Clock {
  const checked = (call: () => void) => () => {
    check()
    call()
  }
  return {
    now: () => {
      check()
      return clock.now()
    },
    wall: () => clock.wall(),
    after: (ms, call) => clock.after(ms, checked(call)),
    every: (ms, call) => clock.every(ms, checked(call)),
  }
}

async function settingsOf(
  disk: HostDisk,
  options: DeviceOptions,
): Promise<Outcome<DeviceSettings, DeviceOpenError>> {
  const read = await readSettings(disk)
  if (!read.ok) {
    const { kind, file } = read.error
    if (kind === 'newer') return fail(newerFile(file))
    return fail(
      userError(
        'damaged',
        message('start.settings', 'Couldn’t read {file}: {cause}. Fix or delete the file.', {
          file,
          cause: read.error.message,
        }),
      ),
    )
  }
  const requested = options.name ?? read.value?.name ?? options.defaultName ?? hostname()
  const name = cleanName(requested) || 'My device'
  const { publicAddress = read.value?.publicAddress } = options
  const settings = {
    ...read.value,
    install: read.value?.install || newEpoch(options.random ?? systemRandom),
    name,
    removals: read.value?.removals ?? [],
    peerPort: read.value?.peerPort ?? 0,
    publicAddress: publicAddress ?? undefined,
    apiPort: read.value?.apiPort ?? 0,
    presence: read.value?.presence ?? true,
    isCautionRead: read.value?.isCautionRead ?? false,
    isGuessedAt: read.value?.isGuessedAt ?? false,
  }
  await withRoom(disk, () => writeSettings(disk, settings))
  return ok(settings)
}

/** Opens the identity. The first start creates one, for a group of one. */
async function identityOf(
  parts: { disk: HostDisk; vault: Vault; random: Random; isKeyLost: boolean; isOffline: boolean },
  name: string,
): Promise<Outcome<Identity, DeviceOpenError>> {
  const { disk, vault, random, isKeyLost, isOffline } = parts
  let opened = await withRoom(disk, () =>
    isKeyLost ? identityWithoutKey(disk, random) : openIdentity(disk, vault),
  )
  const hasLog = await hasFiles(disk, 'wal')
  if (!opened.ok && opened.error.kind === 'locked' && isOffline && hasLog) {
    opened = await identityWithoutKey(disk, random) // the substitute key is never stored
  }
  if (!opened.ok) return fail(fromIdentityError(opened.error))
  if (opened.value !== null && hasLog) return ok(opened.value)
  if (opened.value === null && hasLog) return fail(partMissing(identityFile, 'wal'))
  // Without its log a member could break its earlier votes and acknowledgements, so the identity must not be reused.
  for (const dir of ['snap', 'notes', 'outbox']) {
    if (await hasFiles(disk, dir)) return fail(partMissing('wal', dir))
  }
  if (opened.value !== null) await archiveMembership(disk, opened.value.nodeId)
  return ok(await createIdentity(disk, vault, soloIdentity(random, name)))
}

/** Whether the vault refuses to release this device's key. Changes nothing. `key` opens an encrypted folder. */
export async function isKeyLocked(
  dataDir: string,
  vault: Vault,
  key?: FolderKey,
): Promise<boolean> {
  const disk = new NodeDisk(dataDir)
  try {
    // During a conversion the identity may be in either place.
    for (const each of key === undefined ? [disk] : [disk, await sealedPartOf(disk, key)]) {
      const read = await readIdentity(each, vault)
      if (!read.ok && read.error.kind === 'locked') return true
    }
    return false
  } catch (cause) {
    if (cause instanceof DiskFailed) return false // openDevice reports the failure
    throw cause
  } finally {
    await disk.close()
  }
}

async function hasFiles(disk: HostDisk, dir: string): Promise<boolean> {
  return (await disk.names(dir)).length > 0
}
