import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type DeviceHost, here } from './headless-device.ts'

const size = '96m'

export interface SmallDisks {
  /** False: this process may not mount any, and the folders lie on the disk that everybody uses. */
  readonly areThere: boolean
  unmount(): void
}

/** A small disk under each of these folders, where this process may make some. */
export function mountSmallDisks(folders: readonly string[]): SmallDisks {
  const mounted: string[] = []
  const unmount = (): void => {
    process.off('exit', unmount)
    for (const each of mounted.splice(0)) execFileSync('umount', ['-l', each], { stdio: 'ignore' })
  }
  process.on('exit', unmount)
  try {
    for (const folder of folders) {
      const options = ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', folder]
      execFileSync('mount', options, { stdio: 'ignore' })
      mounted.push(folder)
    }
    return { areThere: true, unmount }
  } catch {
    unmount()
    return { areThere: false, unmount }
  }
}

export const cannotMount = 'a small disk cannot be mounted here'

export function canMount(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'quire-mount-'))
  const { areThere, unmount } = mountSmallDisks([folder])
  unmount()
  rmSync(folder, { recursive: true })
  return areThere
}

export interface PrivateDisk {
  /** The disk's root, as other processes reach it. */
  readonly folder: string
  /** Runs a device where the disk is mounted. */
  readonly host: DeviceHost
  close(): void
}

/** A small disk in a mount namespace of its own, which needs no root and ends with this process. Null where there are none. */
export async function mountPrivateDisk(folder: string, bytes: number): Promise<PrivateDisk | null> {
  const isRoot = process.getuid?.() === 0
  const unshare = isRoot ? ['--mount'] : ['--mount', '--map-root-user']
  const mount = ['mount', '-t', 'tmpfs', '-o', `size=${bytes}`, 'tmpfs', folder]
  if (spawnSync('unshare', [...unshare, ...mount]).status !== 0) return null
  const holder = spawn('unshare', [...unshare, 'sh', '-ec', '"$@"; echo; exec cat', 'sh', ...mount])
  await once(holder.stdout, 'data')
  const user = isRoot ? [] : ['--user', '--preserve-credentials']
  const enter = ['--target', String(holder.pid), '--mount', ...user, process.execPath]
  return {
    folder: `/proc/${holder.pid}/root${folder}`,
    host: {
      ...here,
      spawn: (program, args) =>
        spawn('nsenter', [...enter, program, ...args], { stdio: ['ignore', 'pipe', 'pipe'] }),
    },
    close: () => void holder.kill(),
  }
}

const fillerName = 'filler'

/** Takes all the space that is left on the disk under a folder. */
export function fillDisk(folder: string): void {
  const file = openSync(join(folder, fillerName), 'w')
  try {
    for (const length of [1 << 20, 4_096, 1]) {
      const bytes = Buffer.alloc(length, 0x78)
      while (writeAll(file, bytes));
    }
  } finally {
    closeSync(file)
  }
}

export function clearDisk(folder: string): void {
  rmSync(join(folder, fillerName), { force: true })
}

function writeAll(file: number, bytes: Buffer): boolean {
  try {
    return writeSync(file, bytes) === bytes.length
  } catch {
    return false // full
  }
}
