import type { OwnFirewall } from '../../host/own-firewall.ts'

const names: Readonly<Record<OwnFirewall, string>> = {
  ufw: 'ufw',
  firewalld: 'firewalld',
  windows: 'the firewall of Windows',
  macos: 'the firewall of macOS',
}

/** The name as used inside a sentence. */
export function firewallName(firewall: OwnFirewall): string {
  return names[firewall]
}

/** The shell command that admits peers. `program` is this app's executable, for firewalls that filter by program. */
export function openingCommand(firewall: OwnFirewall, port: number, program: string): string {
  switch (firewall) {
    case 'ufw':
      return `sudo ufw allow ${port}/tcp`
    case 'firewalld':
      return `sudo firewall-cmd --permanent --add-service=mdns --add-port=${port}/tcp && sudo firewall-cmd --reload`
    case 'windows':
      return `netsh advfirewall firewall add rule name=Quire dir=in action=allow protocol=TCP localport=${port}`
    case 'macos':
      return `sudo /usr/libexec/ApplicationFirewall/socketfilterfw --unblockapp '${program}'`
  }
}
