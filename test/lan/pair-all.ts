import { until } from '../support/headless-device.ts'
import type { Machine } from './machine.ts'
import { admit, areLinked, refOf, type Scene, showCode, timed } from './scene.ts'
import type { Table } from './table.ts'

/** On a machine that is busy with five others; `npm run bench -- lan` has the goal. */
const pairedMsMax = 8_000
/** On the network of `namespaces.ts`: what a machine does not let in. */
const multicastIn = 'udp dport 5353 drop'

/** Pairs the devices into one group: through discovery, or by typed addresses where discovery cannot work. */
export async function pairAll({ machines, ledger }: Scene, table: Table): Promise<void> {
  const [first, ...joiners] = machines
  if (first === undefined) throw new Error('a network without a device')
  const last = joiners.pop()
  for (const joiner of joiners) await byName(first, joiner, table)
  if (last !== undefined) await byAddress(first, last, table)
  await table.step('every device has a link to every other', async () => {
    return `after ${await timed(() => until('all links', () => areLinked(machines)))} ms`
  })
  await ledger.begin(first)
}

async function byName(member: Machine, joiner: Machine, table: Table): Promise<void> {
  await table.step(`${joiner.name} shows a code, ${member.name} finds it and adds it`, async () => {
    const { code } = await showCode(joiner)
    let ref = ''
    const foundMs = await timed(async () => {
      ref = await refOf(member, joiner)
    })
    const pairedMs = await timed(() => admit(member, joiner, { ref, code }))
    if (pairedMs > pairedMsMax) throw new Error(`paired only after ${pairedMs} ms`)
    return `found after ${foundMs} ms, a member ${pairedMs} ms after the code`
  })
}

async function byAddress(member: Machine, joiner: Machine, table: Table): Promise<void> {
  const { lan } = joiner
  await table.step(`no multicast reaches ${joiner.name}; its address is typed`, async () => {
    for (const { at } of [member, joiner]) lan.block(at, multicastIn)
    const { code, address } = await showCode(joiner)
    const wrong = code === '000000' ? '111111' : '000000'
    const response = await member.device.call('POST', '/v1/devices', { address, code: wrong })
    if (response.status !== 403)
      throw new Error(`a wrong code was answered with ${response.status}`)
    const pairedMs = await timed(() => admit(member, joiner, { address, code }))
    for (const { at } of [member, joiner]) lan.block(at)
    if (pairedMs > pairedMsMax) throw new Error(`paired only after ${pairedMs} ms`)
    return `a wrong code is 403; a member ${pairedMs} ms after the right one`
  })
}
