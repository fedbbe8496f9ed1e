/** Reading PDFs on a real device, and searching them. Needs Linux, for the device's processor time. */
import { readFileSync } from 'node:fs'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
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

function processorMs({ pid }: HeadlessDevice): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? []
  return 10 * (Number(fields[11]) + Number(fields[12]))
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
    const used = processorMs(device)
    for (let turn = 0; turn < times; turn++) await work()
    const each = (ms: number) => Math.round(ms / times)
    print({
      what,
      ms: each(performance.now() - began),
      processorMs: each(processorMs(device) - used),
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
