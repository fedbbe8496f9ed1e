/** A phone's app belongs to its port for good, so a collection avoids the ports of the others, also while they do not run. */
import { readJsonFileOrNull } from '../../../storage/disk/json-file.ts'
import { NodeDisk } from '../../../storage/host/node-disk.ts'
import { phonesFile } from './phones-file.ts'

/** Below the ports that systems give to outgoing connections, one of which could otherwise take it. */
const firstPort = 7847
/** So many are tried, before the system chooses one. */
export const usualPortsMax = 4

/** In the order of preference. */
export function usualPorts(taken: readonly number[]): readonly number[] {
  const ports: number[] = []
  for (let port = firstPort; ports.length < usualPortsMax; port++) {
    if (!taken.includes(port)) ports.push(port)
  }
  return ports
}

/** The ports for phones that these data folders have stored. A folder that cannot be read has none. */
export async function storedPorts(dataDirs: readonly string[]): Promise<readonly number[]> {
  const ports: number[] = []
  for (const dataDir of dataDirs) {
    const disk = new NodeDisk(dataDir)
    const stored = await readJsonFileOrNull(disk, phonesFile)
      .catch(() => null)
      .finally(() => disk.close())
    if (stored?.listener) ports.push(stored.listener.port)
  }
  return ports
}
