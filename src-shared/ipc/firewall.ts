/** Whether a firewall command is for Windows, where it must run in an administrator's Command Prompt. The others use `sudo`. */
export function needsAdministrator(command: string): boolean {
  return command.startsWith('netsh ')
}
