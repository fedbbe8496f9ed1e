/** [D14] on whole devices: with a phone, and in a join. */
import { expect, test } from 'vitest'
import { Home, id, now } from './home.ts'

const dateOn = (member) => member.view.summary(id).updatedAt
const filing = { tags: { add: ['shop'], remove: [] }, keepsDate: true }

test.each([
  ['an older edit', (home, phone) => home.replace(phone, 'tea', 'green tea'), null],
  [
    'an older title',
    (home, phone) => home.done(phone.writes().edit(id, { title: 'A' }, now)),
    null,
  ],
  ['an older tag', (home, phone) => home.done(phone.writes().edit(id, filing, now)), null],
  ['a newer tag', null, (home, phone) => home.done(phone.writes().edit(id, filing, now))],
])('%s from a phone leaves the date of the computer’s edit', async (_, before, after) => {
  const home = await Home.withNote('- tea\n\n- soap\n')
  const computer = await home.computer()
  await home.leave()
  await before?.(home, home.guest.current)
  await home.run(60_000)
  await home.replace(computer, 'soap', 'hand soap')
  const later = dateOn(computer)
  await home.run(60_000)
  await after?.(home, home.guest.current)
  await home.restartPhone()
  await home.sync()
  await home.run(5_000)
  expect([dateOn(computer), dateOn(home.guest.current)]).toEqual([later, later])
  expect(home.guest.badge(id)).toBe('synced')
})

test('an older edit that comes with a join leaves the date of the group’s edit', async () => {
  const home = await Home.withNote('- tea\n\n- soap\n')
  const other = await home.addComputer()
  await home.join(home.host, other)
  await home.run(10_000)
  home.wires.isolate(other.host)
  await home.run(10_000)
  await home.replace(await home.memberOf(other), 'tea', 'green tea')
  await home.run(60_000)
  const { confirm } = await home.done(home.host.device.group.recovering())
  await home.done(home.host.device.group.recover(confirm))
  await home.waitFor(() => home.mayPropose())
  await home.replace(await home.computer(), 'soap', 'hand soap')
  const later = dateOn(await home.computer())
  home.wires.heal()
  await home.join(home.host, other)
  await home.run(10_000)
  for (const member of [await home.computer(), await home.memberOf(other)]) {
    expect(await home.textOn(member)).toBe('- green tea\n\n- hand soap\n')
    expect(dateOn(member)).toBe(later)
  }
})
