/** Attachments that are trashed, restored and renamed one by one while the peer is off. */
import { rawZip } from '../../features/export/raw-zip.ts'
import { type DeviceHost, type HeadlessDevice, until } from '../../support/headless-device.ts'
import { rounded } from '../editing/stats.ts'
import { forEachOf, type Named, noteCounts, withRatios } from '../speed/turns.ts'
import { meter, quiet } from '../speed/usage.ts'
import { importVault } from '../speed/vault.ts'
import { leaveAlone, type StartGroup, withGroups } from './groups.ts'

const query = '?queue=true&wait=0'

/** In this order, so that the changes of each kind wait on top of the earlier ones. */
const requests: Named<(path: string) => [method: string, route: string, body?: object]> = {
  trash: (path) => ['DELETE', `/v1/files/${path}${query}`],
  restore: (path) => ['POST', `/v1/files/${path}/restore${query}`],
  rename: (path) => ['PATCH', `/v1/files/${path}${query}`, { to: `Old/${path}` }],
}

export function measureFileChanges(hosts: Named<DeviceHost>): Promise<object> {
  const counts = noteCounts([200, 2_000])
  return withGroups(async (start) => {
    const figures = await forEachOf(hosts, async (host) => {
      const runs: Named<number>[] = []
      for (const count of counts) runs.push(await changeAll(await aloneWith(count, start, host)))
      const [few = {}, many = {}] = [runs[0], runs.at(-1)]
      return Object.fromEntries(
        Object.entries(many).flatMap(([name, figure]) => [
          [`${name}Few`, few[name]],
          [`${name}Many`, figure],
          [`${name}Times`, rounded(figure / few[name])],
        ]),
      )
    })
    return { part: 'files', attachments: counts, ...withRatios(figures) }
  })
}

/** Each attachment is embedded in a note of its own. */
async function aloneWith(count: number, start: StartGroup, host: DeviceHost) {
  const paths = Array.from({ length: count }, (_, n) => `scan-${n}.bin`)
  const entries = paths.flatMap((name, n) => [
    { name, data: `The scan ${n}` },
    { name: `Note ${n}.md`, data: `# Note ${n}\n\n![[${name}]]\n` },
  ])
  const group = await start(host)
  await importVault(group.device(0), Buffer.from(rawZip(entries)), count)
  const listOn = async (device: HeadlessDevice) =>
    (await device.call<{ files: { path: string; here: boolean }[] }>('GET', '/v1/files')).body.files
  await until('the names', async () => (await listOn(group.device(1))).length === count, 120_000)
  const device = await leaveAlone(group)
  return { device, paths: (await listOn(device)).map(({ path }) => path) }
}

async function changeAll({ device, paths }: { device: HeadlessDevice; paths: readonly string[] }) {
  const figures: Record<string, number> = {}
  for (const [name, requestFor] of Object.entries(requests)) {
    await quiet([device.pid])
    const used = meter([device.pid])
    for (const path of paths) {
      const response = await device.call(...requestFor(path))
      if (response.status !== 202) throw new Error(`not queued: ${JSON.stringify(response)}`)
    }
    const { seconds, cpuMs } = used()
    figures[`${name}Seconds`] = rounded(seconds)
    figures[`${name}CpuMs`] = rounded(cpuMs)
  }
  await device.end('SIGKILL')
  return figures
}
