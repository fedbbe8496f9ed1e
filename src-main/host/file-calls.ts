import {
  fdatasync,
  close as fsClose,
  open as fsOpen,
  read as fsRead,
  write as fsWrite,
  ftruncate,
  writeSync,
} from 'node:fs'

// Uses the callback API: a FileHandle adds a promise and a lock per call, which slows a small write plus datasync.

export function open(path: string, flags: number, mode: number): Promise<number> {
  return new Promise((resolve, reject) => {
    fsOpen(path, flags, mode, (error, fd) => (error === null ? resolve(fd) : reject(error)))
  })
}

export function close(fd: number): Promise<void> {
  return new Promise((resolve, reject) => {
    fsClose(fd, (error) => (error ? reject(error) : resolve()))
  })
}

export function read(fd: number, into: Uint8Array, offset: number, from: number): Promise<number> {
  return new Promise((resolve, reject) => {
    fsRead(fd, into, offset, into.length - offset, from, (error, count) => {
      if (error === null) resolve(count)
      else reject(error)
    })
  })
}

/** Writes up to this size are synchronous: a copy into the page cache costs a tenth of a trip through the thread pool. */
export const directBytesMax = 16 * 1024

export async function write(fd: number, bytes: Uint8Array, at: number): Promise<number> {
  if (bytes.length <= directBytesMax) return writeSync(fd, bytes, 0, bytes.length, at)
  return new Promise((resolve, reject) => {
    fsWrite(fd, bytes, 0, bytes.length, at, (error, count) => {
      if (error === null) resolve(count)
      else reject(error)
    })
  })
}

export function datasync(fd: number): Promise<void> {
  return new Promise((resolve, reject) => {
    fdatasync(fd, (error) => (error === null ? resolve() : reject(error)))
  })
}

export function truncate(fd: number, size: number): Promise<void> {
  return new Promise((resolve, reject) => {
    ftruncate(fd, size, (error) => (error === null ? resolve() : reject(error)))
  })
}
