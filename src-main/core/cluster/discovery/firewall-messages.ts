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

/** For an administrator's Command Prompt. A canceled firewall prompt leaves rules that block the program and beat any that allow it. */
function windowsCommand(port: number, program: string): string {
  const netsh = 'netsh advfirewall firewall'
  const allow = `${netsh} add rule name=Quire dir=in action=allow program="${program}"`
  return [
    `${netsh} delete rule name=all dir=in program="${program}"`,
    `${allow} protocol=TCP localport=${port}`,
    `${allow} protocol=UDP localport=5353`,
  ].join(' & ')
}
