/**
 * A device that only runs discovery: discovery-node.ts NAME LISTEN PORT. Prints what it finds as one line of JSON whenever that
 * changes. Its clock runs ten times as fast as ours, so that what takes minutes takes seconds.
 */

import { bonjourMulticast } from '../../src-main/network/mdns/bonjour.ts'
import { Discovery } from '../../src-main/network/mdns/discovery.ts'
import { localInterfaces } from '../../src-main/storage/host/local-hosts.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'
import type { Clock } from '../../src-shared/basics/clock.ts'

const haste = 10
const [name = '', listen = '', port = ''] = process.argv.slice(2)

const hastyClock: Clock = {
  now: () => systemClock.now() * haste,
  wall: () => systemClock.wall(),
  after: (ms, call) => systemClock.after(ms / haste, call),
  every: (ms, call) => systemClock.every(ms / haste, call),
}

const log = (line: string) => void process.stderr.write(`${name}: ${line}\n`)
const discovery = new Discovery({
  multicast: bonjourMulticast(() => localInterfaces(), systemClock),
  clock: hastyClock,
  random: systemRandom,
  log: { debug: () => undefined, info: () => undefined, warn: log, error: log },
  found: () => undefined,
  changed: () => {
    const seen = discovery.list().map((found) => [found.name, found.addresses[0], found.state])
    process.stdout.write(
      `${JSON.stringify(Object.fromEntries(seen.map(([who, at]) => [who, at])))}\n`,
    )
  },
})
discovery.start()
// As the app does while it lists nearby devices.
discovery.watch(Number.POSITIVE_INFINITY)
let interfaces = JSON.stringify(localInterfaces())
hastyClock.every(2_000, () => {
  const before = interfaces
  interfaces = JSON.stringify(localInterfaces())
  if (interfaces !== before) discovery.renew()
})
discovery.announce({
  clusterId: 'a'.repeat(32),
  state: 'waiting',
  name,
  host: listen,
  port: Number(port),
})
process.stdout.write('{}\n')
process.on('SIGTERM', () => {
  discovery.close().then(
    () => process.exit(0),
    (error: unknown) => {
      log(String(error))
      process.exit(1)
    },
  )
})
