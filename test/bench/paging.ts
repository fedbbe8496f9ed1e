/** Processor time of a device that is paged through at `limit=100`: ten times the notes should cost ten times as much. */

import { ZipFile } from 'yazl'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { cpuMsOf } from './speed/usage.ts'
import { filesWritten, importVault } from './speed/vault.ts'

const pagesInAll = 500

export async function benchPaging(print: (line: object) => void): Promise<void> {
  const small = await passMs(1_000)
  const large = await passMs(10_000)
  const ratio = Math.round((10 * large) / small) / 10
  print({ what: 'all pages, processor ms', at1000: small, at10000: large, ratio, goal: 10 })
}

async function passMs(notes: number): Promise<number> {
  const group = await startGroup(['Laptop'])
  try {
    const device = group.device(0)
    await importVault(device, await zipOf(notes), notes)
    await filesWritten(device)
    const passes = pagesInAll / (notes / 100)
    for (let pass = 0; pass < passes; pass++) await pageThrough(device) // warms the compiler
    const before = cpuMsOf([device.pid])
    for (let pass = 0; pass < passes; pass++) await pageThrough(device)
    return (cpuMsOf([device.pid]) - before) / passes
  } finally {
    await group.close()
  }
}

async function zipOf(notes: number): Promise<Buffer> {
  const zip = new ZipFile()
  for (let at = 0; at < notes; at++) zip.addBuffer(Buffer.from(`Note ${at}\n`), `${at}.md`)
  zip.end()
  return Buffer.concat(await zip.outputStream.toArray())
}

async function pageThrough(device: HeadlessDevice): Promise<void> {
  for (let cursor: string | null = ''; cursor !== null;) {
    const path = `/v1/notes?limit=100${cursor === '' ? '' : `&cursor=${cursor}`}`
    cursor = (await device.call<{ cursor: string | null }>('GET', path)).body.cursor
  }
}
