/** Reading PDFs on a real device, and searching them. Needs Linux, for the processor time. */
import { readFileSync } from 'node:fs'
import { readText } from '../../src-main/entry/launch/read-text.ts'
import { startGroup } from '../support/headless-device.ts'
import { pdfOf, samplePdf } from '../support/sample-pdfs.ts'

const smallPdfs = 300

/** Pages of 500 words, from 20,000 different ones of which few are common. */
function prose(pages: number, seed: number): Buffer {
  let state = seed
  const word = (): string => {
    state = (state * 48_271) % 2_147_483_647
    return (Math.floor(20_000 ** (state / 2_147_483_647)) * 7_919).toString(36)
  }
  const line = () => Array.from({ length: 10 }, word).join(' ')
  return pdfOf(Array.from({ length: pages }, () => Array.from({ length: 50 }, line).join('\n')))
}

/** Of a process and its children, running or ended. */
function processorMs(pid: number): number {
  const children = () => readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')
  for (;;) {
    const before = children()
    const ticks = [pid, ...(before.match(/\d+/g) ?? [])].flatMap((each) => {
      const fields = readText(`/proc/${each}/stat`)?.split(') ')[1]?.split(' ') ?? []
      // User and system time: its own, and that of its ended children.
      return fields.slice(11, 15).map(Number)
    })
    // A child that has ended meanwhile may have been missed.
    if (children() === before) return 10 * ticks.reduce((sum, each) => sum + each, 0)
  }
}

export async function benchPdfs(print: (line: object) => void): Promise<void> {
  const group = await startGroup(['Laptop'])
  const device = group.device(0)
  const attach = async (name: string, bytes: Buffer): Promise<void> => {
    await device.call('PUT', `/v1/files/${name}.pdf`, undefined, { body: bytes as never })
    await device.call('POST', '/v1/notes', { body: `${name}\n[[${name}.pdf]]` })
  }
  const search = async (query: string): Promise<void> => {
    const path = `/v1/search?files=true&limit=50&query=${encodeURIComponent(query)}`
    while ((await device.call<{ pendingFiles: number }>('GET', path)).body.pendingFiles > 0);
  }
  const measure = async (what: string, times: number, work: () => Promise<void>) => {
    const began = performance.now()
    const used = processorMs(device.pid)
    for (let turn = 0; turn < times; turn++) await work()
    const each = (ms: number) => Math.round(ms / times)
    print({
      what,
      ms: each(performance.now() - began),
      processorMs: each(processorMs(device.pid) - used),
    })
  }
  try {
    const long = {
      chromium: samplePdf('chromium-1000'),
      ghostscript: samplePdf('ghostscript-1000'),
      full: prose(1_000, 1),
    }
    for (const [name, bytes] of Object.entries(long)) {
      await attach(name, bytes)
      await measure(`reading 1,000 pages: ${name}`, 1, () => search('zeppelin'))
    }
    await measure(`adding and reading ${smallPdfs} PDFs of 5 pages`, 1, async () => {
      for (let at = 0; at < smallPdfs; at++) await attach(`small-${at}`, prose(5, at + 2))
      await search('zeppelin')
    })
    for (const query of ['zeppelin', 'e', '"entry 777 of"'])
      await measure(`searching them for ${query}`, 20, () => search(query))
  } finally {
    await group.close()
  }
}
