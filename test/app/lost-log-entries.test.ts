import { expect, test } from 'vitest'
import { openMembership } from '../../src-main/app/membership/membership.ts'
import type {
  MemberNetwork,
  NetworkWiring,
} from '../../src-main/app/membership/membership-options.ts'
import { newMessage } from '../../src-main/consensus/raft/message.ts'
import { outdatedRequest } from '../../src-main/core/cluster/outdated-members.ts'
import { noOffload } from '../../src-main/logic/scheduling/offload.ts'
import { soloIdentity } from '../../src-main/network/identity/identity.ts'
import { Contents } from '../../src-main/storage/contents/contents.ts'
import { ok } from '../../src-shared/basics/outcome.ts'
import { ManualClock } from '../network/transport/manual-clock.ts'
import { LyingDisk } from '../support/lying-disk.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { turns } from './support/desk.ts'
import { value } from './support/devices.ts'

const nothing = (): undefined => undefined
/** Does nothing, except for the methods given. */
const idle = <T>(methods: Record<string | symbol, unknown> = {}) =>
  new Proxy({}, { get: (_, name) => methods[name] ?? nothing }) as T

const random = seededRandom(1)
const identity = { ...soloIdentity(random, 'Laptop'), bootCounter: 1 }

async function started(disk: LyingDisk) {
  const wirings: NetworkWiring[] = []
  const requests: string[] = []
  const member = value(
    await openMembership({
      disk,
      contents: new Contents({ disk, warn: nothing }),
      clock: new ManualClock(),
      random,
      log: idle(),
      offload: noOffload,
      version: '1',
      identity,
      addresses: () => [],
      beginning: { kind: 'found' },
      network: (wiring) => {
        wirings.push(wiring)
        return idle<MemberNetwork>({
          request: async (to: string, name: string) => {
            requests.push(`${to} ${name}`)
            return ok({ index: 99, backing: 'majority', isForked: false, samples: [] })
          },
        })
      },
      isPresenceOn: () => false,
      versionFloor: 0,
      notices: [],
      events: idle(),
    }),
  )
  await member.lifecycle.start()
  return { member, requests, hear: wirings[0]?.events.onMessage ?? nothing }
}

test('a member that lacks an entry it acknowledged reports it and halts, also after a restart', async () => {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  const { member, requests, hear } = await started(disk)
  expect(member.self.isFenced).toBe(false)
  hear(newMessage('MsgHeartbeat', { from: 2n, term: 9, commit: 99 }))
  await turns()
  expect(member.self.isFenced).toBe(true)
  expect(requests).toEqual(['2 log/compare', `2 ${outdatedRequest}`])
  await member.lifecycle.close()
  expect((await started(disk)).member.self.isFenced).toBe(true)
})
