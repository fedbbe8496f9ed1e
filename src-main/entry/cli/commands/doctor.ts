import { resolve } from 'node:path'
import { type Command, orExit } from '../command.ts'
import { keyOptions } from '../folder-key.ts'

/** Wrong arguments, no such directory, or a running Quire. */
const notChecked = 3

export const doctor: Command<{ repair?: boolean; export?: string }> = {
  usage: 'doctor',
  summary: 'check the data directory for damage while Quire is stopped',
  details: 'Exit codes: 0 no problems, 1 repaired or repairable, 2 damaged, 3 not checked.',
  examples: ['doctor', 'doctor --export rescued.zip'],
  options: {
    '--repair': 'repair the log and its snapshots, as the next start would',
    '--export <file>': 'write all readable notes to a new zip file, even from a damaged directory',
  },
  usageExitCode: notChecked,
  async run(context, _args, options) {
    const { dataDir, cwd, out, loadEngine } = context
    const checked = await (await loadEngine()).checkDirectory({
      dataDir,
      ...(await keyOptions(context, notChecked)),
      isRepair: options.repair === true,
      exportTo: options.export === undefined ? null : resolve(cwd, options.export),
    })
    const { lines, exitCode, ...report } = orExit(checked, notChecked)
    out.result(report, lines)
    return exitCode
  },
}
