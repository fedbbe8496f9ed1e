import type { Text } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { LocalFirewall } from '../../../storage/host/local-firewall.ts'

/** The names as used inside a sentence. */
export const firewallNames: Readonly<Record<LocalFirewall, Text>> = {
  ufw: 'ufw',
  firewalld: 'firewalld',
  windows: message('firewall.windows', 'Windows Firewall'),
  macos: message('firewall.macos', 'the macOS firewall'),
}

/** The shell command that admits peers. `program` is this app's executable, for firewalls that filter by program. */
export function openingCommand(firewall: LocalFirewall, port: number, program: string): string {
  switch (firewall) {
    case 'ufw':
      return `sudo ufw allow ${port}/tcp`
    case 'firewalld':
      return `sudo firewall-cmd --permanent --add-service=mdns --add-port=${port}/tcp && sudo firewall-cmd --reload`
    case 'windows':
      return windowsCommand(port, program)
    case 'macos':
      return `sudo /usr/libexec/ApplicationFirewall/socketfilterfw --unblockapp '${program.replaceAll("'", `'\\''`)}'`
  }
}

/**
 * For an administrator's Command Prompt. Quire's own program is allowed on every port, as Windows' prompt would do, because phones and
 * other collections have ports of their own. Node runs other programs too, so it gets only our ports.
 */
function windowsCommand(port: number, program: string): string {
  const allow = `netsh advfirewall firewall add rule name=Quire dir=in action=allow program="${program}"`
  const isNode = /\bnode\.exe$/i.test(program)
  const allowing = isNode
    ? [`${allow} protocol=TCP localport=${port}`, `${allow} protocol=UDP localport=5353`]
    : [allow]
  return [...allowing, unblockingCommand(program)].join(' & ')
}

/** A canceled prompt leaves rules that block the program, and those beat any that allow it. netsh cannot select rules by their action. */
function unblockingCommand(program: string): string {
  // PowerShell also ends a string at a typographic apostrophe.
  const quoted = program.replace(/['‘’]/g, '$&$&')
  const steps = [
    `Get-NetFirewallApplicationFilter -Program '${quoted}'`,
    'Get-NetFirewallRule',
    'Where-Object Direction -eq Inbound',
    'Where-Object Action -eq Block',
    'Remove-NetFirewallRule',
  ]
  return `powershell -Command "${steps.join(' | ')}"`
}
