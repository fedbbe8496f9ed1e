import { expect, test } from 'vitest'
import { openingCommand } from '../../../../src-main/core/cluster/discovery/firewall-messages.ts'

test('the Windows command deletes the rules of a canceled prompt, then allows the port and discovery', () => {
  const program = String.raw`program="C:\Program Files\Quire\Quire.exe"`
  const command = openingCommand('windows', 4711, String.raw`C:\Program Files\Quire\Quire.exe`)
  expect(command.split(' & ')).toEqual([
    `netsh advfirewall firewall delete rule name=all dir=in ${program}`,
    `netsh advfirewall firewall add rule name=Quire dir=in action=allow ${program} protocol=TCP localport=4711`,
    `netsh advfirewall firewall add rule name=Quire dir=in action=allow ${program} protocol=UDP localport=5353`,
  ])
})

test('the macOS command quotes a path with an apostrophe', () => {
  expect(openingCommand('macos', 4711, "/Users/o'neil/Quire")).toContain(
    String.raw` '/Users/o'\''neil/Quire'`,
  )
})
