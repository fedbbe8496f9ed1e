import { expect, test } from 'vitest'
import { openingCommand } from '../../../../src-main/core/cluster/discovery/firewall-messages.ts'
import { needsAdministrator } from '../../../../src-shared/ipc/firewall.ts'

const allow = 'netsh advfirewall firewall add rule name=Quire dir=in action=allow'

test('the Windows command allows Quire on every port, and deletes only the rules of a canceled prompt', () => {
  const program = String.raw`C:\Program Files\Quire\Quire.exe`
  const command = openingCommand('windows', 4711, program)
  expect(needsAdministrator(command)).toBe(true)
  expect(command.split(' & ')).toEqual([
    `${allow} program="${program}"`,
    `powershell -Command "Get-NetFirewallApplicationFilter -Program '${program}' | Get-NetFirewallRule | Where-Object Direction -eq Inbound | Where-Object Action -eq Block | Remove-NetFirewallRule"`,
  ])
})

test('for Node it allows only the port and discovery, and quotes apostrophes for PowerShell', () => {
  const program = String.raw`C:\Users\O'Neil’s\node.exe`
  expect(openingCommand('windows', 4711, program).split(' & ')).toEqual([
    `${allow} program="${program}" protocol=TCP localport=4711`,
    `${allow} program="${program}" protocol=UDP localport=5353`,
    expect.stringContaining(String.raw` -Program 'C:\Users\O''Neil’’s\node.exe' | `),
  ])
})

test('the macOS command quotes a path with an apostrophe', () => {
  expect(openingCommand('macos', 4711, "/Users/o'neil/Quire")).toContain(
    String.raw` '/Users/o'\''neil/Quire'`,
  )
})
