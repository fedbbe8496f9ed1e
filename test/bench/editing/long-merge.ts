import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type HeadlessDevice, startGroup, until } from '../../support/headless-device.ts'

export interface LongMerge {
  /** How long other calls took until it was merged, in milliseconds, ascending. */
  readonly waits: readonly number[]
  readonly mergedMs: number
  readonly logs: string
}

/** Two devices change every line of a long note while they are apart, and are asked small questions while it is merged. */
export async function longMerge(bytesRequested: number, pollMs = 5): Promise<LongMerge> {
  const line = (at: number) => `Line ${at} tells what somebody wrote down on one of the days.`
  const lines = Array.from({ length: Math.ceil(bytesRequested / line(10_000).length) }, (_, at) =>
    line(at),
  )
  const group = await startGroup(['Laptop', 'Desktop'])
  const laptop = group.device(0)
  const desktop = group.device(1)
  try {
    const made = await laptop.call<{ id: string }>('POST', '/v1/notes', { body: lines.join('\n') })
    const path = `/v1/notes/${made.body.id}`
    const textOn = async (device: HeadlessDevice): Promise<string> =>
      (await device.call<{ body: string }>('GET', path)).body.body
    await until('the note on both', async () => (await textOn(desktop)) === lines.join('\n'))
    await desktop.end('SIGTERM')
    await laptop.call('PUT', path, { body: lines.map((each) => `${each} So Ann said.`).join('\n') })
    await laptop.end('SIGTERM')
    await desktop.start()
    await desktop.call('PUT', path, { body: lines.map((each) => `Note: ${each}`).join('\n') })
    await laptop.start()
    await laptop.call('GET', '/v1/status') // The first call waits for the log, not for a merge.

    const started = performance.now()
    const waits = (
      await Promise.all([laptop, desktop].map((device) => waitsUntilCommitted(device, pollMs)))
    ).flat()
    const mergedMs = Math.round(performance.now() - started)
    const merged = lines.map((each) => `Note: ${each} So Ann said.`).join('\n')
    for (const device of [laptop, desktop]) {
      if ((await textOn(device)) !== merged) throw new Error(`it reads otherwise on ${device.name}`)
    }
    const logs = [laptop, desktop].map(({ dataDir }) =>
      readFileSync(join(dataDir, 'logs/quire.log'), 'utf8'),
    )
    return { waits: waits.sort((a, b) => a - b), mergedMs, logs: logs.join('') }
  } finally {
    await group.close()
  }
}

async function waitsUntilCommitted(device: HeadlessDevice, pollMs: number): Promise<number[]> {
  const waits: number[] = []
  for (;;) {
    const requestedAt = performance.now()
    const { body } = await device.call<{ notes: { rev: number }[] }>('GET', '/v1/notes?limit=1')
    waits.push(performance.now() - requestedAt)
    if (body.notes[0]?.rev === 3) return waits
    await new Promise((resume) => setTimeout(resume, pollMs))
  }
}
