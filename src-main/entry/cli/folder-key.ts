/** The key of an encrypted folder, for a command that opens it. */
import { isEncryptedFolder } from '../collections/list.ts'
import { type Context, orExit } from './command.ts'
import type { KeyOptions, SecretInputs } from './engine/entry.ts'
import { ask, canAsk } from './prompt.ts'

/** A command may open its folder several times, and its key file may be a pipe. */
const known = new WeakMap<Context, KeyOptions>()

export function secretInputs(context: Context): SecretInputs {
  const askSecret = async (): Promise<string> =>
    (await ask(context, ['Passphrase or recovery code:'], true))[0] ?? ''
  return { keyFile: context.keyFile, ask: async () => (canAsk(context) ? askSecret() : null) }
}

/** Empty for a folder that is not encrypted. */
export async function keyOptions(context: Context, exitCode?: number): Promise<KeyOptions> {
  if (!isEncryptedFolder(context.dataDir)) return {}
  const earlier = known.get(context)
  if (earlier !== undefined) return earlier
  const { headlessKey } = await context.loadEngine()
  const found = orExit(await headlessKey(context.dataDir, secretInputs(context)), exitCode)
  if (found.key?.isRecovered && context.keyFile === undefined)
    context.out.notice(
      'If you have forgotten the passphrase, set a new one with: quire encryption passphrase',
    )
  known.set(context, found)
  return found
}
