/** `npm run device`: the devices of the group, from a command line. See serve/device-command.ts. */
import { runDeviceCommand } from '../serve/device-command.ts'
import { speaker } from './say.ts'

process.exitCode = await runDeviceCommand({
  args: process.argv.slice(2),
  // npm runs scripts in the project's folder; INIT_CWD is the user's working directory.
  from: process.env.INIT_CWD ?? process.cwd(),
  say: speaker(),
})
